package import Basics
import Cells
package import ClusterSession
import Operations
import SwarmModel
import SwarmStore

/// All that is not as it should be in a cluster at one moment, the worst first.
package struct ClusterFindings: Sendable {
    package private(set) var all: [ClusterFinding] = []
    /// `3 of 3 nodes ready`, `3 managers, 3 reachable, survives 1 loss` and the like: how it stands as
    /// a whole.
    package let summary: [String]

    private let cluster: ClusterState

    /// - Parameters:
    ///   - snapshot: the cluster.
    ///   - now: the wall time.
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

    /// Those about one service.
    package func about(_ service: ServiceID) -> [ClusterFinding] {
        all.filter { $0.id == service.description }
    }

    /// Whether there is a node or a service with that id.
    package func knows(_ id: String) -> Bool {
        NodeID(id).flatMap { cluster.store.node($0) } != nil
            || ServiceID(id).flatMap { cluster.store.service($0) } != nil
    }

    /// How bad it is altogether; `nil` where all is well.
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
                    words: "the cluster does not answer since \(since) UTC",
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
                    reason: "docker swarm init begins one"
                )
            )
        } else if !managers.hasQuorum {
            all.append(
                ClusterFinding(
                    .quorum,
                    .failure,
                    words: "the managers have no quorum: nothing can be changed or replaced",
                    reason: "\(managers.reachable) of \(managers.total) reachable, "
                        + "\(managers.quorum) are needed"
                )
            )
        } else if managers.tolerance == 0, managers.total > 1 {
            all.append(
                ClusterFinding(
                    .managers,
                    .warning,
                    words: "the loss of any one manager stops all changes",
                    reason: "\(managers.reachable) of \(managers.total) reachable, "
                        + "\(managers.quorum) are needed"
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
                    words: "skep cannot read the \(word: object.kind) and leaves it alone",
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
                "skep drain --safe \(word) continues it, skep activate \(word) cancels it"
            add(
                .drain,
                .warning,
                node,
                "is being drained safely, or that was left half done",
                reason
            )
        }
        // Who drains a worker before it goes down expects just that; a manager is missed always.
        let isMissed = node.spec.availability != .drain || node.manager != nil
        let message = node.status.message
        switch (node.status.state, node.spec.availability) {
        case (.down, _) where isMissed:
            add(.node, .failure, node, LocalizedText(named: "down"), message)
        case (.down, _): add(.node, .note, node, "down, and drained before", message)
        case (.unknown, _), (.disconnected, _):
            let word = LocalizedText(named: node.status.state.rawValue)
            add(.node, isMissed ? .warning : .note, node, word, message)
        case (.ready, _) where node.manager?.reachability == .unreachable:
            add(.node, .failure, node, "unreachable as a manager")
        case (.ready, .pause) where node.marker?.kind == .rebalance:
            let fix = "skep rebalance finishes it, skep cleanup cancels it"
            add(.drain, .warning, node, "is paused for a rebalance", fix)
        case (.ready, .pause) where !isDraining:
            add(.availability, .note, node, "paused: it takes no new tasks")
        case (.ready, .drain): add(.availability, .note, node, "drained: it takes no tasks")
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
                "skep rollout resume \(service.name) continues it, skep rollout undo \(service.name) rolls it back"
            return add(.rollout, .note, service, "its update is PAUSED", fix)
        }
        guard let status = service.updateStatus else { return }
        var message = cluster.updateWords(of: service)
        // The task that the update stopped at may be forgotten, but others failed as it did.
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
                    "its \(word: word) stands",
                    progress.standstillWords ?? ""
                )
            }
            guard status.state == .rollbackStarted, !isByHand else { return }
            add(.rollout, .warning, service, "its update is being rolled back", message)
        case .paused: add(.rollout, .failure, service, "its update is paused", message)
        case .rollbackPaused: add(.rollout, .failure, service, "its rollback is paused", message)
        // Whether somebody wanted that is not known any more.
        case .rollbackCompleted:
            add(.rollout, .note, service, "its last update was rolled back", "")
        case .completed: break
        }
    }

    private mutating func readReplicas(of service: Service, _ glance: RolloutGlance?) {
        let health = ServiceHealth(service, in: cluster)
        guard health.lacksTasks else { return }
        let isUpdating = service.updateStatus?.state.isActive == true
        let (word, role) = health.status(glance?.standstill == nil ? nil : glance)
        // A job serves nobody, so that one that waits is no outage.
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

    /// What keeps the tasks of a service from running, in the words that most of them have.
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
        return order.count == 1 ? most : "\(most); and \(order.count - 1) other reasons"
    }

    /// Why a task does not run: its own words, or those of the one before it in its place.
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
