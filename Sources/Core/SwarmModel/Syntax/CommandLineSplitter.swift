/// Splits a command line at whitespace, including newlines, as Docker does.
///
/// Quotes, backslashes and comments are supported, but variables are not.
///
/// - Source: google/shlex `shlex.go`.
package enum CommandLineSplitter {
    package static func split(_ line: String) throws(InvalidValue) -> [String] {
        var arguments: [String] = []
        var word: String.UnicodeScalarView?
        var quote: Unicode.Scalar?
        var rest = line.unicodeScalars[...]
        while let next = rest.popFirst() {
            if next == "\\", quote != "'" {
                guard let escaped = rest.popFirst() else {
                    throw InvalidValue("EOF found after escape character")
                }
                word = (word ?? .init()) + [escaped]
            } else if let open = quote {
                if next == open { quote = nil } else { word?.append(next) }
            } else if next == "'" || next == "\"" {
                quote = next
                word = word ?? .init()
            } else if " \t\r\n".unicodeScalars.contains(next) {
                if let word { arguments.append(String(word)) }
                word = nil
            } else if next == "#", word == nil {
                rest = rest.drop { $0 != "\n" }
            } else {
                word = (word ?? .init()) + [next]
            }
        }
        guard quote == nil else { throw InvalidValue("EOF found when expecting closing quote") }
        if let word { arguments.append(String(word)) }
        return arguments
    }
}
