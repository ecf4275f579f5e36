import Basics
package import SwarmModel
package import SwarmStore

/// An upper bound on how many more tasks of a service fit on some nodes, and the limiting factor.
///
/// Each service is considered alone, so a service that does not fit here cannot be scheduled.
///
/// - Source: SCH-30.
package struct RoomElsewhere: Sendable {
    package enum Limit: Hashable, Sendable {
        case constraints, resources, replicasPerNode
        case port(UInt32)
    }

    package private(set) var count = 0
    /// The factor that limits the count on the first node that meets the constraints and has
    /// limited capacity.
    package private(set) var limit = Limit.constraints

    /// Counts how many more tasks of the service fit on the nodes, up to `wanted`.
    package init(for service: Service, on nodes: [Node], in store: Store, wanted: Int) {
        let rules = service.parsedConstraints
        for node in nodes where count < wanted && rules.allMatch(node) {
            guard let room = Self.room(for: service, on: node, in: store) else {
                count = wanted
                return
            }
            count = min(wanted, count + max(0, room.count))
            if limit == .constraints { limit = room.limit }
        }
    }

    /// Counts how many more tasks of the service fit on the active nodes other than `node`.
    init(for service: Service, leaving node: NodeID, in store: Store, wanted: Int) {
        let others = store.nodes.filter { $0.id != node && $0.acceptsNewTasks }
        self.init(for: service, on: others, in: store, wanted: wanted)
    }

    /// Returns the remaining capacity of a node, or `nil` if it is unlimited.
    private static func room(
        for service: Service,
        on node: Node,
        in store: Store
    ) -> (count: Int, limit: Limit)? {
        let reserved = service.spec.task.resources.reservations
        let most = Int(clamping: service.spec.task.placement.maxReplicas)
        let ports = (service.spec.endpoint?.ports ?? []).filter(\.isFixedOnHost)
        guard reserved.nanoCPUs > 0 || reserved.memoryBytes > 0 || most > 0 || !ports.isEmpty else {
            return nil
        }
        // Tasks that are stopping will release their resources.
        let staying = store.tasks(on: node.id).filter {
            $0.isLive && $0.state >= .assigned && $0.desiredState <= .complete
        }
        var rooms: [(count: Int, limit: Limit)] = []
        for amount in [\Resources.nanoCPUs, \.memoryBytes] where reserved[keyPath: amount] > 0 {
            let left = staying.reduce(node.description.resources[keyPath: amount]) {
                $0 - $1.spec.value.resources.reservations[keyPath: amount]
            }
            rooms.append((Int(clamping: left / reserved[keyPath: amount]), .resources))
        }
        let held =
            ports.isEmpty
            ? [] : staying.flatMap { store.service($0.serviceID)?.endpoint(of: $0).ports ?? [] }
        for port in ports {
            let isTaken = held.contains {
                $0.isFixedOnHost && $0.publishedPort == port.publishedPort
                    && $0.transport == port.transport
            }
            rooms.append((isTaken ? 0 : 1, .port(port.publishedPort)))
        }
        if most > 0 {
            rooms.append((most - staying.count { $0.serviceID == service.id }, .replicasPerNode))
        }
        return rooms.min { $0.count < $1.count }
    }
}
