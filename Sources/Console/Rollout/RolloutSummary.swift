import Basics
import Cells
import Operations
import SwarmModel

/// The head of the rollout screen, in words.
struct RolloutSummary {
    private let reading: RolloutProgress
    /// How many places restart again and again.
    private let restarting: Int

    /// What Swarm says of the update.
    private let message: String

    init(_ reading: RolloutProgress, restarting: Int = 0, message: String? = nil) {
        self.message = message ?? reading.tracker.service.updateStatus?.message ?? ""
        self.reading = reading
        self.restarting = restarting
    }

    private var tracker: RolloutTracker { reading.tracker }

    /// The most important lines first.
    func lines(width: Int) -> [Line] {
        [
            verdict + progress(width: max(8, min(40, width / 4))), aftermath, watch, ways, images,
            said, configuration,
        ]
        .filter { !$0.isEmpty }
    }

    /// What is going on.
    private var verdict: Line {
        let isScaledOnly = tracker.count(.blocked) > 0 && tracker.count(.untouched) == 0
        if tracker.state == nil, !reading.isHeld,
            tracker.service.previousSpec == nil || isScaledOnly
        {
            return Line("no update so far", .dim)
        }
        let kind: LocalizedText =
            switch tracker.kind {
            case .update: "update"
            case .manualRollback: "rollback"
            case .automaticRollback: "AUTOMATIC ROLLBACK"
            }
        let (word, slot): (LocalizedText, StyleRole) =
            switch tracker.state {
            case _ where reading.isHeld && tracker.state?.isPaused != true: ("PAUSED", .warn)
            case _ where reading.standstill == .blocked: ("STANDS", .bad)
            case _ where reading.standstill != nil: ("STANDS", .warn)
            case .updating: ("under way", .progress)
            case .rollbackStarted: ("under way", .warn)
            case .paused, .rollbackPaused: ("PAUSED", .bad)
            case .completed: ("complete", .ok)
            case .rollbackCompleted: ("complete", .ok)
            case nil: (reading.remaining == 0 ? "nothing to do" : "not begun", .dim)
            }
        var line: Line = [Span("\(kind) ", .text), Span(word, slot, .bold)]
        if let elapsed = reading.elapsed { line += Span(" \(Age.clock(elapsed))", .dim) }
        return line
    }

    private func progress(width: Int) -> Line {
        let total = max(1, reading.total)
        let up = reading.up * width / total
        let working = min(width - up, (reading.working * width + total - 1) / total)
        var line: Line = [Span("  ")]
        line += Span(SafeText("█").repeated(up), .ok)
        line += Span(SafeText("▒").repeated(working), .progress)
        line += Span(SafeText("·").repeated(max(0, width - up - working)), .dim)
        line += Span(" \(reading.up)/\(reading.total) new", .text)
        let blocked = reading.isActive ? 0 : tracker.count(.blocked)
        if blocked > 0 { line += Span(", \(blocked) without a node", .bad) }
        if reading.working > blocked {
            line += Span(", \(reading.working - blocked) at work", .progress)
        }
        if let batch = reading.batch {
            line += Span(", batch \(batch.current) of \(batch.count)", .dim)
        }
        return line
    }

    /// What became of the new tasks after the time in which Swarm watched them.
    private var aftermath: Line {
        guard tracker.isOver, restarting > 0 else { return Line() }
        return Line(
            "▲ \(restarting) of \(reading.total) end again and again since: to Swarm that is no failure",
            .bad
        )
    }

    private var ways: Line { reading.waysOut.map { Line($0, .accent) } ?? Line() }

    /// How long it will take, and how much may fail.
    private var watch: Line {
        var line = Line()
        if let obstacle = reading.obstacle { return Line(obstacle, .bad) }
        if let words = reading.standstillWords { return Line(words, .warn) }
        if reading.isHeld {
            line += Span("resume or roll back", .text)
        } else if let end = tracker.completesAt {
            let left = Age.tenths(max(.zero, end - reading.now))
            line += Span("complete in \(left) s if nothing fails", .ok)
        } else if let estimate = reading.estimate {
            line += Span("about \(Age.clock(estimate)) left", .text)
        }
        let (failures, isLeast) = reading.failures
        let least: LocalizedText = isLeast ? "at least " : ""
        if tracker.isOver, tracker.kind == .automaticRollback {
            // The swarm forgets them, but none is rolled back without one.
            let before = max(1, tracker.failed?.failures ?? 0)
            return Line(
                "at least \(before) failed in the update, \(failures) in the rollback",
                .warn
            )
        }
        if tracker.isOver {
            line += Span("\(failures) failed", failures > 0 ? .warn : .dim)
            return line
        }
        let countedSlot: StyleRole = failures > 0 ? .warn : .dim
        if !line.isEmpty { line += Span(" · ", countedSlot) }
        guard let limit = reading.failuresToAct else {
            line += Span("\(failures) failed, none counts", countedSlot)
            return line
        }
        let slot: StyleRole = failures == 0 ? .dim : (failures >= limit ? .bad : .warn)
        let action: LocalizedText =
            tracker.service.userSpec.update?.failureAction == .rollback && tracker.kind == .update
            ? "roll back" : "pause"
        // None allowed is what "the first" says already.
        line += Span(
            limit == 1
                ? "\(least)\(failures) failed, the first makes it \(action)"
                : "\(least)\(failures) failed, \(limit - 1) allowed, \(Self.ordinal(limit)) makes it \(action)",
            slot
        )
        return line
    }

    private static func ordinal(_ number: Int) -> LocalizedText {
        switch number {
        case 2: "the second"
        case 3: "the third"
        default: "the \(number)th"
        }
    }

    private var images: Line {
        let image = tracker.service.spec.task.container.image
        let words = ImageWords.pair(tracker.failed?.image ?? tracker.oldImage ?? image, image)
        var line = Line()
        if tracker.failed != nil {
            line += Span("\(words.old) failed, back to ", .bad)
        } else if words.old != words.new {
            line += Span("\(words.old) → ", .dim)
        }
        line += Span(words.new, .accent)
        return line
    }

    private var said: Line {
        // Swarm reports an update that an operator has paused as in progress.
        if reading.isHeld, tracker.state == .updating { return Line() }
        return Line(message, tracker.state?.isPaused == true ? .bad : .dim)
    }

    private var configuration: Line {
        Line(
            (reading.isHeld ? tracker.service.userSpec.update ?? .standard : reading.config).words,
            .dim
        )
    }
}
