package import Basics
package import ClusterSession
import Scheduling
package import SwarmModel
package import SwarmStore

/// The health of a service, the reason for it and the fix.
///
/// Every table, screen and command derives its counts and verdicts from this value. The reasons
/// and the fix are computed on demand, because they examine every task of the service.
package struct ServiceDiagnosis: Sendable {
    package enum Health: Hashable, Comparable, Sendable {
        case healthy
        /// The service is changing as requested, or an operator has paused its update.
        case converging
        case degraded, failing
    }

    /// The status of the latest update, unless it has completed.
    package enum UpdateState: Hashable, Sendable {
        case updating
        case rollingBack
        case rolledBack
        case stalled(RolloutTracker.StallReason)
        case pausedByOperator
        /// A ``Canary`` is holding the update.
        case canary
        /// A failure has paused the update or the rollback.
        case paused

        package init?(of service: Service, stallReason: RolloutTracker.StallReason?) {
            // A job has no updater, so the status of its rollback never ends.
            if service.spec.mode.isJob { return nil }
            let state = service.updateStatus?.state
            if service.spec.canary != nil, state?.isPaused != true,
                service.spec.isPausedByOperator || state?.isActive != true
            {
                self = .canary
            } else if UpdatePause.isPausedByOperatorOnly(service) {
                self = .pausedByOperator
            } else if let stallReason {
                self = .stalled(stallReason)
            } else {
                switch state {
                case .updating:
                    self = service.spec.marker?.kind == .rollback ? .rollingBack : .updating
                case .rollbackStarted: self = .rollingBack
                case .paused, .rollbackPaused: self = .paused
                case .rollbackCompleted: self = .rolledBack
                case .completed, nil: return nil
                }
            }
        }
    }

    /// The status of the tasks, regardless of any update.
    package enum ReplicaState: Hashable, Sendable {
        case running, complete, scaledToZero
        /// More tasks are running than desired.
        case surplus
        /// The missing replicas have started, but have not passed their health check yet.
        case starting
        /// The only missing replicas were added a moment ago, and are starting normally.
        case scalingUp
        case missing
        case restarting
        /// Tasks have failed, and the restart policy does not replace them.
        case notRestarted
        /// A server has exited with code 0, and the restart policy does not replace it.
        case exited
        /// A global service or job has no tasks, because no node is eligible.
        case noEligibleNode
        /// A global service or job has no tasks although a node is eligible.
        case notScheduled
        case jobRunning, jobStarting, jobFailing
        /// A job's tasks cannot be scheduled or are on nodes that are down.
        case jobBlocked
    }

    /// Whether a wait for the service can end.
    package enum Verdict: Hashable, Sendable {
        case converged, pending
        case failed(Failure)
    }

    /// Why a service cannot converge without intervention.
    package enum Failure: Hashable, Sendable {
        case updatePaused, noEligibleNode
        case notRestarted(TaskFailure, NoRestartReason)
        case exited(TaskFailure)
        case stalled(TaskFailure)
    }

    /// How long Swarm may take to replace a task after the task or its service has changed.
    private static let reactionTime = Duration.seconds(2)

    package let service: Service
    package let workload: Workload
    /// The runs of a one-shot service or a cron job, or `nil` for any other service.
    let runs: OneShotRuns?
    package let counts: ReplicaCounts
    package let update: UpdateState?
    /// The progress of the update, or `nil` if none is in progress.
    package let rollout: RolloutTracker?
    package private(set) var tasks = ReplicaState.running
    /// The number of slots in a restart loop.
    package let restarting: Int
    package let stalledTask: TaskFailure?
    package let store: Store
    package let now: Moment

    /// Diagnoses a service from the indexes that the caller keeps up to date.
    package init(
        of service: Service,
        in store: Store,
        restarts: RestartLoops,
        rollout: RolloutTracker?,
        now: Moment
    ) {
        self.service = service
        self.store = store
        self.now = now
        self.rollout = service.updateStatus?.state.isActive == true ? rollout : nil
        counts = ReplicaCounts(of: service, in: store)
        stalledTask = store.stalledTask(of: service, now: now)
        workload = Workload(of: service, in: store, now: now)
        runs = OneShotRuns(of: service, workload, in: store)
        let reported = UpdateState(of: service, stallReason: self.rollout?.stallReason(at: now))
        update = reported == .paused && runs?.ignoresPause == true ? nil : reported
        restarting =
            counts.ended.isFailingJob
            ? max(1, counts.tally.live) : restarts.count(of: service.id, at: now)
        tasks = service.spec.mode.isJob ? jobState : runs.map(state(of:)) ?? replicaState
    }

    /// Diagnoses a service in O(tasks of the service).
    package init(of service: Service, in snapshot: ClusterSnapshot) {
        let store = snapshot.store
        var rollout: RolloutTracker?
        if service.updateStatus?.state.isActive == true {
            let nodes = Set(store.tasks(of: service.id).compactMap(\.nodeID))
                .compactMap { store.node($0) }
            rollout = RolloutTracker(
                service: service,
                in: store,
                nodeNames: Dictionary(
                    uniqueKeysWithValues: nodes.map {
                        ($0.id, SafeText(sanitizing: $0.displayName))
                    }
                ),
                isSampled: !snapshot.source.isEmbedded
            )
        }
        let restarts = RestartLoops(of: service.id, in: store)
        self.init(of: service, in: store, restarts: restarts, rollout: rollout, now: snapshot.now)
    }

    /// Diagnoses a job, which has no update to follow.
    package init(ofJob job: Service, in store: Store, now: Moment) {
        self.init(
            of: job,
            in: store,
            restarts: RestartLoops(of: job.id, in: store),
            rollout: nil,
            now: now
        )
    }

    package var health: Health { max(updateHealth, taskHealth) }

    package var updateHealth: Health {
        switch update {
        case nil, .rolledBack: .healthy
        case .updating: .converging
        case .pausedByOperator, .canary: spread == nil ? .converging : .degraded
        case .rollingBack: service.isRolledBackBySwarm ? .degraded : .converging
        case .stalled(.lostTask): isUpdated ? .converging : .degraded
        case .stalled(.abandoned): .degraded
        case .stalled(.blocked), .paused: .failing
        }
    }

    /// The numbers of new tasks, if a canary or a pause has more of them than it should.
    package var spread: (updated: Int, expected: Int)? {
        guard let canary = ServiceCanary(service, in: store) else {
            return UpdatePause.spread(of: service, in: store)
        }
        return canary.hasSpread ? (canary.updated, canary.target(at: canary.state.step)) : nil
    }

    package var taskHealth: Health {
        if stalledTask != nil { return .failing }
        let health = replicaHealth
        return health < .degraded && isHeldByStuckTask ? .degraded : health
    }

    private var replicaHealth: Health {
        let isDown = counts.present == 0
        switch tasks {
        case .complete where mayBeStoppedServer: return .degraded
        case .running, .complete, .scaledToZero: return .healthy
        case .surplus, .scalingUp, .jobRunning, .jobStarting: return .converging
        // An update stops tasks on purpose, but a service without any running task is an outage.
        case .missing where isReplacingTasks: return isDown ? .degraded : .converging
        case .missing: return isDown ? .failing : .degraded
        case .restarting: return isDown || restarting >= counts.desired ? .failing : .degraded
        case .notRestarted: return isDown || workload.exits ? .failing : .degraded
        case .exited: return isDown ? .failing : .degraded
        case .starting, .noEligibleNode, .notScheduled, .jobBlocked: return .degraded
        case .jobFailing: return .failing
        }
    }

    package var verdict: Verdict {
        if let stalledTask { return .failed(.stalled(stalledTask)) }
        if update == .paused {
            return runs?.needsResume == true ? .pending : .failed(.updatePaused)
        }
        if tasks == .noEligibleNode { return .failed(.noEligibleNode) }
        switch update {
        case nil, .rolledBack: break
        case .stalled(.lostTask) where isUpdated: break
        default: return .pending
        }
        // The runs of a cron job are not part of a deployment.
        if workload.kind == .scheduled { return .converged }
        switch tasks {
        case .running, .complete, .scaledToZero, .surplus: return .converged
        case .notRestarted, .exited: return finalFailure.map { .failed($0) } ?? .pending
        default: return .pending
        }
    }

    package var mayBeStoppedServer: Bool { tasks == .complete && workload.evidence == .unclearExit }

    package var isCompleteJob: Bool { workload.exits && tasks == .complete }

    /// Whether a global job got no task.
    ///
    /// Nodes that become eligible later do not get a task (JOB-2).
    package var isNeverBegun: Bool {
        service.spec.mode == .globalJob && (tasks == .noEligibleNode || tasks == .notScheduled)
    }

    /// The number of pending tasks that the scheduler will not retry without intervention.
    package var passedOver: Int {
        guard service.previousSpec != nil else { return 0 }
        return store.waitingTasks(of: service.id).count { service.needsForcedUpdate(for: $0) }
    }

    private var isReplacingTasks: Bool { [.updating, .rollingBack, .canary].contains(update) }

    /// With start-first, a stalled updater can leave both old and new tasks running.
    private var isUpdated: Bool { !store.hasOutdatedTasks(service) }

    private var replicaState: ReplicaState {
        if counts.ended.failed > 0 { return .notRestarted }
        if counts.ended.complete > 0, !workload.exits { return .exited }
        if counts.desired == 0 {
            if counts.present > 0 { return .surplus }
            if counts.ended.complete > 0 { return .complete }
            return service.isGlobal ? unscheduledState : .scaledToZero
        }
        if restarting > 0 { return .restarting }
        if counts.isMissing, isScalingUp { return .scalingUp }
        if counts.isMissing { return areMissingTasksStarting ? .starting : .missing }
        if counts.present == 0 { return .complete }
        return counts.present > counts.desired ? .surplus : .running
    }

    private func state(of runs: OneShotRuns) -> ReplicaState {
        let state = replicaState
        switch state {
        case .running: return .jobRunning
        case .complete where runs.hasOutdatedSlots: return .jobStarting
        case .starting, .scalingUp, .missing:
            guard runs.isInProgress || store.tasks(of: service.id).isEmpty else { return state }
            let isRefused = store.tasks(of: service.id).contains { $0.isRefused && $0.isDesired }
            return isRefused || !runs.failures.isEmpty ? state : .jobStarting
        default: return state
        }
    }

    private var isScalingUp: Bool {
        guard let previous = service.previousSpec?.mode.replicas, !isReplacingTasks,
            counts.present >= previous, now - service.meta.updatedAt < StuckTask.limit
        else { return false }
        let isNew = now - service.meta.updatedAt <= Self.reactionTime
        if !isNew, counts.tally.waiting > 0 || counts.tally.desired < counts.desired {
            return false
        }
        return store.tasks(of: service.id).allSatisfy { task in
            if task.isDead { return task.meta.updatedAt < service.meta.updatedAt }
            // A later task has replaced one that the history no longer shows.
            let isFirst = task.meta.createdAt - service.meta.updatedAt <= Self.reactionTime
            return task.state == .running || (isFirst && task.status.error.isEmpty)
        }
    }

    private var areMissingTasksStarting: Bool {
        guard counts.tally.waiting == 0, !isReplacingTasks else { return false }
        let starting = store.tasks(of: service.id).count { $0.state == .starting && $0.isDesired }
        return starting >= counts.missing
    }

    private var jobState: ReplicaState {
        if counts.ended.failed > 0 { return .notRestarted }
        let job = store.counts(of: service.id)
        if case .replicatedJob(_, let total) = service.spec.mode {
            if job.completed >= total { return .complete }
        } else if job.desired == 0, counts.desired == 0 {
            // The engine's desired count omits a task that waits for its restart delay.
            return job.completed > 0 ? .complete : unscheduledState
        }
        if counts.ended.isFailingJob { return .jobFailing }
        if counts.ended.cutOff > 0 { return .jobBlocked }
        if job.running > 0 { return .jobRunning }
        let isRefused = store.tasks(of: service.id).contains { $0.isRefused && $0.isDesired }
        return isRefused ? .jobBlocked : .jobStarting
    }

    /// The state of a global service or job that has no tasks.
    private var unscheduledState: ReplicaState {
        TaskFit(service, in: store).eligibleNodes.isEmpty ? .noEligibleNode : .notScheduled
    }

    /// The first failed task that Swarm has had time to replace and has not.
    private var finalFailure: Failure? {
        for task in tasks == .exited ? counts.ended.completions : counts.ended.failures {
            // An update refills the slots of a replicated service, however late they are listed.
            guard service.spec.mode.replicas == nil || RolloutTracker.isClean(task, for: service),
                now - max(task.meta.updatedAt, service.meta.updatedAt) >= Self.reactionTime,
                let end = NoRestartReason(task)
            else { continue }
            let failure = TaskFailure(task, in: store)
            return tasks == .exited ? .exited(failure) : .notRestarted(failure, end)
        }
        return nil
    }
}
