package import Basics
package import SwarmModel
package import SwarmStore

/// One engine's service discovery records for one overlay network.
package struct DiscoveryTable: Sendable {
    package let node: NodeID
    package let network: NetworkID
    private var tasks: [TaskID: String] = [:]
    /// The addresses of the engines that this engine exchanges records with.
    private let peers: Set<String>

    /// Parses `GET /networks/ID?verbose=true`, or returns `nil` if the engine has not joined the
    /// network.
    package init?(_ response: JSONValue, node: NodeID, network: NetworkID) {
        guard let peers = response["Peers"]?.elements, !peers.isEmpty else { return nil }
        self.node = node
        self.network = network
        self.peers = Set(peers.compactMap { $0["IP"]?.text })
        guard case .object(let services)? = response["Services"] else { return }
        // Standalone containers are listed under a service without a name.
        for service in services where !service.key.isEmpty {
            for task in service.value["Tasks"]?.elements ?? [] {
                let suffix = task["Name"]?.text?.split(separator: ".").last
                guard let id = suffix.flatMap({ TaskID(String($0)) }) else { continue }
                tasks[id] = task["Info"]?["Host IP"]?.text ?? ""
            }
        }
    }

    /// Returns the differences from the managers' state.
    ///
    /// A task is listed once it is healthy and until it has stopped, and the managers learn of
    /// both a moment later. A difference therefore counts only if a second reading also has it.
    package func gaps(from members: NetworkMembership) -> Set<DiscoveryGap> {
        func gap(_ host: NodeID, _ kind: DiscoveryGap.Kind) -> DiscoveryGap {
            DiscoveryGap(network: network, observer: node, host: host, kind: kind)
        }
        var gaps: Set<DiscoveryGap> = []
        for (host, running) in members.tasks[network] ?? [:] {
            gaps.formUnion(
                running.filter { tasks[$0.id] == nil }.map { gap(host, .missing($0.id)) }
            )
        }
        for (id, address) in tasks {
            let task = members.store.task(id)
            guard task?.isLive != true, let host = task?.nodeID ?? members.addresses[address],
                members.store.node(host)?.status.state == .ready
            else { continue }
            gaps.insert(gap(host, .stale(id)))
        }
        for host in expectedPeers(members) where !peers.contains(host.status.address) {
            gaps.insert(gap(host.id, .noPeer))
        }
        return gaps
    }

    /// Returns the nodes that must be among the peers, because every node joins the ingress network.
    func expectedPeers(_ members: NetworkMembership) -> [Node] {
        // Behind NAT, a peer's address differs from the address that the managers report.
        guard network == members.store.ingressNetwork?.id,
            peers.allSatisfy({ members.addresses[$0] != nil })
        else { return [] }
        return members.nodes.filter { members.addresses[$0.status.address] != nil }
    }
}

/// A difference between an engine's records and the managers' state.
package struct DiscoveryGap: Hashable, Sendable {
    package enum Kind: Hashable, Sendable {
        case missing(TaskID)
        case stale(TaskID)
        case noPeer
    }

    package let network: NetworkID
    /// The node whose records are wrong.
    package let observer: NodeID
    /// The node that the records are about.
    package let host: NodeID
    package let kind: Kind
}

/// The running tasks of each overlay network on each ready node, according to the managers.
package struct NetworkMembership: Sendable {
    package let store: Store
    /// The ready nodes, sorted by name.
    package let nodes: [Node]
    package private(set) var tasks: [NetworkID: [NodeID: [SwarmTask]]] = [:]
    fileprivate let addresses: [String: NodeID]

    package init(_ store: Store) {
        self.store = store
        nodes = store.nodes.filter { $0.status.state == .ready }
            .sorted { ($0.displayName, $0.id) < ($1.displayName, $1.id) }
        // A manager can report 0.0.0.0 as its own address.
        let known = store.nodes.filter { !["", "0.0.0.0"].contains($0.status.address) }
        addresses = Dictionary(known.map { ($0.status.address, $0.id) }) { first, _ in first }
        for node in nodes {
            for task in store.tasks(on: node.id)
            where task.isServing && !task.isServiceless {
                for attachment in task.networks
                where store.network(attachment.network)?.spec.driverName == "overlay" {
                    tasks[attachment.network, default: [:]][node.id, default: []].append(task)
                }
            }
        }
    }

    /// The networks that a node's engine has records for.
    package func networks(of node: NodeID) -> [NetworkID] {
        (tasks.filter { $0.value[node] != nil }.map(\.key)
            + [store.ingressNetwork?.id].compactMap(\.self))
            .uniqued().sorted()
    }
}
