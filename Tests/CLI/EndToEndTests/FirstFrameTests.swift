import JourneyKit
import TerminalKit
import Testing

extension EndToEndTests {
    /// Tests the first frame in every kind of terminal.
    @Suite struct FirstFrameTests {
        @Test(arguments: [TerminalSize.small, .ordinary, .large])
        func `the demo shows its cluster immediately`(size: TerminalSize) throws {
            let home = try Home()
            let skep = try Skep.demo(in: home, size: size)
            try skep.see("SIMULATED", "tolerates 1 failure")
            try skep.see("nodes 5/5 ready")
            try skep.see("numbers_numbers-api", "6/6")
            try skep.see("? help")
            #expect(skep.picture.isAlternate)
            #expect(!skep.picture.isCursorVisible)
            #expect(skep.picture.unknown == [])
            try skep.leave()
        }

        @Test func `the first run shows the welcome menu`() throws {
            let home = try Home()
            let skep = try Skep.start(["--state", home.state], in: home)
            try skep.see("You have no cluster on this machine yet")
            try skep.see("> The demo")
            try skep.type("j")
            try skep.see("> An empty cluster", "5")
            try skep.type("<backspace>3<enter>")
            try skep.see("nodes 3/3 ready")
            try skep.leave()
            let again = try Skep.start(["--state", home.state], in: home)
            try again.see("nodes 3/3 ready")
            try again.leave()
        }

        @Test func `quitting the welcome menu creates no state`() throws {
            let home = try Home()
            let skep = try Skep.start(["--state", home.state], in: home)
            try skep.see("> The demo")
            try skep.type("<esc>")
            #expect(try skep.waitForEnd() == .exited(0))
            #expect(!home.holdsCluster)
        }

        @Test func `shows the same text with ASCII lines when there is no locale`() throws {
            let home = try Home()
            for locale in ["C", "POSIX", "xx_XX.nonsense"] {
                let skep = try Skep.quietCluster(in: home, changes: ["LANG": locale])
                try skep.see("numbers_numbers-api", "6/6")
                #expect(!skep.picture.contains("\u{FFFD}"), "LANG=\(locale)")
                try skep.leave()
            }
        }

        @Test func `NO_COLOR disables all colors`() throws {
            let home = try Home()
            let skep = try Skep.quietCluster(in: home, changes: ["NO_COLOR": "1"])
            try skep.open("nodes")
            try skep.select("node4")
            try skep.type("r")
            try skep.see("Drain node node4")
            #expect(!skep.picture.hasUsedColor)
            try skep.type("<esc>")
            try skep.leave()
        }

        @Test(arguments: ["vt100", "xterm", "linux", "screen-256color", "tmux-256color"])
        func `other terminal types show the same content`(term: String) throws {
            let home = try Home()
            let skep = try Skep.quietCluster(in: home, changes: ["TERM": term])
            try skep.see("numbers_numbers-api", "6/6")
            try skep.leave()
        }
    }

    /// Tests that skep reports the cause and a fix when it cannot use the terminal.
    @Suite struct NoScreenTests {
        @Test(
            arguments: [
                (nil, "TERM is not set"), ("", "TERM is not set"),
                ("nonsense", "no terminfo entry found"),
                ("dumb", "does not support cursor positioning"),
            ] as [(String?, String)]
        )
        func `reports an unsupported terminal and a fix`(
            term: String?,
            message: String
        ) throws {
            let home = try Home()
            let (text, ending) = try Skep.output(
                ["demo", "--state", home.state],
                in: home,
                changes: ["TERM": term]
            )
            #expect(ending == .exited(1))
            #expect(text.contains(message))
            #expect(text.contains("export TERM=xterm-256color"))
        }

        @Test func `stdin must be a terminal`() throws {
            let home = try Home()
            let skep = try Skep.start(
                ["demo", "--state", home.state],
                in: home,
                input: "/dev/null"
            )
            #expect(try skep.waitForEnd() == .exited(1))
            #expect(skep.picture.contains("standard input is not a terminal"))
            #expect(!skep.picture.isAlternate)
        }

        @Test func `names an unusable state directory in the error`() throws {
            let home = try Home()
            let file = try home.write("not a folder", to: "file")
            for path in [file, "\(file)/below", "/proc/none"] {
                let (text, ending) = try Skep.output(["demo", "--state", path], in: home)
                #expect(ending == .exited(1))
                #expect(text.contains(path))
            }
        }
    }
}
