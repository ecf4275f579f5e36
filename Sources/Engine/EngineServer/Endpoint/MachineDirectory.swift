import Basics
package import ClusterSession
import ServerAPI
import SwarmModel
import SwarmStore
import Synchronization

/// The machines whose engines are served, and the swarm membership of each.
///
/// A machine is identified by its hostname. It is outside the swarm before it joins and after it
/// leaves.
package final class MachineDirectory: Sendable {
    private enum Membership {
        case outside
        case member(NodeID)
    }

    /// The inputs that determine the root certificate.
    private struct RootKey: Equatable {
        let cluster: ClusterID
        let rotations: UInt64
        let epoch: WallTime
    }

    private let session: any ClusterSession
    private let machines: (any MachineSession)?
    /// The swarm membership by hostname of machines that started outside the swarm, or joined or
    /// left through this server.
    private let known: Mutex<[String: Membership]>
    /// The list cache is shared because all machines list the same objects.
    private let lists = EncodedLists()
    /// The larger of the node count and the service count at the last read, or `nil` before the
    /// first read.
    private let objectCount = Mutex<Int?>(nil)
    private static let shortList = 100
    private let root = Mutex<(of: RootKey, tls: EngineTLSInfo?)?>(nil)

    /// Creates a directory of the cluster's machines and those in `fresh`, which are not in a swarm
    /// yet.
    package init(session: any ClusterSession, fresh: [String] = []) {
        self.session = session
        machines = session as? any MachineSession
        known = Mutex(Dictionary(fresh.map { ($0, .outside) }) { first, _ in first })
    }

    /// Whether the node and service lists were short enough at the last read to encode on the event
    /// loop.
    var listsAreShort: Bool {
        objectCount.withLock { $0.map { $0 <= Self.shortList } ?? false }
    }

    /// Returns the cluster as a machine's engine sees it.
    ///
    /// - Parameter machine: a hostname, or `nil` for any available manager.
    /// - Returns: the cluster state together with that machine's role in it.
    /// - Throws: 503 if the machine is powered off.
    func view(of machine: String?) async throws(EngineError) -> EngineView {
        guard let machines else {
            return try view(of: machine, in: await session.snapshot(), MachineStates()).get()
        }
        return try await machines.readWithMachines { view(of: machine, in: $0, $1) }.get()
    }

    private func view(
        of machine: String?,
        in snapshot: ClusterSnapshot,
        _ machines: MachineStates
    ) -> Result<EngineView, EngineError> {
        let count = max(snapshot.store.nodeCount, snapshot.store.serviceCount)
        objectCount.withLock { $0 = count }
        let name = machine ?? Self.usualMachine(snapshot)
        let (node, status) = node(of: name, snapshot, machines)
        let member = snapshot.managers.members.first { $0.node == node }
        let isLocked = member?.standing == .locked
        // A locked manager's engine is running even though it does not participate in the swarm.
        if node != nil, !isLocked, status == .off {
            return .failure(
                EngineError(status: 503, message: "the machine \(name) is powered off (simulated)")
            )
        }
        let isManager = member != nil && !isLocked
        return .success(
            EngineView(
                snapshot,
                machine: name,
                node: node,
                isLocked: isLocked,
                readingRejection: isManager
                    ? machines.readingRejection(machine == nil ? nil : node) : nil,
                lists: lists,
                tls: rootCertificate(snapshot)
            )
        )
    }

    /// Returns the swarm's root certificate, which is cached.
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

    /// Returns the names of all machines, both cluster nodes and machines outside the swarm.
    package func names() async -> [String] {
        let nodes = await session.snapshot().store.nodes.map(\.description.hostname)
        return Array(Set(nodes + known.withLock { Array($0.keys) })).sorted()
    }

    func joined(_ machine: String, as node: NodeID) {
        known.withLock { $0[machine] = .member(node) }
    }

    func left(_ machine: String) { known.withLock { $0[machine] = .outside } }

    /// Returns a machine's current node, or `nil` if the machine has left the swarm.
    private func node(
        of machine: String,
        _ snapshot: ClusterSnapshot,
        _ machines: MachineStates
    ) -> (id: NodeID?, MachineStatus) {
        switch known.withLock({ $0[machine] }) {
        case .member(let id) where snapshot.store.node(id) != nil:
            return (id, machines.status(id))
        // The machine may have joined through the console in the meantime.
        case .member, .outside, nil:
            for node in snapshot.store.nodes(where: { $0.description.hostname == machine }) {
                let status = machines.status(node.id)
                if status != .left { return (node.id, status) }
            }
            return (nil, .left)
        }
    }

    /// Returns the first reachable manager by name, so that the choice is stable while it stays
    /// reachable.
    private static func usualMachine(_ snapshot: ClusterSnapshot) -> String {
        let managers = snapshot.store.nodes { $0.manager != nil }
        // Without a leader, the nodes' reachability is not updated.
        let down = snapshot.managers.members.filter { $0.standing == .down }.map(\.node)
        let running = managers.filter { snapshot.managers.leader != nil || !down.contains($0.id) }
        let usual = running.first { $0.manager?.reachability == .reachable } ?? managers.first
        return usual?.description.hostname ?? "node1"
    }
}
