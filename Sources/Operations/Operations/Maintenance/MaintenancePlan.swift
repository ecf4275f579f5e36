package import Basics
package import SwarmModel
package import SwarmStore

/// A maintenance run over several nodes, one at a time, and its progress.
///
/// The plan is saved before each step so that an interrupted run can resume.
package struct MaintenancePlan: Hashable, Codable, Sendable {
    package static let currentVersion = 1

    package enum Step: String, Hashable, Codable, Sendable, CaseIterable {
        case waiting, draining
        /// The command has started.
        ///
        /// It may or may not have finished.
        case running
        /// The command has failed.
        case broken
        /// The command has finished.
        ///
        /// Waiting for the node to become ready.
        case returning
        /// Restoring the node's availability and waiting for services to have all replicas.
        case settling
        case done
    }

    package struct Stop: Hashable, Codable, Sendable {
        package let id: String
        package let name: String
        /// The availability to restore, or `nil` for active.
        ///
        /// A node that was already drained stays drained.
        package let availability: NodeAvailability?
        package fileprivate(set) var step = Step.waiting
        /// Set if the user has skipped the node.
        package fileprivate(set) var isSkipped: Bool?
        /// The IDs of the nodes with the data of each service that stops in place, by service name.
        fileprivate(set) var dataNodes: [String: [String]]?
    }

    /// The options for draining each node.
    package struct DrainSettings: Hashable, Codable, Sendable {
        /// The number of a service's tasks to move at a time.
        ///
        /// 0 uses Docker's plain drain.
        package var parallelism: UInt64
        /// The drain risks that the user accepted with `--accept`.
        package var accepted: [String]
        /// The names of the services that stop and later start on the same node.
        package var stoppedInPlace: [String]?
        /// The engine version that each node must run after the command.
        package var expectedVersion: String?
        /// Set if the user turned off the check of service discovery.
        package var skipsDiscovery: Bool?
        private var nodeTimeoutMilliseconds: UInt32?
        private var steadyMilliseconds: UInt32?

        /// How long one step may go without progress.
        package var nodeTimeout: Duration {
            get { nodeTimeoutMilliseconds.map { .milliseconds($0) } ?? .seconds(900) }
            set { nodeTimeoutMilliseconds = Self.milliseconds(newValue) }
        }

        /// How long a node must stay ready to count as back.
        package var steadiness: Duration {
            get { steadyMilliseconds.map { .milliseconds($0) } ?? NodeReturn.usualSteadiness }
            set { steadyMilliseconds = Self.milliseconds(newValue) }
        }

        private static func milliseconds(_ time: Duration) -> UInt32 {
            UInt32(clamping: time.nanoseconds / 1_000_000)
        }

        package init(parallelism: UInt64, accepted: [String], stoppedInPlace: [String]? = nil) {
            self.parallelism = parallelism
            self.accepted = accepted
            self.stoppedInPlace = stoppedInPlace
        }
    }

    package private(set) var version = currentVersion
    /// The ID of the swarm that the plan belongs to.
    package let cluster: String
    package let startedAt: WallTime
    /// The user who started or last resumed the run.
    package internal(set) var author: String?
    /// The command and its arguments.
    ///
    /// `{}` is a placeholder for the node name.
    package var command: [String]
    package var drainOptions: DrainSettings
    /// Services that already lacked replicas at the start.
    ///
    /// The run does not wait for them.
    package let alreadyDegraded: [String]
    package private(set) var stops: [Stop]
    /// Whether a ``MaintenanceRecord`` for this plan has been written to the cluster.
    ///
    /// If that record no longer exists, another skep has finished the run.
    package internal(set) var isInCluster: Bool?

    private enum CodingKeys: String, CodingKey {
        case version, cluster, startedAt, author, command
        case drainOptions = "manner"
        case alreadyDegraded = "lame"
        case stops, isInCluster
    }

    package init(
        nodes: [Node],
        command: [String],
        drainOptions: DrainSettings,
        alreadyDegraded: [String],
        cluster: String,
        at now: WallTime
    ) {
        self.cluster = cluster
        self.command = command
        self.drainOptions = drainOptions
        self.alreadyDegraded = alreadyDegraded
        startedAt = now
        stops = nodes.map { node in
            Stop(
                id: node.id.description,
                name: node.displayName,
                availability: node.userAvailability
            )
        }
    }

    /// The node that is in progress or comes next, or `nil` once all nodes are done.
    package var current: Stop? { stops.first { $0.step != .done } }

    /// The nodes whose tasks have yet to move or stop.
    package var stopsToDrain: [Stop] {
        stops.filter { $0.isSkipped != true && [.waiting, .draining].contains($0.step) }
    }

    package var hasStarted: Bool { stops.contains { $0.step != .waiting } }

    package var doneCount: Int { stops.count { $0.step == .done } }

    /// Records the step that the current node has reached.
    package mutating func record(_ step: Step) {
        guard let index = stops.firstIndex(where: { $0.step != .done }) else { return }
        stops[index].step = step
    }

    /// Records where the services that stop on the current node have their data.
    mutating func recordData(of services: [Service], in store: Store) {
        guard let index = stops.firstIndex(where: { $0.step != .done }) else { return }
        var dataNodes: [String: [String]] = [:]
        for service in services
        where !service.spec.dataMounts().protected.isEmpty {
            let nodes = store.tasks(of: service.id).filter(\.isDesired).compactMap(\.nodeID)
            dataNodes[service.name] = nodes.map(\.description).sorted()
        }
        stops[index].dataNodes = dataNodes.isEmpty ? nil : dataNodes
    }

    /// Prepares an interrupted plan to continue.
    ///
    /// - Parameter isCommandDone: Whether the user has done the command's work manually.
    package mutating func resume(isCommandDone: Bool) {
        guard let current else { return }
        switch current.step {
        case .running, .broken: record(isCommandDone ? .returning : .draining)
        case .waiting, .draining, .returning, .settling, .done: break
        }
    }

    /// Prepares an interrupted plan to return its current node to service and continue with the next.
    package mutating func skipNode() {
        guard let index = stops.firstIndex(where: { $0.step != .done }) else { return }
        stops[index].isSkipped = true
    }

    var withoutCommand: MaintenancePlan {
        var plan = self
        plan.command = []
        return plan
    }

    package var acceptances: [RiskAcceptance] {
        drainOptions.accepted.compactMap { RiskAcceptance($0) }
    }

    /// The services on a node that stop there instead of moving.
    package func servicesToStop(on node: NodeID, in store: Store) -> [Service] {
        store.services.filter { service in
            service.isReplicated && drainOptions.stoppedInPlace?.contains(service.name) == true
                && store.tasks(of: service.id).contains { $0.nodeID == node && $0.isDesired }
        }
    }

    /// Chooses the plan to resume from the cluster's record and this machine's file.
    ///
    /// Only the file has the user's command. The file is also more recent if the managers could not
    /// accept the last write.
    package static func interrupted(
        recorded: MaintenancePlan?,
        local: MaintenancePlan?
    ) -> MaintenancePlan? {
        guard var recorded else { return local?.isInCluster == true ? nil : local }
        // The user gave the command for these nodes only, and other clients can edit the record.
        guard let local, local.startedAt == recorded.startedAt,
            local.stops.map(\.id) == recorded.stops.map(\.id)
        else { return recorded }
        recorded.command = local.command
        return recorded.position.lexicographicallyPrecedes(local.position) ? local : recorded
    }

    private var position: [Int] {
        [doneCount, current.flatMap { Step.allCases.firstIndex(of: $0.step) } ?? 0]
    }

    /// Describes the progress of a run that ended early.
    package var remainder: String {
        guard let current else { return "all nodes are done" }
        let message =
            switch current.step {
            case .waiting: "\(current.name) has not been changed yet"
            case .draining: "\(current.name) was being drained"
            case .running: "the command was running for \(current.name), which is drained"
            case .broken: "the command failed for \(current.name), which stays drained"
            case .returning: "\(current.name) is drained and has not come back yet"
            case .settling: "\(current.name) is back, but services do not have all replicas yet"
            case .done: ""
            }
        return "\(doneCount) of \(stops.count) nodes are done; \(message)"
    }
}
