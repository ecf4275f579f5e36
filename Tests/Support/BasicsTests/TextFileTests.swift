import Testing

@testable import Basics

@Suite struct TextFileTests {
    private static let text = "a: \u{1F41D}\nb: ü\n"

    private func utf16(_ text: String, lowByteFirst: Bool) -> [UInt8] {
        ("\u{FEFF}" + text).utf16.flatMap { unit -> [UInt8] in
            let bytes = [UInt8(unit >> 8), UInt8(unit & 0xFF)]
            return lowByteFirst ? bytes.reversed() : bytes
        }
    }

    @Test func `decodes the same text from every encoding`() throws {
        let text = Self.text
        #expect(try TextFile.text(of: Array(text.utf8)) == text)
        #expect(try TextFile.text(of: [0xEF, 0xBB, 0xBF] + text.utf8) == text)
        #expect(try TextFile.text(of: utf16(text, lowByteFirst: true)) == text)
        #expect(try TextFile.text(of: utf16(text, lowByteFirst: false)) == text)
        #expect(try TextFile.text(of: []) == "")
    }

    @Test func `reports invalid text with its line number`() {
        #expect(throws: TextFile.EncodingError(encoding: .utf8, line: 3)) {
            try TextFile.text(of: Array("a\nb\n".utf8) + [0xFC])
        }
        #expect(throws: TextFile.EncodingError(encoding: .utf16)) {
            try TextFile.text(of: [0xFF, 0xFE, 0x41])
        }
        #expect(throws: TextFile.EncodingError(encoding: .utf16)) {
            try TextFile.text(of: [0xFF, 0xFE, 0x00, 0xD8])
        }
        #expect(throws: TextFile.EncodingError(encoding: .utf32)) {
            try TextFile.text(of: [0xFF, 0xFE, 0, 0, 0x41, 0, 0, 0])
        }
    }

    @Test(arguments: [
        ("theme:\u{A0}nord", "theme: nord"),
        ("\u{3000}key\u{202F}= \"a\u{A0}b\" # c", " key = \"a\u{A0}b\" # c"),
        ("a: 'x\u{A0}'\u{A0}\nb:\u{A0}it's\u{A0}so", "a: 'x\u{A0}' \nb: it's so"),
        ("a: \"open\u{A0}\nb:\u{A0}c", "a: \"open\u{A0}\nb: c"),
    ])
    func `normalizes unusual spaces outside quotes in settings files`(
        written: String,
        meant: String
    ) throws {
        #expect(try TextFile.settings(of: Array(written.utf8)) == meant)
        #expect(try TextFile.text(of: Array(written.utf8)) == written)
    }
}
