import Cells
@testable import Theming

extension ThemeCheck {
    /// Returns the perceived distance between the colors of two style roles for a type of vision,
    /// in CIE 1976 units.
    static func distance(
        _ first: StyleRole,
        _ second: StyleRole,
        in theme: Theme,
        for vision: ColorVision
    ) -> Double {
        let colors = [first, second].map {
            theme.style(for: $0, depth: .trueColor).foreground
                .usualValue(or: theme.kind.usualForeground)
        }
        return vision.distance(colors[0], colors[1])
    }
}
