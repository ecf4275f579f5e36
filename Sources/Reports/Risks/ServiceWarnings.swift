import Basics
import ClusterSession
import Localization
import Operations
import SwarmModel
import SwarmStore

/// Derives the warnings about one service from a forecast.
struct ServiceWarnings {
    let outlook: Forecast.ServiceOutcome
    let replicas: [Forecast.Replica]
    let tasks: [Forecast.FinalTaskState]
    let forecast: Forecast
    /// The cluster before the change.
    let store: Store
    var inventories = NodeInventories()

    private var name: String { outlook.name }

    /// The effect of the service's new spec, if the forecast has given it one.
    private var effect: WriteEffect? {
        guard let service = store.service(outlook.service), let spec = outlook.spec,
            spec != service.spec
        else { return nil }
        return WriteEffect(of: service, sending: spec, in: store, now: forecast.start)
    }

    private func warning(
        _ cause: Risk.Cause,
        _ text: LocalizedText,
        reason: String? = nil
    ) -> Risk {
        Risk(cause, text, service: name, error: reason)
    }

    var data: [Risk] { leftVolumes + [emptyStart, discardedDatabase].compactMap(\.self) }

    /// Warns if a service that waits for a node would start on one that lacks its volumes.
    private var emptyStart: Risk? {
        guard let service = store.service(outlook.service), service.spec.mode.replicas == 1,
            !service.isPartlyStarted, leftVolumes.isEmpty, replicas.count == 1,
            replicas[0].from == nil,
            let node = replicas[0].to.flatMap({ store.node($0) })
        else { return nil }
        let data = DataLocation(of: service, inventories: inventories, in: store, now: store.now)
        // A machine that has rejoined has a new ID, and still has its volumes.
        let isHome = data.nodes?.contains { store.node($0)?.displayName == node.displayName }
        guard !data.localData.isEmpty, data.nodes != [], isHome != true else { return nil }
        return warning(.data, "\(name) can then start with an empty volume")
    }

    private var discardedDatabase: Risk? {
        guard let service = store.service(outlook.service),
            replicas.contains(where: { $0.from != nil })
        else { return nil }
        return DataLocation(of: service, inventories: inventories, in: store, now: forecast.start)
            .discardWarning.map {
                warning(.data, $0)
            }
    }

    /// Warns if a replacement task can start on another node than the one that has its volumes.
    ///
    /// This includes tasks that the forecast happens to keep on their node, because nothing makes
    /// the scheduler choose that node.
    private var leftVolumes: [Risk] {
        guard let service = store.service(outlook.service), let spec = outlook.spec,
            case .replicated = spec.mode
        else { return [] }
        let kept = spec.dataMounts().protected.map(\.name)
        let local = DataLocation(of: service, in: store, now: store.now).localData.filter(
            kept.contains
        )
        if local.isEmpty { return [] }
        var moves = replicas.filter { $0.outcome != .stopped }.map { (from: $0.from, to: $0.to) }
        // An update that outlasts the forecast has yet to replace the other tasks.
        if forecast.isCut, outlook.update == .updating {
            moves += tasks.filter { $0.state == .running }.map { ($0.node, $0.node) }
        }
        var nodes: [String] = []
        var isCertain = false
        for case (let from?, let to) in moves {
            let isMoved = to != nil && to != from
            guard isMoved || outlook.candidates.contains(where: { $0 != from }) else { continue }

            nodes.append(store.node(from)?.displayName ?? from.description)
            isCertain = isCertain || isMoved && forecast.basis == .exact
        }
        guard !nodes.isEmpty else { return [] }
        let names = Amount.list(local)
        let nodeNames = Amount.list(nodes.uniqued())
        let text: LocalizedText =
            isCertain
            ? "\(name): volume \(names) stays on \(nodeNames), and the task starts on another node with an empty volume"
            : "\(name): volume \(names) stays on \(nodeNames), and the task can start on another node with an empty volume"
        return [warning(.data, text)]
    }

    /// The warnings other than those about data, which a removed service never has.
    var others: [Risk] {
        guard let spec = outlook.spec else {
            return outlook.before > 0 ? [warning(.removed, "\(name) is removed")] : []
        }
        if Workload(of: spec, in: store, now: forecast.start).isOrdinaryJob {
            let stops = stoppedRun.map { [$0, unreplaced(spec)] } ?? []
            return (stops + [exited(spec), ineligible(spec), pending, failing]).compactMap(\.self)
        }
        let own =
            spec.mode.isJob ? job(spec) : [writers(spec), downtime, unreplaced(spec), exited(spec)]
        return (own + [socket(spec), ineligible(spec), pending, failing, update]).compactMap(\.self)
            + reservedPorts(spec)
    }

    private func reservedPorts(_ spec: ServiceSpec) -> [Risk] {
        let known = store.service(outlook.service).map { ReservedPort.all(in: $0.spec) } ?? []
        return ReservedPort.all(in: spec).filter { !known.contains($0) }.map {
            warning(.port, "\(name) \($0.message): \(ReservedPort.effect)")
        }
    }

    /// Warns if a task that reads the swarm starts on a worker.
    private func socket(_ spec: ServiceSpec) -> Risk? {
        guard DockerSocketUse(of: spec, in: store) == .readsSwarm else { return nil }
        let targets = replicas.filter { $0.to != $0.from }.compactMap(\.to).map { id in
            forecast.nodes.first { $0.before.id == id }?.after ?? store.node(id)
        }
        return targets.compactMap(\.self).first { $0.role == .worker }.map {
            warning(.socket, DockerSocketUse.readsSwarm.warning(for: name, on: $0.displayName))
        }
    }

    private var stoppedRun: Risk? {
        let running = store.tasks(of: outlook.service).filter(\.isServing)
        let spared = tasks.filter { $0.desired <= .running || $0.state == .complete }.map(\.id)
        return running.allSatisfy { spared.contains($0.id) }
            ? nil : warning(.job, "\(name): running job tasks are stopped, even if unfinished")
    }

    /// Warns if the change makes two tasks write to one local volume.
    private func writers(_ spec: ServiceSpec) -> Risk? {
        if DataUse.exclusiveVolumes(of: spec).isEmpty { return nil }
        if let text = effect?.writersWarning { return warning(.secondWriter, text) }
        // Only the forecast knows where the tasks of a lost or drained node go.
        func isShared(_ nodes: [NodeID]) -> Bool { Set(nodes).count < nodes.count }
        let before = store.tasks(of: outlook.service).filter { $0.isLive && $0.isDesired }
        let after = tasks.filter { $0.state <= .running && $0.desired <= .running }
        guard isShared(after.compactMap(\.node)), !isShared(before.compactMap(\.nodeID)),
            !spec.hasVolumePerSlot
        else { return nil }
        return warning(.secondWriter, DataUse.sharingWarning(for: spec))
    }

    private var downtime: Risk? {
        guard outlook.before > 0, outlook.lowest == 0 else { return nil }
        if outlook.after > 0 {
            let time = Age.length(outlook.below)
            return warning(.downtime, "\(name) will be down for about \(time)")
        }
        if forecast.isCut { return nil }
        // A rollback can restore a count that the user has not asked for.
        let isRequested = outlook.spec?.mode.replicas == 0 && outlook.update?.isRollback != true
        return isRequested
            ? warning(.scaledToZero, "\(name) stops, because it is scaled to 0")
            : warning(.outage, "\(name) will have no running replicas")
    }

    /// Swarm creates no task for a global service without an eligible node, so none stays pending.
    private func ineligible(_ spec: ServiceSpec) -> Risk? {
        let isChanged = spec != store.service(outlook.service)?.spec
        guard spec.mode == .global || spec.mode == .globalJob, !forecast.isCut,
            isChanged || spec.mode == .global && outlook.before > 0,
            outlook.after == 0, replicas.allSatisfy({ $0.outcome == .stopped }),
            !tasks.contains(where: { $0.desired <= .running })
        else { return nil }
        return warning(.ineligible, "\(name) will have no eligible node")
    }

    private var pending: Risk? {
        let reasons = replicas.compactMap { replica -> String? in
            if case .waiting = replica.outcome { replica.outcome.problem } else { nil }
        }
        return reasons.first.map { reason in
            let count = Amount.count(reasons.count, "task")
            // An estimate ends while job tasks run, but their completion frees their nodes.
            var text: LocalizedText = "\(name): \(count) will stay pending"
            if outlook.spec?.mode.isJob == true, outlook.spec?.mode != .globalJob, outlook.after > 0
            {
                text = "\(name): \(count) will stay pending until other tasks of the job finish"
            }
            return warning(.pending, text, reason: reason)
        }
    }

    private var failing: Risk? {
        let errors = replicas.compactMap { replica -> String? in
            switch replica.outcome {
            case .failing(let error), .failed(let error): error
            default: nil
            }
        }
        return errors.first.map { error in
            let count = Amount.count(errors.count, "task")
            return warning(.failing, "\(name): \(count) will fail", reason: error)
        }
    }

    /// Swarm applies the restart policy regardless of why a task stopped, including drains and node
    /// failures (RST-3).
    private func unreplaced(_ spec: ServiceSpec) -> Risk? {
        guard case .replicated(let desired) = spec.mode,
            desired >= store.service(outlook.service)?.spec.mode.replicas ?? 0
        else { return nil }
        let lost = replicas.count { replica in
            switch replica.outcome {
            case .stopped, .failed, .complete: replica.from != nil
            default: false
            }
        }
        guard lost > 0, outlook.after < desired else { return nil }
        let count = Amount.count(lost, "task")
        return warning(
            .unreplaced,
            "\(name): \(count) will not be replaced because of the restart policy"
        )
    }

    /// An unhealthy container that exits with 0 when it is stopped counts as complete.
    private func exited(_ spec: ServiceSpec) -> Risk? {
        let complete = replicas.count { $0.outcome == .complete }
        guard complete > 0, spec.task.container.hasHealthCheck else { return nil }
        let count = Amount.count(complete, "task")
        return warning(
            .failing,
            "\(name): \(count) will exit with code 0, possibly after a failed health check"
        )
    }

    private var update: Risk? {
        outlook.failsToUpdate(in: forecast)
            ? warning(.update, "The update of \(name) does not complete") : nil
    }

    /// Swarm does not reconcile a job when a node changes (JOB-2), and stops its tasks when the job
    /// is updated (JOB-6).
    private func job(_ spec: ServiceSpec) -> [Risk?] {
        let running = store.tasks(of: outlook.service).filter(\.isServing)
        var warnings = [effect?.stoppedRunWarning].compactMap(\.self).map { warning(.job, $0) }
        let remaining = Set(tasks.filter { $0.desired <= .complete }.map(\.id))
        for change in forecast.nodes {
            guard let task = running.first(where: { $0.nodeID == change.before.id }) else {
                continue
            }
            if change.after == nil || change.after?.status.state == .down {
                let isReplaced = tasks.contains { store.task($0.id) == nil }
                if isReplaced { continue }
                warnings.append(warning(.job, "job tasks are not replaced: \(name)"))
            } else if change.after?.spec.availability == .drain, remaining.contains(task.id) {
                let text: LocalizedText =
                    spec.mode == .globalJob
                    ? "\(name): job tasks do not move, and are stopped when the job finishes on another node"
                    : "\(name): job tasks do not move, and stay on the node until they finish"
                warnings.append(warning(.job, text))
            }
        }
        return warnings.uniqued()
    }
}
