import Cells
import Theming

/// Resolves cell styles from a theme for a given color depth.
struct CellStyles {
    private let depth: ColorDepth
    private let styles: [ResolvedStyle]

    init(theme: Theme, depth: ColorDepth) {
        self.depth = depth
        styles = StyleRole.allCases.map { theme.style(for: $0, depth: depth) }
    }

    func style(of cell: Cell) -> ResolvedStyle {
        var style = styles[Int(cell.role.rawValue)]
        style.attributes.formUnion(cell.attributes)
        if let index = cell.foreground { style.foreground = depth.nearest(to: .palette(index)) }
        if let index = cell.background { style.background = depth.nearest(to: .palette(index)) }
        return style
    }
}
