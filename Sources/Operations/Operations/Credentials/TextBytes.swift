/// UTF-8 text for the search for credentials, which is many times slower on characters.
typealias TextBytes = ArraySlice<UInt8>

extension UInt8 {
    var isDigit: Bool { (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(self) }
    var isUppercase: Bool { (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains(self) }
    var isLowercase: Bool { (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(self) }
    var isAlphanumeric: Bool { isLowercase || isUppercase || isDigit }
    /// Includes the zero byte, which separates the elements of an argument list.
    var isBlank: Bool { self <= UInt8(ascii: " ") }

    func isOne(of symbols: StaticString) -> Bool { symbols.withUTF8Buffer { $0.contains(self) } }
}

extension TextBytes {
    var string: String { String(decoding: self, as: UTF8.self) }

    func hasPrefix(_ prefix: StaticString) -> Bool { prefix.withUTF8Buffer { starts(with: $0) } }

    func startsWithOne(of symbols: StaticString) -> Bool { first?.isOne(of: symbols) == true }

    func firstIndex(ofText part: [UInt8]) -> Int? {
        indices.first { self[$0] == part.first && self[$0...].starts(with: part) }
    }

    /// Returns the text before the first `part`, or all of it.
    func prefix(before part: [UInt8]) -> TextBytes {
        self[..<(firstIndex(ofText: part) ?? endIndex)]
    }
}
