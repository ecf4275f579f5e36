package import Basics
package import SwarmModel
import SwarmStore

/// Routes connections through the routing mesh or within a network.
///
/// - Source: ALC-3, ALC-24, ALC-30, ALC-40, and the kernel's round-robin scheduling.
package struct Connections<Context: OverlayState> {
    let context: Context
    private let dns: EmbeddedDNS<Context>

    package init(_ context: Context) {
        self.context = context
        dns = EmbeddedDNS(context)
    }

    private var store: Store { context.store }

    /// A working route to a set of containers.
    ///
    /// Each connection goes to one of them.
    package struct Route {
        package let route: RequestRoute
        package let network: NetworkID?
        package let service: ServiceID?
        /// The load balancer address on the entry node, or the virtual IP.
        package let entryAddress: String
        /// The container port, or `nil` for the port that the image exposes.
        package let port: UInt32?
        let key: RoundRobinState.Key?
        let backends: [Backend]

        /// Returns the task that receives the next connection, with its node and address.
        package func next(
            _ turns: inout RoundRobinState
        ) -> (task: SwarmTask, node: NodeID, address: String)? {
            guard let key else {
                return backends.first.map { ($0.task, $0.node, $0.address) }
            }
            guard let index = turns.next(backends, at: key) else { return nil }
            turns.record(backends[index], at: key)
            return (backends[index].task, backends[index].node, backends[index].address)
        }
    }

    /// The result of a route lookup, with the node where the connection enters.
    package struct Entry {
        package let node: NodeID
        package let route: Result<Route, RequestFailure>
    }

    /// Looks up the route to a target.
    ///
    /// - Throws: an error if the node or the client task does not exist. Network failures are
    ///   returned in the result.
    package func entry(to target: RequestTarget) throws(EngineError) -> Entry {
        switch target {
        case .published(let node, let port):
            guard let node = store.node(node) else { throw .notFound("node", "\(node)") }
            return Entry(node: node.id, route: published(port, on: node))
        case .name(let name, let port, let task):
            let client = try dns.client(task)
            let answer = try dns.answer(NameQuery(name, from: task))
            return Entry(node: client.node, route: inside(answer, name, port: port, from: client))
        }
    }
}

// MARK: - The routing mesh

extension Connections {
    private func published(_ port: UInt32, on node: Node) -> Result<Route, RequestFailure> {
        guard context.isUp(node.id) else {
            return .failure(.noRoute("\(node.displayName) is down or not in the swarm"))
        }
        if let route = hostPort(port, on: node) { return .success(route) }
        guard let (service, config) = publisher(of: port) else {
            return .failure(.refused(notPublished(port, on: node)))
        }
        guard config.transport == .tcp else {
            let message = "\(port) is published for \(config.transport.rawValue), not for tcp"
            return .failure(.refused(message))
        }
        return ingress(service, config, on: node)
    }

    /// Returns the route to a host-mode port of a task on this node (ALC-40).
    private func hostPort(_ port: UInt32, on node: Node) -> Route? {
        for task in store.tasks(on: node.id) where context.serves(task.id) {
            guard let config = task.hostPort(port) else { continue }
            let backend = Backend(
                task: task,
                node: node.id,
                address: task.networks.lazy.flatMap(\.addresses).first?.withoutPrefix ?? ""
            )
            return Route(
                route: .hostPort,
                network: nil,
                service: task.serviceID,
                entryAddress: node.status.address,
                port: config.targetPort,
                key: nil,
                backends: [backend]
            )
        }
        return nil
    }

    private func publisher(of port: UInt32) -> (Service, PortConfig)? {
        for service in store.services {
            let config = service.endpoint?.ports.first {
                $0.publishMode == .ingress && $0.publishedPort == port
            }
            if let config { return (service, config) }
        }
        return nil
    }

    private func ingress(
        _ service: Service,
        _ config: PortConfig,
        on node: Node
    ) -> Result<Route, RequestFailure> {
        guard let network = store.ingressNetwork else {
            return .failure(.refused("there is no ingress network"))
        }
        let backends = context.backends(of: service.id, on: network.id, seenFrom: node.id)
        guard !backends.isEmpty else {
            return .failure(
                .refused(
                    "\(service.name) has no running, healthy task that \(node.displayName) reaches"
                )
            )
        }
        return .success(
            Route(
                route: .ingress,
                network: network.id,
                service: service.id,
                entryAddress: context.loadBalancer(of: node.id, on: network.id)?.withoutPrefix
                    ?? "",
                port: config.targetPort,
                key: .init(node: node.id, network: network.id, service: service.id),
                backends: backends
            )
        )
    }

    private func notPublished(_ port: UInt32, on node: Node) -> String {
        let hosts = store.nodes.filter { other in
            other.id != node.id && context.isUp(other.id)
                && store.tasks(on: other.id).contains {
                    context.serves($0.id) && $0.hostPort(port) != nil
                }
        }.map(\.displayName)
        if !hosts.isEmpty {
            return "\(port) is published in host mode, and no task publishes it on "
                + "\(node.displayName); try \(hosts.joined(separator: ", "))"
        }
        var ports: Set<UInt32> = []
        for config in store.services.flatMap({ $0.endpoint?.ports ?? [] })
        where config.publishMode == .ingress && config.transport == .tcp {
            ports.insert(config.publishedPort)
        }
        let known = ports.sorted().map { "\($0)" }
        if known.isEmpty { return "no service publishes \(port) or any other port" }
        return "no service publishes \(port); published ports: \(known.joined(separator: ", "))"
    }
}

// MARK: - Within a network

extension Connections {
    private func inside(
        _ answer: NameAnswer,
        _ name: String,
        port: UInt32?,
        from client: EmbeddedDNS<Context>.Client
    ) -> Result<Route, RequestFailure> {
        if InternetAddress(name) != nil { return toAddress(name, port: port, from: client) }
        switch answer.kind {
        case .unknown: return .failure(.unknownName(answer.note))
        case .hostsFile, .reverse:
            return toAddress(answer.records.first?.address ?? "", port: port, from: client)
        case .virtualIP:
            return toAddress(answer.records.first?.address ?? "", port: port, from: client)
        case .roundRobin, .tasks, .container:
            return .success(direct(answer, port: port, from: client))
        }
    }

    /// Routes directly to task addresses.
    ///
    /// The client uses the first address, and DNS rotates the order.
    private func direct(
        _ answer: NameAnswer,
        port: UInt32?,
        from client: EmbeddedDNS<Context>.Client
    ) -> Route {
        let network = answer.network
        let backends = answer.records.compactMap { record -> Backend? in
            guard case .task(let id) = record.owner, let task = store.task(id),
                let node = task.nodeID
            else { return nil }
            return Backend(task: task, node: node, address: record.address)
        }
        let service = backends.first?.task.serviceID
        var key: RoundRobinState.Key?
        if let network, let service, backends.count > 1 {
            key = .init(node: client.node, network: network, service: service)
        }
        return Route(
            route: .direct,
            network: network,
            service: service,
            entryAddress: backends.count == 1 ? backends.first?.address ?? "" : "",
            port: port,
            key: key,
            backends: backends
        )
    }

    /// A connection to the container itself needs no network and no passed health check.
    private func toItself(
        _ address: String,
        port: UInt32?,
        from client: EmbeddedDNS<Context>.Client
    ) -> Route? {
        let network = client.task.networks.map(\.network).first {
            client.task.address(on: $0) == address
        }
        guard store.rules >= .sixth, network != nil || address.hasPrefix("127.") else { return nil }
        return Route(
            route: .direct,
            network: network,
            service: client.task.serviceID,
            entryAddress: address,
            port: port,
            key: nil,
            backends: [Backend(task: client.task, node: client.node, address: address)]
        )
    }

    private func toAddress(
        _ address: String,
        port: UInt32?,
        from client: EmbeddedDNS<Context>.Client
    ) -> Result<Route, RequestFailure> {
        if let route = toItself(address, port: port, from: client) { return .success(route) }
        for network in dns.networks(of: client.task) {
            for service in store.services where service.isOn(network.id) {
                let backends = context.backends(
                    of: service.id,
                    on: network.id,
                    seenFrom: client.node
                )
                let balanced = backends.filter { $0.task.virtualIP(on: network.id) == address }
                let own = backends.filter { $0.address == address }
                guard !balanced.isEmpty || !own.isEmpty else { continue }
                return .success(
                    Route(
                        route: own.isEmpty ? .virtualIP : .direct,
                        network: network.id,
                        service: service.id,
                        entryAddress: address,
                        port: port,
                        key: own.isEmpty
                            ? .init(node: client.node, network: network.id, service: service.id)
                            : nil,
                        backends: own.isEmpty ? balanced : own
                    )
                )
            }
        }
        return .failure(
            .noRoute(
                "no container has the address \(address) on the networks of \(client.task.rowName)"
            )
        )
    }
}

extension Service {
    /// Whether the service's tasks attach to a network.
    func isOn(_ network: NetworkID) -> Bool {
        spec.task.networks.contains { $0.target == network }
    }
}

extension SwarmTask {
    /// The host-mode TCP port that the task publishes under this number, if any.
    fileprivate func hostPort(_ number: UInt32) -> PortConfig? {
        let ports = status.hostPorts + (endpoint?.ports.filter { $0.publishMode == .host } ?? [])
        return ports.first { $0.publishedPort == number && $0.transport == .tcp }
    }
}
