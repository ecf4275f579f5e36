import Basics
import SwarmModel
import SwarmStore

/// Keeps the desired number of slots filled for every replicated service.
///
/// - Source: REP-1 to REP-28, NOD-1 to NOD-6.
struct ReplicatedReconciler: Codable, Sendable {
    private var restarts = UniqueQueue<TaskID>()
    private var reconciles = UniqueQueue<ServiceID>()

    /// Queues a service that was created or updated, or that lost a task (REP-2, REP-3).
    mutating func record(_ service: Service) {
        if service.isReplicated { reconciles.add(service.id) }
    }

    /// Queues a changed task for a restart if it terminated or its node is invalid.
    ///
    /// - Source: REP-4.
    mutating func noteChange(of task: SwarmTask, in store: Store) {
        guard task.desiredState <= .running else { return }
        if task.isDead || store.hasInvalidNode(task) { restarts.add(task.id) }
    }

    /// Queues restarts for the tasks of a node that can no longer run tasks.
    ///
    /// - Source: REP-5.
    mutating func noteLoss(of node: NodeID, in store: Store) {
        for task in store.tasks(on: node)
        where task.desiredState <= .running && store.service(task.serviceID)?.isReplicated == true {
            restarts.add(task.id)
        }
    }

    /// Processes the queued restarts, which run before the queued reconciliations (REP-1).
    mutating func restartQueued(
        in store: inout Store,
        with supervisor: inout RestartSupervisor,
        turn: inout ReconcileContext
    ) {
        for id in restarts.takeAll() {
            guard let task = store.task(id), task.desiredState <= .running,
                let service = store.service(task.serviceID), service.isReplicated
            else { continue }
            supervisor.restart(task, of: service, in: &store, turn: &turn)
        }
    }

    mutating func reconcileQueued(
        in store: inout Store,
        with supervisor: RestartSupervisor,
        updates: inout UpdateSupervisor,
        turn: inout ReconcileContext
    ) {
        for id in reconciles.takeAll() {
            guard let service = store.service(id), let replicas = service.spec.mode.replicas
            else { continue }
            let survey = SlotSurvey(of: service, in: store, history: supervisor.history)
            let desired = Int(clamping: replicas)
            if desired < survey.updatable.count {
                shrink(service, to: desired, survey, in: &store, updates: &updates, turn: &turn)
            } else {
                updates.update(service, slots: survey.updatable, in: &store, turn: &turn)
                fill(service, to: desired, survey, in: &store, turn: &turn)
            }
        }
    }

    /// - Source: REP-20 to REP-22, REP-24.
    private func fill(
        _ service: Service,
        to desired: Int,
        _ survey: SlotSurvey,
        in store: inout Store,
        turn: inout ReconcileContext
    ) {
        let filled = Set(survey.updatable.map(\.slot))
        var reused: Set<TaskSlot> = []
        var number = 0
        for _ in filled.count..<desired {
            repeat {
                number += 1
            } while filled.contains(.slot(number))
            reused.insert(.slot(number))
            store.create(turn.makeTask(of: service, in: .slot(number), desired: .running))
        }
        removeTasks(of: survey.dead.filter { !reused.contains($0.slot) }, in: &store)
    }

    /// - Source: REP-23.
    private func shrink(
        _ service: Service,
        to desired: Int,
        _ survey: SlotSurvey,
        in store: inout Store,
        updates: inout UpdateSupervisor,
        turn: inout ReconcileContext
    ) {
        let slots = ScaleDownOrder.sort(survey.updatable)
        updates.update(
            service,
            slots: Array(slots.prefix(desired)),
            keepingOrder: true,
            in: &store,
            turn: &turn
        )
        removeTasks(of: survey.dead, in: &store)
        for task in slots.dropFirst(desired).flatMap(\.tasks) {
            store.raiseDesired(of: task.id, to: .remove)
        }
    }

    private func removeTasks(of slots: [Slot], in store: inout Store) {
        for task in slots.flatMap(\.tasks) { store.remove(task.id) }
    }
}

extension Store {
    /// Whether a task's node is removed, down or drained.
    ///
    /// - Source: REP-6.
    func hasInvalidNode(_ task: SwarmTask) -> Bool {
        guard let id = task.nodeID else { return false }
        return node(id)?.isInvalidForTasks ?? true
    }
}
