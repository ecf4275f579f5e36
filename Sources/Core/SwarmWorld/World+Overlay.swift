import Agents
import Allocation
import Basics
import Overlay
package import SwarmModel
package import SwarmStore

/// The actual state of the machines, as seen by the overlay networks.
private struct Environment: OverlayState {
    let world: World
    var store: Store { world.store }

    func isUp(_ node: NodeID) -> Bool { world.agents.isPoweredOn(node) }

    func reaches(_ node: NodeID, from other: NodeID) -> Bool {
        if world.topology.overlayFaults.blockGossip(between: node, and: other) { return false }
        if world.carries(from: other, to: node) { return true }
        guard let stale = world.currentStaleRoutes else { return false }
        return (isUp(node) || stale.nodes.contains(node))
            && !stale.topology.quality(between: node, and: other).isCut
    }

    func serves(_ task: TaskID) -> Bool {
        world.agents.serves(task, now: world.now) || world.isStale(task)
    }

    /// Before ``RuleVersion/third``, only a container that accepts requests can send them.
    func hasProcess(_ task: TaskID) -> Bool {
        world.rules >= .third ? world.agents.hasProcess(task) : serves(task)
    }

    func loadBalancer(of node: NodeID, on network: NetworkID) -> String? {
        world.loadBalancers[node, network]
    }
}

extension World {
    /// The maximum number of requests per command.
    private static let requestsMaximum = 100_000

    /// The addresses of the nodes' load balancers (ALC-24).
    package var loadBalancers: LoadBalancers { allocator.loadBalancers }

    var currentStaleRoutes: StaleRoutes? { staleRoutes.flatMap { now < $0.until ? $0 : nil } }

    /// Lets the load balancers keep their routes for a moment.
    ///
    /// Call it before a fault takes effect.
    mutating func keepRoutes(losing node: NodeID? = nil) {
        guard rules >= .seventh else { return }
        var routes = currentStaleRoutes ?? StaleRoutes(topology: topology, until: now)
        routes.until = now + StaleRoutes.lifetime
        if let node {
            routes.nodes.append(node)
            routes.tasks += store.tasks(on: node).map(\.id).filter { agents.serves($0, now: now) }
        }
        staleRoutes = routes
    }

    fileprivate func isStale(_ task: TaskID) -> Bool {
        currentStaleRoutes?.tasks.contains(task) == true
    }

    fileprivate func carries(from one: NodeID, to other: NodeID) -> Bool {
        agents.isPoweredOn(other) && !topology.quality(between: other, and: one).isCut
    }

    /// Resolves a name for a task's container with the embedded DNS server, without side effects.
    ///
    /// - Throws: An error if the querying container does not exist.
    package func answer(to query: NameQuery) throws(EngineError) -> NameAnswer {
        try EmbeddedDNS(Environment(world: self)).answer(query)
    }

    /// Sends requests over the networks, balanced round-robin across the tasks.
    mutating func request(
        _ target: RequestTarget,
        count: Int
    ) throws(EngineError) -> CommandOutcome {
        if agents.replicas == .runtime { throw .realReplicas }
        guard (1...Self.requestsMaximum).contains(count) else {
            throw EngineError(
                status: 400,
                message: "the number of requests must be from 1 to \(Self.requestsMaximum)"
            )
        }
        let entry = try Connections(Environment(world: self)).entry(to: target)
        var report = RequestReport(target, count: count, entry: entry.node)
        switch entry.route {
        case .failure(let failure): report.failure = failure
        case .success(let route): send(count, over: route, &report)
        }
        return CommandOutcome(requests: report)
    }

    /// Determines the port and path of a task's application and records them in the report.
    ///
    /// - Returns: The failure if the application does not listen on the port, or `nil` if it does.
    private func open(
        _ task: SwarmTask,
        port: UInt32?,
        _ report: inout RequestReport
    ) -> RequestFailure? {
        if agents.listens(task.id) == false {
            return .refused("the command of \(task.rowName) takes no connections")
        }
        let front = agents.front(of: task.id) ?? ("/", [])
        report.path = front.path
        report.port = port ?? front.ports.first ?? 80
        guard !front.ports.isEmpty, !front.ports.contains(report.port) else { return nil }
        let known = front.ports.map { "\($0)" }.joined(separator: ", ")
        return .refused(
            "\(task.rowName) does not listen on \(report.port); its image exposes \(known)"
        )
    }

    /// Returns the round-trip time between two machines, excluding application time.
    private func roundTrip(_ one: NodeID, _ other: NodeID) -> Duration {
        topology.quality(between: one, and: other).latency * 2
    }

    private mutating func send(
        _ count: Int,
        over route: Connections<Environment>.Route,
        _ report: inout RequestReport
    ) {
        report.way = route.route
        report.service = route.service
        report.network = route.network
        report.entryAddress = route.entryAddress
        var locations: [TaskID: Int] = [:]
        for _ in 0..<count {
            guard let backend = route.next(&turns) else { break }
            let id = backend.task.id
            if currentStaleRoutes != nil,
                isStale(id) || !carries(from: report.entry, to: backend.node)
            {
                report.failure = .timedOut(
                    "\(backend.task.rowName) is unreachable, but still in the load balancer"
                )
                break
            }
            if locations[id] == nil {
                if let rejection = open(backend.task, port: route.port, &report) {
                    report.failure = rejection
                    break
                }
                locations[id] = report.shares.count
                report.shares.append(.init(task: id))
            }
            let index = locations[id] ?? 0
            let others = report.shares[index].count
            let network = route.network.flatMap { store.network($0) }
            let faults = network.map {
                topology.overlayFaults.kinds(from: report.entry, to: backend.task, on: $0)
            }
            if faults?.isEmpty == false {
                report.failure = .timedOut("\(backend.task.rowName) sent no complete response")
                break
            }
            let status = agents.status(of: id, after: others, now: now) ?? 200
            report.shares[index].count += 1
            if status >= 500 { report.shares[index].failed += 1 }
            guard report.traces.count < RequestReport.tracesMaximum else { continue }
            report.traces.append(
                .init(
                    task: id,
                    node: backend.node,
                    address: backend.address,
                    status: status,
                    roundTrip: roundTrip(report.entry, backend.node)
                )
            )
        }
        for share in report.shares {
            _ = agents.sendRequests(share.count, to: share.task, now: now)
        }
    }
}
