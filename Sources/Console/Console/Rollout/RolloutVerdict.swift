import Basics
import Cells
import ClusterSession
import Localization
import Operations
import Reports
import SwarmModel

/// The first lines of the rollout screen: the verdict, its cause and the next keys.
struct RolloutVerdict {
    private static let labelWidth = 7

    private let model: ConsoleModel
    private let subject: ObjectReference
    private let progress: RolloutProgress
    private let diagnosis: ServiceDiagnosis
    private let status: RolloutStatus
    private let failure: PostMortemText?

    /// Describes a service, or the service of a stack whose update is the worst off.
    init?(of subject: ObjectReference, among services: [RolloutProgress], in model: ConsoleModel) {
        guard let cluster = model.shownCluster else { return nil }
        // A failed job has no slots on the screen, but it decides the verdict of its stack.
        let jobs = (model.deployment(of: subject)?.services ?? []).sorted()
            .compactMap(model.shownRollouts.tracker).filter(\.service.spec.mode.isJob)
            .map { RolloutProgress(tracker: $0, now: model.clusterNow) }
        let all = (services + jobs).map { progress in
            let diagnosis = model.diagnosis(of: progress.tracker.service, in: cluster)
            return (progress, diagnosis, model.rolloutStatus(diagnosis))
        }
        let ranked = [StyleRole.bad, .warn, .progress].compactMap { role in
            all.first { $0.2.role == role }
        }
        let updated = all.first {
            model.updates[$0.1.service.id]?.kind != .creation && !$0.1.workload.exits
        }
        guard let worst = ranked.first ?? updated ?? all.first else { return nil }
        (progress, diagnosis, status) = worst
        self.model = model
        self.subject = subject
        failure = model.postMortemText(of: diagnosis.service.id)
    }

    static func label(_ text: LocalizedText) -> Line {
        Line(text.safe.padded(toWidth: labelWidth), .dim)
    }

    private var errors: ReleaseErrors? { model.errorSample.errors[diagnosis.service.id] }

    /// The change before the failure or else of the update, unless the headline has all of it.
    private var change: String? {
        if diagnosis.hasProblem || failure != nil, diagnosis.isSmallEnoughToExplain,
            let change = model.shownCluster.flatMap({ RecentChange(of: diagnosis.service, in: $0) })
        {
            return change.isOnlyImage ? nil : change.summary
        }
        return subject.service.flatMap { model.updates[$0] }?.changes.joined(separator: "; ")
    }

    private var showsFailedTask: Bool {
        failure != nil && max(diagnosis.updateHealth, .converging) >= diagnosis.taskHealth
    }

    /// Whether the lines include the log of a failed task, so that the table need not.
    var showsLog: Bool { showsFailedTask && failure?.hasLog == true }

    func lines(in area: Rect) -> [Line] {
        func field(_ name: LocalizedText, _ value: Line?) -> [Line] {
            guard let value, !value.isEmpty else { return [] }
            let rows = (Self.label(name) + value).wrapped(
                toWidth: area.columns,
                indent: Self.labelWidth
            )
            return Array(rows.prefix(max(1, area.rows / 4)))
        }
        let (cause, fix) = explanation
        let log = showsFailedTask ? failure?.logLines(limit: min(3, area.rows / 8)) ?? [] : []
        var lines = headline.wrapped(toWidth: area.columns, indent: 2)
        lines += field("Cause", cause.map { Line($0, status.role == .bad ? .bad : .warn) })
        lines += field("Change", change.map { Line($0) })
        if log.isEmpty { lines += errorLines(limit: area.rows / 5) }
        lines += field("Next", keys)
        lines += field("Fix", fix.map { Line($0, .accent) })
        for (index, line) in log.enumerated() {
            lines.append(Self.label(index == 0 ? "Log" : "") + line)
        }
        return lines
    }

    /// Returns the error rates before and after the release, and its most common new messages.
    private func errorLines(limit: Int) -> [Line] {
        // The comparison of a canary has the rates too.
        guard let errors, let rates = errors.rates, errors.isWarning || diagnosis.update != .canary,
            subject.service != nil || errors.isWarning
        else { return [] }
        let head = Self.label("Errors") + Line(rates, errors.isWarning ? .warn : .dim)
        return [head] + errors.messages.prefix(limit).map { Self.label("") + Line($0.line, .bad) }
    }

    private var headline: Line {
        var line: Line = [status.span]
        if subject.service == nil {
            guard [.bad, .warn].contains(status.role) else { return line }
            line += Span("  " + diagnosis.service.name, .accent)
        }
        line += Span("  " + images, .accent)
        let counts = diagnosis.counts
        // Tasks that start first briefly serve in addition to the desired ones.
        let ready = min(counts.serving, counts.desired)
        line += Span(
            "  \(ready)/\(counts.desired) ready",
            counts.isMissing && counts.present == 0 ? .bad : .text
        )
        let history = model.shownRollouts.histories[diagnosis.service.id]
        if let start = progress.tracker.beganAt,
            let lowest = history?.lowest(between: [start, progress.now]).first?.total,
            lowest < ready
        {
            line += Span(", lowest \(lowest)", lowest == 0 ? .bad : .dim)
        }
        return line
    }

    private var images: String {
        let image = diagnosis.service.spec.task.container.image
        let old = model.updates[diagnosis.service.id]?.oldImage
        return ImageMessages.change(from: old ?? image, to: image)
    }

    private var explanation: (cause: SafeText?, fix: LocalizedText?) {
        if let obstacle = progress.obstacle {
            return (obstacle.safe, progress.fixChoices.map { LocalizedText(named: $0) })
        }
        if let text = progress.standstillText { return (text.safe, nil) }
        if showsFailedTask, let failure { return (failure.cause, failure.knownFix?.text) }
        if diagnosis.hasProblem, diagnosis.isSmallEnoughToExplain,
            let problem = diagnosis.startProblem
        {
            return (problem.reason.safe, problem.fix.text)
        }
        guard let cause = diagnosis.briefCause else {
            let hasFailed = diagnosis.update == .paused || diagnosis.service.isRolledBackBySwarm
            return (
                hasFailed ? localized("a new task failed, and Swarm no longer has it").safe : nil,
                nil
            )
        }
        // The general text for a restart loop already explains the update's status.
        guard progress.tracker.isOver, diagnosis.tasks == .restarting,
            cause != diagnosis.reasons.first?.text
        else {
            return (cause.safe, nil)
        }
        return (localized("\(cause); Swarm ignores failures after the monitor period").safe, nil)
    }

    private var keys: Line {
        let ids =
            switch diagnosis.update {
            case .canary: ["rollout.promote", "rollout.abort", "table.promote", "table.abort"]
            case .pausedByOperator: ["service.resume", "service.rollback", "stack.rollback"]
            case .updating: ["service.pause", "service.rollback", "stack.rollback"]
            case .paused, .stalled:
                ["service.rollback", "stack.rollback", "service.logs", "stack.logs", "why"]
            case nil where diagnosis.hasProblem: ["why", "service.logs", "stack.logs", "releases"]
            case nil where errors?.isWarning == true:
                ["service.logs", "stack.logs", "service.rollback", "stack.rollback", "releases"]
            case .rollingBack, .rolledBack, nil: ["why", "releases"]
            }
        return model.keyHints(ids)
    }
}
