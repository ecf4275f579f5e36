package import Cells

/// Checks that a theme is readable on every terminal and with every type of color vision.
package enum ThemeCheck {
    /// The WCAG 2 minimum contrast for text.
    static let textContrast = 4.5
    /// The WCAG 2 minimum contrast for lines and other graphics.
    static let lineContrast = 3.0
    /// The task and node states, which must be distinguishable even without colors.
    static let states: [StyleRole] = [.ok, .progress, .warn, .bad, .off, .unknown]
    /// Pairs of states that must be distinguishable with every type of color vision.
    private static let pairs: [(StyleRole, StyleRole)] = [
        (.ok, .progress), (.ok, .warn), (.ok, .bad), (.warn, .bad),
    ]
    /// Two states whose colors are closer than this, in CIE 1976 units, must differ in an
    /// attribute.
    static let stateDistance = 7.0

    /// Returns all readability problems in a theme.
    ///
    /// `file` is the theme's name in messages, and `lines` maps slot names to line numbers.
    package static func problems(
        of theme: Theme,
        file: String,
        lines: [String: Int] = [:]
    ) -> [ThemeProblem] {
        let reasons =
            StyleRole.allCases.compactMap { weakContrast(of: $0, in: theme) }
            + StyleRole.allCases.flatMap { invisible($0, in: theme) }
            + alikeInMono(theme) + confusable(theme)
        return reasons.map { reason in
            let line = reason.slot.flatMap { lines[$0.name] ?? lines[$0.groupName] }
            return ThemeProblem(file: file, line: line, reason: reason)
        }
    }

    /// Returns the contrast ratio of a style role, estimating the terminal's default colors from
    /// whether the theme is dark or light.
    package static func contrast(of slot: StyleRole, in theme: Theme) -> Double {
        let style = theme.style(for: slot, depth: .trueColor)
        let foreground = style.foreground.usualValue(or: theme.kind.usualForeground)
        let background = style.background.usualValue(or: theme.kind.usualBackground)
        return foreground.contrast(with: background)
    }

    private static func weakContrast(of slot: StyleRole, in theme: Theme) -> ThemeProblem.Reason? {
        let isLine = slot == .border || slot == .borderFocus
        let desired = isLine ? lineContrast : textContrast
        let found = contrast(of: slot, in: theme)
        guard found < desired else { return nil }
        return .weakContrast(slot, found: Int(found * 100), expected: Int(desired * 100))
    }

    private static func invisible(_ slot: StyleRole, in theme: Theme) -> [ThemeProblem.Reason] {
        [ColorDepth.eight, .sixteen, .palette256].compactMap { depth in
            let style = theme.style(for: slot, depth: depth)
            let foreground = style.foreground.usualValue(or: theme.kind.usualForeground)
            let background = style.background.usualValue(or: theme.kind.usualBackground)
            return foreground == background ? .invisible(slot, depth) : nil
        }
    }

    private static func alikeInMono(_ theme: Theme) -> [ThemeProblem.Reason] {
        var found: [ThemeProblem.Reason] = []
        for (index, first) in states.enumerated() {
            for second in states.dropFirst(index + 1)
            where theme.style(for: first, depth: .mono) == theme.style(for: second, depth: .mono) {
                found.append(.sameInMono(first, second))
            }
        }
        return found
    }

    /// Finds states that differ in neither color nor attributes for some type of color vision.
    private static func confusable(_ theme: Theme) -> [ThemeProblem.Reason] {
        pairs.flatMap { first, second -> [ThemeProblem.Reason] in
            let one = theme.style(for: first, depth: .trueColor)
            let other = theme.style(for: second, depth: .trueColor)
            // The 16 named colors are configured by the user, so their actual values are unknown.
            guard one.attributes == other.attributes, case .rgb = one.foreground,
                case .rgb = other.foreground
            else { return [] }
            let colors = [one, other].map {
                $0.foreground.usualValue(or: theme.kind.usualForeground)
            }
            return ColorVision.allCases.filter {
                $0.distance(colors[0], colors[1]) < stateDistance
            }.map { .confusable(first, second, $0) }
        }
    }
}

extension ThemeProblem.Reason {
    /// The style role that the problem applies to.
    fileprivate var slot: StyleRole? {
        switch self {
        case .weakContrast(let slot, _, _), .invisible(let slot, _), .sameInMono(_, let slot),
            .confusable(_, let slot, _):
            slot
        default: nil
        }
    }
}

extension ColorValue {
    func usualValue(or standard: RGB) -> RGB {
        switch self {
        case .standard: standard
        case .palette(let index): RGB(palette: index)
        case .rgb(let rgb): rgb
        }
    }
}

extension Theme.Kind {
    var usualForeground: RGB {
        self == .dark ? RGB(229, 229, 229) : RGB(0, 0, 0)
    }

    fileprivate var usualBackground: RGB {
        self == .dark ? RGB(0, 0, 0) : RGB(255, 255, 255)
    }
}
