@testable import SwarmStore
import HashTreeCollections
import SwarmModel

extension Store {
    /// Verifies every index against a rebuilt copy.
    ///
    /// O(all objects).
    ///
    /// - Returns: A description of each mismatch, or an empty list if the indexes are correct.
    func audit() -> [String] {
        var fresh = TaskIndexes()
        for (position, task) in taskTable.chunks.joined().enumerated() {
            if let task { fresh.add(task, at: position) }
        }
        var found: [String] = []
        if fresh.tally != tasks.tally { found.append("the tally of all tasks is wrong") }
        for id in Set(fresh.services.ids).union(tasks.services.ids).sorted() {
            let desired = fresh.services[id]
            let kept = tasks.services[id]
            if desired?.tally != kept?.tally { found.append("the tally of service \(id) is wrong") }
            if desired.map(Self.indices) != kept.map(Self.indices) {
                found.append("the slots of service \(id) are wrong")
            }
        }
        for id in Set(fresh.nodes.ids).union(tasks.nodes.ids).sorted() {
            let desired = fresh.nodes[id]
            let kept = tasks.nodes[id]
            if desired?.tally != kept?.tally
                || desired?.positions.sorted() != kept?.positions.sorted()
            {
                found.append("the tasks of node \(id) are wrong")
            }
        }
        return found + auditNames()
    }

    private static func indices(_ tasks: ServiceTasks) -> [TaskSlot: [Int32]] {
        var slots: [TaskSlot: [Int32]] = [:]
        for slot in 0..<tasks.slotEnd {
            let positions = tasks.positions(inSlot: slot)
            if !positions.isEmpty { slots[.slot(slot)] = positions.sorted() }
        }
        for (node, positions) in tasks.slotKeys { slots[.node(node)] = positions.sorted() }
        return slots
    }

    private func auditNames() -> [String] {
        serviceTable.auditNames("services") + networkTable.auditNames("networks")
            + secretTable.auditNames("secrets") + configTable.auditNames("configs")
    }
}

extension NamedTable {
    fileprivate func auditNames(_ kind: String) -> [String] {
        let desired = Dictionary(uniqueKeysWithValues: table.all.map { ($0.id, $0.name) })
        let kept = Dictionary(names.map { ($0.value, $0.key) }, uniquingKeysWith: { $1 })
        let isRight = names.count == kept.count && desired.mapValues { $0.lowercased() } == kept
        return isRight ? [] : ["the names of \(kind) are wrong"]
    }
}
