import PureCalls

/// An IPv4 or IPv6 address as one integer.
///
/// IPv4 is stored in the mapped form `::ffff:a.b.c.d`.
package struct InternetAddress: Hashable, Comparable, Sendable, LosslessStringConvertible {
    package let bits: UInt128

    private static let mappedPrefix: UInt128 = 0xFFFF << 32

    package init(bits: UInt128) { self.bits = bits }

    /// Creates an IPv4 address from its number, such as `0x0A00_0001` for `10.0.0.1`.
    package init(v4 number: UInt32) { bits = Self.mappedPrefix | UInt128(number) }

    /// Parses `10.0.0.1`, `2001:db8::2` or `::ffff:10.0.0.1`, or returns `nil`.
    package init?(_ description: String) {
        if let number = AddressText.v4(description) {
            self.init(v4: number)
        } else if let bits = AddressText.v6(description) {
            self.init(bits: bits)
        } else {
            return nil
        }
    }

    /// The IPv4 address as a number, or `nil` for IPv6.
    package var v4: UInt32? {
        bits >> 32 == 0xFFFF ? UInt32(truncatingIfNeeded: bits) : nil
    }

    package static func < (lhs: Self, rhs: Self) -> Bool { lhs.bits < rhs.bits }

    /// Dotted decimal, or hexadecimal groups with the longest run of zeros left out.
    package var description: String {
        guard let number = v4 else { return AddressText.text(v6: bits) }
        return "\(number >> 24).\(number >> 16 & 255).\(number >> 8 & 255).\(number & 255)"
    }
}

/// A subnet in CIDR notation, such as `10.0.1.0/24`.
package struct InternetSubnet: Hashable, Sendable, LosslessStringConvertible {
    /// The lowest address.
    package let base: InternetAddress
    /// The prefix length within the address's own family, such as 24 for `/24`.
    package let prefixLength: Int

    /// Creates the subnet that contains `address`.
    package init(containing address: InternetAddress, prefixLength: Int) {
        let isV4 = address.v4 != nil
        let hostBits = (isV4 ? 32 : 128) - prefixLength
        let mask = hostBits >= 128 ? 0 : ~UInt128(0) << hostBits
        base = InternetAddress(bits: address.bits & mask)
        self.prefixLength = prefixLength
    }

    /// Parses CIDR notation and clears the host bits, or returns `nil`.
    package init?(_ description: String) {
        let parts = description.split(separator: "/", omittingEmptySubsequences: false)
        guard parts.count == 2, let address = InternetAddress(String(parts[0])),
            parts[1].utf8.allSatisfy({ (UInt8(ascii: "0")...UInt8(ascii: "9")).contains($0) }),
            let length = Int(parts[1]), length <= (address.v4 == nil ? 128 : 32)
        else { return nil }
        self.init(containing: address, prefixLength: length)
    }

    package var description: String { "\(base)/\(prefixLength)" }

    package var hostBits: Int { (base.v4 == nil ? 128 : 32) - prefixLength }

    /// The highest address: the broadcast address of an IPv4 subnet.
    package var last: InternetAddress {
        let hosts = hostBits >= 128 ? ~UInt128(0) : (UInt128(1) << hostBits) - 1
        return InternetAddress(bits: base.bits | hosts)
    }

    package func contains(_ address: InternetAddress) -> Bool {
        (address.v4 == nil) == (base.v4 == nil) && address >= base && address <= last
    }

    package func overlaps(_ other: InternetSubnet) -> Bool {
        contains(other.base) || other.contains(base)
    }
}
