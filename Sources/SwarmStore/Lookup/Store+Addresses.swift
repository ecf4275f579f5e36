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

    /// Resolves a container's request to a node's published port or to a name on its networks.
    package func requestTarget(
        host: String,
        port: UInt32?,
        from task: TaskID
    ) -> RequestTarget {
        let node = nodes.first {
            $0.status.address == host || $0.description.hostname == host
        }
        if let node { return .published(node: node.id, port: port ?? 80) }
        if host.hasPrefix("127."), let own = self.task(task)?.networks.first?.addresses.first {
            return .name(String(own.prefix { $0 != "/" }), port: port, from: task)
        }
        return .name(host, port: port, from: task)
    }
}
