import Testing

@testable import Curses

@Suite struct TrueColorTerminfoTests {
    /// Returns a compiled entry with 14 numbers and 361 strings, of which only `setaf` and `setab`
    /// are set.
    private func entry(magic: Int, numberSize: Int, extended: [UInt8] = []) -> [UInt8] {
        let names = Array("x|test".utf8) + [0]
        let table: [UInt8] = Array("FOR".utf8) + [0] + Array("BACK".utf8) + [0]
        let word = { (value: Int) in [UInt8(value & 0xFF), UInt8(value >> 8 & 0xFF)] }
        var bytes = [magic, names.count, 1, 14, 361, table.count].flatMap { word($0) }
        bytes += names + [1]
        if bytes.count % 2 == 1 { bytes.append(0) }
        bytes += (0..<14).flatMap { _ in [UInt8(8)] + Array(repeating: 0, count: numberSize - 1) }
        bytes += (0..<359).flatMap { _ in word(0xFFFF) } + word(0) + word(4)
        bytes += table
        if bytes.count % 2 == 1, !extended.isEmpty { bytes.append(0) }
        return bytes + extended
    }

    @Test(arguments: [(0o432, 2), (0o1036, 4)])
    func `patches the color count and color strings of an entry`(magic: Int, numberSize: Int) throws
    {
        let original = entry(magic: magic, numberSize: numberSize, extended: [1, 2, 3, 4])
        let changed = try #require(TrueColorTerminfo.changed(original))
        let numbers = 12 + 8
        let colors = numbers + 13 * numberSize
        let found = Int(changed[colors]) | Int(changed[colors + 1]) << 8
        #expect(found == TrueColorTerminfo.colorCount)
        #expect(Array(changed[..<10]) == Array(original[..<10]))
        #expect(Array(changed.suffix(4)) == [1, 2, 3, 4])
        let text = String(decoding: changed, as: UTF8.self)
        #expect(text.contains("38;5;%p1%d"))
        #expect(text.contains("48;2;"))
        #expect(changed.count % 2 == 0)
    }

    @Test func `does not patch invalid entries or entries without colors`() {
        let good = entry(magic: 0o432, numberSize: 2)
        #expect(TrueColorTerminfo.changed([]) == nil)
        #expect(TrueColorTerminfo.changed(Array(repeating: 7, count: 100)) == nil)
        for length in 0..<good.count {
            #expect(TrueColorTerminfo.changed(Array(good.prefix(length))) == nil)
        }
        var plain = good
        let setaf = 12 + 8 + 14 * 2 + 359 * 2
        plain[setaf] = 0xFF
        plain[setaf + 1] = 0xFF
        #expect(TrueColorTerminfo.changed(plain) == nil)
    }

    @Test func `color numbers fit in the entry and keep their order`() {
        #expect(TrueColorTerminfo.number(red: 0, green: 0, blue: 0) == 256)
        let white = TrueColorTerminfo.number(red: 255, green: 255, blue: 255)
        #expect(white == TrueColorTerminfo.colorCount - 1)
        #expect(TrueColorTerminfo.colorCount <= 32_767)
    }

    @Test func `an unknown terminal has no entry`() {
        for term in ["", "no/such", "no-such-terminal"] {
            #expect(TrueColorTerminfo.entry(of: term, environment: [:]) == nil)
            #expect(BuiltInTerminals.entry(for: term) == nil)
        }
    }

    @Test func `common terminals work without a terminfo database`() throws {
        for term in ["xterm", "xterm-256color", "tmux-256color", "screen", "linux", "vt100"] {
            let entry = try #require(BuiltInTerminals.entry(for: term))
            #expect(entry.name == term)
            // The names follow the entry's header. See term(5).
            let names = String(decoding: entry.bytes[12...].prefix { $0 != 0 }, as: UTF8.self)
            #expect(names.split(separator: "|").contains { $0 == term })
        }
        for term in ["alacritty", "foot-extra", "wezterm"] {
            #expect(BuiltInTerminals.entry(for: term)?.name == "xterm-256color")
        }
        let kitty = try #require(BuiltInTerminals.entry(for: "xterm-kitty"))
        #expect(kitty.name == "xterm-256color")
        #expect(TrueColorTerminfo.changed(kitty.bytes) != nil)
    }
}
