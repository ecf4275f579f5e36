package import Basics
package import SwarmModel
import SwarmStore

/// Why containers on two nodes cannot communicate, in order of precedence.
package enum NetworkCause: String, Hashable, Sendable, CaseIterable {
    /// Engines also remove a node's forwarding entries when gossip fails, so this cause hides the
    /// others.
    case discovery
    case vxlan
    case staleEntry = "stale-entry"
    case offload
    case mtu
    case staleRecord = "stale-record"
}

/// The results of a check of the overlay networks.
package struct NetworkReport: Sendable {
    package struct Path: Hashable, Sendable {
        package let from: NodeID
        package let to: NodeID

        package init(from: NodeID, to: NodeID) {
            self.from = from
            self.to = to
        }

        var reversed: Path { Path(from: to, to: from) }
    }

    package struct Failure: Hashable, Sendable {
        package let cause: NetworkCause
        package let path: Path
        package let network: NetworkID
        /// The tasks that cannot be resolved or reached, if the cause is specific to tasks.
        package var tasks: [TaskID] = []
        package var workingMTU: Int?
    }

    /// The failures that have the same cause and involve the same node.
    package struct Finding: Sendable {
        package let cause: NetworkCause
        package let node: NodeID
        package let peers: [NodeID]
        package let failures: [Failure]
    }

    /// An overlay subnet that contains other addresses.
    package struct Overlap: Hashable, Sendable {
        package enum Other: Hashable, Sendable {
            case nodeAddress(NodeID)
            case overlay(NetworkID)
            case localNetwork(String, on: NodeID)
        }

        package let network: NetworkID
        package let subnet: String
        package let other: Other
    }

    package let nodes: [NodeID]
    /// The paths for which the first node's records were compared.
    package private(set) var checked: Set<Path> = []
    package private(set) var failures: [Failure] = []
    package private(set) var overlaps: [Overlap] = []
    /// The nodes whose engines were not read, with the reasons.
    package var unchecked: [NodeID: String] = [:]
    /// The nodes that could not start the probe, with the reasons.
    package var unprobed: [NodeID: String] = [:]
    /// The number of ready nodes that were left out, because the cluster is large.
    package var skippedNodes = 0
    package private(set) var probed: Set<Path> = []
    /// The number of load balancers, one for each node and network, for which a test had a result.
    package private(set) var probedBalancers = 0
    package private(set) var deadBalancers: [(test: BalancerTest, targets: [BalancerTest.Target])] =
        []
    package private(set) var probedPorts = 0
    package private(set) var closedPorts: [(test: PortTest, cause: PortTest.Cause)] = []
    package var isProbed = false
    package var isProbeSample = false
    package var isSimulated = false

    package init(nodes: [NodeID]) { self.nodes = nodes }

    package var hasProblems: Bool {
        !failures.isEmpty || !overlaps.isEmpty || !deadBalancers.isEmpty || !closedPorts.isEmpty
    }

    package mutating func noteCompared(_ table: DiscoveryTable, _ members: NetworkMembership) {
        for host in (members.tasks[table.network] ?? [:]).keys {
            checked.insert(Path(from: table.node, to: host))
        }
        for host in table.expectedPeers(members) {
            checked.insert(Path(from: table.node, to: host.id))
        }
    }

    package mutating func add(_ gaps: Set<DiscoveryGap>) {
        for gap in gaps {
            let path = Path(from: gap.observer, to: gap.host)
            let (cause, tasks): (NetworkCause, [TaskID]) =
                switch gap.kind {
                case .missing(let task): (.discovery, [task])
                case .stale(let task): (.staleRecord, [task])
                case .noPeer: (.discovery, [])
                }
            checked.insert(path)
            failures.append(Failure(cause: cause, path: path, network: gap.network, tasks: tasks))
        }
    }

    package mutating func add(_ test: PathTest, _ outcome: PathTest.Outcome) {
        let path = Path(from: test.from, to: test.to)
        probed.insert(path)
        guard let cause = test.cause(of: outcome) else { return }
        let lost = test.targets.map(\.id).filter { !outcome.reached.contains($0) }
        failures.append(
            Failure(
                cause: cause,
                path: path,
                network: test.network.id,
                tasks: cause == .staleEntry ? lost : [],
                workingMTU: outcome.workingMTU
            )
        )
    }

    /// Adds the result of a port, after the results of the paths.
    package mutating func add(_ test: PortTest, closedBy cause: PortTest.Cause?) {
        probedPorts += 1
        let isExplained = failures.contains {
            [$0.path.from, $0.path.to].contains(test.task.nodeID)
        }
        if let cause, cause != .unreachable || !isExplained { closedPorts.append((test, cause)) }
    }

    /// Adds the result of a load balancer, after the results of the paths and the ports.
    package mutating func add(_ test: BalancerTest, dead targets: [BalancerTest.Target]) {
        probedBalancers += 1
        let closed = test.network.spec.ingress ? closedPorts.map(\.test.task.serviceID) : []
        let targets = targets.filter { !closed.contains($0.task.serviceID) }
        // A load balancer also fails if it cannot reach the tasks on other nodes.
        let isExplained = failures.contains { [$0.path.from, $0.path.to].contains(test.node) }
        if !targets.isEmpty, !isExplained { deadBalancers.append((test, targets)) }
    }

    /// Compares the subnets of overlay networks with all other known addresses.
    package mutating func findOverlaps(
        of networks: [Network],
        _ members: NetworkMembership,
        local: [(node: NodeID, name: String, subnet: InternetSubnet)]
    ) {
        let others = members.store.networks.filter { $0.spec.driverName == "overlay" }
            .flatMap { network in network.parsedSubnets.map { (id: network.id, subnet: $0) } }
        for network in networks {
            for subnet in network.parsedSubnets {
                let nodes = members.nodes.filter {
                    InternetAddress($0.status.address).map(subnet.contains) == true
                }
                let overlays = others.filter { other in
                    other.id != network.id && other.subnet.overlaps(subnet)
                        && !overlaps.contains {
                            $0.network == other.id && $0.other == .overlay(network.id)
                        }
                }
                let found: [Overlap.Other] =
                    nodes.map { .nodeAddress($0.id) } + overlays.map { .overlay($0.id) }
                    + local.filter { $0.subnet.overlaps(subnet) }.map {
                        .localNetwork($0.name, on: $0.node)
                    }
                overlaps += found.map {
                    Overlap(network: network.id, subnet: "\(subnet)", other: $0)
                }
            }
        }
    }

    /// The most likely cause for each path that failed.
    ///
    /// Replies take the reverse path, so a discovery failure explains both directions.
    package var causes: [Path: NetworkCause] {
        var causes: [Path: NetworkCause] = [:]
        for cause in NetworkCause.allCases {
            for failure in failures where failure.cause == cause && causes[failure.path] == nil {
                let isExplained = causes[failure.path.reversed] == .discovery
                causes[failure.path] = isExplained ? .discovery : cause
            }
        }
        return causes
    }

    /// Groups the failures by cause, and then by the node that most of them involve.
    package var findings: [Finding] {
        let causes = causes
        var findings: [Finding] = []
        for cause in NetworkCause.allCases {
            var rest = failures.filter {
                $0.cause == cause && (cause == .discovery || causes[$0.path] != .discovery)
            }
            while !rest.isEmpty {
                var peers: [NodeID: Set<NodeID>] = [:]
                for path in rest.map(\.path) {
                    peers[path.to, default: []].insert(path.from)
                    peers[path.from, default: []].insert(path.to)
                }
                let hosts = Set(rest.map(\.path.to))
                let candidates = nodes.filter(hosts.contains)
                guard
                    let node = candidates.max(by: {
                        (peers[$0]?.count ?? 0) < (peers[$1]?.count ?? 0)
                    })
                else { break }
                let own = rest.filter { $0.path.from == node || $0.path.to == node }
                let others = nodes.filter { $0 != node && peers[node]?.contains($0) == true }
                findings.append(Finding(cause: cause, node: node, peers: others, failures: own))
                rest.removeAll { $0.path.from == node || $0.path.to == node }
            }
        }
        return findings
    }
}

extension Network {
    /// A network whose subnet is in conflict has no allocated subnet, only the requested one.
    fileprivate var parsedSubnets: [InternetSubnet] {
        (subnets.isEmpty ? spec.subnets : subnets).compactMap { InternetSubnet($0.subnet) }
    }
}
