import Basics

/// A color with red, green and blue components from 0 to 255.
package struct RGB: Hashable, Sendable {
    package let red: UInt8
    package let green: UInt8
    package let blue: UInt8

    package init(_ red: UInt8, _ green: UInt8, _ blue: UInt8) {
        self.red = red
        self.green = green
        self.blue = blue
    }

    /// Parses `#rrggbb`.
    package init?(hex text: String) {
        guard text.utf8.count == 7, text.hasPrefix("#"),
            text.dropFirst().allSatisfy(\.isHexDigit),
            let bits = UInt32(text.dropFirst(), radix: 16)
        else { return nil }
        self.init(
            UInt8(truncatingIfNeeded: bits >> 16),
            UInt8(truncatingIfNeeded: bits >> 8),
            UInt8(truncatingIfNeeded: bits)
        )
    }

    /// The color as `#rrggbb`.
    package var hex: String { "#" + [red, green, blue].hexadecimal }
}

/// A color, as specified in a theme and sent to a terminal.
package enum ColorValue: Hashable, Sendable {
    /// The terminal's default foreground or background color.
    case standard
    /// One of xterm's 256 colors; the first 16 are configured by the user.
    case palette(UInt8)
    case rgb(RGB)
}

/// The names of the 16 standard terminal colors.
package enum NamedColors {
    /// The names in palette order, 0 to 15.
    package static let names: [String] = [
        "black", "red", "green", "yellow", "blue", "magenta", "cyan", "white",
        "bright-black", "bright-red", "bright-green", "bright-yellow",
        "bright-blue", "bright-magenta", "bright-cyan", "bright-white",
    ]

    package static func index(of name: String) -> UInt8? {
        names.firstIndex(of: name).map { UInt8($0) }
    }

    /// xterm's default values for the 16 colors.
    static let usualValues: [RGB] = [
        RGB(0, 0, 0), RGB(205, 0, 0), RGB(0, 205, 0), RGB(205, 205, 0),
        RGB(0, 0, 238), RGB(205, 0, 205), RGB(0, 205, 205), RGB(229, 229, 229),
        RGB(127, 127, 127), RGB(255, 0, 0), RGB(0, 255, 0), RGB(255, 255, 0),
        RGB(92, 92, 255), RGB(255, 0, 255), RGB(0, 255, 255), RGB(255, 255, 255),
    ]
}
