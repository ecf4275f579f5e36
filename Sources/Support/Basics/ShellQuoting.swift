/// Quotes words so that sh, bash, zsh and fish read them literally.
package enum ShellQuoting {
    package static func quoted(_ word: String) -> String {
        let isPlain = word.unicodeScalars.allSatisfy { scalar in
            scalar.value > 0x7F ? !scalar.properties.isWhitespace : plain.contains(scalar)
        }
        // zsh expands a leading `=` to the path of a program.
        if isPlain, !word.isEmpty, word.unicodeScalars.first != "=" { return word }
        // A quote followed by a combining mark is a different Character, so compare scalars.
        let scalars = Array(word.unicodeScalars)
        let escaped = zip(scalars, scalars.dropFirst() + ["'"]).map { scalar, next in
            // Inside single quotes, fish reads a backslash before these two as an escape.
            let isEscape = scalar == "\\" && (next == "\\" || next == "'")
            return scalar == "'" || isEscape ? "'\\\(scalar)'" : String(scalar)
        }
        return "'" + escaped.joined() + "'"
    }

    private static let plain = Set(
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_=./:,@%+".unicodeScalars
    )
}
