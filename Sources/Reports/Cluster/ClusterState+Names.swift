package import Basics
import ClusterSession
import Localization
package import SwarmModel
import SwarmStore

extension ClusterState {
    /// Returns an object's name, or its short ID if it no longer exists.
    package func name(of reference: ObjectReference) -> SafeText {
        switch reference {
        case .node(let id): nodeName(id)
        case .service(let id): (store.service(id)?.name ?? id.short).safe
        case .task(let id): store.task(id).map { slotName(of: $0) } ?? id.short.safe
        case .network(let id): (store.network(id)?.name ?? id.short).safe
        case .secret(let id): (store.secret(id)?.name ?? id.short).safe
        case .config(let id): (store.config(id)?.name ?? id.short).safe
        case .volume(let name, _): name.safe
        case .stack(let name), .image(let name): name.safe
        case .container(let id, _): (singleContainer(id)?.name ?? id.short).safe
        }
    }

    /// Returns an object's kind, such as `service`.
    package static func kindWord(of reference: ObjectReference) -> String {
        switch reference {
        case .node: "node"
        case .service: "service"
        case .task: "task"
        case .network: "network"
        case .secret: "secret"
        case .config: "config"
        case .volume: "volume"
        case .stack: "stack"
        case .image: "image"
        case .container: "container"
        }
    }
}

extension ObjectReference {
    /// The short ID that tables show, or the name of an object without an ID.
    package var shortID: String {
        switch self {
        case .node(let id): id.short
        case .service(let id): id.short
        case .task(let id): id.short
        case .network(let id): id.short
        case .config(let id): id.short
        case .secret(let id): id.short
        case .volume(let name, _): name
        case .stack(let name), .image(let name): name
        case .container(let id, _): id.short
        }
    }

    /// The full ID, or the name of an object without an ID.
    package var fullID: String {
        switch self {
        case .node(let id): id.description
        case .service(let id): id.description
        case .task(let id): id.description
        case .network(let id): id.description
        case .config(let id): id.description
        case .secret(let id): id.description
        case .volume(let name, _): name
        case .stack(let name), .image(let name): name
        case .container(let id, _): id.description
        }
    }
}

extension ObjectReference {
    package var node: NodeID? { if case .node(let id) = self { id } else { nil } }

    package var task: TaskID? { if case .task(let id) = self { id } else { nil } }
}

extension ClusterState {
    /// Returns a service's slots ordered by number, or by node name.
    ///
    /// O(slots log slots).
    package func slots(of id: ServiceID) -> [TaskSlot] {
        let slots = store.slotKeys(of: id)
        guard case .node? = slots.last else { return slots }
        let names = Dictionary(
            uniqueKeysWithValues: slots.map { slot in
                if case .node(let node) = slot { return (slot, nodeName(node).string) }
                return (slot, "")
            }
        )
        return slots.sorted { one, other in
            let left = names[one] ?? ""
            let right = names[other] ?? ""
            return left == right ? one < other : NaturalOrder.isLess(left, right)
        }
    }
}

extension ClusterState {
    /// Returns the number of tasks on a node that may have a container.
    package func runningTasks(on node: NodeID) -> Int {
        store.tasks(on: node).count { $0.isLive && $0.state >= .assigned }
    }
}
