package import Basics
package import SwarmModel
package import SwarmStore

/// A walk over several nodes, one after the other: which of them are done, and where it stands.
///
/// It is written down before each step, so that a run that was interrupted goes on where it was.
package struct MaintenancePlan: Hashable, Codable, Sendable {
    package static let currentVersion = 1

    package enum Step: String, Hashable, Codable, Sendable, CaseIterable {
        case waiting, draining
        /// The command has begun; whether it has ended is not known.
        case running
        /// The command has failed.
        case broken
        /// The command is through, and the node is to be ready again.
        case returning
        /// It is as it was, and services are to be whole again.
        case settling
        case done
    }

    package struct Stop: Hashable, Codable, Sendable {
        package let id: String
        package let name: String
        /// What the node goes back to: one that somebody had drained stays so; `nil` = active.
        package let availability: NodeAvailability?
        package fileprivate(set) var step = Step.waiting
    }

    /// How its nodes are drained.
    package struct Manner: Hashable, Codable, Sendable {
        /// Tasks of a service that are moved at once; 0 = docker's own drain.
        package var parallelism: UInt64
        /// What may suffer, by the names of risks.
        package var accepted: [String]
        /// The names of the services that stop and later start on the same node.
        package var stoppedInPlace: [String]?

        package init(parallelism: UInt64, accepted: [String], stoppedInPlace: [String]? = nil) {
            self.parallelism = parallelism
            self.accepted = accepted
            self.stoppedInPlace = stoppedInPlace
        }
    }

    package private(set) var version = currentVersion
    /// The id of the cluster.
    package let cluster: String
    package let startedAt: WallTime
    /// The command's words, in which `{}` stands for the node's name.
    package var command: [String]
    package var manner: Manner
    /// Services that were short of replicas before it began: nobody waits for them.
    package let lame: [String]
    package private(set) var stops: [Stop]
    /// Set once the cluster has a record.
    ///
    /// If that record is gone, another skep has finished the run.
    package internal(set) var isInCluster: Bool?

    package init(
        nodes: [Node],
        command: [String],
        manner: Manner,
        lame: [String],
        cluster: String,
        at now: WallTime
    ) {
        self.cluster = cluster
        self.command = command
        self.manner = manner
        self.lame = lame
        startedAt = now
        stops = nodes.map { node in
            Stop(
                id: node.id.description,
                name: node.displayName,
                availability: node.userAvailability
            )
        }
    }

    /// The node that is next, or is being worked on; `nil` once all are done.
    package var current: Stop? { stops.first { $0.step != .done } }

    package var hasStarted: Bool { stops.contains { $0.step != .waiting } }

    package var doneCount: Int { stops.count { $0.step == .done } }

    /// Notes how far the current node is.
    package mutating func record(_ step: Step) {
        guard let index = stops.firstIndex(where: { $0.step != .done }) else { return }
        stops[index].step = step
    }

    /// Takes the plan up again where it was left.
    ///
    /// - Parameter isCommandDone: whether somebody has done by hand what the command was to do.
    package mutating func resume(isCommandDone: Bool) {
        guard let current else { return }
        switch current.step {
        case .running, .broken: record(isCommandDone ? .returning : .draining)
        case .waiting, .draining, .returning, .settling, .done: break
        }
    }

    var withoutCommand: MaintenancePlan {
        var plan = self
        plan.command = []
        return plan
    }

    package var acceptances: [RiskAcceptance] { manner.accepted.compactMap { RiskAcceptance($0) } }

    /// The services on a node that stop there instead of moving.
    package func servicesToStop(on node: NodeID, in store: Store) -> [Service] {
        store.services.filter { service in
            service.isReplicated && manner.stoppedInPlace?.contains(service.name) == true
                && store.tasks(of: service.id).contains { $0.nodeID == node && $0.isWanted }
        }
    }

    /// Chooses the plan to resume from the cluster's record and this machine's file.
    ///
    /// The file has the command, and it is ahead if the managers could not accept the last write.
    package static func interrupted(
        recorded: MaintenancePlan?,
        local: MaintenancePlan?
    ) -> MaintenancePlan? {
        guard var recorded else { return local?.isInCluster == true ? nil : local }
        guard let local, local.startedAt == recorded.startedAt else { return recorded }
        recorded.command = local.command
        return recorded.position.lexicographicallyPrecedes(local.position) ? local : recorded
    }

    private var position: [Int] {
        [doneCount, current.flatMap { Step.allCases.firstIndex(of: $0.step) } ?? 0]
    }

    /// What to say of a run that ended before its end.
    package var remainder: String {
        guard let current else { return "all nodes are done" }
        let words =
            switch current.step {
            case .waiting: "\(current.name) was not touched yet"
            case .draining: "\(current.name) was being drained"
            case .running: "the command was running for \(current.name), which is drained"
            case .broken: "the command failed for \(current.name), which stays drained"
            case .returning: "\(current.name) is drained and has not come back yet"
            case .settling: "\(current.name) is back, and services are not whole yet"
            case .done: ""
            }
        return "\(doneCount) of \(stops.count) nodes are done; \(words)"
    }
}
