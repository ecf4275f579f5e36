import Basics
import SwarmModel
import SwarmStore

/// Checks an update's parallelism, and that it stops when too many tasks fail.
///
/// - Source: UPD-20, UPD-30 to UPD-38, UPD-50.
struct UpdateWatch {
    /// The tolerance for comparing times, because status reports are written in periodic batches.
    private static let tolerance = Duration.milliseconds(400)

    private struct CreatedTask {
        let isReplacement: Bool
        var startedAt: Moment?
        var endedAt: Moment?
        /// Whether the task was deleted, in which case it may or may not have failed.
        var isGone = false
    }

    private struct Run {
        let specVersion: UInt64?
        let config: UpdateConfig
        /// Whether updates and rollbacks both start the new task first.
        let startsFirst: Bool
        /// The minimum and maximum number of slots that must be replaced.
        let dirtySlots: ClosedRange<Int>
        var working: Set<TaskID> = []
        var made: [TaskID: CreatedTask] = [:]

        /// How long failures are monitored after the last slot is updated.
        var lastWatch: Duration {
            let monitor = config.effectiveMonitor
            return config.delay >= monitor ? config.delay + .seconds(1) : monitor
        }
    }

    private var runs: [ServiceID: Run] = [:]
    /// The time of each node's last change.
    ///
    /// Global services are reconciled on a changed node immediately, even during an update.
    private var nodeChanges: [NodeID: Moment] = [:]
    /// An upper bound on the time that the managers take to commit the consequences of a node
    /// change.
    private static let agreeing = Duration.seconds(10)

    mutating func check(_ sight: StepChanges, _ findings: inout Findings) {
        for node in sight.differences.nodes.compactMap(\.after?.id) {
            nodeChanges[node] = sight.now
        }
        if sight.leaderChanged || !sight.canCommit {
            runs = [:]
            return
        }
        for change in sight.differences.services { seeVerdict(change, sight, &findings) }
        for change in sight.differences.services { follow(change, sight) }
        // Process finished slots first, because the updater may start other slots at the same
        // instant.
        for change in sight.differences.tasks where change.before != nil {
            follow(change, sight, &findings)
        }
        for change in sight.differences.tasks where change.before == nil {
            follow(change, sight, &findings)
        }
    }

    // MARK: - Runs

    private mutating func follow(_ change: Difference<Service>, _ sight: StepChanges) {
        guard let after = change.after else {
            if let before = change.before { runs[before.id] = nil }
            return
        }
        guard change.before?.specVersion != after.specVersion else { return }
        let isRollback = after.updateStatus?.state == .rollbackStarted
        // If the spec is unchanged, the updater continues with its own copy of the service
        // (UPD-12), or a new updater starts if it had finished. The two cases look the same from
        // outside.
        if change.before?.spec == after.spec {
            runs[after.id] = nil
            return
        }
        let config = (isRollback ? after.spec.rollback : after.spec.update) ?? .standard
        let slots = sight.before.slotKeys(of: after.id)
        var certain = 0
        var clean = 0
        for slot in slots {
            let desired = sight.before.tasks(of: after.id, in: slot).filter(\.isDesired)
            let isDirty = desired.contains { task in
                after.isGlobal
                    && task.nodeID.flatMap { sight.before.node($0) }?.acceptsNewTasks != true
                    ? false
                    : task.spec.value.placement == after.spec.task.placement
                        && task.spec.value != after.spec.task
            }
            if isDirty { certain += 1 } else { clean += 1 }
        }
        // After scaling down, few of the remaining slots may be dirty.
        if let replicas = after.spec.mode.replicas {
            certain = max(0, min(certain, Int(replicas) - clean))
        }
        runs[after.id] = Run(
            specVersion: after.specVersion,
            config: config,
            startsFirst: after.spec.update?.order == .startFirst
                && after.spec.rollback?.order == .startFirst,
            dirtySlots: certain...max(certain, slots.count)
        )
    }

    private mutating func follow(
        _ change: Difference<SwarmTask>,
        _ sight: StepChanges,
        _ findings: inout Findings
    ) {
        guard let task = change.after ?? change.before, var run = runs[task.serviceID],
            task.specVersion == run.specVersion, task.jobIteration == nil
        else { return }
        runs[task.serviceID] = nil
        defer { runs[task.serviceID] = run }
        guard let after = change.after else {
            run.working.remove(task.id)
            run.made[task.id]?.isGone = true
            return
        }
        if change.before == nil { seeCreation(of: after, &run, sight, &findings) }
        if after.state >= .running || after.desiredState > .running {
            run.working.remove(after.id)
        }
        guard var made = run.made[after.id] else { return }
        if after.state >= .running, after.desiredState != .ready, made.startedAt == nil {
            made.startedAt = sight.now
        }
        if after.isDead, made.endedAt == nil { made.endedAt = sight.now }
        run.made[after.id] = made
    }

    private func hasChanged(_ node: NodeID?, _ sight: StepChanges) -> Bool {
        guard let changed = node.flatMap({ nodeChanges[$0] }) else { return false }
        return sight.now - changed < Self.agreeing
    }

    private func seeCreation(
        of task: SwarmTask,
        _ run: inout Run,
        _ sight: StepChanges,
        _ findings: inout Findings
    ) {
        let slotTasks = sight.after.tasks(of: task.serviceID, in: task.slotKey)
            .filter { $0.id != task.id }
        // Only an update replaces a live task on a valid node.
        let others = slotTasks.filter {
            sight.before.task($0.id)?.desiredState ?? .remove <= .running
        }
        let isReplacement =
            others.contains { $0.specVersion != task.specVersion }
            && others.allSatisfy { other in
                other.isLive && sight.hadValidNode(other) && !hasChanged(other.nodeID, sight)
            }
        run.made[task.id] = CreatedTask(isReplacement: isReplacement)
        guard isReplacement else { return }
        run.working.insert(task.id)
        findings.expect(
            !run.startsFirst || !task.isDesired || others.contains(where: \.isDesired),
            .startFirstKeepsOld,
            "\(task.text) was created after the old task in its slot was shut down"
        )
        findings.expect(
            run.config.parallelism == 0 || run.working.count <= run.config.parallelism,
            .updateParallelism,
            "\(task.serviceName) is updating \(run.working.count) slots, but the "
                + "parallelism is \(run.config.parallelism)"
        )
    }

    // MARK: - Outcomes

    private func seeVerdict(
        _ change: Difference<Service>,
        _ sight: StepChanges,
        _ findings: inout Findings
    ) {
        guard let before = change.before, let after = change.after, let run = runs[before.id],
            let was = before.updateStatus?.state,
            let state = after.updateStatus?.state, was != state
        else { return }
        switch (was, state) {
        case (.updating, .paused), (.updating, .rollbackStarted),
            (.rollbackStarted, .rollbackPaused):
            guard after.updateStatus?.message.contains("due to failure") == true else { return }
            seeStop(run, of: after, sight, &findings)
        case (.updating, .completed), (.rollbackStarted, .rollbackCompleted):
            seeCompletion(run, of: after, at: sight.now, &findings)
        default: return
        }
    }

    /// Checks that a stopped update exceeded its failure ratio.
    private func seeStop(
        _ run: Run,
        of service: Service,
        _ sight: StepChanges,
        _ findings: inout Findings
    ) {
        let ended = sight.differences.tasks
            .filter { $0.after?.isDead ?? true }.compactMap { $0.before?.id }
        let failures = run.made.count { id, made in
            if made.isGone { return true }
            guard let end = made.endedAt ?? (ended.contains(id) ? sight.now : nil) else {
                return false
            }
            guard let start = made.startedAt else { return true }
            return end - start <= run.lastWatch + Self.tolerance
        }
        guard run.dirtySlots.lowerBound > 0 else { return }
        let ratio = Float(failures) / Float(run.dirtySlots.lowerBound)
        findings.expect(
            ratio > run.config.maxFailureRatio,
            .updateFailures,
            "the update of \(service.name) stopped after \(failures) of "
                + "\(run.dirtySlots.lowerBound) tasks failed, with max ratio "
                + "\(run.config.maxFailureRatio)"
        )
    }

    /// Checks that a completed update stayed within its failure ratio during monitoring.
    ///
    /// Failures that occur while the last slots are updating are examined, and their age measured,
    /// only after those slots finish (UPD-31).
    private func seeCompletion(
        _ run: Run,
        of service: Service,
        at now: Moment,
        _ findings: inout Findings
    ) {
        let config = run.config
        guard config.failureAction != .continue, run.dirtySlots.upperBound > 0 else { return }
        let failures = run.made.values.count { made in
            guard made.isReplacement, let end = made.endedAt else { return false }
            let age = max(end, now - run.lastWatch) - (made.startedAt ?? end)
            return age <= config.effectiveMonitor - Self.tolerance
        }
        let ratio = Float(failures) / Float(run.dirtySlots.upperBound)
        findings.expect(
            ratio <= config.maxFailureRatio,
            .updateFailures,
            "the update of \(service.name) completed after \(failures) of "
                + "\(run.dirtySlots.upperBound) tasks failed, with max ratio "
                + "\(config.maxFailureRatio)"
        )
    }
}
