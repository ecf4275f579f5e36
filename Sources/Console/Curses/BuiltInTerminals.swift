import Basics

/// Terminfo entries for common terminals, for hosts where they are not installed.
enum BuiltInTerminals {
    /// The terminals with names of their own that support the capabilities of `xterm-256color`.
    private static let xtermLikes: Set<Substring> = [
        "alacritty", "contour", "foot", "ghostty", "gnome", "kitty", "konsole", "mintty", "ms",
        "rio", "vte", "wezterm",
    ]

    /// Returns the name and compiled entry to use for a terminal, or `nil` if the terminal is
    /// unknown.
    ///
    /// A terminal named after a family, such as `xterm-kitty`, is assumed to support that family's
    /// capabilities.
    static func entry(for term: String) -> (name: String, bytes: [UInt8])? {
        let families = ["xterm", "tmux", "screen"].filter { term.hasPrefix($0 + "-") }
        let isLikeXterm = xtermLikes.contains(term.prefix { $0 != "-" })
        for name in [term] + (isLikeXterm ? ["xterm"] : families).map({ $0 + "-256color" }) {
            if let bytes = entries[name].flatMap({ Base64.decode($0) }) { return (name, bytes) }
        }
        return nil
    }
}
