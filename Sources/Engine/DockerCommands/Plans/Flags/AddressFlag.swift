import Basics
import SwarmModel

/// Parses addresses, domains and extra hosts.
///
/// - Source: docker/cli `opts/opts.go` and `opts/hosts.go`.
enum AddressFlag {
    /// Returns an IP address in canonical form.
    static func address(_ text: String) throws(InvalidValue) -> String {
        if let address = InternetAddress(text.withoutOuterSpaces) { return address.description }
        throw InvalidValue("IP address is not correctly formatted: \(text)")
    }

    /// Parses a search domain, or `.` for no domain.
    static func domain(_ text: String) throws(InvalidValue) -> String {
        let domain = text.withoutOuterSpaces
        if domain == "." { return domain }
        let name = domain.hasSuffix(".") ? String(domain.dropLast()) : domain
        let parts = name.utf8.split(separator: UInt8(ascii: "."), omittingEmptySubsequences: false)
        let isDomain =
            name.utf8.count < 255 && name.contains { $0.isASCII && $0.isLetter }
            && parts.allSatisfy { part in
                !part.isEmpty && part.first != UInt8(ascii: "-") && part.last != UInt8(ascii: "-")
                    && part.allSatisfy(isDomainByte)
            }
        if isDomain { return name }
        throw InvalidValue("\(domain) is not a valid domain")
    }

    private static func isDomainByte(_ byte: UInt8) -> Bool {
        let character = Character(Unicode.Scalar(byte))
        return character == "-" || character.isASCII && (character.isLetter || character.isNumber)
    }

    /// Converts `db:10.0.0.5` or `db=[::1]` to the spec's format, with the address before the name.
    static func host(_ text: String) throws(InvalidValue) -> String {
        let symbol: Character = text.contains("=") ? "=" : ":"
        let parts = text.split(separator: symbol, maxSplits: 1, omittingEmptySubsequences: false)
        guard parts.count == 2, !parts[0].isEmpty, !parts[0].contains(":") else {
            throw InvalidValue("bad format for add-host: \(goQuoted(text))")
        }
        var address = String(parts[1])
        if address != "host-gateway" {
            if address.hasPrefix("["), address.hasSuffix("]"), address.utf8.count > 2 {
                address = String(address.dropFirst().dropLast())
            }
            if InternetAddress(address.withoutOuterSpaces) == nil {
                throw InvalidValue("invalid IP address in add-host: \(goQuoted(address))")
            }
        }
        return "\(address) \(parts[0])"
    }
}
