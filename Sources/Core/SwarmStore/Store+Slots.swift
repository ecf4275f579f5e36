package import Basics
import HashTreeCollections
package import SwarmModel

extension Store {
    /// Returns the number of tasks in a slot, including finished tasks.
    ///
    /// O(1).
    package func taskCount(of service: ServiceID, in slotKey: TaskSlot) -> Int {
        guard let entry = tasks.services[service] else { return 0 }
        switch slotKey {
        case .slot(let slot): return entry.count(inSlot: slot)
        case .node(let node): return entry.slotKeys[node]?.count ?? 0
        }
    }
}

extension Store {
    /// Whether `slot` is a node where a global service gets no new task, because the node is
    /// removed, down, not active or excluded by a constraint.
    ///
    /// Tasks that ended on such a node are only history, regardless of how they ended.
    ///
    /// - Source: GLB-4 to GLB-6.
    package func isGivenUp(_ slot: TaskSlot, by service: Service) -> Bool {
        guard case .node(let id) = slot, service.isGlobal else { return false }
        guard let node = node(id) else { return true }
        return node.status.state == .down || node.spec.availability != .active
            || !service.parsedConstraints.allMatch(node)
    }
}
