package import Basics

/// A command line that is safe to paste into a shell.
///
/// Write it as a string literal. Every interpolated value is quoted, so never put quotes around one:
///
///     let command: QuotedCommand = "docker service update --env-add \(entry) \(name)"
package struct QuotedCommand: Hashable, Sendable, ExpressibleByStringInterpolation {
    private var code: String
    /// The trailing shell comments, kept apart because a comment would swallow the commands joined
    /// after it.
    private var comments: [String] = []

    package init(stringLiteral text: String) { code = text }

    package init(stringInterpolation: StringInterpolation) { code = stringInterpolation.code }

    /// Wraps text that is already shell syntax, such as a line that the user typed.
    package init(verbatim line: String) { code = line }

    package var text: String {
        comments.isEmpty ? code : code + "  # " + comments.joined(separator: ", ")
    }

    package var isEmpty: Bool { code.isEmpty }

    package var safe: SafeText { SafeText(sanitizing: text) }

    /// Adds a trailing comment.
    ///
    /// The comment's values are quoted too, because interactive zsh does not recognize comments.
    package func commented(_ comment: QuotedCommand) -> QuotedCommand {
        var copy = self
        copy.comments.append(comment.code)
        return copy
    }

    /// Joins commands with an operator such as `" && "`, or parts of one command with a space.
    package static func joining(_ parts: [QuotedCommand], with link: QuotedCommand = " ") -> Self {
        var joined = Self(verbatim: parts.map(\.code).joined(separator: link.code))
        joined.comments = parts.flatMap(\.comments)
        return joined
    }

    /// Inserts flags after `prefix`, if the command starts with it.
    package func inserting(_ flags: [String], after prefix: String) -> QuotedCommand {
        guard code.utf8.starts(with: prefix.utf8) else { return self }
        var copy = self
        copy.code = prefix + flags.map { Self.quoted($0) + " " }.joined()
        copy.code.unicodeScalars += code.unicodeScalars.dropFirst(prefix.unicodeScalars.count)
        return copy
    }

    /// Quotes one word for the screen and the clipboard.
    ///
    /// A terminal acts on pasted control characters even inside quotes, and the screen hides them.
    /// They are written as `$'\033'`. Quotes are escaped in octal too, so the word stays inert in
    /// a shell that lacks this syntax.
    package static func quoted(_ word: String) -> String {
        if SafeText(sanitizing: word).string.utf8.elementsEqual(word.utf8) {
            return ShellQuoting.quoted(word)
        }
        let escaped = word.utf8.map { byte in
            let isPlain = (0x20..<0x7F).contains(byte) && !#"'\!"#.utf8.contains(byte)
            return isPlain
                ? String(Unicode.Scalar(byte)) : "\\\(byte >> 6)\(byte >> 3 & 7)\(byte & 7)"
        }
        return "$'" + escaped.joined() + "'"
    }

    package struct StringInterpolation: StringInterpolationProtocol {
        fileprivate var code = ""

        package init(literalCapacity: Int, interpolationCount: Int) {}

        package mutating func appendLiteral(_ literal: String) { code += literal }

        package mutating func appendInterpolation(_ value: some CustomStringConvertible) {
            code += QuotedCommand.quoted(value.description)
        }
    }
}
