import Basics
import Localization
import Scheduling
package import SwarmModel
package import SwarmStore

extension [Fix] {
    /// Adds the risks that the fixes have for a service's data, and puts the safe fixes first.
    package func withRisks(for service: Service, in store: Store) -> [Fix] {
        guard contains(where: { !$0.steps.isEmpty }), service.spec.mode.replicas != nil else {
            return self
        }
        let data = DataLocation(of: service, in: store, now: store.now)
        let assessed = map { fix in
            var fix = fix
            fix.risks = [FixEffect(of: fix, on: service, in: store).risk(to: data)].compactMap(
                \.self
            )
            return fix
        }
        return assessed.filter(\.risks.isEmpty) + assessed.filter { !$0.risks.isEmpty }
    }
}

/// What the steps of a fix do to the tasks of a service.
private struct FixEffect {
    private var service: Service
    private var nodes: [Node]
    private let store: Store
    private var addsNode = false
    private var changesPlacement = false
    private var replacesTasks = false
    /// skep keeps a service on its nodes during its own restart, and docker does not.
    private var canLeaveNode = false

    init(of fix: Fix, on service: Service, in store: Store) {
        self.service = service
        self.store = store
        nodes = store.nodes
        for step in fix.steps { apply(step) }
    }

    private mutating func apply(_ step: Fix.Step) {
        switch step {
        case .addNode: addsNode = true
        case .restart(service.name): replacesTasks = true
        case .update(service.name, let edits, _):
            let before = service.spec.task.placement.constraints
            for edit in edits { edit.apply(to: &service.spec.task.placement.constraints) }
            changesPlacement = changesPlacement || before != service.spec.task.placement.constraints
            replacesTasks = edits.contains(where: \.replacesTasks)
            canLeaveNode = replacesTasks && edits.contains { $0.skepCommand(for: "") == nil }
        case .label(let name, let edits):
            changesPlacement = true
            // A placeholder stands for any node.
            let isKnown = nodes.contains { store.argument(for: $0.id) == name }
            for index in nodes.indices
            where !isKnown || store.argument(for: nodes[index].id) == name {
                for edit in edits { nodes[index].spec.labels[edit.name] = edit.value }
            }
        default: break
        }
    }

    func risk(to data: DataLocation) -> Risk? {
        let name = service.name
        if replacesTasks, data.discardWarning != nil, let path = data.anonymousDatabase {
            return Risk(.data, "\(name) then loses its data in \(path)", service: name)
        }
        guard addsNode || changesPlacement || canLeaveNode, !data.localData.isEmpty,
            data.nodes != [], addsNode || hasNode(besides: data.nodes ?? [])
        else { return nil }
        return Risk(.data, "\(name) can then start with an empty volume", service: name)
    }

    private func hasNode(besides homes: [NodeID]) -> Bool {
        // A machine that has rejoined has a new ID, and still has its volumes.
        let machines = homes.compactMap { store.node($0) }.compactMap {
            store.node(atHost: $0.displayName)?.id
        }
        return nodes.contains { node in
            node.acceptsNewTasks && service.spec.allows(node)
                && !(homes + machines).contains(node.id)
        }
    }
}
