import Basics
package import SwarmModel

// Masks the text from specs that commands and screens show, unless the user has asked for the values.
extension CredentialMask {
    /// Set by `--show-credentials`, and by the console's key for one page.
    @TaskLocal package static var isRevealed = false

    /// Masks the contents of a config, where skep's own records have whole specs.
    package static func shown(dataOf config: Config, limit: Int) -> String {
        let text = String(decoding: config.spec.data.prefix(limit), as: UTF8.self)
        var mask = Self()
        guard !isRevealed, config.isInternal, let record = mask.record(config.spec.data) else {
            return MaskedText(text).string
        }
        return String(record.prefix(limit))
    }

    /// Whether the keys of a spec's field are names that the user has chosen.
    fileprivate static func hasUserKeys(_ field: some StringProtocol) -> Bool {
        ["environment", "label", "labels", "option", "options"].contains { field.hasSuffix($0) }
    }
}

extension SpecDifference {
    /// The old value, or empty if the field was unset.
    package var old: MaskedText { masked(before) }
    package var new: MaskedText { masked(after) }

    private func masked(_ text: SpecText) -> MaskedText {
        let words = field.split(separator: " ", maxSplits: 1)
        let hasName = words.count == 2 && CredentialMask.hasUserKeys(words[0])
        return MaskedText(
            text.unmasked,
            named: hasName ? words[1] : "",
            repeating: text.environment
        )
    }
}

extension SpecEntry {
    package var values: [MaskedText] {
        texts.map { text in
            CredentialMask.hasUserKeys(field)
                ? MaskedText(entry: text.unmasked, separator: ": ", repeating: text.environment)
                : MaskedText(text.unmasked, repeating: text.environment)
        }
    }
}

extension SwarmTask {
    /// The error without credentials, because an engine quotes a failed command or mount option.
    package var shownError: String {
        let error = status.error
        // Most errors quote nothing, and a table asks for each frame.
        guard error.utf8.contains(where: "=@\"".utf8.contains) else { return error }
        let masked = MaskedText(error, repeating: spec.value.container.environment).string
        guard masked != error else { return error }
        return CredentialMask.values(in: spec.value).contains(where: error.contains)
            ? masked : error
    }
}
