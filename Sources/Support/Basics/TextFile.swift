/// Decodes text files in the encodings that editors commonly use.
package enum TextFile {
    package enum Encoding: String, Hashable, Sendable {
        case utf8 = "UTF-8"
        case utf16 = "UTF-16"
        case utf32 = "UTF-32"
    }

    /// The reason that a file cannot be decoded as text.
    package struct EncodingError: Error, Hashable, Sendable, CustomStringConvertible {
        package let encoding: Encoding
        /// The 1-based line number.
        package let line: Int

        package init(encoding: Encoding, line: Int = 1) {
            self.encoding = encoding
            self.line = line
        }

        package var description: String {
            encoding == .utf32
                ? "the file is encoded in UTF-32; only UTF-8 and UTF-16 are supported"
                : "the file is not valid \(encoding.rawValue)"
        }
    }

    /// Reads UTF-8 with or without a byte-order mark, and UTF-16 with one.
    package static func text(of bytes: [UInt8]) throws(EncodingError) -> String {
        if bytes.starts(with: [0xFF, 0xFE, 0, 0]) || bytes.starts(with: [0, 0, 0xFE, 0xFF]) {
            throw EncodingError(encoding: .utf32)
        }
        if bytes.starts(with: [0xFF, 0xFE]) { return try utf16(bytes, lowByteFirst: true) }
        if bytes.starts(with: [0xFE, 0xFF]) { return try utf16(bytes, lowByteFirst: false) }
        return try utf8(bytes.dropFirst(bytes.starts(with: [0xEF, 0xBB, 0xBF]) ? 3 : 0))
    }

    /// Like ``text(of:)``, but for configuration files.
    ///
    /// Outside of quotes, the special spaces that web pages and some keyboards insert are replaced
    /// with ordinary spaces.
    package static func settings(of bytes: [UInt8]) throws(EncodingError) -> String {
        let text = try text(of: bytes)
        guard text.unicodeScalars.contains(where: oddSpaces.contains) else { return text }
        var plain = String.UnicodeScalarView()
        var quote: Unicode.Scalar?
        var last: Unicode.Scalar = "\n"
        for scalar in text.unicodeScalars {
            if scalar == quote || scalar == "\n" {
                quote = nil
            } else if quote == nil, scalar == "\"" || scalar == "'", !last.properties.isAlphabetic {
                quote = scalar
            }
            last = quote == nil && oddSpaces.contains(scalar) ? " " : scalar
            plain.append(last)
        }
        return String(plain)
    }

    /// No-break spaces, and the full-width space of Korean, Japanese and Chinese keyboards.
    private static let oddSpaces: Set<Unicode.Scalar> = [
        "\u{A0}", "\u{2007}", "\u{202F}", "\u{3000}",
    ]

    private static func utf8(_ bytes: ArraySlice<UInt8>) throws(EncodingError) -> String {
        if let text = String(validating: bytes, as: UTF8.self) { return text }
        var decoder = UTF8()
        var rest = bytes.makeIterator()
        var line = 1
        while case .scalarValue(let scalar) = decoder.decode(&rest) {
            if scalar == "\n" { line += 1 }
        }
        throw EncodingError(encoding: .utf8, line: line)
    }

    private static func utf16(
        _ bytes: [UInt8],
        lowByteFirst: Bool
    ) throws(EncodingError) -> String {
        let units = stride(from: 2, to: bytes.endIndex - 1, by: 2).map { index in
            let (first, second) = (UInt16(bytes[index]), UInt16(bytes[index + 1]))
            return lowByteFirst ? second << 8 | first : first << 8 | second
        }
        guard bytes.count.isMultiple(of: 2),
            let text = String(validating: units, as: UTF16.self)
        else { throw EncodingError(encoding: .utf16) }
        return text
    }
}
