package import Basics

/// The position of text in a field that is wider than the text.
package enum TextAlignment: Hashable, Sendable {
    case leading, center, trailing
}

extension SafeText {
    /// The display width in columns.
    package var width: Int { DisplayWidth.of(self) }

    /// Returns the text, truncated with `ellipsis` if it is wider than `width` columns.
    package func truncated(toWidth width: Int, ellipsis: SafeText = "…") -> SafeText {
        guard self.width > width else { return self }
        let mark = ellipsis.width
        guard width >= mark else { return prefix(fittingWidth: width) }
        return prefix(fittingWidth: width - mark) + ellipsis
    }

    /// Returns the longest prefix that fits in `width` columns.
    package func prefix(fittingWidth width: Int) -> SafeText {
        if isASCII { return prefix(width) }
        var used = 0
        var count = 0
        TextWalk.walk(string[...]) { step in
            let columns = DisplayWidth.of(step)
            switch step {
            case .ascii: count += min(columns, max(0, width - used))
            default: count += used + columns <= width ? 1 : 0
            }
            used += columns
            return used <= width
        }
        return prefix(count)
    }

    /// Pads the text to `width` for use before another column.
    ///
    /// Longer text is not truncated and gets one trailing space.
    package func spaced(toWidth width: Int) -> SafeText {
        padded(toWidth: max(width, self.width + 1))
    }

    /// Returns the text truncated with an ellipsis or padded with spaces to exactly `width`
    /// columns.
    package func padded(toWidth width: Int, alignment: TextAlignment = .leading) -> SafeText {
        guard width > 0 else { return SafeText() }
        let missing = width - self.width
        guard missing > 0 else {
            return missing == 0 ? self : truncated(toWidth: width).padded(toWidth: width)
        }
        let space: SafeText = " "
        switch alignment {
        case .leading:
            return self + space.repeated(missing)
        case .trailing:
            return space.repeated(missing) + self
        case .center:
            let left = missing / 2
            return space.repeated(left) + self + space.repeated(missing - left)
        }
    }

    /// Wraps the text into lines of at most `width` columns, breaking between words where possible.
    package func wrapped(toWidth width: Int) -> [SafeText] {
        guard width > 0 else { return [] }
        var lines: [SafeText] = []
        var line = SafeText()
        for word in text {
            let joined = line.isEmpty ? word : line + " " + word
            if joined.width <= width {
                line = joined
                continue
            }
            if !line.isEmpty { lines.append(line) }
            line = word.cutting(toWidth: width, into: &lines)
        }
        lines.append(line)
        return lines
    }

    private var text: [SafeText] {
        string.split(separator: " ").map { SafeText(sanitizing: String($0)) }
    }

    /// Breaks an overlong word into full lines, appends them, and returns the remainder.
    private func cutting(toWidth width: Int, into lines: inout [SafeText]) -> SafeText {
        var rest = self
        while rest.width > width {
            let head = rest.prefix(fittingWidth: width)
            guard !head.isEmpty else { return SafeText() }
            lines.append(head)
            rest = rest.dropFirst(head.count)
        }
        return rest
    }
}
