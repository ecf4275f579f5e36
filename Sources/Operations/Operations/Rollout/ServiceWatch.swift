package import Basics
package import ClusterSession
import Localization
import Scheduling
package import SwarmModel
import SwarmStore

/// Watches a service until it converges or can no longer converge.
///
/// The watch is bound to the service spec that it starts with. A later spec change supersedes it.
///
/// It decides when a wait ends, also after a scale or a create, which have no rollout.
/// ``RolloutTracker`` records only updates and rollbacks, slot by slot, for display.
package struct ServiceWatch: Sendable {
    package enum State: Hashable, Sendable {
        /// In progress, with the number of up-to-date slots and what may be blocking the rest.
        case turning(up: Int, desired: Int, obstacle: String?)
        /// All slots are up to date, and the monitor period has not ended yet.
        case settling
        case done
        /// The update is being rolled back for this reason.
        case rollingBack(String)
        case failed(String)
        case superseded(String)

        package var isOver: Bool {
            switch self {
            case .done, .failed, .superseded: true
            case .turning, .settling, .rollingBack: false
            }
        }

        package var message: String {
            switch self {
            case .turning(let up, let desired, nil) where up > desired:
                "\(up - desired) more than desired still running"
            case .turning(let up, let desired, nil) where up == desired:
                "\(up) of \(desired) running and up to date, monitoring"
            case .turning(let up, let desired, nil): "\(up) of \(desired) running and up to date"
            case .turning(let up, let desired, let obstacle?): "\(up) of \(desired); \(obstacle)"
            case .settling: "all tasks running, monitoring"
            case .done: "done"
            case .rollingBack(let reason): "rolling back: \(reason)"
            case .failed(let reason): reason
            case .superseded(let by): "superseded by \(by)"
            }
        }
    }

    /// The reason for the wait.
    package enum WaitPurpose: Hashable, Sendable {
        /// The service was just changed, so its rollout may not have started yet.
        case change
        /// The service was not changed, so the results of earlier updates are ignored.
        case presence
        /// Waits for the most recent update.
        ///
        /// An automatic rollback counts as a failure.
        case lastUpdate
        /// Waits for a rollback that had already begun, so that an automatic one counts as a success.
        case rollback
    }

    /// What the service has to do with the command that waits.
    package enum Role: Sendable {
        case changed
        /// The command has not changed the service, which only has to run at the end.
        case unchanged
        /// As `unchanged`, but a later wave also needs its update or its run to have ended.
        case dependency
    }

    /// How long after a change the manager's own writes may still advance the service's `UpdatedAt`
    /// time.
    private static let lateness = Duration.seconds(5)
    /// How long to wait for a task's error, because an engine's service and task lists are not
    /// loaded atomically.
    private static let doubt = Duration.seconds(2)

    package let id: ServiceID
    package let name: String
    package private(set) var state: State
    package private(set) var up = 0
    package private(set) var desired = 0
    /// The failed tasks of this revision, oldest first.
    package private(set) var failures: [TaskFailure] = []

    /// Whether an operator has paused the update.
    package private(set) var isPaused = false
    /// Whether the obstacle in the state is the step of a canary, and not a problem.
    package private(set) var onlyWaitsForCanary = false
    /// Whether a global service that matches no node counts as done.
    package var allowsNoEligibleNode = false
    package var role = Role.changed
    /// Whether only the tasks that have room must run, as after a change of a node.
    var needsOnlyPlacedTasks = false
    /// Whether the service had no tasks before.
    let isNew: Bool
    private(set) var lastFailureAt = Moment.zero
    private(set) var isRunningJob = false

    let text: (any RolloutDescribing)?
    /// The reason that skep rolled the update back, or `nil` if it has not.
    private var rollbackReason: String?
    private var revision: Shared<TaskSpec>
    /// The template without temporary constraints, because a drain or a pin does not supersede it.
    private let userTask: TaskSpec
    private let endpoint: EndpointSpec?
    /// The replica count to wait for.
    ///
    /// A different count ends the wait, and `nil` accepts any count.
    private let replicas: UInt64?
    package let occasion: WaitPurpose
    /// The start of the watched period.
    ///
    /// Tasks that are older are not reported.
    ///
    /// The time uses the managers' clock, like task timestamps.
    private let beganAt: Moment
    private let changedAt: Moment
    let isCanary: Bool
    /// Whether the change has kept an operator's pause.
    private let staysPaused: Bool
    private var hasLooked = false
    /// Whether another client replaced the requested spec before the watch began.
    private var isReplaced = false
    /// Whether the service's tasks are meant to exit.
    private var exits = false
    private var reportedRunning: Set<TaskID> = []
    private var reportedObstacles: Set<String> = []
    private var behindSince: Moment?

    /// - Parameters:
    ///   - service: The service at the revision to wait for.
    ///   - occasion: The reason for the wait.
    ///   - replicas: The requested replica count, when waiting for a scale.
    ///   - now: The cluster time.
    ///   - text: Supplies the text for the states, or `nil` if they are not displayed.
    package init(
        _ service: Service,
        after occasion: WaitPurpose,
        replicas: UInt64? = nil,
        now: Moment,
        describedBy text: (any RolloutDescribing)?
    ) {
        self.text = text
        id = service.id
        name = service.name
        revision = service.taskSpec
        userTask = service.userSpec.task
        endpoint = service.userSpec.endpoint
        self.replicas = replicas
        self.occasion = occasion
        isCanary = service.spec.canary != nil
        staysPaused = occasion == .change && !isCanary && service.spec.isPausedByOperator
        isNew = service.previousSpec.map { $0.mode.replicas == 0 } ?? (service.updateStatus == nil)
        changedAt = min(service.meta.updatedAt, now)
        let change = service.meta.updatedAt + (.zero - Self.lateness)
        beganAt =
            switch occasion {
            case .change: change
            case .lastUpdate, .rollback: service.updateStatus?.startedAt ?? change
            case .presence: now
            }
        state = .turning(up: 0, desired: 0, obstacle: nil)
    }

    /// Returns a watch that ends at once if the service no longer has the requested release.
    package func expecting(_ requested: ServiceSpec?, of service: Service) -> Self {
        guard let requested = requested?.withoutMarker, service.previousSpec != nil else {
            return self
        }
        var watch = self
        watch.isReplaced = !service.userSpec.isSameRelease(as: requested)
        return watch
    }

    /// Whether the command has asked for the service's release, which a scale or a plain wait has not.
    package func hasRequestedRelease(of service: Service) -> Bool {
        occasion != .lastUpdate && replicas == nil && service.userSpec.task.equals(userTask)
    }

    /// Whether the command's change has created a task, which a new label does not.
    func hasStartedTask(in store: Store) -> Bool {
        occasion == .change && store.tasks(of: id).contains { $0.meta.createdAt >= beganAt }
    }

    /// Whether a slot has failed twice with the same error.
    package var hasRepeatedFailure: Bool {
        Set(failures.map { [$0.location, $0.error] }).count < failures.count
    }

    package var hasFailed: Bool { if case .failed = state { true } else { false } }
    var isScale: Bool { replicas != nil }
    /// Whether the command only needs tasks to run, so that it leaves a canary alone.
    var ignoresCanary: Bool { isScale || needsOnlyPlacedTasks || role != .changed }
    var isRollingBack: Bool { if case .rollingBack = state { true } else { false } }

    /// Processes a new snapshot, in which the service may be part of a canary.
    ///
    /// - Returns: The changes since the previous snapshot.
    package mutating func look(at snapshot: ClusterSnapshot, canary: Canary? = nil)
        -> [RolloutEvent]
    {
        if state.isOver { return [] }
        var events: [RolloutEvent] = []
        let before = state
        let isFirst = !hasLooked
        hasLooked = true
        if let service = snapshot.store.service(id) {
            let slots = ServiceSlots(of: service, in: snapshot.store)
            // A canary can defer its task template until the last step.
            if isCanary, service.spec.task.equals(userTask) { revision = service.taskSpec }
            if isFirst, occasion == .lastUpdate, service.isRolledBackBySwarm,
                let task = ServiceDiagnosis.failedTask(ofUpdate: service, in: snapshot.store),
                task.spec != revision
            {
                recordFailures(of: task.spec, in: snapshot.store)
            }
            let diagnosis = ServiceDiagnosis(of: service, in: snapshot)
            exits = diagnosis.workload.exits
            isRunningJob = diagnosis.tasks == .jobRunning
            let known = failures.count
            events = record(snapshot.store, slots)
            if failures.count > known { lastFailureAt = snapshot.now }
            // Do not report events that happened before the wait began.
            if isFirst, occasion != .change { events = [] }
            up = slots.up + slots.complete
            desired = slots.desired
            state = state(diagnosis, slots, canary, in: snapshot)
        } else {
            state = end(.superseded("its removal"))
        }
        if hasChanged(after: before) { events.append(.turned(service: name, state)) }
        return events
    }

    /// Records that skep is rolling back the update of `service`, which is the state before the
    /// rollback.
    mutating func noteRollback(
        of service: Service,
        because given: String? = nil,
        in snapshot: ClusterSnapshot
    ) {
        if failures.isEmpty { recordFailures(of: service.taskSpec, in: snapshot.store) }
        let isPausedByFailure = service.updateStatus?.state.isPaused == true
        let reason =
            isPausedByFailure
            ? cause(ServiceDiagnosis(of: service, in: snapshot)) : failures.last?.message
        let failure = given ?? reason ?? "its new tasks failed"
        let gap = (try? Rollback(of: service, in: snapshot.store, now: snapshot.now))?.gapWarning
        rollbackReason = gap.map { "\(failure). \($0.english)" } ?? failure
        // The next snapshot reports the rollback, even if the failure had ended the wait.
        reopen()
    }

    /// Makes the next snapshot judge the service again.
    mutating func reopen() { state = .turning(up: up, desired: desired, obstacle: nil) }

    /// Ends the wait with a failure that the cluster does not show.
    mutating func fail(_ reason: String) { state = .failed(reason) }

    /// Ends the wait if another client has given the canary's release to every task.
    mutating func requireCanary(of service: Service) {
        guard isCanary, service.spec.canary == nil, service.userSpec.task.equals(userTask),
            !hasFailed
        else { return }
        state = .superseded("another client, which ended the canary before its gates had passed")
    }

    /// Whether a state change is worth an event.
    ///
    /// Task events already report changed counts. An obstacle is reported once, because a restart
    /// loop repeats the same ones.
    private mutating func hasChanged(after before: State) -> Bool {
        guard case .turning(_, _, let obstacle) = state else { return state != before }
        return obstacle.map { reportedObstacles.insert($0).inserted } ?? false
    }

    /// Collects the tasks of a rolled-back spec that failed before the watch began.
    private mutating func recordFailures(of spec: Shared<TaskSpec>, in store: Store) {
        failures += store.tasks(of: id).filter { $0.spec == spec && isFailure($0) }
            .sorted { $0.meta.createdAt < $1.meta.createdAt }.map { TaskFailure($0, in: store) }
    }

    private func isFailure(_ task: SwarmTask) -> Bool {
        task.hasError || (!exits && task.mayHaveFailedHealthCheck)
    }

    private mutating func record(_ store: Store, _ slots: ServiceSlots) -> [RolloutEvent] {
        var events: [RolloutEvent] = []
        var risen: [SwarmTask] = []
        for task in store.tasks(of: id)
        where task.spec == revision && task.meta.createdAt >= beganAt {
            if isFailure(task) {
                if failures.contains(where: { $0.task == task.id }) { continue }
                let failure = TaskFailure(task, in: store)
                failures.append(failure)
                events.append(.failed(failure))
            } else if task.state == .running, task.desiredState == .running,
                reportedRunning.insert(task.id).inserted
            {
                risen.append(task)
            }
        }
        let before = slots.up - risen.count
        return events
            + risen.enumerated().map { index, task in
                .up(
                    location: task.slotName,
                    node: task.nodeID.flatMap { store.node($0) }?.displayName ?? "",
                    count: max(1, before + index + 1),
                    desired: slots.desired
                )
            }
    }
}

// MARK: - State evaluation

extension ServiceWatch {
    private mutating func state(
        _ diagnosis: ServiceDiagnosis,
        _ slots: ServiceSlots,
        _ canary: Canary?,
        in snapshot: ClusterSnapshot
    ) -> State {
        let service = diagnosis.service
        let status = status(of: service)
        isPaused = service.spec.isPausedByOperator
        onlyWaitsForCanary = false
        if needsOnlyPlacedTasks { return placement(of: service, diagnosis, in: snapshot) }
        if isCanary, rollbackReason == nil, !service.userSpec.task.equals(userTask),
            service.spec.marker?.kind == .rollback || status?.state.isRollback == true
        {
            rollbackReason = failures.last?.message ?? "another client aborted the canary"
        }
        if let rollbackReason {
            if service.spec.marker?.kind == .rollback, status?.state.isPaused == true {
                return .failed("\(rollbackReason); the rollback failed too: \(cause(diagnosis))")
            }
            return service.spec.marker == nil && status?.state.isActive != true
                ? .failed("was rolled back: \(rollbackReason)") : .rollingBack(rollbackReason)
        }
        if let status, isBehind(status, of: service, in: snapshot) {
            return .turning(up: up, desired: desired, obstacle: nil)
        }
        if let status, service.isRolledBackBySwarm, occasion != .rollback {
            return rollback(status, diagnosis)
        }
        let isSameTask =
            (!isCanary && service.taskSpec == revision) || service.userSpec.task.equals(userTask)
        guard isSameTask, !isReplaced,
            (isCanary ? service.userSpec : service.spec).endpoint == endpoint,
            replicas == nil || replicas == service.spec.mode.replicas || service.isPartlyStarted
        else { return end(.superseded(Self.replacement(service, in: snapshot))) }
        switch diagnosis.verdict {
        case .failed(.noEligibleNode) where allowsNoEligibleNode: return .done
        case .failed(let failure): return .failed(text?.message(failure, of: diagnosis) ?? "")
        case .pending where runsWell(diagnosis, in: snapshot): return .done
        case .pending:
            let obstacle = text?.obstacle(of: diagnosis)
            let step = obstacle == nil ? text?.step(of: diagnosis, in: canary) : nil
            onlyWaitsForCanary = step != nil
            return .turning(up: up, desired: desired, obstacle: obstacle ?? step)
        case .converged: break
        }
        if service.isPartlyStarted { return .turning(up: up, desired: desired, obstacle: nil) }
        let hasEnding = !snapshot.store.endingTasks(of: service).isEmpty
        if isScale
            ? hasEnding || snapshot.store.isStopping(service, now: snapshot.observed)
            : hasEnding && desired == 0
        {
            return .turning(up: up, desired: desired, obstacle: "waiting for a container to exit")
        }
        // The diagnosis cannot know about an update that Swarm has not started yet.
        guard slots.areFilled || diagnosis.workload.kind == .scheduled else {
            return .turning(up: up, desired: desired, obstacle: nil)
        }
        if diagnosis.workload.exits { return .done }
        let readiness = Readiness(
            of: service,
            in: snapshot.store,
            observed: snapshot.observed,
            since: changedAt
        )
        if readiness == .ready { return .done }
        return desired == 0 ? .turning(up: up, desired: desired, obstacle: nil) : .settling
    }

    /// Whether the tasks are all that the command needs, although an update or a run continues.
    private func runsWell(_ diagnosis: ServiceDiagnosis, in snapshot: ClusterSnapshot) -> Bool {
        if role == .unchanged, isRunningJob { return true }
        if role == .unchanged, diagnosis.update != nil, diagnosis.taskHealth <= .converging {
            return true
        }
        // Only the user may end a canary or a pause.
        guard ignoresCanary || staysPaused,
            [.canary, .pausedByOperator].contains(diagnosis.update),
            [.running, .scaledToZero].contains(diagnosis.tasks)
        else { return false }
        let readiness = Readiness(
            of: snapshot.store.tasks(of: id).filter { $0.isLive && $0.isDesired },
            monitor: (diagnosis.service.userSpec.update ?? .standard).effectiveMonitor,
            observed: snapshot.observed,
            since: changedAt
        )
        return readiness == .ready
    }

    private func cause(_ diagnosis: ServiceDiagnosis) -> String {
        text?.cause(ofFailedUpdate: diagnosis) ?? ""
    }

    /// Whether the task that stopped an update is still listed as active, or is not listed yet.
    ///
    /// An engine's task list can lag behind its service list, so the watch waits briefly for the
    /// task's error.
    private mutating func isBehind(
        _ status: UpdateStatus,
        of service: Service,
        in snapshot: ClusterSnapshot
    ) -> Bool {
        let task = ServiceDiagnosis.failedTask(ofUpdate: service, in: snapshot.store)
        let hasStopped = status.state.isPaused || service.isRolledBackBySwarm
        let isUnlisted = occasion == .change && snapshot.readAt != nil
        guard hasStopped, task?.isLive ?? isUnlisted else {
            behindSince = nil
            return false
        }
        let since = behindSince ?? snapshot.now
        behindSince = since
        return snapshot.now - since < Self.doubt
    }

    /// Returns the update status, unless it belongs to an earlier update that this watch ignores.
    private func status(of service: Service) -> UpdateStatus? {
        guard let status = service.updateStatus else { return nil }
        let isPast = status.state == .completed || status.state == .rollbackCompleted
        return occasion == .presence && isPast ? nil : status
    }

    private func rollback(_ status: UpdateStatus, _ diagnosis: ServiceDiagnosis) -> State {
        let cause = cause(diagnosis)
        var reason = cause
        // The final status message no longer contains the original cause.
        if case .rollingBack(let message) = state { reason = message }
        switch status.state {
        case .rollbackStarted: return .rollingBack(reason)
        case .rollbackPaused:
            let paused = "the rollback is paused: \(cause)"
            return .failed(reason == cause ? paused : "\(reason); \(paused)")
        default: return .failed("was rolled back: \(reason)")
        }
    }

    /// Returns the final state when a later change supersedes the watched update.
    ///
    /// An update that was rolling back still counts as failed.
    private func end(_ next: State) -> State {
        guard case .rollingBack(let reason) = state, case .superseded(let by) = next else {
            return next
        }
        return .failed("was rolled back: \(reason); then superseded by \(by)")
    }

    private static func replacement(_ service: Service, in snapshot: ClusterSnapshot) -> String {
        let time = snapshot.wallTime(of: service.meta.updatedAt).toTheSecond.rfc3339
        let kind = service.updateStatus?.state.isRollback == true ? "a rollback" : "another change"
        return
            "\(kind) at \(time) (image \(ImageMessages.short(service.spec.task.container.image)))"
    }
}

extension WallTime {
    /// The time truncated to whole seconds, for display.
    package var toTheSecond: WallTime {
        WallTime(nanoseconds: nanoseconds - nanoseconds % 1_000_000_000)
    }
}
