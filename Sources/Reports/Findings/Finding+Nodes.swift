import Basics
import ClusterSession
import Localization
import Operations
import SwarmModel
import SwarmStore

extension Finding {
    static func about(_ node: Node, in cluster: ClusterState) -> [Finding] {
        if let stale = StaleNode(node, in: cluster.store) { return [stale.finding] }
        let now = cluster.snapshot.now
        return [
            cluster.outages.finding(for: node, now: now),
            cluster.clocks.finding(for: node, now: now),
            aboutDrain(of: node, in: cluster.store, now: now),
            aboutStatus(of: node, in: cluster),
            aboutDisk(of: node, in: cluster),
        ].compactMap(\.self)
    }

    static let interruptedRebalanceFixes = [
        Fix("finish it", .rebalance), Fix("cancel it", .cleanUp),
    ]

    private static func aboutDrain(of node: Node, in store: Store, now: Moment) -> Finding? {
        guard node.marker?.kind == .drain, let claim = Claim(of: node, in: store, now: now) else {
            return nil
        }
        if claim.state == .running {
            return Finding(.drain, .note, .of(node), "safe drain is in progress")
        }
        // Only a resume keeps the accepted risks.
        let fixes = [
            Fix("continue it", .resume(operation: claim.name)),
            Fix("cancel it", .activate(node: store.argument(for: node.id))),
        ]
        return Finding(.drain, .warning, .of(node), "safe drain was interrupted", fixes: fixes)
    }

    private static func aboutStatus(of node: Node, in cluster: ClusterState) -> Finding? {
        func absent(_ severity: Severity, _ text: LocalizedText, hasCause: Bool = true) -> Finding {
            let cause = LocalizedText(named: hasCause ? node.status.message : "")
            let fixes = severity == .note ? [] : fixes(forAbsent: node, in: cluster)
            return Finding(.node, severity, .of(node), text, cause: cause, fixes: fixes)
        }
        // A drained worker is expected to go down, but a manager that is down is always a problem.
        let isMissed = node.spec.availability != .drain || node.manager != nil
        switch (node.status.state, node.spec.availability) {
        case (.down, _) where isMissed: return absent(.failure, LocalizedText(named: "down"))
        case (.down, _): return absent(.note, "down (drained)")
        case (.unknown, _), (.disconnected, _):
            return absent(isMissed ? .warning : .note, .init(named: node.status.state.rawValue))
        case (.ready, _) where node.manager?.reachability == .unreachable:
            return absent(.failure, "unreachable as a manager", hasCause: false)
        case (.ready, .pause) where node.marker?.kind == .rebalance:
            let claim = Claim(of: node, in: cluster.store, now: cluster.snapshot.now)
            let isRunning = claim?.state == .running
            return Finding(
                .drain,
                isRunning ? .note : .warning,
                .of(node),
                "is paused for a rebalance",
                fixes: isRunning ? [] : interruptedRebalanceFixes
            )
        case (.ready, .pause) where node.marker?.kind != .drain:
            return Finding(.availability, .note, .of(node), "paused (accepts no new tasks)")
        case (.ready, .drain):
            let jobs = cluster.store.tasks(on: node.id).filter {
                $0.isServing && $0.jobIteration != nil
            }
            .compactMap { cluster.store.service($0.serviceID)?.name }.uniqued()
            let text: LocalizedText =
                jobs.isEmpty
                ? "drained (runs no tasks)" : "drained (still runs \(Amount.list(jobs, limit: 3)))"
            return Finding(.availability, .note, .of(node), text)
        case (.ready, _): return nil
        }
    }

    private static func fixes(forAbsent node: Node, in cluster: ClusterState) -> [Fix] {
        let check = Fix(
            "find the cause",
            .explain(node: cluster.store.argument(for: node.id))
        )
        guard node.status.state == .down, cluster.snapshot.managers.hasQuorum else {
            return [check]
        }
        let removal = Fix(
            "if it is permanently lost, remove it",
            .removing(node, in: cluster.store)
        )
        return [check, removal]
    }
}
