package import Basics
package import ClusterSession
package import SwarmModel
import SwarmStore

/// The engine that a docker command line is answered for: one node's, at one moment.
package struct AskedEngine: Sendable {
    package var snapshot: ClusterSnapshot
    /// Whose engine it is; `nil` while the swarm has no manager.
    package var node: NodeID?
    /// What the node's machine knows of its containers and images; `nil` where nobody tells.
    package var machine: MachineInfo?
    /// Why the engine cannot read the swarm's state now; `nil` = it can.
    package var refusal: EngineError?
    /// The program's own version.
    package var version: String

    /// - Parameters:
    ///   - snapshot: the cluster.
    ///   - node: whose engine is asked; `nil` = the leader's.
    ///   - machine: what that node's machine knows.
    ///   - refusal: what ``MachineSession/readingRefusal(by:)`` says.
    ///   - version: the program's own version.
    package init(
        _ snapshot: ClusterSnapshot,
        node: NodeID? = nil,
        machine: MachineInfo? = nil,
        refusal: EngineError? = nil,
        version: String = ""
    ) {
        self.snapshot = snapshot
        self.node =
            node ?? snapshot.managers.leader
            ?? snapshot.store.nodes.first { $0.manager != nil }?.id
        self.machine = machine
        self.refusal = refusal
        self.version = version
    }

    var store: Store { snapshot.store }
    /// The node as the swarm knows it.
    var member: Node? { node.flatMap { store.node($0) } }
    /// Whose volumes are meant: an engine that a session is attached to lists its own only.
    var volumeNode: NodeID? {
        snapshot.source.isEmbedded ? node : store.volumes.first?.node ?? node
    }
    var isManager: Bool { member?.manager != nil }

    /// Lets managers pass that can read the cluster's state.
    ///
    /// - Throws: what a worker's engine says, or one that knows of no leader.
    func requireManager() throws(EngineError) {
        guard isManager else { throw store.nodeCount == 0 ? EngineError.inNoSwarm : .notAManager }
        if let refusal { throw refusal }
        if snapshot.managers.leader == nil { throw .noLeader }
    }

    /// `5 minutes ago`, as the columns about times have it.
    func age(of moment: Moment) -> String {
        CommandLineWords.humanDuration(snapshot.now - moment) + " ago"
    }

    /// A time as Go prints it.
    func timeText(_ moment: Moment) -> String { GoTime.text(snapshot.wallTime(of: moment)) }
}

extension EngineError {
    /// What an engine says before there is a swarm.
    static let inNoSwarm = EngineError(
        status: 503,
        message: "This node is not a swarm manager. Use \"docker swarm init\" or \"docker swarm "
            + "join\" to connect this node to swarm and try again."
    )
}
