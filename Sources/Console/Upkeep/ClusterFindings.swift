package import Basics
import Cells
package import ClusterSession
import Operations
import SwarmModel
import SwarmStore

/// All findings for a cluster at one point in time, most severe first.
package struct ClusterFindings: Sendable {
    package private(set) var all: [ClusterFinding] = []
    /// The overall status, such as `3 of 3 nodes ready` and `3 managers, 3 reachable, tolerates 1
    /// failure`.
    package let summary: [String]

    private let cluster: ClusterState

    /// - Parameters:
    ///   - snapshot: The cluster state.
    ///   - now: The current real time.
    package init(_ snapshot: ClusterSnapshot, at now: WallTime) {
        self.init(ClusterState(snapshot, receivedAt: now))
    }

    init(_ cluster: ClusterState) {
        let snapshot = cluster.snapshot
        self.cluster = cluster
        let wanted = cluster.store.taskTally.wanted
        summary = [
            "\(cluster.readyNodes) of \(Amount.count(cluster.nodeOrder.count, "node")) ready",
            snapshot.managers.sentence,
            "\(cluster.runningTasks) of \(Amount.count(wanted, "task")) running",
        ]
        readCluster()
        for id in cluster.nodeOrder { cluster.store.node(id).map { read($0) } }
        var rollouts = RolloutTrackers()
        rollouts.begin(in: cluster)
        for id in cluster.serviceOrder {
            guard let service = cluster.store.service(id) else { continue }
            let glance = rollouts.glance(at: service, in: cluster, now: snapshot.now)
            let standing = glance?.standstill == nil ? nil : rollouts.tracker(of: id)
            readRollout(of: service, standing: standing)
            if let finding = ClusterFinding.aboutMarker(of: service, in: cluster.store) {
                all.append(finding)
            }
            readReplicas(of: service, glance)
        }
        all.addMaintenance(in: cluster.store, now: snapshot.now)
        all = all.enumerated()
            .sorted { ($1.element.severity, $0.offset) < ($0.element.severity, $1.offset) }
            .map(\.element)
    }

    /// Returns the findings for a service.
    package func about(_ service: ServiceID) -> [ClusterFinding] {
        all.filter { $0.id == service.description }
    }

    /// Whether a node or service with the given ID exists.
    package func knows(_ id: String) -> Bool {
        NodeID(id).flatMap { cluster.store.node($0) } != nil
            || ServiceID(id).flatMap { cluster.store.service($0) } != nil
    }

    /// The highest severity, or `nil` if there are no findings.
    package var severity: ClusterFinding.Severity? { all.first?.severity }
}

// MARK: - The cluster and its nodes

extension ClusterFindings {
    private mutating func readCluster() {
        let snapshot = cluster.snapshot
        if let lost = snapshot.lostContact {
            let since = Age.date(nanoseconds: lost.since.nanoseconds)
            all.append(
                ClusterFinding(
                    .contact,
                    .failure,
                    words: "the cluster has been unreachable since \(since) UTC",
                    reason: lost.reason
                )
            )
        }
        let managers = snapshot.managers
        if cluster.isWithoutSwarm {
            all.append(
                ClusterFinding(
                    .quorum,
                    .failure,
                    words: "there is no swarm yet",
                    reason: "run docker swarm init to create one"
                )
            )
        } else if !managers.hasQuorum {
            all.append(
                ClusterFinding(
                    .quorum,
                    .failure,
                    words: "the swarm has no quorum and cannot apply changes or replace tasks",
                    reason: "\(managers.reachable) of \(managers.total) managers reachable, "
                        + "\(managers.quorum) required"
                )
            )
        } else if managers.tolerance == 0, managers.total > 1 {
            all.append(
                ClusterFinding(
                    .managers,
                    .warning,
                    words: "the swarm loses its quorum if any manager fails",
                    reason: "\(managers.reachable) of \(managers.total) managers reachable, "
                        + "\(managers.quorum) required"
                )
            )
        }
        if let caution = snapshot.caution {
            all.append(ClusterFinding(.caution, .warning, words: caution))
        }
        for object in snapshot.unreadable {
            all.append(
                ClusterFinding(
                    .caution,
                    .warning,
                    id: object.reference?.fullID ?? "",
                    name: object.name,
                    words: "skep cannot read this \(word: object.kind) and will not change it",
                    reason: object.reason
                )
            )
        }
    }

    private mutating func read(_ node: Node) {
        let name = node.displayName
        let isDraining = node.marker?.kind == .drain
        if isDraining {
            let word = QuotedCommand.quoted(name)
            let reason =
                """
                run skep drain --safe \(word) to continue it, or skep activate \(word) to \
                cancel it
                """
            add(
                .drain,
                .warning,
                node,
                "safe drain is in progress or was interrupted",
                reason
            )
        }
        // A drained worker is expected to go down, but a manager that is down is always a problem.
        let isMissed = node.spec.availability != .drain || node.manager != nil
        let message = node.status.message
        switch (node.status.state, node.spec.availability) {
        case (.down, _) where isMissed:
            add(.node, .failure, node, LocalizedText(named: "down"), message)
        case (.down, _): add(.node, .note, node, "down (drained)", message)
        case (.unknown, _), (.disconnected, _):
            let word = LocalizedText(named: node.status.state.rawValue)
            add(.node, isMissed ? .warning : .note, node, word, message)
        case (.ready, _) where node.manager?.reachability == .unreachable:
            add(.node, .failure, node, "unreachable as a manager")
        case (.ready, .pause) where node.marker?.kind == .rebalance:
            let fix = "run skep rebalance to finish it, or skep cleanup to cancel it"
            add(.drain, .warning, node, "is paused for a rebalance", fix)
        case (.ready, .pause) where !isDraining:
            add(.availability, .note, node, "paused (accepts no new tasks)")
        case (.ready, .drain): add(.availability, .note, node, "drained (runs no tasks)")
        case (.ready, _): break
        }
    }

    private mutating func add(
        _ kind: ClusterFinding.Kind,
        _ severity: ClusterFinding.Severity,
        _ node: Node,
        _ words: LocalizedText,
        _ reason: String = ""
    ) {
        all.append(
            ClusterFinding(
                kind,
                severity,
                id: node.id.description,
                name: node.displayName,
                words: words,
                reason: reason
            )
        )
    }
}

// MARK: - Services

extension ClusterFindings {
    private mutating func add(
        _ kind: ClusterFinding.Kind,
        _ severity: ClusterFinding.Severity,
        _ service: Service,
        _ words: LocalizedText,
        _ reason: String
    ) {
        all.append(
            ClusterFinding(
                kind,
                severity,
                id: service.id.description,
                name: service.name,
                words: words,
                reason: reason
            )
        )
    }

    private mutating func readRollout(of service: Service, standing tracker: RolloutTracker?) {
        if UpdatePause.isPausedByOperatorOnly(service) {
            let fix =
                """
                run skep rollout resume \(service.name) to continue it, or skep rollout undo \
                \(service.name) to roll it back
                """
            return add(.rollout, .note, service, "update is PAUSED", fix)
        }
        guard let status = service.updateStatus else { return }
        var message = cluster.updateWords(of: service)
        // Strip the state from the message, because the finding already names it. Only
        // `updateWords` produces these prefixes.
        for prefix in ["update paused: ", "update rolled back: ", "rollback paused: "] {
            message = String(message.trimmingPrefix(prefix))
        }
        // Swarm may have pruned the task that paused the update, so use the errors of the other
        // tasks.
        if message == status.message, status.state.isPaused {
            message = [message, waiting(of: service)].filter { !$0.isEmpty }.joined(separator: ": ")
        }
        switch status.state {
        case .updating, .rollbackStarted:
            let isByHand = status.message.hasPrefix("manually")
            if let tracker {
                let word = status.state.isRollback ? "rollback" : "update"
                let progress = RolloutProgress(tracker: tracker, now: cluster.snapshot.now)
                return add(
                    .rollout,
                    progress.standstill == .blocked ? .failure : .warning,
                    service,
                    "\(word: word) is stalled",
                    progress.standstillWords ?? ""
                )
            }
            guard status.state == .rollbackStarted, !isByHand else { return }
            add(.rollout, .warning, service, "update is being rolled back", message)
        case .paused: add(.rollout, .failure, service, "update is paused", message)
        case .rollbackPaused: add(.rollout, .failure, service, "rollback is paused", message)
        // The status no longer shows whether the rollback was manual or automatic.
        case .rollbackCompleted:
            add(.rollout, .note, service, "last update was rolled back", "")
        case .completed: break
        }
    }

    private mutating func readReplicas(of service: Service, _ glance: RolloutGlance?) {
        let health = ServiceHealth(service, in: cluster)
        guard health.lacksTasks else { return }
        let isUpdating = service.updateStatus?.state.isActive == true
        let (word, role) = health.status(glance?.standstill == nil ? nil : glance)
        // A job serves no requests, so a waiting job is not an outage.
        let isDown = health.running - health.lost <= 0 && !service.spec.mode.isJob
        let severity: ClusterFinding.Severity =
            if isDown || role == .bad && !isUpdating {
                .failure
            } else if isUpdating, waiting(of: service).isEmpty { .note } else { .warning }
        let standstill = health.standstill.map { localized($0) } ?? ""
        let reasons = [waiting(of: service), standstill].filter { !$0.isEmpty }.uniqued()
        add(
            .replicas,
            severity,
            service,
            "\(health.replicas) running, \(word)",
            reasons.joined(separator: "; ")
        )
    }

    /// Returns the most common reason why a service's tasks are not running.
    private func waiting(of service: Service) -> String {
        var counts: [String: Int] = [:]
        var order: [String] = []
        for place in cluster.store.shownPlaces(of: service.id) {
            guard let task = cluster.store.currentTask(of: service.id, in: place),
                task.state != .running, let words = reason(of: task)
            else { continue }
            if counts[words] == nil { order.append(words) }
            counts[words, default: 0] += 1
        }
        guard let most = order.max(by: { counts[$0] ?? 0 < counts[$1] ?? 0 }) else { return "" }
        return order.count == 1 ? most : "\(most) (and \(order.count - 1) more)"
    }

    /// Returns the reason why a task is not running, or else the error of the last failed task in
    /// its slot.
    private func reason(of task: SwarmTask) -> String? {
        if let words = WaitReason.reason(task, in: cluster.store) { return words }
        if !task.status.error.isEmpty { return task.status.error }
        let place = cluster.store.shownPlace(of: task)
        let failed = cluster.store.tasks(of: task.serviceID, shownIn: place).last {
            ($0.state == .failed || $0.state == .rejected) && !$0.status.error.isEmpty
        }
        return failed?.status.error
    }
}
