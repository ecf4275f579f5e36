@testable import Theming
import Cells

/// A table of a theme's resolved styles, used for review and as its golden file.
enum ThemeCard {
    /// Returns one line per style role, with its name, its contrast and its style at each color
    /// depth.
    static func text(of theme: Theme) -> String {
        var lines = ["theme \(theme.name), \(theme.kind.rawValue)"]
        for slot in StyleRole.allCases { lines.append(line(slot, in: theme)) }
        return lines.joined(separator: "\n") + "\n"
    }

    private static func line(_ slot: StyleRole, in theme: Theme) -> String {
        let ratio = Int(ThemeCheck.contrast(of: slot, in: theme) * 10)
        let looks = ColorDepth.allCases.reversed().map { depth in
            "\(depth.label) \(look(theme.style(for: slot, depth: depth)))"
        }
        let head = padded(slot.name, to: 18) + padded("\(ratio / 10).\(ratio % 10):1", to: 8)
        return head + looks.joined(separator: " | ")
    }

    private static func look(_ style: ResolvedStyle) -> String {
        let colors = "\(word(style.foreground)) on \(word(style.background))"
        let attributes = style.attributes.names
        return ([colors] + attributes).joined(separator: " ")
    }

    private static func word(_ color: ColorValue) -> String {
        switch color {
        case .standard: "default"
        case .palette(let index): index < 16 ? NamedColors.names[Int(index)] : "\(index)"
        case .rgb(let rgb): rgb.hex
        }
    }

    private static func padded(_ text: String, to width: Int) -> String {
        text + String(repeating: " ", count: max(0, width - text.count))
    }
}

extension ColorDepth {
    /// The short display name: `truecolor`, `256`, `16`, `8` or `mono`.
    var label: String {
        switch self {
        case .mono: "mono"
        case .eight: "8"
        case .sixteen: "16"
        case .palette256: "256"
        case .trueColor: "truecolor"
        }
    }
}

extension CellAttributes {
    fileprivate var names: [String] {
        let all: [(CellAttributes, String)] = [
            (.bold, "bold"), (.dim, "dim"), (.underline, "underline"), (.reverse, "reverse"),
        ]
        return all.filter { contains($0.0) }.map(\.1)
    }
}
