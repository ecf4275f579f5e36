import Basics
import Cells
import ClusterSession
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

/// The "If lost" column of the Nodes view, which is computed for one visible row at a time.
struct FireDrillFeature: ConsoleFeature {
    /// Each forecast copies the cluster, which takes too much memory beyond this size.
    private static let maximumTasks = 20_000
    /// The pause before the results are computed again, so that a rollout causes few forecasts.
    private static let settlingTime = Duration.seconds(5)
    /// The least ratio of that pause to the time that the previous forecasts took.
    private static let restFactor = 10

    private var results: [NodeID: Result<NodeLoss, EngineError>] = [:]
    /// The nodes whose result was requested since the last refresh.
    private var current: Set<NodeID> = []
    private var request: (id: ForecastID, node: NodeID, at: WallTime)?
    private var cost = Duration.zero
    private var refreshAt: WallTime?

    static let action = Action(
        "node.whatIf",
        "What if this node is lost: the weaknesses and their fixes",
        hint: "if lost",
        keys: [.character("w")],
        in: [.nodes],
        docker: "skep what-if NODE fails",
        rejection: { $0.node?.status.state == .down ? "the node is already down" : nil },
        perform: { model in
            guard let node = model.selection?.node, let store = model.cluster?.store else {
                return []
            }
            return model.runOrWarn(
                "whatif fault kill " + CommandArguments.quoted(store.argument(for: node))
            )
        }
    )

    static func update(_ event: FeatureEvent, in model: inout ConsoleModel) -> [ConsoleEffect] {
        switch event {
        case .received(.forecast(let id, let result)):
            if let store = model.cluster?.store {
                model.fireDrill.receive(id, result, in: store, at: model.now)
            }
        case .changed(let differences)
        where !model.fireDrill.current.isEmpty && model.fireDrill.refreshAt == nil:
            guard let cluster = model.cluster, differences.canChangeNodeLoss(in: cluster) else {
                break
            }
            model.fireDrill.refreshAt =
                model.now + max(settlingTime, model.fireDrill.cost * restFactor)
        case .rewound: model.fireDrill = Self()
        case .sync: return sync(&model)
        default: break
        }
        return []
    }

    /// Whether the cluster has changed since the node's result was computed.
    func isOutdated(_ node: NodeID) -> Bool {
        results[node] != nil
            && (refreshAt != nil || !current.contains(node) || request?.node == node)
    }

    static func nextWake(in model: ConsoleModel) -> WallTime? { model.fireDrill.refreshAt }

    /// Returns the cells for some rows, or `nil` if the screen does not have the column.
    static func cells(for rows: [RowEntry], in model: ConsoleModel) -> [CellText]? {
        guard isShown(in: model) else { return nil }
        return rows.compactMap(\.reference.node).map { node in
            let texts = outcomes(ofLosing: node, in: model)
            guard let worst = texts.first else { return .empty }
            let text: LocalizedText =
                texts.count == 1 ? worst : "\(worst), and \(texts.count - 1) more"
            // What might happen must be quieter than a node that is down.
            return CellText(text.safe, .dim)
        }
    }

    /// Returns what the loss of a node would cause, the worst first.
    static func outcomes(ofLosing node: NodeID, in model: ConsoleModel) -> [LocalizedText] {
        guard isShown(in: model), model.cluster?.store.node(node)?.status.state != .down else {
            return []
        }
        switch model.fireDrill.results[node] {
        case nil: return [LocalizedText(named: "…")]
        case .failure(let error): return [LocalizedText(named: "? " + error.message)]
        case .success(let loss):
            return loss.texts.isEmpty ? ["✓ recovers"] : loss.texts
        }
    }

    private static func isShown(in model: ConsoleModel) -> Bool {
        guard case .table(let table) = model.pages.top.body, table.kind == .nodes,
            table.columnChoice == nil,
            let snapshot = model.cluster?.snapshot
        else { return false }
        return snapshot.forecasts != nil && snapshot.replay == nil && snapshot.managers.hasQuorum
            && snapshot.store.taskTally.desired <= maximumTasks
    }

    private static func sync(_ model: inout ConsoleModel) -> [ConsoleEffect] {
        let isShown = model.isSeen && isShown(in: model)
        if let time = model.fireDrill.refreshAt, time <= model.now {
            // Old results stay on the screen until they are replaced, but never return to it.
            if !isShown { model.fireDrill.results = [:] }
            model.fireDrill.current = []
            model.fireDrill.cost = .zero
            model.fireDrill.refreshAt = nil
        }
        // The forecast of a dialog must not wait for these.
        guard isShown, model.forecasts.dialog == nil else { return model.fireDrill.cancel() }
        guard model.fireDrill.request == nil, model.history.frozen == nil, let table = model.table
        else { return [] }
        let nodes = table.visibleEntries(height: model.layout.tableHeight).compactMap(
            \.reference.node
        )
        let missing = nodes.filter {
            !model.fireDrill.current.contains($0)
                && model.cluster?.store.node($0)?.status.state != .down
        }
        guard
            let node = missing.first(where: { model.fireDrill.results[$0] == nil }) ?? missing.first
        else { return [] }
        let id = model.forecasts.takeID()
        model.fireDrill.request = (id, node, model.now)
        model.fireDrill.current.insert(node)
        return [.forecast(NodeLoss.request(losing: [node]), id)]
    }

    private mutating func cancel() -> [ConsoleEffect] {
        guard let request else { return [] }
        self.request = nil
        current.remove(request.node)
        return [.cancelForecast(request.id)]
    }

    private mutating func receive(
        _ id: ForecastID,
        _ result: Result<Forecast, EngineError>,
        in store: Store,
        at now: WallTime
    ) {
        guard let request, request.id == id else { return }
        self.request = nil
        cost += now - request.at
        results[request.node] = result.map { NodeLoss(of: [request.node], $0, before: store) }
    }
}

extension StoreDifferences {
    fileprivate func canChangeNodeLoss(in cluster: ClusterState) -> Bool {
        if !nodes.isEmpty || services.contains(where: { $0.before?.spec != $0.after?.spec }) {
            return true
        }
        return tasks.contains { change in
            guard let task = change.after ?? change.before, task.jobIteration == nil else {
                return false
            }
            let wasServing = change.before?.isServing == true
            let isServing = change.after?.isServing == true
            return wasServing != isServing
                && cluster.restarts.count(of: task.serviceID, at: cluster.snapshot.now) == 0
        }
    }
}
