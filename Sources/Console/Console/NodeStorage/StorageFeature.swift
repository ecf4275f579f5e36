import Basics
import Cells
import ClusterSession
import Localization
import NodeCalls
import Operations
import Procedures
import Reports
import SwarmModel
import SwarmStore

/// The images, volumes and disks of the nodes, and the pulls and prunes in progress.
struct StorageFeature: ConsoleFeature {
    fileprivate(set) var memory = StorageState()

    static func update(_ event: FeatureEvent, in model: inout ConsoleModel) -> [ConsoleEffect] {
        switch event {
        case .received(.nodes(let id, .storage(let reply))): return model.handle(id, reply)
        case .received(.run(let id, let event)) where id == model.storage.memory.pull?.operation:
            return model.handle(pull: event)
        case .received(.run(let id, let event)) where id == model.storage.memory.prune?.operation:
            model.handle(prune: event)
        case .changed(let differences):
            // A node that is down or gone is not asked again, so its last report is outdated.
            for change in differences.nodes where change.after?.status.state != .ready {
                guard let id = change.before?.id, model.storage.memory.held.nodes[id] != nil else {
                    continue
                }
                model.storage.memory.held.note(nil, of: id)
                model.showStorageReports()
            }
        case .sync: return model.syncNodeStorage()
        default: break
        }
        return []
    }

    mutating func remember(_ drawn: DrawnDisks) { memory.drawn = drawn }
}

extension ConsoleModel {
    /// The nodes whose disk usage the screen shows, or `nil` if it shows none.
    private var storageRequest: StorageState.Request? {
        guard history.past == nil, replay == nil, !isTrial, cluster != nil else { return nil }
        if case .dialog(let dialog) = layer, dialog.parts.count == 1,
            let service = dialog.parts.first?.change.serviceOfImage
        {
            return .service(service)
        }
        switch pages.top.body {
        case .text(let page):
            switch page.content {
            case .storage(.disks(let node)): return node.map { .node($0) } ?? .all
            case .describe(.image): return .all
            default: return nil
            }
        case .table(let table): return table.kind == .images || showsVolumeCopies ? .all : nil
        case .dashboard, .rollout, .logs: return nil
        }
    }

    /// Measuring volumes is slow, so the table has sizes only if there are copies to tell apart.
    private var showsVolumeCopies: Bool {
        guard case .volumes? = table?.kind else { return false }
        return cluster?.duplicatedVolumes.isEmpty == false
    }

    /// Loads disk usage for the nodes on the screen, and cancels the request when they change.
    fileprivate mutating func syncNodeStorage() -> [ConsoleEffect] {
        if let cluster, cluster.held.version != storage.memory.held.version {
            self.cluster?.held = storage.memory.held
        }
        let request = storageRequest
        let isOld = storage.memory.call == nil && now - storage.memory.askedAt >= StorageState.rest
        guard request != storage.memory.request || request != nil && isOld else { return [] }
        var effects: [ConsoleEffect] = []
        if let call = storage.memory.call { effects.append(.stopAsking(call)) }
        (storage.memory.request, storage.memory.call) = (request, nil)
        guard let request, let cluster else { return effects }
        let nodes = cluster.nodes(asked: request)
        guard !nodes.isEmpty else { return effects }
        let call = takeNodeCallID()
        (storage.memory.call, storage.memory.askedAt) = (call, now)
        var query = StorageQuery(nodes: nodes, runsCommands: !settings.isReadOnly)
        if case .text(let page) = pages.top.body, case .storage = page.content {
        } else {
            query.measuresVolumes = showsVolumeCopies
            if showsVolumeCopies { query.runsCommands = false }
        }
        return effects + [.askNodes(.storage(.list(query)), call)]
    }

    // MARK: - Responses

    fileprivate mutating func handle(_ id: NodeCallID, _ reply: StorageReply) -> [ConsoleEffect] {
        defer { refreshText() }
        switch reply {
        case .diskUsage(let node, let result): note(result, of: node)
        case .pull, .pruned: break
        case .ended:
            if storage.memory.call == id { storage.memory.call = nil }
            return [.stopAsking(id)]
        }
        return []
    }

    private mutating func note(_ result: Result<NodeDiskUsage, EngineError>, of node: NodeID) {
        switch result {
        case .success(var diskUsage):
            // Keep the previous size of each volume that was not measured this time.
            let known = storage.memory.held.nodes[node]
            for index in diskUsage.volumes.indices where diskUsage.volumes[index].size == nil {
                let name = diskUsage.volumes[index].name
                diskUsage.volumes[index].size = known?.volumes.first { $0.name == name }?.size
            }
            storage.memory.rejections[node] = nil
            storage.memory.held.note(diskUsage, of: node)
        case .failure(let error):
            storage.memory.rejections[node] = error.message.safe
            storage.memory.held.note(nil, of: node)
        }
        showStorageReports()
        refreshDialog()
    }

    fileprivate mutating func showStorageReports() {
        cluster?.held = storage.memory.held
        forEachTable { table in
            switch table.kind {
            case .images, .volumes: table.isStale = true
            default: break
            }
        }
    }

    // MARK: - Pulls

    /// Pulls an image on nodes.
    ///
    /// If `update` is given, that service update is sent after all nodes have the image.
    mutating func beginPull(
        _ imagePull: ImagePullRequest,
        origin: SafeText,
        then update: Dialog? = nil
    ) -> [ConsoleEffect] {
        let operation = operations.takeID()
        operations.add(
            Operation(
                id: operation,
                at: now,
                title: localized("Pull \(imagePull.image)").safe,
                origin: origin,
                subject: Amount.count(imagePull.nodes.count, "node").safe,
                docker: ("docker pull \(imagePull.image)" as QuotedCommand).safe,
                hasSteps: true
            )
        )
        storage.memory.pull = StorageState.Pull(
            operation: operation,
            begunAt: now,
            run: PullRun(imagePull),
            update: update
        )
        return openText(.storage(.pull)) + [.run(AnyProcedure(PullOnNodes(imagePull)), operation)]
    }

    fileprivate mutating func handle(pull event: RunEvent) -> [ConsoleEffect] {
        defer { refreshText() }
        if case .storage(.pull(let node, let step)) = event {
            storage.memory.pull?.run.note(step, of: node)
        }
        guard case .ended(let outcome) = event, var pull = storage.memory.pull else { return [] }
        pull.run.end()
        let update = outcome.code == .interrupted ? nil : pull.update
        pull.update = nil
        storage.memory.pull = pull
        let image = pull.run.imagePull.image
        guard var update, let cluster else { return [] }
        // Ask the user again if the service changed during the pull or the pull is incomplete.
        let before = update.notice
        update.check(against: cluster)
        if pull.run.isComplete, update.notice == before { return accept(update) }
        if !pull.run.isComplete {
            update.show([localized("not all nodes have pulled \(image)")])
            update.markUnread()
        }
        open(late: update, after: pull.begunAt)
        return []
    }

    // MARK: - Prunes

    /// Loads disk usage from all ready nodes to plan a prune.
    mutating func beginPrune(volumes: [String]) -> [ConsoleEffect] {
        guard let cluster else { return [] }
        let nodes = cluster.nodeOrder.filter { cluster.store.node($0)?.status.state == .ready }
        let id = operations.takeID()
        storage.memory.prune = StorageState.Prune(
            operation: id,
            begunAt: now,
            origin: origin,
            asked: nodes
        )
        return openText(.storage(.prune)) + [.run(AnyProcedure(PlanPrune(volumes: volumes)), id)]
    }

    fileprivate mutating func handle(prune event: RunEvent) {
        switch event {
        case .storage(.diskUsage(let node, let result)): note(result, of: node)
        case .storage(.pruned(let node, let outcome)):
            storage.memory.prune?.outcomes[node] = outcome
        case .prunePlan(let plan): offer(plan)
        case .ended where storage.memory.prune?.phase == .working:
            storage.memory.prune?.phase = .done
            // The cached disk usage is now stale.
            storage.memory.askedAt = WallTime(nanoseconds: 0)
        case .ended: storage.memory.prune?.phase = .planned
        default: return
        }
        refreshText()
    }

    private mutating func offer(_ plan: PrunePlan) {
        guard let cluster, let prune = storage.memory.prune else { return }
        storage.memory.prune?.plan = plan
        storage.memory.prune?.phase = .planned
        guard !plan.isEmpty, situation.stallReason(needsQuorum: false) == nil else { return }
        let change = Change.storage(.prune(plan))
        open(
            late: Dialog([change], input: nil, origin: prune.origin, cluster: cluster),
            after: prune.begunAt
        )
    }

    /// Removes the items that the user confirmed.
    mutating func execute(_ plan: PrunePlan, origin: SafeText) -> [ConsoleEffect] {
        let operation = operations.takeID()
        operations.add(
            Operation(
                id: operation,
                at: now,
                title: localized(
                    plan.singleVolume.map { "Remove \(word: "volume") \($0)" } ?? "Prune"
                ).safe,
                origin: origin,
                subject: Amount.count(plan.nodes.count, "node").safe,
                docker: plan.singleVolume.map { ("docker volume rm \($0)" as QuotedCommand).safe }
                    ?? "docker system prune --all",
                hasSteps: true
            )
        )
        var prune = StorageState.Prune(operation: operation, begunAt: now, origin: origin)
        prune.asked = storage.memory.prune?.asked ?? []
        prune.phase = .working
        prune.plan = plan
        storage.memory.prune = prune
        refreshText()
        return [.run(AnyProcedure(ApplyPrune(plan)), operation)]
    }

    /// Stops the pull or prune that is in progress.
    ///
    /// Nodes that have already started still finish.
    mutating func stopStorageWork() -> [ConsoleEffect] {
        let isPulling = storage.memory.isPulling
        let id = isPulling ? storage.memory.pull?.operation : storage.memory.prune?.operation
        if isPulling { storage.memory.pull?.update = nil }
        return id.map { [.stopWork($0, awaitsStep: false)] } ?? []
    }
}

extension ClusterState {
    /// Returns the nodes to query for a screen, skipping nodes that are down.
    func nodes(asked request: StorageState.Request) -> [NodeID] {
        let ids: [NodeID] =
            switch request {
            case .all: nodeOrder
            case .node(let id): [id]
            case .service(let id):
                ImagePullRequest.nodes(for: store.service(id)?.spec.task.placement, in: store)
            }
        return Array(
            ids.lazy.filter { store.node($0)?.status.state == .ready }
                .prefix(StorageState.mostNodes)
        )
    }
}

extension Change {
    /// The service whose image this change updates, or `nil` for other changes.
    fileprivate var serviceOfImage: ServiceID? {
        switch self {
        case .image(let id): id
        case .flagged(let change, _): change.serviceOfImage
        default: nil
        }
    }
}
