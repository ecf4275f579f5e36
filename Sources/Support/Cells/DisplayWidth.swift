package import Basics

/// Measures the width of text in terminal columns, using the common `wcwidth` rules.
package enum DisplayWidth {
    /// Returns 1 or 2 for a visible character, and 0 for a lone combining mark.
    package static func of(_ character: Character) -> Int {
        if character.utf8.count == 1 { return 1 }
        return min(2, character.unicodeScalars.reduce(0) { $0 + of($1) })
    }

    package static func of(_ text: SafeText) -> Int {
        if text.isASCII { return text.string.utf8.count }
        var width = 0
        TextWalk.walk(text.string[...]) { step in
            width += of(step)
            return true
        }
        return width
    }

    /// Returns the width in columns of one piece of text from `TextWalk`: an ASCII run or a single
    /// character.
    static func of(_ step: TextWalk.Step) -> Int {
        switch step {
        case .ascii(let bytes): bytes.count
        case .alone(let scalar): isWide(scalar.value) ? 2 : 1
        case .cluster(let character): of(character)
        }
    }

    /// Returns 0 for combining marks and joiners, 2 for East Asian wide characters and emoji, and 1
    /// otherwise.
    package static func of(_ scalar: Unicode.Scalar) -> Int {
        if scalar.value < 0x300 { return 1 }
        if isWide(scalar.value) { return 2 }
        if jamoMedialsAndFinals.contains(where: { $0.contains(scalar.value) }) { return 0 }
        switch scalar.properties.generalCategory {
        case .nonspacingMark, .enclosingMark, .format: return 0
        default: return 1
        }
    }

    private static let jamoMedialsAndFinals: [ClosedRange<UInt32>] = [
        0x1160...0x11FF, 0xD7B0...0xD7FB,
    ]

    private static func isWide(_ value: UInt32) -> Bool {
        guard value >= 0x1100 else { return false }
        let index = wideRanges.partitioningIndex { $0.upperBound >= value }
        return index < wideRanges.count && wideRanges[index].contains(value)
    }
}
