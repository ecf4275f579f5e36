import Basics
package import ClusterSession
import EngineAPI
import SwarmModel
import SwarmStore
import Synchronization

/// The machines whose engines answer, and what each of them is in the swarm.
///
/// A machine is known by its host name. It may be in no swarm: before it joins, and after it left.
package final class MachineDirectory: Sendable {
    private enum Membership {
        case outside
        case member(NodeID)
    }

    /// What a root's certificate follows from.
    private struct RootKey: Equatable {
        let cluster: ClusterID
        let rotations: UInt64
        let epoch: WallTime
    }

    private let session: any ClusterSession
    private let machines: (any MachineSession)?
    /// Machines of which more is known than the cluster tells.
    private let known: Mutex<[String: Membership]>
    /// All machines list the same objects.
    private let lists = EncodedLists()
    /// How many nodes or services there were the last time; `nil` = nobody looked.
    private let objectCount = Mutex<Int?>(nil)
    private static let shortList = 100
    private let root = Mutex<(of: RootKey, tls: EngineTLSInfo?)?>(nil)

    /// Knows the machines of a cluster, and those in `fresh`, which are in no swarm yet.
    package init(session: any ClusterSession, fresh: [String] = []) {
        self.session = session
        machines = session as? any MachineSession
        known = Mutex(Dictionary(fresh.map { ($0, .outside) }) { first, _ in first })
    }

    /// Whether lists of nodes and services are short, as far as is known.
    var listsAreShort: Bool {
        objectCount.withLock { $0.map { $0 <= Self.shortList } ?? false }
    }

    /// The cluster as the engine of a machine sees it.
    ///
    /// - Parameter machine: a host name; `nil` = a manager's engine that can help.
    /// - Returns: the view.
    /// - Throws: 503 for a machine that is switched off: no engine answers there.
    func view(of machine: String?) async throws(EngineError) -> EngineView {
        guard let machines else {
            return try view(of: machine, in: await session.snapshot(), MachineStandings()).get()
        }
        return try await machines.readWithMachines { view(of: machine, in: $0, $1) }.get()
    }

    private func view(
        of machine: String?,
        in snapshot: ClusterSnapshot,
        _ machines: MachineStandings
    ) -> Result<EngineView, EngineError> {
        let count = max(snapshot.store.nodeCount, snapshot.store.serviceCount)
        objectCount.withLock { $0 = count }
        let name = machine ?? Self.usualMachine(snapshot)
        let (node, standing) = node(of: name, snapshot, machines)
        let member = snapshot.managers.members.first { $0.node == node }
        let isLocked = member?.standing == .locked
        // A locked manager's engine is up, though it takes no part in anything.
        if node != nil, !isLocked, standing == .off {
            return .failure(
                EngineError(status: 503, message: "the machine \(name) is switched off (simulated)")
            )
        }
        let isManager = member != nil && !isLocked
        return .success(
            EngineView(
                snapshot,
                machine: name,
                node: node,
                isLocked: isLocked,
                readingRefusal: isManager
                    ? machines.readingRefusal(machine == nil ? nil : node) : nil,
                lists: lists,
                tls: rootCertificate(snapshot)
            )
        )
    }

    /// The certificate of the swarm's root, made once.
    private func rootCertificate(_ snapshot: ClusterSnapshot) -> EngineTLSInfo? {
        let key = RootKey(
            cluster: snapshot.store.cluster.id,
            rotations: snapshot.store.cluster.spec.certificateRotations,
            epoch: snapshot.epoch
        )
        return root.withLock { root in
            if let root, root.of == key { return root.tls }
            let tls = RootCertificate(of: snapshot.store.cluster, epoch: snapshot.epoch)?.tls
            root = (key, tls)
            return tls
        }
    }

    /// All machines by name: those of the cluster's nodes, and those that are in no swarm.
    package func names() async -> [String] {
        let nodes = await session.snapshot().store.nodes.map(\.description.hostname)
        return Array(Set(nodes + known.withLock { Array($0.keys) })).sorted()
    }

    func joined(_ machine: String, as node: NodeID) {
        known.withLock { $0[machine] = .member(node) }
    }

    func left(_ machine: String) { known.withLock { $0[machine] = .outside } }

    /// The node that a machine is now; one that left the swarm is none.
    private func node(
        of machine: String,
        _ snapshot: ClusterSnapshot,
        _ machines: MachineStandings
    ) -> (id: NodeID?, MachineStanding) {
        switch known.withLock({ $0[machine] }) {
        case .member(let id) where snapshot.store.node(id) != nil:
            return (id, machines.standing(id))
        // The console may have let it join meanwhile.
        case .member, .outside, nil:
            for node in snapshot.store.nodes(where: { $0.description.hostname == machine }) {
                let standing = machines.standing(node.id)
                if standing != .left { return (node.id, standing) }
            }
            return (nil, .left)
        }
    }

    /// The first manager by name that can be reached, so that it stays the same while it can.
    private static func usualMachine(_ snapshot: ClusterSnapshot) -> String {
        let managers = snapshot.store.nodes { $0.manager != nil }
        let usual = managers.first { $0.manager?.reachability == .reachable } ?? managers.first
        return usual?.description.hostname ?? "node1"
    }
}
