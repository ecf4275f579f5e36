import Basics
import Cells
import Localization
import Operations
import Reports
import SwarmModel

/// The progress of a rollout, as a bar and as text.
struct RolloutSummary {
    private let reading: RolloutProgress

    init(_ reading: RolloutProgress) {
        self.reading = reading
    }

    private var tracker: RolloutTracker { reading.tracker }

    /// Returns the lines below the verdict, in order of importance.
    func lines(width: Int) -> [Line] {
        var time = Line()
        if let elapsed = reading.elapsed.map(Age.clock) {
            let kind: LocalizedText =
                switch tracker.kind {
                case .update: "update"
                case .manualRollback: "rollback"
                case .automaticRollback: "automatic rollback"
                }
            time = Line(
                tracker.isOver ? " · \(kind) complete in \(elapsed)" : " · \(elapsed)",
                .dim
            )
        }
        let label = RolloutVerdict.label("Tasks")
        let free = width - label.width - time.width - progress(width: 0).width
        let tasks = label + progress(width: max(8, min(40, width / 4, free))) + time
        return [tasks]
            + [watch, configuration].filter { !$0.isEmpty }.map { RolloutVerdict.label("") + $0 }
    }

    /// The estimated time until the last slot is updated, or that only the monitor period remains.
    var timeLeft: LocalizedText? {
        guard let estimate = reading.estimate else { return nil }
        return reading.remaining == 0 ? "monitoring" : "\(Age.text(estimate)) left"
    }

    func bar(width: Int) -> Line {
        Self.bar(
            up: reading.up,
            working: reading.isActive ? reading.working : 0,
            of: reading.total,
            width: width
        )
    }

    static func bar(up: Int, working: Int = 0, of total: Int, width: Int) -> Line {
        let total = max(1, up, total)
        let full = up * width / total
        let half = min(width - full, (working * width + total - 1) / total)
        return [
            Span(SafeText("▆").repeated(full), .ok), Span(SafeText("▃").repeated(half), .progress),
            Span(SafeText("·").repeated(width - full - half), .dim),
        ]
    }

    private func progress(width: Int) -> Line {
        var line = bar(width: width)
        line += Span(" \(reading.up)/\(reading.total) updated", .text)
        let blocked = reading.isActive ? 0 : tracker.count(.blocked)
        if blocked > 0 { line += Span(", \(blocked) pending", .bad) }
        if reading.working > blocked, tracker.state?.isPaused != true {
            line += Span(", \(reading.working - blocked) in progress", .progress)
        }
        if let batch = reading.batch {
            line += Span(", batch \(batch.current)/\(batch.count)", .dim)
        }
        return line
    }

    /// The remaining time and the number of tolerated failures.
    private var watch: Line {
        var line = Line()
        if reading.stallReason != nil { return line }
        if !reading.isHeld, let end = tracker.completesAt {
            let left = Age.tenths(max(.zero, end - reading.now))
            line += Span("completes in \(left)s", .ok)
        } else if let estimate = reading.estimate {
            line += Span("about \(Age.clock(estimate)) left", .text)
        }
        let (failures, isLeast) = reading.failures
        let least: LocalizedText = isLeast ? "at least " : ""
        if tracker.isOver { return failures > 0 ? Line("\(failures) failed", .warn) : Line() }
        let countedSlot: StyleRole = failures > 0 ? .warn : .dim
        if !line.isEmpty { line += Span(" · ", countedSlot) }
        guard let limit = reading.failuresToAct else {
            line += Span("\(failures) failed (continues on failure)", countedSlot)
            return line
        }
        let role: StyleRole = failures == 0 ? .dim : (failures >= limit ? .bad : .warn)
        let action: LocalizedText =
            tracker.service.userSpec.update?.failureAction == .rollback && tracker.kind == .update
            ? "rolls back" : "pauses"
        line += Span(
            limit == 1
                ? "\(least)\(failures) failed (\(action) on the first failure)"
                : "\(least)\(failures) failed (\(action) after \(limit) failures)",
            role
        )
        return line
    }

    private var configuration: Line {
        Line(
            (reading.isHeld ? tracker.service.userSpec.update ?? .standard : reading.config)
                .arguments,
            .dim
        )
    }
}
