import Testing

@testable import ContainerShell

@Suite struct TerminalLineTests {
    @Test func `API-9 typed lines are echoed and can be corrected`() {
        var terminal = TerminalLine()
        let events = terminal.feed(Array("lx\u{7F}s\u{1B}[A\r\n".utf8))
        #expect(events.contains(.line("ls")))
        #expect(events.contains(.echo(Array("\u{8} \u{8}".utf8))))
        #expect(events.count { if case .line = $0 { true } else { false } } == 1)
        #expect(terminal.feed([0x04]) == [.end])
        #expect(terminal.feed([0x61, 0x03]).contains(.interrupt))
    }

    @Test(arguments: [
        ("ac\u{1B}[Db\r", "abc"), ("bc\u{1}a\r", "abc"), ("abx\u{1B}[D\u{1B}[3~c\r", "abc"),
        ("one two three\u{17}\u{17}x\r", "one x"), ("abc\u{1}\u{B}d\r", "d"), ("xyz\u{15}a\r", "a"),
        ("a\u{1B}OD\u{1B}[H\u{1B}[Fé\r", "aé"), ("aé\u{7F}b\r", "ab"),
    ])
    func `API-9 a typed line can be edited at any position`(keys: String, line: String) {
        var terminal = TerminalLine()
        #expect(terminal.feed(Array(keys.utf8)).last == .line(line))
    }

    @Test func `API-9 recalls earlier lines and redraws the current line`() {
        var terminal = TerminalLine()
        _ = terminal.feed(Array("first\rsecond\r".utf8))
        let up = Array("\u{1B}[A".utf8)
        #expect(terminal.feed(up) == [.echo(Array("second".utf8))])
        #expect(
            terminal.feed(up)
                == [.echo(Array("\u{8}\u{8}\u{8}\u{8}\u{8}\u{8}first \u{8}".utf8))]
        )
        #expect(terminal.feed(up) == [], "there is nothing before the first")
        #expect(terminal.feed(Array("!\r".utf8)).last == .line("first!"))
        #expect(terminal.feed([0x0C]) == [.redraw("")])
    }
}
