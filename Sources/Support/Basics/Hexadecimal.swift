extension BinaryInteger {
    /// Returns lowercase hexadecimal digits, padded with zeros to at least `width`.
    package func hexadecimal(width: Int) -> String {
        let digits = String(self, radix: 16)
        return String(repeating: "0", count: Swift.max(0, width - digits.utf8.count)) + digits
    }
}

extension Sequence<UInt8> {
    /// Two lowercase hexadecimal digits for each byte.
    package var hexadecimal: String { map { $0.hexadecimal(width: 2) }.joined() }
}
