package import Basics
package import Console

/// What is wrong with a cluster that is watched, since when, and whether somebody knows.
///
/// A value: findings in, notices out. What it knows is kept between two runs, so that nobody is told
/// twice, and everybody that it is over.
package struct HealthMemory: Hashable, Codable, Sendable {
    /// How long things may be wrong, or have to be well, before somebody is told.
    package struct Patience: Hashable, Sendable {
        /// How long a service may be short of replicas.
        package var shortage: Duration
        /// How long something has to be well before it counts as over.
        package var calm: Duration
        /// What becomes wrong so soon after something else is told with it.
        package var gathering: Duration

        package init(
            shortage: Duration,
            calm: Duration = .seconds(30),
            gathering: Duration = .seconds(5)
        ) {
            self.shortage = shortage
            self.calm = min(calm, shortage)
            self.gathering = gathering
        }
    }

    /// One thing that is wrong.
    package struct Trouble: Hashable, Codable, Sendable {
        package var kind: String
        package var id: String
        package var name: String
        package var words: String
        package var reason: String
        package var since: WallTime
        var isTold = false
        /// Since when it is not seen any more.
        var goneSince: WallTime?
        /// How it ended, once that is known.
        var end = ""
    }

    private(set) var troubles: [Trouble] = []

    package init() {}

    /// Takes in how the cluster stands.
    ///
    /// - Parameters:
    ///   - findings: all that is not as it should be.
    ///   - now: the wall time.
    ///   - patience: how long to wait for what.
    ///   - isThere: whether an object with that id is still there.
    /// - Returns: what to tell now; `nil` for nothing.
    package mutating func read(
        _ findings: [ClusterFinding],
        at now: WallTime,
        _ patience: Patience,
        isThere: (String) -> Bool = { _ in true }
    ) -> HealthNotice? {
        // Of a cluster that does not answer nothing else is known.
        let isBlind = findings.contains { $0.kind == .contact }
        for finding in findings where !isBlind || finding.kind == .contact {
            note(finding, at: now)
        }
        for index in troubles.indices where !isBlind || troubles[index].isAboutContact {
            let trouble = troubles[index]
            let seen = findings.first { trouble.isAbout($0) }
            let isOver = seen.map(\.isAftermath) ?? true
            troubles[index].goneSince = isOver ? trouble.goneSince ?? now : nil
            let isGone = !trouble.id.isEmpty && !isThere(trouble.id)
            troubles[index].end = isGone ? "removed" : seen?.words ?? trouble.usualEnd
        }
        troubles.removeAll { !$0.isTold && $0.goneSince != nil }
        return notice(at: now, patience, isBlind: isBlind)
    }

    /// When something may have to be told although nothing happens; `nil` for never.
    package func nextWake(_ patience: Patience) -> WallTime? {
        let isWaiting = troubles.contains { !$0.isTold || $0.goneSince != nil }
        guard isWaiting else { return nil }
        return troubles.compactMap { trouble in
            if let gone = trouble.goneSince { return gone + patience.calm }
            return trouble.isTold ? nil : trouble.due(patience) + patience.gathering
        }.min()
    }

    private mutating func note(_ finding: ClusterFinding, at now: WallTime) {
        if let index = troubles.firstIndex(where: { $0.isAbout(finding) }) {
            guard !finding.isAftermath else { return }
            troubles[index].words = finding.words
            troubles[index].reason = finding.reason
            return
        }
        guard finding.isWorthTelling else { return }
        troubles.append(
            Trouble(
                kind: finding.kind.rawValue,
                id: finding.id,
                name: finding.name,
                words: finding.words,
                reason: finding.reason,
                since: now
            )
        )
    }

    private mutating func notice(
        at now: WallTime,
        _ patience: Patience,
        isBlind: Bool
    ) -> HealthNotice? {
        let known = troubles.filter { !isBlind || $0.isAboutContact }
        let due = known.filter { !$0.isTold && $0.due(patience) <= now }
        let first = due.map { $0.due(patience) }.min()
        let isGathered = first.map { now >= $0 + patience.gathering } ?? false
        let over = known.filter { trouble in
            trouble.isTold && trouble.goneSince.map { now >= $0 + patience.calm } == true
        }
        guard isGathered || !over.isEmpty else { return nil }
        // What is due goes along with what is over.
        for index in troubles.indices where due.contains(troubles[index]) {
            troubles[index].isTold = true
        }
        troubles.removeAll { over.contains($0) }
        return HealthNotice(
            time: now,
            begun: due.map { HealthNotice.Item($0) },
            ended: over.map { HealthNotice.Item($0) },
            open: troubles.count { $0.isTold }
        )
    }
}

extension HealthMemory.Trouble {
    fileprivate var isAboutContact: Bool { kind == ClusterFinding.Kind.contact.rawValue }

    fileprivate func isAbout(_ finding: ClusterFinding) -> Bool {
        kind == finding.kind.rawValue && id == finding.id
    }

    /// What is to be said once it is over.
    fileprivate var usualEnd: String {
        switch ClusterFinding.Kind(rawValue: kind) {
        case .contact: "the cluster answers again"
        case .quorum: "the managers have their quorum again"
        case .node: "ready again"
        case .replicas: "all replicas run again"
        case .rollout: "its update goes on, or is through"
        case .maintenance: "maintenance was resumed or forgotten"
        case .managers, .availability, .drain, .rebalance, .marker, .caution, nil: "well again"
        }
    }

    /// When somebody is to be told if it is still so.
    fileprivate func due(_ patience: HealthMemory.Patience) -> WallTime {
        let isShortage = kind == ClusterFinding.Kind.replicas.rawValue
        return isShortage ? since + patience.shortage : since
    }
}

extension ClusterFinding {
    /// Whether it says only how a trouble has ended: that an update was rolled back.
    fileprivate var isAftermath: Bool {
        (kind == .rollout || kind == .maintenance) && severity == .note
    }

    /// Whether it is told if it begins; what has begun is followed to its end whatever it becomes.
    fileprivate var isWorthTelling: Bool {
        switch kind {
        case .contact: true
        // A service that is short in an update is short as well, if that lasts.
        case .replicas: !isPlanned
        case .quorum, .node: severity == .failure
        case .rollout, .maintenance: severity >= .warning
        case .managers, .availability, .drain, .rebalance, .marker, .caution: false
        }
    }
}
