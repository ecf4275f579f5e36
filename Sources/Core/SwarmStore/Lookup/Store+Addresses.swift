package import Basics
package import SwarmModel

// Looks up the owners of addresses and the targets of a container's requests.
extension Store {
    /// Whether an address belongs to a node, a service or a running task.
    ///
    /// - Complexity: O(objects).
    package func hasOwner(ofAddress address: String) -> Bool {
        let start = address + "/"
        return nodes.contains { $0.status.address == address }
            || services.contains { service in
                service.endpoint?.virtualIPs.contains { $0.address.hasPrefix(start) } ?? false
            }
            || allTasks.contains { task in
                task.state == .running
                    && task.networks.contains { $0.addresses.contains { $0.hasPrefix(start) } }
            }
    }

    /// Whether faults drop the pings from a task to an address.
    package func drops(pingFrom id: TaskID, to address: String, _ faults: [OverlayFault]) -> Bool {
        guard !faults.isEmpty, let node = task(id)?.nodeID else { return false }
        return allTasks.contains { task in
            task.networks.contains { attachment in
                guard task.state == .running,
                    attachment.addresses.contains(where: { $0.hasPrefix(address + "/") }),
                    let network = network(attachment.network)
                else { return false }
                return !faults.kinds(from: node, to: task, on: network).isDisjoint(with: [
                    .gossip, .vxlan, .stale,
                ])
            }
        }
    }

    /// Returns the node with an address or hostname.
    ///
    /// A machine that rejoined has several entries, and only the newest is its current one.
    package func node(atHost host: String) -> Node? {
        nodes { $0.status.address == host || $0.description.hostname == host }
            .max { $0.meta.createdAt < $1.meta.createdAt }
    }

    /// Returns the argument that selects a node in a command: its name, or its ID if another node
    /// has the same name.
    ///
    /// - Complexity: O(nodes).
    package func argument(for id: NodeID) -> String {
        guard let node = node(id) else { return id.description }
        let name = node.displayName
        // A command would read such a name as an option.
        return nodesSharing(name: name).isEmpty && !name.hasPrefix("-") ? name : id.description
    }

    /// Returns the nodes with a name if there are several, and no nodes otherwise.
    package func nodesSharing(name: String) -> [Node] {
        let named = nodes { $0.displayName == name }
        return named.count > 1 ? named : []
    }

    /// Resolves a container's request to a node's published port or to a name on its networks.
    package func requestTarget(
        host: String,
        port: UInt32?,
        from task: TaskID
    ) -> RequestTarget {
        if let node = node(atHost: host) { return .published(node: node.id, port: port ?? 80) }
        if rules < .sixth, host.hasPrefix("127."),
            let own = self.task(task)?.networks.first?.addresses.first
        {
            return .name(String(own.prefix { $0 != "/" }), port: port, from: task)
        }
        return .name(host, port: port, from: task)
    }
}
