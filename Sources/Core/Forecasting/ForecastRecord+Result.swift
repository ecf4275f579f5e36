import Basics
import ClusterSession
import Scheduling
import SwarmModel
import SwarmStore
import SwarmWorld

/// The part of a forecast that describes one service.
struct ServiceResult {
    var outlook: Forecast.ServiceOutcome
    var replicas: [Forecast.Replica]
}

extension ForecastRecord {
    func fill(_ forecast: inout Forecast, with results: [ServiceResult], in world: World) {
        forecast.duration = lastChange - start
        forecast.lastMove = lastMove - start
        let sorted = results.sorted {
            ($0.outlook.name, $0.outlook.service) < ($1.outlook.name, $1.outlook.service)
        }
        forecast.services = sorted.map(\.outlook)
        forecast.replicas = sorted.flatMap(\.replicas)
        forecast.tasks = sorted.flatMap { last.tasks(of: $0.outlook.service) }.map(
            Forecast.FinalTaskState.init
        )
        forecast.tasks.sort { $0.id < $1.id }
        forecast.nodes = nodes.changes(from: first, to: last)
        forecast.networks = last.networks.filter {
            first.network($0.id) == nil && !$0.spec.isNodeLocal
        }
        forecast.skipped = skipped.changes(in: world)
    }

    /// Returns the result for a service, in which the `ignored` tasks never count as running.
    func result(for id: ServiceID, in world: World, ignoring ignored: Set<TaskID> = [])
        -> ServiceResult?
    {
        guard let service = last.service(id) ?? first.service(id),
            let curve = curves[id]?.summary(at: world.now, without: ignored)
        else { return nil }
        var outlook = Forecast.ServiceOutcome(
            service: id,
            name: service.name,
            before: curve.first,
            lowest: curve.lowest,
            after: curve.last,
            below: curve.below,
            update: updateState(of: id)
        )
        outlook.spec = last.service(id)?.spec
        outlook.wasDown =
            curve.first == 0 && first.tally(of: id).desired > 0 && !service.spec.mode.isJob
        outlook.isRolledBackBySwarm = service.isRolledBackBySwarm
        outlook.candidates = candidates(for: id, in: world)
        let replicas = replicas(of: id, at: world.now, continues: world.managersSummary.hasQuorum)
        return ServiceResult(outlook: outlook, replicas: replicas)
    }

    private func candidates(for id: ServiceID, in world: World) -> [NodeID] {
        guard let service = last.service(id),
            service.spec.task.container.mounts.contains(where: { $0.kind == .volume })
        else { return [] }
        return world.nodes(accepting: SwarmTask(nextOf: service, in: last))
    }

    private func updateState(of id: ServiceID) -> UpdateStatus.State? {
        guard let status = last.service(id)?.updateStatus else { return nil }
        let isInProgress = updating.contains(id)
        return isInProgress || status != first.service(id)?.updateStatus ? status.state : nil
    }

    private func replicas(
        of service: ServiceID,
        at end: Moment,
        continues: Bool
    ) -> [Forecast.Replica] {
        let slots = Set(first.shownSlots(of: service)).union(last.shownSlots(of: service))
        return slots.sorted().compactMap { slot in
            let before = first.tasks(of: service, shownIn: slot)
            let tasks = last.tasks(of: service, shownIn: slot)
            let (old, new) = (Self.desired(before), Self.desired(tasks))
            // With start-first, a task serves its slot while its replacement still waits.
            let serving = before.last(where: \.isServing)
            if let old, let new, old.id == new.id, old.state == new.state, old.nodeID == new.nodeID,
                serving?.id == tasks.last(where: \.isServing)?.id
            {
                return failure(beside: new, tasks, in: SlotKey(service: service, slotKey: slot))
            }
            guard let shown = new ?? old ?? tasks.last else { return nil }
            if old == nil, new == nil, tasks.last?.id == before.last?.id { return nil }
            return Forecast.Replica(
                service: service,
                slot: slot,
                name: name(of: shown),
                from: serving?.nodeID,
                to: new?.nodeID,
                outcome: outcome(
                    of: new,
                    tasks,
                    in: SlotKey(service: service, slotKey: slot),
                    at: end,
                    continues: continues
                ),
                after: new.flatMap { $0.state == .running ? $0.status.timestamp - start : nil }
            )
        }
    }

    /// Returns the failure to report for a slot whose old task keeps running because its
    /// replacement tasks failed.
    private func failure(
        beside task: SwarmTask,
        _ all: [SwarmTask],
        in slot: SlotKey
    ) -> Forecast.Replica? {
        guard failures[slot] != nil, let failed = all.last(where: \.hasEndedBadly) else {
            return nil
        }
        return Forecast.Replica(
            service: slot.service,
            slot: slot.slotKey,
            name: name(of: task),
            from: nil,
            to: nil,
            outcome: .failing(failed.status.error),
            after: nil
        )
    }

    /// Returns the newest task of a slot that is meant to run.
    private static func desired(_ tasks: [SwarmTask]) -> SwarmTask? {
        tasks.last { $0.desiredState <= .complete && !$0.isDead } ?? nil
    }

    private func name(of task: SwarmTask) -> String {
        guard case .node(let node) = slot(of: task).slotKey else {
            return "\(task.serviceName).\(task.slot)"
        }
        let host = (last.node(node) ?? first.node(node))?.displayName ?? node.description
        return "\(task.serviceName) on \(host)"
    }

    private func outcome(
        of task: SwarmTask?,
        _ all: [SwarmTask],
        in slot: SlotKey,
        at end: Moment,
        continues: Bool
    ) -> Forecast.Replica.Outcome {
        if let failed = failures[slot], failed >= Self.failuresMaximum || task == nil {
            let errors = all.filter(\.hasEndedBadly)
            // A task that has not outlived its failed predecessors is assumed to fail like them.
            let ran = task.map { end - $0.status.timestamp } ?? .zero
            let isAlive = task?.state == .running && ran > (longestRuns[slot] ?? .zero) * 2
            if let error = errors.last?.status.error, !isAlive {
                let isJob = last.service(slot.service)?.spec.mode.isJob ?? false
                // A dead task that is still meant to run is only waiting for its restart.
                let desiredState = all.last?.desiredState ?? .shutdown
                let isFinal = task == nil && desiredState > .running
                return isFinal && !isJob ? .failed(error) : .failing(error)
            }
        }
        guard let task else { return all.last?.state == .complete ? .complete : .stopped }
        if task.state == .running { return .running }
        if continues, task.state == .new, end - task.meta.createdAt > .seconds(1) {
            return .unallocated
        }
        if continues, isTravelling(task) { return .underWay(task.state) }
        let message = task.status.error.isEmpty ? task.status.message : task.status.error
        return .waiting(message)
    }
}

extension SwarmTask {
    fileprivate var hasEndedBadly: Bool { state == .failed || state == .rejected }
}
