package import Basics
package import ClusterSession
package import Machines
package import SwarmModel
package import SwarmStore

/// A snapshot of a cluster as seen by one machine's engine.
///
/// Every API read uses this type. It is a value type, so a response is consistent even if the
/// cluster changes during the request.
package struct EngineView: ObjectLookup, Sendable {
    package let snapshot: ClusterSnapshot
    /// The machine's hostname.
    package let machine: String
    /// The machine's swarm node, or `nil` if the machine is not in a swarm.
    package let node: Node?
    /// Whether the engine is waiting for the unlock key.
    package let isLocked: Bool
    /// The error that prevents the engine from reading the swarm's state, or `nil` if it can read
    /// the state.
    package let readingRejection: EngineError?
    /// The machine's standalone containers, images, networks and volumes, or `nil` if they are not
    /// simulated.
    package var engine: MachineEngine?
    /// The API version that responses are formatted for.
    package var form = ResponseVersion.newest
    /// The cached JSON of objects that have not changed since they were last listed.
    let lists: EncodedLists
    /// The swarm's root CA information for `TLSInfo` fields, or `nil` if it is not available.
    let tls: EngineTLSInfo?

    package init(
        _ snapshot: ClusterSnapshot,
        machine: String,
        node: NodeID?,
        isLocked: Bool = false,
        readingRejection: EngineError? = nil,
        lists: EncodedLists = EncodedLists(),
        tls: EngineTLSInfo? = nil
    ) {
        self.snapshot = snapshot
        self.machine = machine
        self.node = node.flatMap { snapshot.store.node($0) }
        self.isLocked = isLocked
        self.lists = lists
        self.tls = tls
        self.readingRejection =
            readingRejection ?? (snapshot.managers.leader == nil ? .noLeader : nil)
    }

    package var store: Store { snapshot.store }
    /// The machine's local engine state, or the state of a fresh engine if there is none.
    package var own: MachineEngine {
        engine ?? MachineEngine(machine: machine, seed: 0, now: epoch)
    }
    package var epoch: WallTime { snapshot.epoch }
    /// Identifies the cluster's history for the list cache, because a rewind reuses object
    /// versions.
    var timeLine: TimeLine { TimeLine(era: snapshot.era, epoch: epoch) }
    package var isManager: Bool { node?.manager != nil }

    /// Checks that the machine is a manager that can read the cluster's state.
    ///
    /// - Throws: 503 if the machine is not a manager, or 500 if it knows no leader.
    package func requireManager() throws(EngineError) {
        guard node != nil else { throw .notInSwarm }
        if isLocked { throw .locked }
        guard isManager else { throw .notAManager }
        if let readingRejection { throw readingRejection }
    }
}

extension EngineError {
    /// The error from an engine that is already in a swarm.
    package static let alreadyInSwarm = EngineError(
        status: 503,
        message: "This node is already part of a swarm. Use \"docker swarm leave\" to leave this "
            + "swarm and join another one."
    )
    /// The error for a leave request to an engine that is not in a swarm.
    package static let notPartOfSwarm = EngineError(
        status: 503,
        message: "This node is not part of a swarm"
    )
}
