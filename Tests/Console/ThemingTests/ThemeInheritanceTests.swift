import Cells
import Testing
import Theming

@Suite struct ThemeInheritanceTests {
    private func theme(_ slots: String) throws -> Theme {
        let text = "base = \"dark\"\n[palette]\nsnow = \"#eeeeee\"\n[slots]\n\(slots)\n"
        return try ThemeLibrary().theme(text: text, file: "mine.toml")
    }

    private let snow = ColorValue.rgb(RGB(0xEE, 0xEE, 0xEE))

    @Test func `a theme inherits unset slots from its base`() throws {
        let dark = try ThemeLibrary().theme(named: "dark")
        let mine = try theme("dim = { fg = \"snow\" }")
        #expect(mine.name == "mine")
        #expect(mine.kind == .dark)
        for slot in StyleRole.allCases where slot != .dim {
            #expect(mine.declared(slot) == dark.declared(slot), "\(slot)")
        }
        #expect(mine.style(for: .dim, depth: .trueColor).foreground == snow)
        #expect(mine.style(for: .dim, depth: .mono).attributes == .dim)
    }

    @Test func `a slot without colors inherits them from the text slot`() throws {
        let mine = try theme("text = { bg = \"#101010\" }")
        for slot in [StyleRole.ok, .border, .logA, .title] {
            #expect(mine.declared(slot).background == .rgb(RGB(16, 16, 16)), "\(slot)")
        }
    }

    @Test func `a dotted slot falls back to the part before the dot`() throws {
        let mine = try theme("border = { fg = \"snow\" }\nlog = { attrs = [\"underline\"] }")
        #expect(mine.declared(.borderFocus).foreground == snow)
        #expect(mine.style(for: .logC, depth: .sixteen).attributes == .underline)
        let both = try theme("border = { fg = \"snow\" }\n\"border.focus\" = { fg = \"red\" }")
        #expect(both.declared(.borderFocus).foreground == .palette(1))
    }

    @Test func `a bare dotted name is equivalent to a quoted name`() throws {
        let mine = try theme("border.focus = { fg = \"snow\" }\nlog.a.fg = \"red\"")
        #expect(mine.declared(.borderFocus).foreground == snow)
        #expect(mine.declared(.logA).foreground == .palette(1))
    }

    @Test func `overriding a color discards the base's 16-color fallback`() throws {
        let mine = try theme("ok = { fg = \"#0000ee\" }\nwarn = { fg16 = \"cyan\" }")
        #expect(mine.style(for: .ok, depth: .sixteen).foreground == .palette(4))
        #expect(mine.style(for: .warn, depth: .sixteen).foreground == .palette(6))
    }

    @Test func `uses black or white for text that a low color depth would hide`() throws {
        let mine = try theme("ok = { fg = \"#101010\", bg = \"#000000\", bg16 = \"black\" }")
        let style = mine.style(for: .ok, depth: .eight)
        #expect(style.foreground == .palette(7))
        #expect(style.background == .palette(0))
    }

    @Test func `with eight colors, bold represents a bright color`() throws {
        let mine = try theme("ok = { fg16 = \"bright-green\" }\ndim = { fg16 = \"bright-black\" }")
        let ok = mine.style(for: .ok, depth: .eight)
        #expect(ok.foreground == .palette(2))
        #expect(ok.attributes == .bold)
        #expect(mine.style(for: .ok, depth: .sixteen).attributes == [])
        #expect(mine.style(for: .dim, depth: .eight).attributes == [])
    }

    @Test func `a theme in a directory overrides the built-in theme`() throws {
        try ThemeFiles.withLibrary(["light.toml": "base = \"dark\"\nkind = \"dark\"\n"]) {
            library,
            directory in
            let byName = try library.theme(named: "light")
            let byPath = try library.theme(named: "\(directory)/light.toml")
            #expect(byName.kind == .dark)
            #expect(byPath == byName)
            #expect(library.names.contains("mono"))
        }
    }

    @Test func `the default directories are the user's, the installed and the executable's`() {
        let directories = ThemeLibrary.usualDirectories(
            executable: "/opt/skep/bin",
            environment: ["HOME": "/home/ada", "XDG_DATA_HOME": "rel"]
        )
        #expect(
            directories == [
                "/home/ada/.config/skep/themes", "/home/ada/.local/share/skep/themes",
                "/opt/skep/bin/../share/skep/themes",
                "/opt/skep/bin/themes",
            ]
        )
        let other = ThemeLibrary.usualDirectories(
            executable: nil,
            environment: ["HOME": "/h", "XDG_CONFIG_HOME": "/c"]
        )
        #expect(other == ["/c/skep/themes", "/h/.local/share/skep/themes"])
    }

    @Test func `lists the existing and potential paths of a theme's files, even with a cycle`()
        throws
    {
        let files = [
            "mine.toml": "base = \"nord\"\n", "one.toml": "base = \"two\"\n",
            "two.toml": "base = \"one\"\n",
        ]
        try ThemeFiles.withLibrary(files) { library, directory in
            // A file named after a built-in theme or its base would override that theme.
            let nord = ["\(directory)/nord.toml", "\(directory)/dark.toml"]
            #expect(library.locations(ofThemeNamed: "nord") == nord)
            #expect(library.locations(ofThemeNamed: "mine") == ["\(directory)/mine.toml"] + nord)
            #expect(
                library.locations(ofThemeNamed: "one") == [
                    "\(directory)/one.toml", "\(directory)/two.toml",
                ]
            )
            let path = "\(directory)/mine.toml"
            #expect(library.locations(ofThemeNamed: path) == [path] + nord)
            #expect(library.locations(ofThemeNamed: "nothing") == ["\(directory)/nothing.toml"])
        }
    }
}
