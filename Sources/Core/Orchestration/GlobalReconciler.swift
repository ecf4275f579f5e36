import Basics
import SwarmModel
import SwarmStore

/// Runs one task of each global service on every eligible node.
///
/// - Source: GLB-1 to GLB-12.
struct GlobalReconciler: Codable, Sendable {
    /// The IDs of the global services that this reconciler manages.
    @SavedSorted private var services: Set<ServiceID> = []
    private var reconciles = UniqueQueue<ServiceID>()
    private var restarts = UniqueQueue<TaskID>()
    private var nodes = UniqueQueue<NodeID>()

    func follows(_ service: ServiceID) -> Bool { services.contains(service) }

    /// Queues a service that was created or updated.
    mutating func record(_ service: Service) {
        guard service.isGlobal else { return }
        services.insert(service.id)
        reconciles.add(service.id)
    }

    mutating func forget(_ service: ServiceID) { services.remove(service) }

    /// Queues a changed task for a restart if it terminated unexpectedly.
    ///
    /// - Source: GLB-6.
    mutating func noteChange(of task: SwarmTask) {
        if task.isDead, task.desiredState <= .running { restarts.add(task.id) }
    }

    /// Queues a node that was created or updated.
    mutating func record(_ node: NodeID) { nodes.add(node) }

    /// Deletes the global tasks of a removed node.
    ///
    /// - Source: GLB-7.
    func removeTasks(on node: NodeID, in store: inout Store) {
        for task in store.tasks(on: node) where follows(task.serviceID) { store.remove(task.id) }
    }

    /// Reconciles every global service on the nodes that changed.
    ///
    /// - Source: GLB-4.
    mutating func reconcileNodes(
        in store: inout Store,
        with history: RestartHistory,
        turn: inout ReconcileContext
    ) {
        let followed = nodes.isEmpty ? [] : services.sorted()
        for id in nodes.takeAll() {
            guard let node = store.node(id) else { continue }
            if node.isInvalidForTasks {
                let tasks = store.tasks(on: id).filter { follows($0.serviceID) }
                shutDown(tasks, in: &store)
            } else if node.spec.availability == .active {
                for service in followed {
                    reconcile(service, on: node, in: &store, with: history, turn: &turn)
                }
            }
        }
    }

    /// Reconciles one service on one node immediately, without a rolling update.
    ///
    /// - Source: GLB-4, GLB-5.
    private func reconcile(
        _ id: ServiceID,
        on node: Node,
        in store: inout Store,
        with history: RestartHistory,
        turn: inout ReconcileContext
    ) {
        guard let service = store.service(id), service.parsedConstraints.allMatch(node) else {
            return
        }
        let tasks = SlotSurvey.updatable(
            store.tasks(of: id, in: .node(node.id)),
            of: service,
            history: history
        )
        var dirtiness = TaskDirtiness(service: service, rules: store.rules)
        var outgoing: [SwarmTask] = []
        var clean: [SwarmTask] = []
        for task in tasks {
            if dirtiness.isDirty(task, on: node) {
                outgoing.append(task)
            } else {
                clean.append(task)
            }
        }
        if clean.isEmpty { addTask(of: service, on: node.id, in: &store, turn: &turn) }
        shutDown(outgoing + clean.dropFirst(), in: &store)
    }

    /// - Source: GLB-6.
    mutating func restartQueued(
        in store: inout Store,
        with supervisor: inout RestartSupervisor,
        turn: inout ReconcileContext
    ) {
        for id in restarts.takeAll() {
            guard let task = store.task(id), task.desiredState <= .running,
                let service = store.service(task.serviceID), service.isGlobal,
                let node = task.nodeID.flatMap({ store.node($0) }), !node.isInvalidForTasks
            else { continue }
            if node.spec.availability == .pause || !service.parsedConstraints.allMatch(node) {
                store.raiseDesired(of: id, to: .shutdown)
            } else {
                supervisor.restart(task, of: service, in: &store, turn: &turn)
            }
        }
    }

    mutating func reconcileQueued(
        in store: inout Store,
        with supervisor: RestartSupervisor,
        updates: inout UpdateSupervisor,
        turn: inout ReconcileContext
    ) {
        guard !reconciles.isEmpty else { return }
        let nodes = store.nodes.filter { !$0.isInvalidForTasks }
        for id in reconciles.takeAll() {
            guard let service = store.service(id) else { continue }
            let slots = reconcile(
                service,
                on: nodes,
                in: &store,
                with: supervisor.history,
                turn: &turn
            )
            if !slots.isEmpty { updates.update(service, slots: slots, in: &store, turn: &turn) }
        }
    }

    /// Creates and shuts down tasks of a service across all nodes.
    ///
    /// - Returns: the slots to pass to the updater.
    /// - Source: GLB-1 to GLB-3.
    private func reconcile(
        _ service: Service,
        on nodes: [Node],
        in store: inout Store,
        with history: RestartHistory,
        turn: inout ReconcileContext
    ) -> [Slot] {
        let constraints = service.parsedConstraints
        let survey = SlotSurvey(of: service, in: store, history: history)
        var filled = Dictionary(survey.updatable.map { ($0.slot, $0) }) { first, _ in first }
        var slots: [Slot] = []
        for node in nodes {
            let slot = filled.removeValue(forKey: .node(node.id))
            if !constraints.allMatch(node) {
                shutDown(slot?.tasks ?? [], in: &store)
            } else if node.spec.availability == .active {
                if let slot { slots.append(slot) }
                if slot == nil { addTask(of: service, on: node.id, in: &store, turn: &turn) }
            }
        }
        for slot in survey.updatable where filled[slot.slot] != nil {
            shutDown(slot.tasks, in: &store)
        }
        return slots
    }

    private func addTask(
        of service: Service,
        on node: NodeID,
        in store: inout Store,
        turn: inout ReconcileContext
    ) {
        store.create(turn.makeTask(of: service, in: .node(node), desired: .running))
    }

    private func shutDown(_ tasks: [SwarmTask], in store: inout Store) {
        for task in tasks { store.raiseDesired(of: task.id, to: .shutdown) }
    }
}
