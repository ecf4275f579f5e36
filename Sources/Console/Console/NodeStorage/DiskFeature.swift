import Basics
import ClusterSession
import NodeCalls
import Procedures
import Reports
import SwarmModel

/// The free space of the nodes, and their container logs while the disks page is open.
struct DiskFeature: ConsoleFeature {
    private var known = NodeDisks()
    private var calls: [DiskCall: NodeCallID] = [:]

    static func update(_ event: FeatureEvent, in model: inout ConsoleModel) -> [ConsoleEffect] {
        switch event {
        case .received(.nodes(_, .disk(let node, let disk))):
            model.disks.known.note(disk, of: node)
            show(in: &model)
            return []
        case .received(.run(_, .storage(.pruned(let node, let outcome)))):
            if outcome.removed > 0 { model.disks.known.forget(node) }
            return model.disks.keep([])
        case .sync:
            if model.cluster?.disks.version != model.disks.known.version { show(in: &model) }
            let hasDisks = model.cluster?.snapshot.hasDisks == true && !model.isTrial
            if model.ofVisibleTables({ $0.showsDisks != hasDisks }).contains(true) {
                model.forEachVisibleTable { table, _ in table.showsDisks = hasDisks }
            }
            return hasDisks ? ask(in: &model) : []
        default: return []
        }
    }

    private static func show(in model: inout ConsoleModel) {
        guard model.cluster != nil else { return }
        model.cluster?.disks = model.disks.known
        model.forEachTable { if $0.order?.column == .free { $0.isStale = true } }
        model.refreshText()
    }

    private static func ask(in model: inout ConsoleModel) -> [ConsoleEffect] {
        var desired: [DiskCall] = model.settings.showsGauges ? [.watch] : []
        if case .text(let page) = model.pages.top.body,
            case .storage(.disks(let node)) = page.content,
            let cluster = model.cluster
        {
            desired.append(.inspect(cluster.nodes(asked: node.map { .node($0) } ?? .all)))
        }
        var effects = model.disks.keep(desired)
        for call in desired where model.disks.calls[call] == nil {
            let id = model.takeNodeCallID()
            model.disks.calls[call] = id
            effects.append(.askNodes(.disks(call), id))
        }
        return effects
    }

    /// Stops all other calls.
    private mutating func keep(_ desired: [DiskCall]) -> [ConsoleEffect] {
        let stopped = calls.filter { !desired.contains($0.key) }
        for call in stopped.keys { calls[call] = nil }
        return stopped.values.sorted().map { .stopAsking($0) }
    }
}
