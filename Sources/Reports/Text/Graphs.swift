import Basics

/// Small charts that fit in a line of text.
package enum Graphs {
    private static let blocks = Array("▁▂▃▄▅▆▇█")

    /// Returns a bar that is filled to a share from 0 to 1.
    static func gauge(_ share: Double, width: Int) -> SafeText {
        let full = Int((min(max(0, share), 1) * Double(width)).rounded())
        return SafeText("■").repeated(full) + SafeText("·").repeated(width - full)
    }

    /// Returns one bar for each value, scaled from zero to the highest value or to `least`.
    package static func sparkline(_ values: [Double], least: Double = 0) -> String {
        let highest = max(values.max() ?? 0, least)
        guard highest > 0 else { return "" }
        return String(
            values.map {
                blocks[min(blocks.count - 1, Int(max(0, $0) / highest * Double(blocks.count)))]
            }
        )
    }
}
