package import Basics

/// A command line that is safe to paste into bash, zsh and fish.
///
/// Write it as a string literal. Every interpolated value is quoted, so never put quotes around one:
///
///     let command: QuotedCommand = "docker service update --env-add \(entry) \(name)"
package struct QuotedCommand: Hashable, Sendable, ExpressibleByStringInterpolation {
    package private(set) var text: String
    /// What the user must know besides the command, such as the node to run it on.
    ///
    /// These are not shell comments, because interactive zsh would pass them on as arguments.
    package private(set) var notes: [String] = []

    package init(stringLiteral text: String) { self.text = text }

    package init(stringInterpolation: StringInterpolation) { text = stringInterpolation.code }

    /// Wraps text that is already shell syntax, such as a line that the user typed.
    package init(verbatim line: String) { text = line }

    package var isEmpty: Bool { text.isEmpty }

    package var safe: SafeText { SafeText(sanitizing: text) }

    package func noting(_ note: String) -> QuotedCommand {
        var copy = self
        copy.notes.append(note)
        return copy
    }

    /// Joins commands with an operator such as `" && "`, or parts of one command with a space.
    package static func joining(_ parts: [QuotedCommand], with link: QuotedCommand = " ") -> Self {
        var joined = Self(verbatim: parts.map(\.text).joined(separator: link.text))
        joined.notes = parts.flatMap(\.notes).uniqued()
        return joined
    }

    /// Inserts flags after `prefix`, if the command starts with it.
    package func inserting(_ flags: [String], after prefix: String) -> QuotedCommand {
        guard text.utf8.starts(with: prefix.utf8) else { return self }
        var copy = self
        copy.text = prefix + flags.map { Self.quoted($0) + " " }.joined()
        copy.text.unicodeScalars += text.unicodeScalars.dropFirst(prefix.unicodeScalars.count)
        return copy
    }

    /// Quotes one word for the screen and the clipboard.
    ///
    /// A terminal acts on pasted control characters even inside quotes, and the screen hides them.
    /// `printf` writes them, because fish lacks `$'…'`. Only that syntax keeps a final newline, and
    /// fish rejects the line. Quotes are escaped too, so that the word stays inert there.
    package static func quoted(_ word: String) -> String {
        if SafeText(sanitizing: word).string.utf8.elementsEqual(word.utf8) {
            return ShellQuoting.quoted(word)
        }
        let escaped = word.utf8.enumerated().map { index, byte in
            let isOption = index == 0 && byte == UInt8(ascii: "-")
            let isPlain = (0x20..<0x7F).contains(byte) && !#"'"\!%()"#.utf8.contains(byte)
            return isPlain && !isOption
                ? String(Unicode.Scalar(byte)) : "\\\(byte >> 6)\(byte >> 3 & 7)\(byte & 7)"
        }.joined()
        return word.utf8.last == UInt8(ascii: "\n")
            ? "$'\(escaped)'" : "\"$(printf '\(escaped)')\""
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
