import Basics
package import SwarmModel

// Masks what commands and screens show, unless the user has asked for the values.
extension CredentialMask {
    /// Set by `--show-credentials`, and by the console's key for one page.
    @TaskLocal package static var isRevealed = false

    package static func shown(_ value: String, named name: Substring = "") -> String {
        var mask = Self()
        return isRevealed ? value : mask.value(value, named: name)
    }

    /// Masks an entry such as `NAME=VALUE`.
    package static func shown(entry: String, separator: String = "=") -> String {
        guard let range = entry.firstRange(of: separator) else { return entry }
        return entry[..<range.upperBound]
            + shown(String(entry[range.upperBound...]), named: entry[..<range.lowerBound])
    }

    /// Masks the contents of a config, where skep's own records have whole specs.
    package static func shown(dataOf config: Config, limit: Int) -> String {
        let text = String(decoding: config.spec.data.prefix(limit), as: UTF8.self)
        var mask = Self()
        guard !isRevealed, config.isInternal, let record = mask.record(config.spec.data) else {
            return shown(text)
        }
        return String(record.prefix(limit))
    }

    /// Whether the keys of a spec's field are names that the user has chosen.
    fileprivate static func hasUserKeys(_ field: some StringProtocol) -> Bool {
        ["environment", "label", "labels", "options"].contains { field.hasSuffix($0) }
    }
}

extension SpecDifference {
    package var withoutCredentials: SpecDifference {
        let words = field.split(separator: " ", maxSplits: 1)
        let name =
            CredentialMask.hasUserKeys(words.first ?? "") ? words.dropFirst().first ?? "" : ""
        let before = CredentialMask.shown(old, named: name)
        let after = CredentialMask.shown(new, named: name)
        return SpecDifference(field, before, after, effect: effect)
    }
}

extension SpecEntry {
    package var valuesWithoutCredentials: [String] {
        values.map {
            CredentialMask.hasUserKeys(field)
                ? CredentialMask.shown(entry: $0, separator: ": ") : CredentialMask.shown($0)
        }
    }
}

extension SwarmTask {
    /// The error without credentials, because an engine quotes a failed command or mount option.
    package var shownError: String {
        let error = status.error
        // Most errors quote nothing, and a table asks for each frame.
        guard error.utf8.contains(where: "=@\"".utf8.contains),
            CredentialMask.shown(error) != error,
            CredentialMask.values(in: spec.value).contains(where: error.contains)
        else { return error }
        return CredentialMask.shown(error)
    }
}
