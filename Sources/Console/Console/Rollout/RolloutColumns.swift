import Basics
import Cells
import Localization

/// The columns of the rollout table that fit the width.
///
/// Empty ranges are not shown.
struct RolloutColumns {
    let position: Range<Int>
    private(set) var old = 0..<0
    private(set) var new = 0..<0
    private(set) var node = 0..<0
    private(set) var timeline = 0..<0
    private(set) var times = 0..<0
    private(set) var state = 0..<0

    /// The width of a phase column, which fits the longest title and a gap.
    static let timeWidth = 8

    init(width: Int, slots: [SafeText]) {
        let name = min(max(4, slots.map(\.width).max() ?? 4), max(4, width / 4))
        position = 0..<min(name, width)
        var start = name + 1
        func take(_ desired: Int, if isDesired: Bool) -> Range<Int> {
            guard isDesired, start + desired <= width else { return 0..<0 }
            defer { start += desired + 1 }
            return start..<start + desired
        }
        old = take(7, if: width - name >= 92)
        new = take(7, if: width - name >= 92)
        node = take(10, if: width >= 64)
        times = take(4 * Self.timeWidth, if: width >= 140)
        let rest = width - start
        timeline = take(max(6, rest / 2, rest - 34), if: width >= 30)
        state = start..<max(start, width)
    }

    var headings: [(SafeText, Range<Int>)] {
        var list: [(SafeText, Range<Int>)] = [
            ("SLOT", position), ("OLD", old), ("NEW", new), ("NODE", node), ("TIMELINE", timeline),
        ]
        if !times.isEmpty {
            let titles: [SafeText] = ["ASSIGN", "PREPARE", "START", "MONITOR"]
            for (index, title) in titles.map(\.localized).enumerated() {
                let start = times.lowerBound + index * Self.timeWidth
                let text = title.padded(toWidth: Self.timeWidth - 1, alignment: .trailing)
                list.append((text, start..<start + Self.timeWidth - 1))
            }
        }
        list.append(("STATE", state))
        return list.filter { !$0.1.isEmpty }
    }

    /// No symbol fills its cell, so that the bars of neighboring slots do not merge.
    static func pattern(_ stretch: RolloutRow.PhaseInterval) -> SafeText {
        guard stretch.isSeen else { return "┄" }
        return switch stretch.phases.lowerBound {
        case .assign, .prepare: "▂"
        case .start: "▄"
        case .watch: "▆"
        }
    }

    static func role(_ stretch: RolloutRow.PhaseInterval) -> StyleRole {
        guard stretch.isSeen else { return .dim }
        return switch stretch.phases.lowerBound {
        case .assign, .prepare: .progress
        case .start: .accent
        case .watch: .ok
        }
    }
}
