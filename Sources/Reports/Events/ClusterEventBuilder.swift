package import Basics
import Cells
import ClusterSession
import Localization
import Operations
package import SwarmModel
package import SwarmStore

/// Converts the differences between two snapshots into readable events.
package struct ClusterEventBuilder {
    package let cluster: ClusterState
    /// The time at which the object being compared last changed, used as the time of its events.
    private var writtenAt: Moment
    package private(set) var events: [ClusterEvent] = []

    /// When a service has more task events of one kind than this, they are merged into one event.
    private static let groupLimit = 3

    init(cluster: ClusterState) {
        self.cluster = cluster
        writtenAt = cluster.snapshot.now
    }

    package static func events(
        of differences: StoreDifferences,
        in cluster: ClusterState
    ) -> [ClusterEvent] {
        var reader = ClusterEventBuilder(cluster: cluster)
        for change in differences.nodes { reader.read(change) }
        for change in differences.services { reader.read(change) }
        reader.read(differences.tasks)
        reader.events += differences.configs.compactMap(cluster.maintenanceEvent)
        for change in differences.configs {
            guard let config = change.after else { continue }
            reader.events += cluster.historyEvents(of: config, since: change.before)
        }
        return reader.events.enumerated()
            .sorted { ($0.element.moment, $0.offset) < ($1.element.moment, $1.offset) }
            .map(\.element)
    }

    private mutating func add(
        _ message: LocalizedText,
        about subject: ObjectReference,
        at moment: Moment? = nil,
        _ role: StyleRole = .text,
        action: String = "update",
        _ attributes: [String: String] = [:]
    ) {
        events.append(
            ClusterEvent(
                moment: moment ?? writtenAt,
                subject: subject,
                phrase: message,
                role: role,
                action: action,
                attributes: attributes
            )
        )
    }

    private mutating func reportCreation(
        _ message: LocalizedText,
        of subject: ObjectReference,
        named name: String
    ) {
        add(message, about: subject, .added, action: "create", ["name": name])
    }

    private mutating func reportRemoval(
        _ message: LocalizedText,
        of subject: ObjectReference,
        named name: String
    ) {
        add(message, about: subject, .removed, action: "remove", ["name": name])
    }
}

// MARK: - Nodes

extension ClusterEventBuilder {
    private mutating func read(_ change: Difference<Node>) {
        // Raft status changes are not written to the store, so the node's version does not change.
        let isWritten = change.before?.meta.version != change.after?.meta.version
        let now = cluster.snapshot.now
        writtenAt = isWritten ? change.after?.meta.updatedAt ?? now : now
        switch (change.before, change.after) {
        case (nil, let node?):
            let name = node.displayName
            reportCreation("node \(name) joined", of: .node(node.id), named: name)
        case (let node?, nil):
            let name = node.displayName
            reportRemoval("node \(name) removed", of: .node(node.id), named: name)
        case (let before?, let after?): compare(before, after)
        case (nil, nil): break
        }
    }

    private mutating func compare(_ before: Node, _ after: Node) {
        let name = after.displayName
        let subject = ObjectReference.node(after.id)
        if before.status.state != after.status.state {
            let message = after.status.message.isEmpty ? "" : ": \(after.status.message)"
            let role: StyleRole =
                switch after.status.state {
                case .ready: .ok
                case .down: .bad
                case .unknown, .disconnected: .unknown
                }
            add(
                "node \(name) is \(after.status.state.rawValue)\(message)",
                about: subject,
                role,
                Self.change("state", before.status.state, after.status.state, of: name)
            )
        }
        if before.spec.availability != after.spec.availability {
            let change =
                "\(before.spec.availability.rawValue) → \(after.spec.availability.rawValue)"
            let role: StyleRole = after.spec.availability == .active ? .ok : .warn
            add(
                "node \(name) availability \(change)",
                about: subject,
                role,
                Self.change(
                    "availability",
                    before.spec.availability,
                    after.spec.availability,
                    of: name
                )
            )
        }
        if before.role != after.role {
            let action: LocalizedText =
                after.role == .manager ? "is now a manager" : "is now a worker"
            add(
                "node \(name) \(action)",
                about: subject,
                .manager,
                Self.change("role", before.role, after.role, of: name)
            )
        }
        if after.manager?.isLeader == true, before.manager?.isLeader != true {
            let leads = ["name": name, "leader.old": "false", "leader.new": "true"]
            add("node \(name) is now the leader", about: subject, .leader, leads)
        }
        if let reachability = after.manager?.reachability, let old = before.manager?.reachability,
            reachability != old
        {
            let role: StyleRole = reachability == .reachable ? .ok : .bad
            add(
                "manager \(name) is \(reachability.rawValue)",
                about: subject,
                role,
                Self.change("reachability", old, reachability, of: name)
            )
        }
        if before.spec.labels.withoutInternalLabels != after.spec.labels.withoutInternalLabels {
            add("node \(name) labels changed", about: subject, .text, ["name": name])
        }
    }

    /// Returns the attributes of a changed field, in the format of Docker events.
    private static func change<Value: RawRepresentable<String>>(
        _ field: String,
        _ before: Value,
        _ after: Value,
        of name: String
    ) -> [String: String] {
        ["name": name, field + ".old": before.rawValue, field + ".new": after.rawValue]
    }
}

// MARK: - Services

extension ClusterEventBuilder {
    private mutating func read(_ change: Difference<Service>) {
        writtenAt = change.after?.meta.updatedAt ?? cluster.snapshot.now
        switch (change.before, change.after) {
        case (nil, let service?):
            let name = service.name
            reportCreation("service \(name) created", of: .service(service.id), named: name)
        case (let service?, nil):
            let name = service.name
            reportRemoval("service \(name) removed", of: .service(service.id), named: name)
        case (let before?, let after?): compare(before, after)
        case (nil, nil): break
        }
    }

    private mutating func compare(_ before: Service, _ after: Service) {
        let name = after.name
        let subject = ObjectReference.service(after.id)
        if before.spec != after.spec {
            let step = cluster.operationStep(from: before, to: after)
            if let step {
                add("\(name): \(step)", about: subject, .accent, Self.attributes(before, after))
            }
            // Ignore the bookkeeping labels that `docker stack deploy` sets.
            let fields = cluster.differences(
                from: before.spec.withoutDeferredChanges,
                to: after.spec.withoutDeferredChanges
            )
            .filter { !$0.field.hasPrefix("deploy.labels com.docker.") }
            let first = fields.prefix(3).map(\.summary).joined(separator: ", ")
            let rest: LocalizedText = fields.count > 3 ? " and \(fields.count - 3) more" : ""
            // A volume move changes the constraint of a service permanently, which its step describes.
            if !fields.isEmpty, step == nil || after.spec.marker?.kind != .volume {
                let attributes = Self.attributes(before, after)
                let author =
                    before.taskSpec == after.taskSpec ? nil : after.latestAuthor(in: cluster.store)
                let by: LocalizedText = author.map { " (by \($0))" } ?? ""
                add("\(name): \(first)\(rest)\(by)", about: subject, .accent, attributes)
                let masked = fields.prefix(3).map(\.maskedSummary).joined(separator: ", ")
                if masked != first {
                    events[events.count - 1].masked = "\(name): \(masked)\(rest)\(by)"
                }
            }
        }
        if after.spec.canary != nil, before.spec.canary == nil {
            add("\(name): canary started", about: subject, .progress, ["name": name])
        }
        if UpdatePause.isPausedByOperatorOnly(after) {
            if !before.spec.isPausedByOperator, after.spec.canary == nil {
                add("\(name): update PAUSED", about: subject, .warn, ["name": name])
            }
            return
        }
        guard let status = after.updateStatus, status.state != before.updateStatus?.state else {
            return
        }
        // Swarm pauses an update whose task exits, even if that is what the task is for.
        let task = ServiceDiagnosis.failedTask(ofUpdate: after, in: cluster.store)
        let isRun = task?.state == .complete && cluster.diagnosis(of: after).workload.exits
        let role: StyleRole =
            switch status.state {
            case .paused where isRun: .ok
            case .updating: .progress
            case .completed, .rollbackCompleted: .ok
            case .rollbackStarted: .warn
            case .paused, .rollbackPaused: .bad
            }
        var attributes = ["name": name, "updatestate.new": status.state.rawValue]
        attributes["updatestate.old"] = before.updateStatus?.state.rawValue
        let text =
            role == .ok && isRun
            ? localized("the new task has completed") : cluster.updateText(of: after)
        add("\(name): \(text)", about: subject, role, attributes)
    }

    /// Returns the changed service fields that Docker includes in its events.
    private static func attributes(_ before: Service, _ after: Service) -> [String: String] {
        var attributes = ["name": after.name]
        let images = (before.spec.task.container.image, after.spec.task.container.image)
        if images.0 != images.1 {
            attributes["image.old"] = images.0
            attributes["image.new"] = images.1
        }
        if case .replicated(let old) = before.spec.mode,
            case .replicated(let new) = after.spec.mode, old != new
        {
            attributes["replicas.old"] = "\(old)"
            attributes["replicas.new"] = "\(new)"
        }
        return attributes
    }
}

// MARK: - Tasks

/// A task state change that is reported as an event.
enum TaskEvent: Int {
    case running, failed, rejected, complete, orphaned, stuck
    /// The task is pending while the task that it replaces stops.
    case queued

    init?(_ change: Difference<SwarmTask>) {
        guard let after = change.after else { return nil }
        if after.state == change.before?.state {
            guard after.state == .pending, !after.status.error.isEmpty,
                after.status.error != change.before?.status.error
            else { return nil }
            self = .stuck
            return
        }
        self.init(enteredBy: after)
    }

    init?(enteredBy task: SwarmTask) {
        switch task.state {
        case .running: self = .running
        case .failed: self = .failed
        case .rejected: self = .rejected
        case .complete: self = .complete
        case .orphaned: self = .orphaned
        case .pending where !task.status.error.isEmpty: self = .stuck
        default: return nil
        }
    }

    var role: StyleRole {
        switch self {
        case .running: .ok
        case .failed, .rejected, .orphaned: .bad
        case .complete: .off
        case .stuck: .warn
        case .queued: .progress
        }
    }

    /// The task state that the event reports.
    var action: String {
        switch self {
        case .running: "running"
        case .failed: "failed"
        case .rejected: "rejected"
        case .complete: "complete"
        case .orphaned: "orphaned"
        case .stuck, .queued: "pending"
        }
    }

    var manyText: LocalizedText {
        switch self {
        case .running: "are running"
        case .failed: "failed"
        case .rejected: "were rejected"
        case .complete: "completed"
        case .orphaned: "were orphaned"
        case .stuck: "cannot be scheduled"
        case .queued: "are pending while their old tasks stop"
        }
    }
}

extension ClusterEventBuilder {
    private mutating func read(_ changes: [Difference<SwarmTask>]) {
        var groups: [(service: ServiceID, event: TaskEvent, tasks: [SwarmTask], count: Int)] = []
        var slots: [ServiceID: [Int]] = [:]
        for change in changes {
            guard var event = TaskEvent(change), let task = change.after else { continue }
            if event == .stuck, cluster.waitsForOldTask(task) { event = .queued }
            if let index = slots[task.serviceID]?.first(where: { groups[$0].event == event }) {
                groups[index].count += 1
                if groups[index].tasks.count < Self.groupLimit { groups[index].tasks.append(task) }
            } else {
                slots[task.serviceID, default: []].append(groups.count)
                groups.append((task.serviceID, event, [task], 1))
            }
        }
        for group in groups { reportGroup(group.event, tasks: group.tasks, count: group.count) }
    }

    private mutating func reportGroup(_ event: TaskEvent, tasks: [SwarmTask], count: Int) {
        guard let first = tasks.first else { return }
        if count > Self.groupLimit {
            add(
                "\(first.serviceName): \(count) tasks \(event.manyText)",
                about: .service(first.serviceID),
                at: first.status.timestamp,
                event.role,
                action: event.action,
                ["name": first.serviceName, "tasks": "\(count)"]
            )
            return
        }
        for task in tasks.sorted(by: { $0.status.timestamp < $1.status.timestamp }) {
            add(
                message(for: event, task),
                about: .task(task.id),
                at: task.status.timestamp,
                event.role,
                action: event.action,
                attributes(of: task)
            )
        }
    }

    func attributes(of task: SwarmTask) -> [String: String] {
        var attributes = [
            "name": cluster.slotName(of: task).string, "service": task.serviceName,
            "image": task.image,
        ]
        attributes["node"] = task.nodeID.map { cluster.nodeName($0).string }
        if !task.status.error.isEmpty { attributes["error"] = task.shownError }
        return attributes
    }

    func message(for event: TaskEvent, _ task: SwarmTask) -> LocalizedText {
        let name = cluster.slotName(of: task).string
        let location: LocalizedText = task.nodeID.map { " on \(cluster.nodeName($0))" } ?? ""
        let error = task.status.error.isEmpty ? "" : ": \(task.shownError)"
        switch event {
        case .running:
            let spent = task.milestones.running.map { $0 - task.milestones.created }
            guard let spent else { return "\(name) running\(location)" }
            return "\(name) running\(location) after \(Age.tenths(spent))s"
        case .failed: return "\(name) failed\(location)\(error)"
        case .rejected: return "\(name) rejected\(location)\(error)"
        // A server that exits has not completed anything.
        case .complete where task.hasFailed: return "\(name) exited with code 0\(location)"
        case .complete: return "\(name) completed\(location)"
        case .orphaned: return "\(name) orphaned\(location)"
        case .stuck: return "\(name) cannot be scheduled\(error)"
        case .queued: return "\(name) is pending while its old task stops\(error)"
        }
    }
}

extension ClusterState {
    /// Identifies a task within its service: `web.3` without the stack prefix, or `node2`.
    package func shortSlotName(of task: SwarmTask) -> SafeText {
        switch task.slotKey {
        case .slot(let slot):
            let stack = store.service(task.serviceID)?.stack.map { $0 + "_" } ?? ""
            let isPrefixed = !stack.isEmpty && task.serviceName.hasPrefix(stack)
            return
                "\(isPrefixed ? String(task.serviceName.dropFirst(stack.count)) : task.serviceName).\(slot)"
                .safe
        case .node(let node): return nodeName(node)
        }
    }

    /// Identifies a task on its node: `web.3`, or `agent` for a global service.
    package func nameOnNode(of task: SwarmTask) -> SafeText {
        guard case .node = task.slotKey else { return shortSlotName(of: task) }
        let stack = store.service(task.serviceID)?.stack.map { $0 + "_" } ?? ""
        let isPrefixed = !stack.isEmpty && task.serviceName.hasPrefix(stack)
        return (isPrefixed ? String(task.serviceName.dropFirst(stack.count)) : task.serviceName)
            .safe
    }

    /// Returns a task's full name, such as `web.3`, or `agent@node2` for a global service.
    package func slotName(of task: SwarmTask) -> SafeText {
        switch store.shownSlot(of: task) {
        case .slot(let slot): "\(task.serviceName).\(slot)".safe
        case .node(let node): task.serviceName.safe + "@" + nodeName(node)
        }
    }
}
