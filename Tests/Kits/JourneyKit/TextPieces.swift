/// Decodes a UTF-8 stream.
///
/// An incomplete last character is buffered until more bytes arrive.
package struct TextPieces: Sendable {
    private var pending: [UInt8] = []

    package init() {}

    /// Adds bytes and returns the characters that are complete.
    package mutating func feed(_ bytes: some Sequence<UInt8>) -> String {
        pending += bytes
        // A character has at most four bytes. Find the start of the last character.
        var end = pending.count
        for back in 1...4 where back <= pending.count {
            let byte = pending[pending.count - back]
            guard byte & 0xC0 != 0x80 else { continue }
            let length = byte < 0x80 ? 1 : byte >= 0xF0 ? 4 : byte >= 0xE0 ? 3 : 2
            if length > back { end = pending.count - back }
            break
        }
        let text = String(decoding: pending[..<end], as: UTF8.self)
        pending.removeFirst(end)
        return text
    }
}
