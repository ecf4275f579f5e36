package import Basics
package import SwarmModel
import SwarmStore

/// A test of the overlay network from one task to the tasks on another node.
package struct PathTest: Sendable {
    package struct Outcome: Hashable, Sendable {
        package var resolvesName = false
        /// The tasks that respond to a small ping.
        package var reached: Set<TaskID> = []
        package var passesFullSize = false
        package var passesTCP = false
        /// The largest network MTU that works, if full-size packets are lost.
        package var workingMTU: Int?

        package init() {}
    }

    /// Up to this many nodes, each pair is tested.
    package static let allPairsLimit = 10
    /// The number of other nodes that each node tests in a larger network.
    package static let sampledPeers = 3
    private static let tasksPerNode = 8

    package let network: Network
    package let from: NodeID
    package let to: NodeID
    package let source: SwarmTask
    /// Each task gets a small ping, and the first task also gets the other tests.
    package let targets: [SwarmTask]

    /// Plans the tests of one network, and returns whether they cover only some pairs.
    package static func plan(
        _ network: Network,
        from sources: Set<NodeID>,
        _ members: NetworkMembership
    )
        -> (tests: [PathTest], isSample: Bool)
    {
        let tasks = (members.tasks[network.id] ?? [:]).mapValues { tasks in
            // An update is least likely to replace a task of a service that is not updating.
            let ranked = tasks.map { task in
                (
                    members.store.service(task.serviceID)?.updateStatus?.state.isActive == true
                        ? 1 : 0, task
                )
            }
            return ranked.sorted { ($0.0, $0.1.id) < ($1.0, $1.1.id) }.prefix(tasksPerNode).map(\.1)
        }
        let nodes = members.nodes.map(\.id).filter { tasks[$0] != nil }
        let peers = nodes.count > allPairsLimit ? sampledPeers : nodes.count - 1
        var tests: [PathTest] = []
        for (index, from) in nodes.enumerated() where sources.contains(from) {
            for step in 0..<peers {
                let to = nodes[(index + step + 1) % nodes.count]
                guard let source = tasks[from]?.first, let targets = tasks[to] else { continue }
                tests.append(
                    PathTest(network: network, from: from, to: to, source: source, targets: targets)
                )
            }
        }
        return (tests, nodes.count > allPairsLimit)
    }

    /// Returns the likely cause of a failed test, or `nil` if the test passed.
    package func cause(of outcome: Outcome) -> NetworkCause? {
        if !outcome.resolvesName { return .discovery }
        // If only TCP works, a firewall drops ICMP.
        if outcome.reached.isEmpty { return outcome.passesTCP ? nil : .vxlan }
        if outcome.reached.count < targets.count { return .staleEntry }
        if !outcome.passesTCP { return .offload }
        return outcome.passesFullSize ? nil : .mtu
    }

    /// The outcome on a simulated cluster that has these faults.
    package func simulated(_ faults: [OverlayFault], gossips: Bool) -> Outcome {
        var outcome = Outcome()
        guard gossips else { return outcome }
        let kinds = targets.map { faults.kinds(from: from, to: $0, on: network) }
        outcome.resolvesName = true
        outcome.reached = Set(
            zip(targets, kinds).filter { $1.isDisjoint(with: [.vxlan, .stale]) }.map(\.0.id)
        )
        outcome.passesTCP = kinds[0].isDisjoint(with: [.vxlan, .stale, .offload])
        outcome.passesFullSize = kinds[0].isDisjoint(with: [.vxlan, .stale, .mtu])
        outcome.workingMTU = kinds[0].contains(.mtu) ? OverlayFault.pathMTU : nil
        return outcome
    }
}
