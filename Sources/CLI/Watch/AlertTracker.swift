import Localization
import Basics
import Operations
import Reports

/// Tracks a watched cluster's problems, when they began and whether they have been reported.
///
/// The tracker turns the cluster's current problems (`Finding`) into notifications. It is
/// saved between runs, so that no problem is reported twice and every resolution is reported.
struct AlertTracker: Hashable, Codable, Sendable {
    /// The delays before problems and resolutions are reported.
    struct Timeout: Hashable, Sendable {
        /// How long a service may be missing replicas before it is reported.
        var shortage: Duration
        /// How long a problem must be absent before it counts as resolved.
        var calm: Duration
        /// The window within which new problems are grouped into one notice.
        var gathering: Duration

        init(
            shortage: Duration,
            calm: Duration = .seconds(30),
            gathering: Duration = .seconds(5)
        ) {
            self.shortage = shortage
            self.calm = min(calm, shortage)
            self.gathering = gathering
        }
    }

    struct Problem: Hashable, Codable, Sendable {
        var kind: String
        var id: String
        var name: String
        var words: String
        var reason: String
        var since: WallTime
        var isReported = false
        /// The time at which the problem disappeared, or `nil` while it persists.
        var resolvedAt: WallTime?
        /// The resolution message, once it is known.
        var end = ""
        /// The start time of the update that Swarm rolled back, if the problem is a rollback.
        var rolledBackUpdate: WallTime?
        var fix: String?
        /// Set if another problem already counts for this one.
        var isPart: Bool?
        var evidence: HealthNotice.Evidence?

        private enum CodingKeys: String, CodingKey {
            case kind, id, name, words, reason, since
            case isReported = "isTold"
            case resolvedAt = "goneSince"
            case end, rolledBackUpdate, fix, isPart, evidence
        }
    }

    private(set) var problems: [Problem] = []
    /// The latest known rollback of each service, or `nil` before the cluster was first read.
    private var rollbacks: [String: WallTime]?

    private enum CodingKeys: String, CodingKey {
        case problems = "troubles"
        case rollbacks
    }

    init() {}

    /// Updates the tracked problems from the cluster's current findings.
    ///
    /// - Parameters:
    ///   - findings: The cluster's current findings.
    ///   - now: The current real time.
    ///   - timeout: The reporting delays.
    ///   - exists: Returns whether the object with the given ID still exists.
    /// - Returns: The notice to send now, or `nil` if there is none.
    mutating func read(
        _ findings: [Finding],
        at now: WallTime,
        _ timeout: Timeout,
        exists: (String) -> Bool = { _ in true }
    ) -> HealthNotice? {
        // While the cluster is unreachable, every problem other than the lost connection is based
        // on stale data.
        let isUnreachable = findings.contains { $0.kind == .contact }
        for finding in findings where !isUnreachable || finding.kind == .contact {
            note(finding, at: now)
        }
        if !isUnreachable {
            let current = findings.compactMap { finding in
                finding.rolledBackUpdate.map { (finding.id, $0) }
            }
            rollbacks = Dictionary(current) { first, _ in first }
        }
        for index in problems.indices where !isUnreachable || problems[index].isAboutContact {
            let problem = problems[index]
            let seen = findings.first { problem.isAbout($0) }
            // A rollback is reported however short it is.
            if problem.rolledBackUpdate != nil, !problem.isReported { continue }
            let isOver = seen.map(\.isAftermath) ?? true
            problems[index].resolvedAt = isOver ? problem.resolvedAt ?? now : nil
            let isGone = !problem.id.isEmpty && !exists(problem.id)
            problems[index].end = isGone ? "removed" : seen?.message ?? problem.usualEnd
        }
        problems.removeAll { !$0.isReported && $0.resolvedAt != nil }
        return notice(at: now, timeout, isUnreachable: isUnreachable)
    }

    /// Returns the next time at which a notice may be due without new findings, or `nil` if none is
    /// pending.
    func nextWake(_ timeout: Timeout) -> WallTime? {
        let isWaiting = problems.contains { !$0.isReported || $0.resolvedAt != nil }
        guard isWaiting else { return nil }
        return problems.compactMap { problem in
            if let gone = problem.resolvedAt { return gone + timeout.calm }
            return problem.isReported ? nil : problem.due(timeout) + timeout.gathering
        }.min()
    }

    /// A part counts only while nothing else is open, so that 0 still means that all is resolved.
    private var open: Int {
        let reported = problems.filter(\.isReported)
        return max(min(1, reported.count), reported.count { $0.isPart != true })
    }

    private mutating func note(_ finding: Finding, at now: WallTime) {
        if let index = problems.firstIndex(where: { $0.isAbout(finding) }) {
            guard !finding.isAftermath || !problems[index].isReported else { return }
            return problems[index].describe(finding)
        }
        // A rollback can begin and end between two readings.
        let isNewRollback =
            finding.rolledBackUpdate != nil && rollbacks != nil
            && rollbacks?[finding.id] != finding.rolledBackUpdate
        guard finding.startsAlert || isNewRollback else { return }
        var problem = Problem(
            kind: finding.kind.name,
            id: finding.id,
            name: finding.name,
            words: "",
            reason: "",
            since: now,
            rolledBackUpdate: finding.rolledBackUpdate
        )
        problem.describe(finding)
        problems.append(problem)
    }

    private mutating func notice(
        at now: WallTime,
        _ timeout: Timeout,
        isUnreachable: Bool
    ) -> HealthNotice? {
        let known = problems.filter { !isUnreachable || $0.isAboutContact }
        let due = known.filter { !$0.isReported && $0.due(timeout) <= now }
        let first = due.map { $0.due(timeout) }.min()
        let isGathered = first.map { now >= $0 + timeout.gathering } ?? false
        let over = known.filter { problem in
            problem.isReported && problem.resolvedAt.map { now >= $0 + timeout.calm } == true
        }
        guard isGathered || !over.isEmpty else { return nil }
        // Problems that are due are sent in the same notice as resolutions.
        for index in problems.indices where due.contains(problems[index]) {
            problems[index].isReported = true
        }
        problems.removeAll { over.contains($0) }
        return HealthNotice(
            time: now,
            begun: due.map { HealthNotice.Item($0) },
            ended: over.map { HealthNotice.Item($0) },
            open: open
        )
    }
}

extension AlertTracker.Problem {
    fileprivate var isAboutContact: Bool { kind == Finding.Kind.contact.name }

    fileprivate func isAbout(_ finding: Finding) -> Bool {
        // Several cautions have no ID.
        kind == finding.kind.name && (finding.kind != .caution || name == finding.name)
            && id == finding.id && rolledBackUpdate == finding.rolledBackUpdate
    }

    fileprivate mutating func describe(_ finding: Finding) {
        words = finding.explanation.english
        reason = finding.cause.english
        fix = finding.fixes.isEmpty ? nil : finding.fixes.text.english
        evidence = HealthNotice.Evidence(of: finding)
        isPart = finding.isPart ? true : nil
    }

    /// The default resolution message.
    fileprivate var usualEnd: String {
        if rolledBackUpdate != nil { return "rollback has ended" }
        return Finding.Kind.named(kind)?.resolution ?? "resolved"
    }

    /// Returns the time at which the problem is reported if it persists.
    fileprivate func due(_ timeout: AlertTracker.Timeout) -> WallTime {
        Finding.Kind.named(kind)?.mustLast == true ? since + timeout.shortage : since
    }
}

extension Finding {
    /// Whether the finding only describes how a problem ended, such as a completed rollback.
    fileprivate var isAftermath: Bool {
        [.rollout, .maintenance, .deployment].contains(kind) && severity == .note
    }

    /// Whether the finding starts an alert.
    ///
    /// An existing alert is tracked until it is resolved, even if its severity changes.
    fileprivate var startsAlert: Bool {
        // The alert for the service's replicas already has the result of a check.
        let isRepeated = isPart && kind.title != nil
        return !isPlanned && !isRepeated && severity >= kind.alertsFrom
    }
}
