package import Basics
package import SwarmModel
package import SwarmStore

extension PortTable {
    /// The ports of a cluster whose nodes are all this one machine.
    ///
    /// Only tasks that run and are to run take part: one that is told to stop leaves the table
    /// before its connections have ended, as it leaves the load balancers of a swarm.
    ///
    /// - Parameters:
    ///   - store: the cluster.
    ///   - endpoints: where the ports of each running replica are, as its runtime has reported.
    package init(_ store: Store, endpoints: [TaskID: [ReplicaReport.Endpoint]]) {
        self.init()
        for service in store.services {
            let ports = service.endpoint?.ports ?? []
            guard !ports.isEmpty else { continue }
            for port in ports where port.publishMode == .ingress && port.publishedPort > 0 {
                backends[ListeningPort(port), default: []] += []
            }
            let tasks = store.tasks(of: service.id)
                .filter { $0.state == .running && $0.desiredState == .running }
                .sorted { ($0.place, $0.id) < ($1.place, $1.id) }
            for task in tasks {
                for port in ports.filter({ $0.publishMode == .ingress }) + task.hostPorts
                where port.publishedPort > 0 {
                    let own = (endpoints[task.id] ?? []).filter {
                        $0.port == port.targetPort
                            && $0.transport ?? port.transport == port.transport
                    }
                    // Two nodes may have the same port of their own: here it is one machine's.
                    backends[ListeningPort(port), default: []] += own.map(Backend.init)
                }
            }
        }
    }
}

extension ListeningPort {
    fileprivate init(_ port: PortConfig) { self.init(port.publishedPort, port.transport) }
}

extension PortTable.Backend {
    fileprivate init(_ endpoint: ReplicaReport.Endpoint) {
        self.init(address: endpoint.address, port: endpoint.localPort)
    }
}

extension SwarmTask {
    /// What its node publishes for it alone; the numbers that the node chose are in its status.
    package var hostPorts: [PortConfig] {
        let chosen = status.hostPorts
        return chosen.isEmpty ? endpoint?.ports.filter { $0.publishMode == .host } ?? [] : chosen
    }
}
