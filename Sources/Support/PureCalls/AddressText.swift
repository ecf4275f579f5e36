import Glibc

/// Converts between IP addresses as numbers and as text.
package enum AddressText {
    package static func v4(_ text: String) -> UInt32? { number(text, family: AF_INET) }
    package static func v6(_ text: String) -> UInt128? { number(text, family: AF_INET6) }

    /// Returns hexadecimal groups without the longest run of zeros, as Go does.
    package static func text(v6 bits: UInt128) -> String {
        // `inet_ntop` would print these addresses as `::1.2.3.4`.
        if (0x1_0000...0xFFFF_FFFF).contains(bits) {
            return "::\(String(bits >> 16, radix: 16)):\(String(bits & 0xFFFF, radix: 16))"
        }
        var address = bits.bigEndian
        var text = [UInt8](repeating: 0, count: Int(INET6_ADDRSTRLEN))
        inet_ntop(AF_INET6, &address, &text, socklen_t(INET6_ADDRSTRLEN))
        return String(decoding: text.prefix { $0 != 0 }, as: UTF8.self)
    }

    private static func number<Number: FixedWidthInteger & BitwiseCopyable>(
        _ text: String,
        family: Int32
    ) -> Number? {
        var address = Number.zero
        guard !text.utf8.contains(0), inet_pton(family, text, &address) == 1 else { return nil }
        return Number(bigEndian: address)
    }
}
