import SwarmStore
import Operations
import Basics
import ClusterSession
import NodeCalls
import Reports
import SwarmModel

/// The volumes and standalone containers of the nodes, which a manager lists only for itself.
struct InventoryFeature: ConsoleFeature {
    private static let interval = Duration.seconds(10)

    private var known: [NodeID: NodeInventory] = [:]
    /// The nodes that did not respond to the last request.
    private(set) var unreached: Set<NodeID> = []
    private var request: (nodes: [NodeID], call: NodeCallID, at: WallTime)?

    static func update(_ event: FeatureEvent, in model: inout ConsoleModel) -> [ConsoleEffect] {
        switch event {
        case .received(.nodes(_, .inventory(let node, let inventory))):
            if inventory == nil {
                model.inventory.unreached.insert(node)
            } else {
                model.inventory.unreached.remove(node)
            }
            guard model.inventory.known[node] != inventory else { break }
            model.inventory.known[node] = inventory
            model.cluster?.inventories = model.inventory.known
            model.forEachTable { table in
                if case .volumes = table.kind { table.isStale = true }
                table.recordSingleContainers()
            }
            model.refreshText()
            model.refreshDialog()
        case .sync:
            let (nodes, last) = (model.nodesWithShownInventory, model.inventory.request)
            guard nodes != last?.nodes ?? [] || nextWake(in: model).map({ $0 <= model.now }) == true
            else { break }
            let call = model.takeNodeCallID()
            model.inventory.request = nodes.isEmpty ? nil : (nodes, call, model.now)
            return (last.map { [.stopAsking($0.call)] } ?? [])
                + (nodes.isEmpty ? [] : [.askNodes(.inventory(nodes), call)])
        default: break
        }
        return []
    }

    static func nextWake(in model: ConsoleModel) -> WallTime? {
        model.inventory.request.map { $0.at + interval }
    }
}

extension ConsoleModel {
    /// The nodes whose images, volumes or containers are missing from a table.
    func unreachedNodes(in kind: TableKind) -> [String] {
        if case .images = kind, let cluster {
            return cluster.nodeOrder.filter { storage.memory.rejections[$0] != nil }.map {
                cluster.nodeName($0).string
            }
        }
        guard let cluster, case let shown = nodesWithShownInventory, !shown.isEmpty else {
            return []
        }
        let nodes = if case .volumes(.all) = kind { cluster.nodeOrder } else { shown }
        let reached = Set(shown).subtracting(inventory.unreached)
        return nodes.filter { !reached.contains($0) }.map { cluster.nodeName($0).string }
    }

    /// The nodes whose volumes or containers the screen lists, or a dialog may warn about.
    ///
    /// An embedded cluster reports them all.
    fileprivate var nodesWithShownInventory: [NodeID] {
        guard let cluster, !cluster.snapshot.source.isEmbedded, history.past == nil, replay == nil,
            !isTrial
        else { return [] }
        if case .dialog(let dialog) = layer,
            case .service(let id)? = dialog.parts.first?.change.subject,
            let service = cluster.store.service(id)
        {
            let location = DataLocation(of: service, in: cluster.store, now: cluster.snapshot.now)
            let isStopped = service.spec.mode.replicas == 0 && !location.volumes.isEmpty
            return isStopped ? cluster.nodes(asked: .all) : location.nodesToInspect
        }
        if case .dialog(let dialog) = layer,
            case .node(let id)? = dialog.parts.first?.change.subject
        {
            return [id]
        }
        switch pages.top.body {
        case .table(let table):
            switch table.kind {
            case .volumes(.node(let node)), .tasks(.node(let node)): return [node]
            case .volumes: return cluster.nodes(asked: .all)
            default: return []
            }
        case .text(let page):
            if case .checks = page.content { return cluster.nodes(asked: .all) }
            guard case .describe(.node(let node)) = page.content else { return [] }
            return [node]
        case .dashboard, .rollout, .logs: return []
        }
    }
}
