package import Basics
package import SwarmModel

// Who has an address, and what a container reaches by a name or an address.
extension Store {
    /// Whether a node, a service or a running task has an address.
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

    /// What a request of a task's container is for: a node's published port, or a name in its networks.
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
