import Basics
import SwarmModel
import SwarmStore

/// Checks task placements against each node's constraints and resources.
///
/// - Source: SCH-20 to SCH-24, ACC-1 to ACC-3, CON-1 to CON-10.
struct PlacementWatch {
    /// The time that the managers may take to commit the consequences of a change.
    private static let agreeing = Duration.seconds(10)

    private struct Changed {
        let node: NodeID
        let at: Moment
    }

    /// Changed nodes to check once the managers have committed the consequences.
    private var changed: [Changed] = []

    mutating func check(_ sight: StepChanges, _ findings: inout Findings) {
        for change in sight.differences.tasks {
            guard let task = change.after, task.takesRoom, change.before?.takesRoom != true,
                let node = task.nodeID
            else { continue }
            seeAssignment(of: task, to: node, sight, &findings)
        }
        guard sight.canCommit, !sight.leaderChanged else { return changed = [] }
        for change in sight.differences.nodes {
            guard let after = change.after else { continue }
            changed.removeAll { $0.node == after.id }
            if let before = change.before, before.spec != after.spec || before.role != after.role {
                changed.append(Changed(node: after.id, at: sight.now))
            }
        }
        while let first = changed.first, sight.now - first.at > Self.agreeing {
            changed.removeFirst()
            guard let node = sight.after.node(first.node), node.acceptsNewTasks else { continue }
            seeTasks(on: node, since: first.at, sight.after, &findings)
        }
    }

    /// Checks that a changed node keeps no task that its service's constraints exclude (ENF-1,
    /// ENF-3).
    private func seeTasks(
        on node: Node,
        since moment: Moment,
        _ store: Store,
        _ findings: inout Findings
    ) {
        for task in store.tasks(on: node.id) where task.takesRoom && task.isDesired {
            guard let service = store.service(task.serviceID), service.meta.updatedAt < moment,
                task.meta.createdAt < moment
            else { continue }
            let expressions = service.spec.task.placement.constraints
            findings.expect(
                ((try? Constraint.parse(expressions)) ?? []).allMatch(node),
                .constraintsAreKept,
                "\(task.text) is no longer allowed on \(node.displayName)"
            )
        }
    }

    private func seeAssignment(
        of task: SwarmTask,
        to id: NodeID,
        _ sight: StepChanges,
        _ findings: inout Findings
    ) {
        let hosts = [sight.before.node(id), sight.after.node(id)].compactMap(\.self)
        findings.expect(
            hosts.contains { Fit.rejection(of: task, by: $0) == nil },
            .placementFits,
            "\(task.text) was assigned to "
                + (hosts.last.map { "\($0.displayName): \(Fit.rejection(of: task, by: $0) ?? "")" }
                    ?? "a node that no longer exists")
        )
        guard let host = sight.after.node(id) ?? sight.before.node(id) else { return }
        let others = sight.after.tasks(on: id).filter(\.takesRoom)
        let free = Fit.room(on: host, beside: others)
        findings.expect(
            free.nanoCPUs >= 0 && free.memoryBytes >= 0 || !Fit.reserves(task),
            .roomIsNotOversold,
            "\(task.text) on \(host.displayName) leaves \(free)"
        )
        for port in Fit.hostPorts(of: task) {
            let users = others.filter { Fit.hostPorts(of: $0).contains(port) }
            findings.expect(
                users.count <= 1,
                .hostPortsAreFree,
                "\(users.map(\.text).joined(separator: " and ")) share port \(port)"
            )
        }
        if let text = Generics.violation(of: task, among: others, on: host) {
            findings.record(.genericsAreGivenOnce, "\(task.text) on \(host.displayName): \(text)")
        }
        let limit = Int(clamping: task.spec.value.placement.maxReplicas)
        // Tasks with a different spec may be assigned at the same instant and have no limit.
        let same = others.count { other in
            other.serviceID == task.serviceID && other.desiredState <= .complete
                && (other.specVersion == task.specVersion
                    || sight.before.task(other.id)?.takesRoom == true)
        }
        findings.expect(
            limit == 0 || same <= limit,
            .replicasPerNode,
            "\(task.text) is replica \(same) on \(host.displayName), but the limit is \(limit)"
        )
    }
}

/// Reimplements the scheduler's filters to check independently whether a node suits a task.
enum Fit {
    struct Room: Hashable {
        var nanoCPUs: Int64
        var memoryBytes: Int64
    }

    struct HostPort: Hashable {
        let transport: PortConfig.TransportProtocol
        let number: UInt32
    }

    /// Returns the reason that a node cannot run a task regardless of its load, or `nil` if it can.
    static func rejection(of task: SwarmTask, by node: Node) -> String? {
        if node.status.state != .ready { return "the node is \(node.status.state)" }
        if node.spec.availability != .active { return "availability is \(node.spec.availability)" }
        let placement = task.spec.value.placement
        let constraints = (try? Constraint.parse(placement.constraints)) ?? []
        if let unmet = constraints.first(where: { !$0.matches(node) }) {
            return "constraint \(unmet) is not satisfied"
        }
        let platform = node.description.platform
        let suits = placement.platforms.contains {
            ($0.os.isEmpty || $0.os == platform.os)
                && ($0.architecture.isEmpty || $0.architecture == platform.architecture)
        }
        return placement.platforms.isEmpty || suits ? nil : "unsupported platform"
    }

    static func reserves(_ task: SwarmTask) -> Bool {
        let desired = task.spec.value.resources.reservations
        return desired.nanoCPUs > 0 || desired.memoryBytes > 0
    }

    /// Returns the node's resources that the given tasks leave unreserved.
    static func room(on node: Node, beside tasks: [SwarmTask]) -> Room {
        tasks.reduce(
            into: Room(
                nanoCPUs: node.description.resources.nanoCPUs,
                memoryBytes: node.description.resources.memoryBytes
            )
        ) { room, task in
            let reserved = task.spec.value.resources.reservations
            room.nanoCPUs -= reserved.nanoCPUs
            room.memoryBytes -= reserved.memoryBytes
        }
    }

    static func hostPorts(of task: SwarmTask) -> [HostPort] {
        (task.endpoint?.ports ?? [])
            .filter { $0.publishMode == .host && $0.publishedPort != 0 }
            .map { HostPort(transport: $0.transport, number: $0.publishedPort) }
    }

    /// Returns the reason that a node cannot accept one more task, or `nil` if it can.
    static func rejection(of task: SwarmTask, by node: Node, in store: Store) -> String? {
        if let rejection = rejection(of: task, by: node) { return rejection }
        let others = store.tasks(on: node.id).filter { $0.takesRoom && $0.id != task.id }
        let room = room(on: node, beside: others)
        let desired = task.spec.value.resources.reservations
        if reserves(task),
            desired.nanoCPUs > room.nanoCPUs || desired.memoryBytes > room.memoryBytes
        {
            return "insufficient resources"
        }
        if !Generics.suffice(for: task, beside: others, on: node) {
            return "insufficient generic resources"
        }
        let taken = Set(others.flatMap(hostPorts))
        if hostPorts(of: task).contains(where: taken.contains) { return "a port is in use" }
        let limit = Int(clamping: task.spec.value.placement.maxReplicas)
        let same = others.count { $0.serviceID == task.serviceID && $0.desiredState <= .complete }
        return limit > 0 && same >= limit ? "max replicas per node reached" : nil
    }
}
