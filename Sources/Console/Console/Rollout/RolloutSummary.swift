import Basics
import Cells
import Localization
import Operations
import Reports
import SwarmModel

/// The summary at the top of the rollout screen.
struct RolloutSummary {
    private let reading: RolloutProgress
    /// The diagnosis of the service, if no update is in progress.
    private let diagnosis: ServiceDiagnosis?

    private let message: String
    /// Why a node does not start a task, and the fix.
    var startProblem: (reason: LocalizedText, fix: LocalizedText)?

    init(_ reading: RolloutProgress, diagnosis: ServiceDiagnosis? = nil, message: String? = nil) {
        self.message = message ?? reading.tracker.service.updateStatus?.message ?? ""
        self.reading = reading
        self.diagnosis = diagnosis
    }

    private var tracker: RolloutTracker { reading.tracker }

    /// Returns the lines in order of importance.
    func lines(width: Int) -> [Line] {
        let problem = startProblem.map { [Line($0.reason, .bad), Line($0.fix, .accent)] } ?? []
        let details = [watch, fixes, images, summary, configuration]
        return ([headline(width: width), aftermath] + problem + details).filter { !$0.isEmpty }
    }

    /// Returns the status and the progress bar.
    func headline(width: Int) -> Line {
        // The bar shrinks so that the counts after it stay visible.
        let free = width - verdict.width - progress(width: 0).width
        return verdict + progress(width: max(8, min(40, width / 4, free)))
    }

    /// The type and status of the rollout.
    private var verdict: Line {
        let isScaledOnly = tracker.count(.blocked) > 0 && tracker.count(.untouched) == 0
        if tracker.state == nil, !reading.isHeld,
            tracker.service.previousSpec == nil || isScaledOnly
        {
            return Line("no updates yet", .dim)
        }
        // Swarm clears the status at every change of the spec, even if no task has to be replaced.
        if tracker.state == nil, !reading.isHeld, tracker.beganAt == nil, tracker.kind == .update,
            reading.remaining == 0, tracker.service.spec.canary == nil
        {
            return Line("all tasks are up to date", .dim)
        }
        let kind: LocalizedText =
            switch tracker.kind {
            case .update: "update"
            case .manualRollback: "rollback"
            case .automaticRollback: "AUTOMATIC ROLLBACK"
            }
        let (word, slot): (LocalizedText, StyleRole) =
            switch ServiceDiagnosis.UpdateState(of: tracker.service, standstill: reading.standstill)
            {
            case .pausedByOperator: ("PAUSED", .warn)
            case .canary: ("CANARY", .accent)
            case .paused: ("PAUSED", .bad)
            case .stalled(let standstill): ("STALLED", standstill == .blocked ? .bad : .warn)
            case .updating: ("in progress", .progress)
            case .rollingBack: ("in progress", .warn)
            case _ where tracker.isOver || reading.remaining == 0:
                ("complete", aftermath.isEmpty ? .ok : .warn)
            case .rolledBack, nil: ("not started", .dim)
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
        line += Span(" \(reading.up)/\(reading.total) updated", .text)
        let blocked = reading.isActive ? 0 : tracker.count(.blocked)
        if blocked > 0 { line += Span(", \(blocked) pending", .bad) }
        if reading.working > blocked {
            line += Span(", \(reading.working - blocked) in progress", .progress)
        }
        if let batch = reading.batch {
            line += Span(", batch \(batch.current)/\(batch.count)", .dim)
        }
        return line
    }

    /// A warning about a service that is unhealthy although Swarm reports no failed update.
    private var aftermath: Line {
        if let finding = diagnosis?.operationFinding, finding.severity == .failure {
            return finding.line
        }
        guard let diagnosis, diagnosis.update != .paused, diagnosis.taskHealth >= .degraded else {
            return Line()
        }
        guard tracker.isOver, diagnosis.tasks == .restarting else {
            return Line(
                "▲ \(diagnosis.counts.presentText) running, \(diagnosis.taskWord)",
                diagnosis.role
            )
        }
        let restarting = diagnosis.restarting
        return Line(
            "▲ \(restarting) of \(reading.total) keep restarting; Swarm ignores failures after the monitor period",
            .bad
        )
    }

    private var fixes: Line { reading.fixes.map { Line($0, .accent) } ?? Line() }

    /// The remaining time and the number of tolerated failures.
    private var watch: Line {
        var line = Line()
        if let obstacle = reading.obstacle { return Line(obstacle, .bad) }
        if let message = reading.standstillText { return Line(message, .warn) }
        if reading.isHeld {
            line += Span("resume or roll back", .text)
        } else if let end = tracker.completesAt {
            let left = Age.tenths(max(.zero, end - reading.now))
            line += Span("completes in \(left)s", .ok)
        } else if let estimate = reading.estimate {
            line += Span("about \(Age.clock(estimate)) left", .text)
        }
        let (failures, isLeast) = reading.failures
        let least: LocalizedText = isLeast ? "at least " : ""
        if tracker.isOver, tracker.kind == .automaticRollback {
            // Swarm prunes failed tasks, but an automatic rollback implies at least one failure.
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
            line += Span("\(failures) failed (continues on failure)", countedSlot)
            return line
        }
        let slot: StyleRole = failures == 0 ? .dim : (failures >= limit ? .bad : .warn)
        let action: LocalizedText =
            tracker.service.userSpec.update?.failureAction == .rollback && tracker.kind == .update
            ? "rolls back" : "pauses"
        line += Span(
            limit == 1
                ? "\(least)\(failures) failed (\(action) on the first failure)"
                : "\(least)\(failures) failed (\(action) after \(limit) failures)",
            slot
        )
        return line
    }

    private var images: Line {
        let image = tracker.service.spec.task.container.image
        let names = ImageMessages.pair(tracker.failed?.image ?? tracker.oldImage ?? image, image)
        var line = Line()
        if tracker.failed != nil {
            line += Span("\(names.old) failed, rollback to ", .bad)
        } else if names.old != names.new {
            line += Span("\(names.old) → ", .dim)
        }
        line += Span(names.new, .accent)
        return line
    }

    private var summary: Line {
        // The message would repeat the headline, or contradict it if an operator paused the update.
        if tracker.state == .updating { return Line() }
        return Line(message, tracker.state?.isPaused == true ? .bad : .dim)
    }

    private var configuration: Line {
        Line(
            (reading.isHeld ? tracker.service.userSpec.update ?? .standard : reading.config)
                .arguments,
            .dim
        )
    }
}
