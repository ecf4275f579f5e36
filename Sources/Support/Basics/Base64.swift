import COpenSSL

/// Base64 with the standard alphabet and padding, as used in JSON.
///
/// Foundation's would make its operators visible in every target, and slow the type checker down.
package enum Base64 {
    private static let pad = UInt8(ascii: "=")

    package static func encode(_ bytes: [UInt8]) -> String {
        // OpenSSL adds a terminating zero.
        var text = [UInt8](repeating: 0, count: (bytes.count + 2) / 3 * 4 + 1)
        EVP_EncodeBlock(&text, bytes, Int32(bytes.count))
        return String(decoding: text.dropLast(), as: UTF8.self)
    }

    /// Decodes padded or unpadded text in the standard or URL-safe alphabet, or returns `nil`.
    ///
    /// Line breaks are ignored.
    package static func decode(_ text: String) -> [UInt8]? {
        let standard = text.utf8.compactMap { character -> UInt8? in
            switch character {
            case UInt8(ascii: "\n"), UInt8(ascii: "\r"): nil
            case UInt8(ascii: "-"): UInt8(ascii: "+")
            case UInt8(ascii: "_"): UInt8(ascii: "/")
            default: character
            }
        }
        let digits = standard.prefix { $0 != pad }
        let padding = standard[digits.endIndex...]
        // OpenSSL would skip outer spaces, and it requires whole groups (EVP_EncodeInit(3)).
        guard padding.count <= 2, padding.allSatisfy({ $0 == pad }), digits.count % 4 != 1,
            digits.allSatisfy({ $0 > UInt8(ascii: " ") })
        else { return nil }
        let groups = Array(digits) + repeatElement(pad, count: (4 - digits.count % 4) % 4)
        var bytes = [UInt8](repeating: 0, count: groups.count)
        guard EVP_DecodeBlock(&bytes, groups, Int32(groups.count)) >= 0 else { return nil }
        return Array(bytes.prefix(digits.count * 3 / 4))
    }
}
