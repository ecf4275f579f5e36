// swift-format-ignore-file
// Written by themes/embed.sh from the files in themes/. Change those, not this.

extension BuiltInThemes {
    /// A theme with every slot explained, to copy from.
    package static let template = #"""
        # A skep theme. Copy this file to ~/.config/skep/themes/NAME.toml and edit it. Any slot that you
        # omit is inherited from the base theme. To try the theme, run:
        #
        #     skep theme check NAME
        #     skep --theme NAME

        version = 1                    # the file format version
        name   = "template"            # the theme's name
        base   = "dark"                # the theme to inherit from; omit only if you set every slot
        kind   = "dark"                # "dark" or "light": the assumed `default` background
        credit = ""                    # the palette's author and license

        # Color names that are local to this file. Use "#rrggbb" or one of the 16 color names.
        [palette]
        paper = "#14171c"
        ink   = "#d8dce5"

        # Each slot accepts these optional fields:
        #   fg, bg       a palette name, "#rrggbb", one of the 16 names, or "default"
        #                (the terminal's color); if omitted, the colors of `text` are used
        #   attrs        any of "bold", "dim", "underline", "reverse"
        #   fg16, bg16   colors for terminals with only 16 or 8 colors; computed if omitted
        #   mono         replaces attrs on terminals without color (NO_COLOR, vt100)
        #
        # The 16 names are black, red, green, yellow, blue, magenta, cyan and white, each also with the
        # prefix bright-. Quote a slot name that contains a dot. Such a slot falls back to the slot named
        # before the dot, and then to the base theme.
        [slots]
        text                = { fg = "ink", bg = "paper" }   # normal text and the screen background
        dim                 = {}   # secondary text: ages, IDs, hints
        heading             = {}   # table column headings
        border              = {}   # borders and rules; a contrast of 3:1 is enough
        "border.focus"      = {}   # the border of the focused pane
        title               = {}   # pane titles
        key                 = {}   # keys in the hint bar: the "d"
        "key.text"          = {}   # key descriptions: the "drain"
        accent              = {}   # neutral emphasis

        cursor              = {}   # the row under the cursor
        mark                = {}   # marked rows
        match               = {}   # search matches
        input               = {}   # input fields
        prompt              = {}   # the ":" or "/" before an input field

        ok                  = {}   # running, ready, healthy
        progress            = {}   # starting, updating, joining
        warn                = {}   # degraded, late, close to a limit
        bad                 = {}   # failed, down, rejected
        off                 = {}   # intentionally off: paused, drained, scaled to zero
        unknown             = {}   # unknown status: stale, unreachable
        added               = {}   # additions in a diff or a preview
        removed             = {}   # removals in a diff or a preview

        manager             = {}   # manager nodes
        leader              = {}   # the leader

        log                 = {}   # the style shared by all log colors
        "log.a"             = {}   # eight colors that distinguish the tasks in a log
        "log.b"             = {}
        "log.c"             = {}
        "log.d"             = {}
        "log.e"             = {}
        "log.f"             = {}
        "log.g"             = {}
        "log.h"             = {}

        banner              = {}   # the style shared by both banners
        "banner.training"   = {}   # the banner of a simulated cluster
        "banner.production" = {}   # the banner of a real cluster
        """# + "\n"
}
