package import Basics
package import ClusterSession
package import SwarmModel
import SwarmStore

/// The state of the engine that a docker command runs against: one node at one point in time.
package struct TargetEngineState: Sendable {
    package var snapshot: ClusterSnapshot
    /// The engine's node; `nil` while the swarm has no manager.
    package var node: NodeID?
    /// The containers and images on the node's host; `nil` if they are not available.
    package var machine: MachineInfo?
    /// The error that currently prevents the engine from reading swarm state, or `nil` if there is
    /// none.
    package var rejection: EngineError?
    /// The version of skep, which `docker version` and `docker info` print as the client version.
    package var version: String

    /// - Parameters:
    ///   - snapshot: The cluster state.
    ///   - node: The node whose engine is queried; `nil` selects the leader.
    ///   - machine: The state of that node's host.
    ///   - rejection: The error that prevents the engine from reading swarm state, from
    ///     ``MachineSession/readingRejection(by:)``.
    ///   - version: The version of skep.
    package init(
        _ snapshot: ClusterSnapshot,
        node: NodeID? = nil,
        machine: MachineInfo? = nil,
        rejection: EngineError? = nil,
        version: String = ""
    ) {
        self.snapshot = snapshot
        self.node =
            node ?? snapshot.managers.leader
            ?? snapshot.store.nodes.first { $0.manager != nil }?.id
        self.machine = machine
        self.rejection = rejection
        self.version = version
    }

    var store: Store { snapshot.store }
    /// The swarm's record of the node.
    var member: Node? { node.flatMap { store.node($0) } }
    /// The node whose volumes are listed.
    ///
    /// A real engine lists only its own volumes, so the node comes from those volumes.
    var volumeNode: NodeID? {
        snapshot.source.isEmbedded ? node : store.volumes.first?.node ?? node
    }
    var isManager: Bool { member?.manager != nil }

    /// Checks that the engine is a manager that can read the cluster state.
    ///
    /// - Throws: The error that a worker or a manager without a leader returns.
    func requireManager() throws(EngineError) {
        guard isManager else { throw store.nodeCount == 0 ? EngineError.notInSwarm : .notAManager }
        if let rejection { throw rejection }
        if snapshot.managers.leader == nil { throw .noLeader }
    }

    /// Formats an age for time columns, such as `5 minutes ago`.
    func age(of moment: Moment) -> String {
        CommandLineText.humanDuration(snapshot.now - moment) + " ago"
    }

    /// Formats a time as Go does.
    func timeText(_ moment: Moment) -> String { GoTime.text(snapshot.wallTime(of: moment)) }
}
