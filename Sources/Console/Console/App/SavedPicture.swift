package import Cells

/// A screen with its colors, to be saved as an image.
package struct SavedPicture: Hashable, Sendable {
    package let grid: Grid

    /// Whether a path names a format for pictures.
    static func isPicture(_ path: String) -> Bool {
        [".svg", ".html", ".htm"].contains(where: path.lowercased().hasSuffix)
    }

    package func hash(into hasher: inout Hasher) { hasher.combine(grid.text) }
}
