import Basics

/// A text as a screen or a log parser would show it, with the position of each byte in the original.
///
/// A credential that colors or escapes have split is found here, and hidden in the original.
struct DecodedText {
    /// Enough for colored JSON inside a string inside JSON.
    private static let deepestNesting = 6
    private static let escape: UInt8 = 0x1B
    private static let backslash = UInt8(ascii: "\\")
    private static let tab = UInt8(ascii: "\t")
    private static let percent = UInt8(ascii: "%")
    /// The escapes of a JSON string (RFC 8259, section 7), which logfmt uses too.
    private static let escapes = Dictionary(
        uniqueKeysWithValues: zip(#""\/bfnrt"#.utf8, "\"\\/\u{8}\u{C}\n\r\t".utf8)
    )

    /// What some bytes at the start of a text stand for.
    private typealias Replacement = (length: Int, bytes: [UInt8])

    let text: TextBytes
    /// The original offset of each byte and of the end, or `nil` if this is the original.
    private var offsets: [Int]?

    /// Returns the text itself, and its form after each step of decoding.
    static func forms(of text: TextBytes) -> [DecodedText] {
        var forms = [DecodedText(text: text)]
        while forms.count <= deepestNesting, let next = forms.last?.decoded { forms.append(next) }
        return forms
    }

    /// Returns the UTF-8 offsets that a part of the text has in the original.
    func originalRange(of part: Range<Int>) -> Range<Int> {
        originalOffset(part.lowerBound)..<originalOffset(part.upperBound)
    }

    private func originalOffset(_ offset: Int) -> Int { offsets?[offset] ?? offset }

    private var decoded: DecodedText? {
        replacing(Self.formatting, at: "\t\u{1B}") ?? replacing(Self.escapedCharacter, at: "\\")
            ?? replacing(Self.percentEncoded, at: "%")
    }

    /// Tries a replacement at each of the `starts`, and returns `nil` if the text has nothing to replace.
    private func replacing(_ replacement: (TextBytes) -> Replacement?, at starts: StaticString)
        -> DecodedText?
    {
        var bytes: [UInt8] = []
        var newOffsets: [Int] = []
        var copiedEnd = 0
        for index in text.indices where text[index].isOne(of: starts) && index >= copiedEnd {
            guard let found = replacement(text[index...]) else { continue }
            bytes += text[copiedEnd..<index]
            bytes += found.bytes
            newOffsets += (copiedEnd..<index).lazy.map(originalOffset)
            newOffsets += repeatElement(originalOffset(index), count: found.bytes.count)
            copiedEnd = index + found.length
        }
        guard copiedEnd > 0 else { return nil }
        bytes += text[copiedEnd...]
        newOffsets += (copiedEnd...text.endIndex).lazy.map(originalOffset)
        return DecodedText(text: bytes[...], offsets: newOffsets)
    }

    /// A screen shows a tab as spaces, and a color code such as `ESC [ 1 ; 31 m` as no text.
    private static func formatting(_ bytes: ArraySlice<UInt8>) -> Replacement? {
        if bytes.first == tab { return (1, Array(" ".utf8)) }
        guard bytes.first == escape, bytes.dropFirst().first == UInt8(ascii: "[") else {
            return nil
        }
        let parameters = bytes.dropFirst(2).prefix(while: "0123456789;:".utf8.contains)
        let isColor = bytes[parameters.endIndex...].first == UInt8(ascii: "m")
        return isColor ? (parameters.count + 3, []) : nil
    }

    private static func escapedCharacter(_ bytes: ArraySlice<UInt8>) -> Replacement? {
        guard bytes.first == backslash, let letter = bytes.dropFirst().first else { return nil }
        if let byte = escapes[letter] { return (2, [byte]) }
        guard let unit = codeUnit(bytes) else { return nil }
        let next = UTF16.isLeadSurrogate(unit) ? codeUnit(bytes.dropFirst(6)) : nil
        let units = [unit] + [next].compactMap(\.self)
        return (6 * units.count, Array(String(decoding: units, as: UTF16.self).utf8))
    }

    /// Reads an ASCII character as a URL encodes it, such as `%40`.
    private static func percentEncoded(_ bytes: ArraySlice<UInt8>) -> Replacement? {
        guard bytes.first == percent, bytes.count >= 3,
            let byte = UInt8(
                String(decoding: bytes.dropFirst().prefix(2), as: UTF8.self),
                radix: 16
            ),
            byte < 0x80
        else { return nil }
        return (3, [byte])
    }

    /// Reads `\u` and four hexadecimal digits.
    private static func codeUnit(_ bytes: ArraySlice<UInt8>) -> UInt16? {
        guard bytes.count >= 6, bytes.starts(with: #"\u"#.utf8) else { return nil }
        return UInt16(String(decoding: bytes.dropFirst(2).prefix(4), as: UTF8.self), radix: 16)
    }
}
