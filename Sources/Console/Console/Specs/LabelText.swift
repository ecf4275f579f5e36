import Operations
import Localization
import Reports

/// Labels as one line of text: `zone=a "note=two words"`.
enum LabelText {
    static func write(_ labels: [String: String], _ edits: [KeyEdit] = []) -> String {
        var labels = labels
        for edit in edits { labels[edit.name] = edit.value }
        return labels.withoutInternalLabels.sorted { $0.key < $1.key }.map {
            CommandArguments.quoted(entry($0.key, $0.value))
        }
        .joined(separator: " ")
    }

    private static func entry(_ key: String, _ value: String) -> String {
        value.isEmpty ? key : key + "=" + value
    }

    /// Applies the user's edits to `labels`, by comparing the edited text with the original text.
    ///
    /// Entries that the user did not edit are never parsed, so they are kept whatever they contain.
    /// Labels that another client changed in the meantime are kept too. Returns `nil` if a new
    /// entry has no key.
    static func applying(
        _ edited: String,
        from original: String,
        to labels: [String: String]
    ) -> [String: String]? {
        let (before, after) = (CommandArguments.split(original), CommandArguments.split(edited))
        var result = labels
        // A key can contain "=", so known keys take precedence over splitting at the first one.
        let removed = before.filter { !after.contains($0) }.map { word in
            labels.filter { entry($0.key, $0.value) == word }.keys.min() ?? parse(word).key
        }
        for key in removed { result[key] = nil }
        for word in after where !before.contains(word) {
            let (key, value) = parse(word, keys: removed)
            guard !key.isEmpty else { return nil }
            result[key] = value
        }
        return result
    }

    private static func parse(_ word: String, keys: [String] = []) -> (key: String, value: String) {
        let scalars = word.unicodeScalars
        let known = keys.filter { scalars.starts(with: ($0 + "=").unicodeScalars) }.max()
        let key = known ?? String(scalars.prefix { $0 != "=" })
        return (key, String(scalars.dropFirst(key.unicodeScalars.count + 1)))
    }

    /// Returns the Docker command that changes the labels from `old` to `new`.
    static func docker(
        _ kind: String,
        _ name: String,
        _ old: [String: String],
        to new: [String: String]
    ) -> QuotedCommand {
        var parts: [QuotedCommand] = ["docker \(kind) update"]
        for key in old.keys.sorted() where new[key] == nil { parts.append("--label-rm \(key)") }
        for (key, value) in new.sorted(by: { $0.key < $1.key }) where old[key] != value {
            parts.append("--label-add \(key + "=" + value)")
        }
        return .joining(parts + ["\(name)"])
    }
}
