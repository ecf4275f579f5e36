import Glibc

/// Shell wildcards: `*`, `?` and `[a-z]`.
package enum Glob {
    /// Whether the whole text matches.
    ///
    /// As in Go's `path.Match`, no wildcard matches a slash.
    package static func matches(_ text: String, _ pattern: String) -> Bool {
        fnmatch(pattern, text, FNM_PATHNAME) == 0
    }

    /// Whether the whole text matches a pattern whose only wildcard is `*`, for any characters.
    package static func matches(_ text: String, stars pattern: String) -> Bool {
        guard pattern.utf8.contains(UInt8(ascii: "*")) else { return text == pattern }
        let escaped = pattern.unicodeScalars.map { $0 == "?" || $0 == "[" ? "[\($0)]" : "\($0)" }
        return fnmatch(escaped.joined(), text, FNM_NOESCAPE) == 0
    }
}
