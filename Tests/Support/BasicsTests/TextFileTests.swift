import Testing

@testable import Basics

@Suite struct TextFileTests {
    private static let text = "a: \u{1F41D}\nb: ü\n"

    @Test func `ignores a byte order mark`() throws {
        #expect(try TextFile.text(of: Array(Self.text.utf8)) == Self.text)
        #expect(try TextFile.text(of: [0xEF, 0xBB, 0xBF] + Self.text.utf8) == Self.text)
        #expect(try TextFile.text(of: []) == "")
    }

    @Test func `reports text that is not UTF-8 with its line number`() {
        #expect(throws: TextFile.EncodingError(line: 3)) {
            try TextFile.text(of: Array("a\nb\n".utf8) + [0xFC])
        }
        #expect(throws: TextFile.EncodingError(line: 1)) {
            try TextFile.text(of: [0xFF, 0xFE, 0x41, 0])
        }
    }
}
