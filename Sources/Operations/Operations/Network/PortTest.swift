package import Basics
package import SwarmModel
import SwarmStore

/// A test of whether a task accepts connections on a port that is routed or published.
package struct PortTest: Sendable {
    /// Why a port accepts no connection.
    package enum Cause: Sendable {
        case noListener, onlyLocalhost
        /// The task listens, but on another address, or packets do not reach it.
        case unreachable
    }

    /// A task of a proxy, and the network that it shares with the tested task.
    package struct Source: Hashable, Sendable {
        package let task: SwarmTask
        package let network: NetworkID
    }

    package let task: SwarmTask
    package let port: UInt16
    /// The proxy of a routed port, or `nil` for a published port, whose connections come from the node.
    package var source: Source?

    package init(task: SwarmTask, port: UInt16) { (self.task, self.port) = (task, port) }

    /// Returns a test for each TCP port of the services on the networks, with tasks on the nodes.
    package static func plan(
        _ networks: [Network],
        from nodes: Set<NodeID>,
        _ members: NetworkMembership
    ) -> [PortTest] {
        let (store, ids) = (members.store, Set(networks.map(\.id)))
        func task(of spec: ServiceSpec) -> SwarmTask? {
            store.service(named: spec.name).flatMap { service in
                store.tasks(of: service.id).first {
                    $0.isServing && $0.nodeID.map(nodes.contains) == true
                }
            }
        }
        let specs = store.services.map(\.spec).sorted { $0.name < $1.name }
        let proxies = specs.compactMap(TraefikProxy.init)
        return specs.flatMap { spec -> [PortTest] in
            guard let target = task(of: spec),
                target.networks.isEmpty
                    || target.networks.contains(where: { ids.contains($0.network) })
            else { return [] }
            let labels = TraefikLabels(spec)
            let source = proxies.lazy.compactMap { proxy -> Source? in
                let shared = spec.networks(sharedWith: proxy.spec)
                let named = shared.first { store.network($0)?.name == proxy.network(for: labels) }
                guard let network = named ?? shared.first, ids.contains(network) else { return nil }
                return task(of: proxy.spec).map { Source(task: $0, network: network) }
            }.first
            let routed = labels.routers.filter { $0.key.transport != "udp" }
                .compactMap { labels.port(of: $0).flatMap { UInt16($0) } }
            let published = (spec.endpoint?.ports ?? []).filter { $0.transport == .tcp }
                .compactMap { UInt16(exactly: $0.targetPort) }
            return (routed + published).uniqued().map { port in
                var test = PortTest(task: target, port: port)
                if routed.contains(port) { test.source = source }
                return test
            }
        }
    }

    /// Returns why the port is closed, from the task's listening sockets.
    ///
    /// - Parameter listeners: The local addresses in `/proc/net/tcp` and `tcp6`, such as
    ///   `0100007F:0050` for 127.0.0.1:80.
    /// - Returns: `nil` if no proxy has failed to connect, and the task listens on an outside address.
    package func cause(listeners: [String]) -> Cause? {
        let hosts = listeners.map { $0.split(separator: ":") }
            .filter { $0.count == 2 && UInt16($0[1], radix: 16) == port }.map { $0[0] }
        if hosts.isEmpty { return .noListener }
        let isLocal = hosts.allSatisfy {
            $0.wholeMatch(of: /(0{16}FFFF0000)?.{6}7F|0{24}01000000/) != nil
        }
        if isLocal { return .onlyLocalhost }
        return source == nil ? nil : .unreachable
    }
}
