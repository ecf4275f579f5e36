import Basics
package import ClusterSession
package import Scheduling
package import SwarmModel
package import SwarmStore

/// Explains where the scheduler puts tasks, node by node.
package struct PlacementReader {
    private let scheduler: Scheduler
    private let store: Store
    private let isEstimate: Bool

    /// - Parameters:
    ///   - scheduler: a scheduler that is in sync with the store.
    ///   - store: the cluster's state.
    ///   - isEstimate: whether the cluster is external.
    package init(_ scheduler: Scheduler, in store: Store, isEstimate: Bool) {
        self.scheduler = scheduler
        self.store = store
        self.isEstimate = isEstimate
    }

    /// Creates a reader for an external cluster by loading its state into a local scheduler.
    ///
    /// O(tasks).
    package init(mirror store: Store) {
        var store = store
        store.inferEndpoints(
            of: store.services.filter { service in
                [service.spec, service.previousSpec].contains { spec in
                    spec?.endpoint?.ports.contains { $0.publishMode == .host } == true
                }
            }
        )
        var scheduler = Scheduler()
        scheduler.standIn(forLeaderOf: store)
        self.init(scheduler, in: store, isEstimate: true)
    }

    /// - Throws: an error if the task or service does not exist.
    package func report(
        on question: PlacementQuestion
    ) throws(EngineError) -> PlacementReport {
        let task = try subject(of: question)
        let placement = task.spec.value.placement
        let served = nodesServed(question)
        let rows = scheduler.verdicts(for: task, in: store).map { verdict in
            var row = row(verdict, task)
            if served.contains(row.node) {
                row.rejection = nil
                row.reason = ""
                row.freeWithin = nil
            }
            return row
        }
        var report = PlacementReport(
            question: question,
            service: task.serviceID,
            node: task.nodeID,
            rows: rows,
            preferences: placement.preferences,
            isEstimate: isEstimate
        )
        report.isPassedOver = scheduler.isPassedOver(task.id)
        return report
    }

    private func subject(of question: PlacementQuestion) throws(EngineError) -> SwarmTask {
        switch question {
        case .task(let id):
            guard let task = store.task(id) else { throw .notFound("task", "\(id)") }
            return task
        case .next(let id):
            guard let service = store.service(id) else { throw .notFound("service", "\(id)") }
            return SwarmTask(nextOf: service, in: store)
        }
    }

    /// Returns the nodes that already run a global service's task, which must not be reported as a
    /// conflict with itself.
    private func nodesServed(_ question: PlacementQuestion) -> Set<NodeID> {
        guard case .next(let id) = question, let service = store.service(id),
            service.spec.mode == .global || service.spec.mode == .globalJob
        else { return [] }
        let tasks = store.tasks(of: id).filter { $0.isLive && $0.desiredState <= .complete }
        // Exclude nodes with a pending replacement task, because the existing task does block that
        // task.
        return Set(tasks.filter { $0.state >= .assigned }.compactMap(\.nodeID))
            .subtracting(tasks.filter(\.isRefused).compactMap(\.nodeID))
    }

    private func row(_ verdict: NodeVerdict, _ task: SwarmTask) -> PlacementReport.Row {
        let node = store.node(verdict.node)
        var row = PlacementReport.Row(
            node: verdict.node,
            rejection: verdict.rejection?.filter,
            reason: node.flatMap { reason(verdict, by: $0, task) } ?? "",
            branch: node.map { branch(of: $0, task) } ?? [],
            recentFailures: verdict.recentFailures,
            serviceTasks: verdict.serviceTasks,
            activeTasks: verdict.activeTasks
        )
        row.freeWithin = node.flatMap { freeWithin(verdict, on: $0, task) }
        return row
    }

    /// Returns how long stopping tasks may still hold the missing resource, or `nil` if other tasks
    /// hold it too.
    private func freeWithin(
        _ verdict: NodeVerdict,
        on node: Node,
        _ task: SwarmTask
    ) -> Duration? {
        let holders = holders(on: node, beside: task)
        let stopping = holders.filter { $0.desiredState > .complete }
        let staying = holders.filter { $0.desiredState <= .complete }
        guard !stopping.isEmpty, node.status.state == .ready else { return nil }
        switch verdict.rejection {
        case .hostPortInUse:
            let desired = Set(Self.hostPorts(of: task))
            guard staying.allSatisfy({ desired.isDisjoint(with: Self.hostPorts(of: $0)) }) else {
                return nil
            }
        case .insufficientResources:
            let desired = task.spec.value.resources.reservations
            let left = Self.left(on: node, beside: staying)
            guard desired.generic.isEmpty, desired.nanoCPUs <= left.nanoCPUs,
                desired.memoryBytes <= left.memoryBytes
            else { return nil }
        case nil, .notReady, .missingPlugin, .unmetConstraints, .unsupportedPlatform,
            .replicaLimit:
            return nil
        }
        return stopping.map { stopping in
            let grace = stopping.spec.value.container.stopGracePeriod ?? Self.standardGrace
            return max(.zero, grace - (store.now - stopping.meta.updatedAt))
        }.max()
    }

    /// Returns the tasks that hold resources on a node.
    ///
    /// A pending global task is bound to the node but holds none.
    private func holders(on node: Node, beside task: SwarmTask) -> [SwarmTask] {
        store.tasks(on: node.id).filter { other in
            other.id != task.id && other.isLive && other.state >= .assigned
        }
    }

    /// The default stop grace period (moby: `defaultStopTimeout` in daemon/container).
    private static let standardGrace = Duration.seconds(10)

    private static func left(on node: Node, beside tasks: [SwarmTask]) -> Resources {
        var left = node.description.resources
        for task in tasks {
            let reserved = task.spec.value.resources.reservations
            left.nanoCPUs -= reserved.nanoCPUs
            left.memoryBytes -= reserved.memoryBytes
        }
        return left
    }

    private func branch(of node: Node, _ task: SwarmTask) -> [String] {
        task.spec.value.placement.preferences.map { preference in
            SpreadValue.of(node, preference)
        }
    }

    // MARK: Reasons

    private func reason(_ verdict: NodeVerdict, by node: Node, _ task: SwarmTask) -> String? {
        switch verdict.rejection {
        case nil: nil
        case .notReady: notReady(node)
        case .insufficientResources: shortage(on: node, task)
        case .missingPlugin: missingPlugins(on: node, task)
        case .unmetConstraints: unmet(on: node, task)
        case .unsupportedPlatform: platform(of: node, task)
        case .hostPortInUse: port(on: node, task)
        case .replicaLimit:
            "has \(verdict.serviceTasks), max \(task.spec.value.placement.maxReplicas) per node"
        }
    }

    private func notReady(_ node: Node) -> String {
        guard node.status.state == .ready else { return "node is \(node.status.state.rawValue)" }
        return "availability is \(node.spec.availability.rawValue)"
    }

    private func unmet(on node: Node, _ task: SwarmTask) -> String {
        let rules = task.spec.value.placement.parsedConstraints
        guard let rule = rules.first(where: { !$0.matches(node) }) else { return "" }
        guard let actual = rule.actualValue(on: node) else { return "\(rule) never matches" }
        if rule.comparison == .notEqual { return "needs \(rule)" }
        return "needs \(rule), has \(actual.isEmpty ? "no such label" : actual)"
    }

    private func missingPlugins(on node: Node, _ task: SwarmTask) -> String {
        guard var service = store.service(task.serviceID) else { return "" }
        service.spec.task = task.spec.value
        return "needs "
            + TaskFit(service, in: store).missingPlugins(on: node)
            .map { "\($0.type.lowercased()) plugin \($0.name)" }.joined(separator: ", ")
    }

    private func platform(of node: Node, _ task: SwarmTask) -> String {
        let desired = task.spec.value.placement.platforms.map { "\($0.os)/\($0.architecture)" }
        let own = node.description.platform
        return "\(own.os)/\(own.architecture), needs \(desired.joined(separator: " or "))"
    }

    private func port(on node: Node, _ task: SwarmTask) -> String {
        let desired = Self.hostPorts(of: task)
        for other in holders(on: node, beside: task) {
            if let shared = Self.hostPorts(of: other).first(where: { desired.contains($0) }) {
                let isStopping = other.desiredState > .complete
                return "\(shared) is used by \(other.rowName)" + (isStopping ? " (stopping)" : "")
            }
        }
        return desired.joined(separator: ", ")
    }

    private static func hostPorts(of task: SwarmTask) -> [String] {
        (task.endpoint?.ports ?? []).filter { $0.isFixedOnHost }
            .map { "\($0.publishedPort)/\($0.transport.rawValue)" }
    }

    /// Describes the missing resource, with the requested and the remaining amount.
    private func shortage(on node: Node, _ task: SwarmTask) -> String {
        let desired = task.spec.value.resources.reservations
        let left = Self.left(on: node, beside: holders(on: node, beside: task))
        if desired.nanoCPUs > left.nanoCPUs {
            return "needs \(Self.cores(desired.nanoCPUs)) CPU, \(Self.cores(left.nanoCPUs)) left"
        }
        if desired.memoryBytes > left.memoryBytes {
            return "needs \(Self.mebibytes(desired.memoryBytes)), "
                + "\(Self.mebibytes(left.memoryBytes)) left"
        }
        let kinds = desired.generic.map(\.kind)
        return "not enough \(kinds.joined(separator: ", "))"
    }

    private static func cores(_ nanoCPUs: Int64) -> String {
        let hundredths = nanoCPUs / 10_000_000
        let rest = hundredths % 100
        guard rest != 0 else { return "\(hundredths / 100)" }
        let sign = hundredths < 0 ? "-" : ""
        let digits = rest.magnitude < 10 ? "0\(rest.magnitude)" : "\(rest.magnitude)"
        return "\(sign)\(hundredths.magnitude / 100).\(digits)"
    }

    private static func mebibytes(_ bytes: Int64) -> String { "\(bytes / 1_048_576) MiB" }
}

extension FilterRejection {
    fileprivate var filter: PlacementFilter {
        switch self {
        case .notReady: .ready
        case .insufficientResources: .resources
        case .missingPlugin: .plugins
        case .unmetConstraints: .constraints
        case .unsupportedPlatform: .platform
        case .hostPortInUse: .hostPorts
        case .replicaLimit: .maxReplicas
        }
    }
}
