import CNcurses
import Cells
import Theming

/// The ncurses attributes and color pair for drawing a cell.
struct Pen: Hashable {
    var attributes: UInt32
    var pair: Int32
    /// The number of the background color.
    var background: Int32

    /// Returns whether a space looks the same with both pens.
    ///
    /// Changing the pen costs up to 30 bytes.
    func blanksLikeThose(of other: Pen) -> Bool {
        let visibleOnBlanks = UInt32(CN_UNDERLINE) | UInt32(CN_REVERSE)
        return background == other.background
            && (attributes | other.attributes) & visibleOnBlanks == 0
    }
}

/// How colors are numbered on this terminal.
enum ColorNumbering {
    /// The terminal's own palette of 8, 16 or 256 colors.
    case palette
    /// The palette plus skep's color numbers from 256 up; see ``TrueColorTerminfo``.
    case extended
    /// The number encodes red, green and blue directly.
    case direct

    /// Returns the color number, or -1 for the terminal's default foreground or background.
    func number(of color: ColorValue) -> Int32 {
        switch (color, self) {
        case (.standard, _): -1
        case (.palette(let index), .direct): direct(RGB(palette: index))
        case (.palette(let index), _): Int32(index)
        case (.rgb(let rgb), .direct): direct(rgb)
        case (.rgb(let rgb), _):
            Int32(TrueColorTerminfo.number(red: rgb.red, green: rgb.green, blue: rgb.blue))
        }
    }

    /// Encodes an RGB color.
    ///
    /// Numbers below 8 refer to the palette, so a nearly identical black is used instead.
    private func direct(_ rgb: RGB) -> Int32 {
        max(8, Int32(rgb.red) << 16 | Int32(rgb.green) << 8 | Int32(rgb.blue))
    }
}

/// A cache of the ncurses attributes and color pair for each cell style, with pairs allocated on
/// first use.
struct Pens {
    private let styles: [ResolvedStyle]
    private let depth: ColorDepth
    private let numbering: ColorNumbering
    private var pens: [UInt64: Pen] = [:]

    init(theme: Theme, depth: ColorDepth, numbering: ColorNumbering) {
        styles = StyleRole.allCases.map { theme.style(for: $0, depth: depth) }
        self.depth = depth
        self.numbering = numbering
    }

    /// Returns the pen for a cell's appearance.
    mutating func pen(for cell: Cell, pairs: inout ColorPairs) -> Pen {
        if let known = pens[cell.lookBits] { return known }
        let made = make(for: cell, pairs: &pairs)
        pens[cell.lookBits] = made
        return made
    }

    private func make(for cell: Cell, pairs: inout ColorPairs) -> Pen {
        var style = styles[Int(cell.role.rawValue)]
        style.attributes.formUnion(cell.attributes)
        if let index = cell.foreground { style.foreground = depth.nearest(to: .palette(index)) }
        if let index = cell.background { style.background = depth.nearest(to: .palette(index)) }
        let background = numbering.number(of: style.background)
        let pair = pairs.pair(
            foreground: numbering.number(of: style.foreground),
            background: background
        )
        return Pen(attributes: style.attributes.bits, pair: pair, background: background)
    }
}

extension CellAttributes {
    fileprivate var bits: UInt32 {
        var bits: UInt32 = 0
        if contains(.bold) { bits |= UInt32(CN_BOLD) }
        if contains(.underline) { bits |= UInt32(CN_UNDERLINE) }
        if contains(.reverse) { bits |= UInt32(CN_REVERSE) }
        if contains(.dim) { bits |= UInt32(CN_DIM) }
        return bits
    }
}

/// The color pairs that have been allocated on the terminal.
struct ColorPairs {
    private struct Colors: Hashable {
        let foreground: Int32
        let background: Int32
    }

    private let limit: Int32
    private let hasDefaults: Bool
    private let define: (Int32, Int32, Int32) -> Bool
    private var numbers: [Colors: Int32] = [:]

    /// - Parameters:
    ///   - limit: The number of pairs that the terminal supports, including the fixed pair 0.
    ///   - hasDefaults: Whether -1 is valid as the default color.
    ///   - define: Defines a pair from its number and two colors.
    init(limit: Int32, hasDefaults: Bool, define: @escaping (Int32, Int32, Int32) -> Bool) {
        self.limit = limit
        self.hasDefaults = hasDefaults
        self.define = define
    }

    /// Returns the pair for two colors.
    ///
    /// If no pair is free, returns a pair with the same foreground, or pair 0.
    mutating func pair(foreground: Int32, background: Int32) -> Int32 {
        if foreground < 0, background < 0 { return 0 }
        let colors = Colors(
            foreground: foreground < 0 && !hasDefaults ? 7 : foreground,
            background: background < 0 && !hasDefaults ? 0 : background
        )
        if let known = numbers[colors] { return known }
        let number = Int32(numbers.count + 1)
        guard number < limit, define(number, colors.foreground, colors.background) else {
            return numbers.first { $0.key.foreground == colors.foreground }?.value ?? 0
        }
        numbers[colors] = number
        return number
    }
}
