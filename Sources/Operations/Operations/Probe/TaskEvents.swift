import Basics
import SwarmModel
import SwarmStore

/// The likely reason for a burst of failed requests.
package struct ProbeCause: Hashable, Sendable {
    /// The raw values appear in JSON output.
    package enum Kind: String, Hashable, Sendable {
        /// The old task stopped before another task of the service was running.
        case noReplica = "no-replica"
        /// A new task received requests before it was ready.
        case noHealthCheck = "no-health-check"
        /// A task exited on the stop signal without finishing its requests.
        case noGracefulShutdown = "no-graceful-shutdown"
        /// A task ignored the stop signal and was killed when the grace period ended.
        case ignoredStopSignal = "ignored-stop-signal"
        /// A proxy sent requests to a task that had stopped.
        case staleProxy = "stale-proxy"
        case crash
        /// The application responded with errors while tasks of a new release were running.
        case releaseErrors = "release-errors"
    }

    package let kind: Kind
    /// The task's slot, such as `web.2`.
    package let task: String
    package let node: String
}

/// The recent starts and stops of tasks, which Swarm does not report as events.
struct TaskEvents: Sendable {
    private struct Life {
        var task: SwarmTask
        let node: String
        let publishesPort: Bool
        var started: Moment?
        var stopRequested: Moment?
        var ended: Moment?
        /// Whether the service had no other running task when this one was to stop.
        var wasLast = false
        /// Whether the task belongs to a release that was not fully deployed when the probe began.
        let isNew: Bool
        /// The start of the rollback that stopped the task.
        var rolledBack: Moment?

        /// The engine kills a container with SIGKILL when its grace period ends.
        var wasKilled: Bool { task.status.container?.exitCode == 137 }

        func cause(_ kind: ProbeCause.Kind) -> ProbeCause {
            ProbeCause(kind: kind, task: task.slotName, node: node)
        }
    }

    /// The allowance for clock differences between nodes, and for an agent's reporting delay.
    private static let tolerance = Duration.milliseconds(1_500)
    /// A burst whose requests were all sent by this time after its start hit only requests that
    /// were already in progress.
    private static let instant = Duration.milliseconds(300)

    /// A restart or a slow start explains errors for at most this long.
    private static let longestTransition = Duration.seconds(15)

    private let port: Int
    private var initial: Store?
    private var store: Store?
    private var lives: [TaskID: Life] = [:]

    init(port: Int) { self.port = port }

    mutating func record(_ store: Store, now: Moment, keeping time: Duration) {
        defer { self.store = store }
        if initial == nil { begin(in: store) }
        for change in self.store.map({ store.differences(from: $0).tasks }) ?? [] {
            if change.after == nil, let id = change.before?.id, lives[id]?.ended == nil {
                lives[id]?.ended = now
            }
            guard let task = change.after, task.state >= .running, task.jobIteration == nil else {
                continue
            }
            var life = lives[task.id] ?? life(of: task, in: store)
            life.task = task
            let wasRunning = change.before?.state == .running
            if task.state == .running, !wasRunning { life.started = task.startTime }
            if wasRunning, change.before?.isDesired == true, !task.isDesired, !task.hasFailed {
                life.stopRequested = min(
                    task.meta.updatedAt,
                    task.isDead ? task.status.timestamp : now
                )
                life.rolledBack = store.service(task.serviceID)?.rollbackStart
                life.wasLast = !store.tasks(of: task.serviceID).contains {
                    $0.isServing && $0.startTime <= task.meta.updatedAt
                }
            }
            if wasRunning, task.isDead { life.ended = task.status.timestamp }
            if (life.started ?? life.stopRequested ?? life.ended) != nil { lives[task.id] = life }
        }
        lives = lives.filter {
            now - $0.value.task.meta.updatedAt < time
                || (($0.value.stopRequested != nil || $0.value.isNew) && $0.value.ended == nil)
        }
    }

    /// Adds the new tasks of the updates that began before the probe.
    private mutating func begin(in store: Store) {
        initial = store
        for task in store.services.filter(\.isRollingOut).flatMap({ store.tasks(of: $0.id) })
        where task.state == .running {
            var life = life(of: task, in: store)
            life.started = task.startTime
            if life.isNew { lives[task.id] = life }
        }
    }

    private func life(of task: SwarmTask, in store: Store) -> Life {
        let ports = store.service(task.serviceID)?.spec.endpoint?.ports ?? []
        let isNew = initial?.service(task.serviceID).map {
            task.spec.value.runsSameContainers(as: $0.userSpec.task) == $0.isRollingOut
        }
        return Life(
            task: task,
            node: task.nodeID.flatMap { store.node($0) }?.displayName ?? "",
            publishesPort: ports.contains { $0.publishedPort == port },
            isNew: isNew ?? false
        )
    }

    /// Whether a task is still within its grace period.
    func hasStoppingTask(at now: Moment) -> Bool {
        lives.values.contains { life in
            let limit =
                (life.task.spec.value.container.stopGracePeriod ?? .seconds(10)) + .seconds(10)
            return life.ended == nil && life.stopRequested.map { now - $0 < limit } == true
        }
    }

    func causes(of burst: ProbeLog.Burst, now: Moment) -> [ProbeCause] {
        // A task that starts or stops breaks connections, which a proxy reports as 502, 503 or 504.
        let isFromApplication = burst.isMostly {
            if case .status(let status) = $0 { !(502...504).contains(status) } else { false }
        }
        let transitions = transitions(causing: burst, now: now)
        let isOutage = transitions.contains { $0.kind == .noReplica || $0.kind == .crash }
        let isLong = burst.end - burst.start > Self.longestTransition
        // Traefik responds with 404 while a service has no task.
        guard !isOutage, isFromApplication || isLong || transitions.isEmpty else {
            return transitions
        }
        if let task = erringTask(during: burst) { return [task.cause(.releaseErrors)] }
        return isFromApplication ? [] : transitions
    }

    /// Returns the new task that was serving when the errors began, unless the evidence is weak.
    private func erringTask(during burst: ProbeLog.Burst) -> Life? {
        let hasResponses = burst.isMostly {
            if case .status = $0 { true } else { false }
        }
        guard hasResponses else { return nil }
        return nearest(to: burst) { life in
            guard life.isNew, let start = life.started else { return nil }
            // One error long after the start can come from any replica.
            let end = burst.count > 1 ? life.ended ?? burst.end : start + Self.tolerance
            return start...max(start, end)
        }
    }

    /// Returns the starts and stops of tasks that fit a burst.
    private func transitions(causing burst: ProbeLog.Burst, now: Moment) -> [ProbeCause] {
        let stop = nearest(to: burst) { life in
            // A rollback that the failures have triggered is not their cause.
            if let rollback = life.rolledBack, burst.start < rollback { return nil }
            return (life.stopRequested ?? life.ended).map { $0...max($0, life.ended ?? now) }
        }
        let start = nearest(to: burst) { life in
            // A proxy needs a moment to discover the task.
            life.task.spec.value.container.hasHealthCheck
                ? nil : life.started.map { $0...$0 + Self.tolerance }
        }
        if let stop, stop.stopRequested == nil { return [stop.cause(.crash)] }
        if let stop, stop.wasLast { return [stop.cause(.noReplica)] }
        let interrupted = stop.map {
            $0.cause($0.wasKilled ? .ignoredStopSignal : .noGracefulShutdown)
        }
        let unready = start?.cause(.noHealthCheck)
        if burst.lastSent - burst.start < Self.instant {
            return [interrupted ?? unready].compactMap(\.self)
        }
        // The probe can time out before a proxy that waits for a stopped task does.
        let gatewayErrors: [ProbeSample.Failure] = [.status(502), .status(504)]
        let isGateway =
            burst.failures.keys.contains(where: gatewayErrors.contains)
            && burst.isMostly { gatewayErrors.contains($0) || $0 == .timeout }
        let causes = [unready, isGateway ? stop?.cause(.staleProxy) : nil].compactMap(\.self)
        guard causes.isEmpty, let stop else { return causes }
        // A host port leads to one task, so nothing replaces that task until the new one listens.
        let hasHostPort = stop.task.endpoint?.ports.contains {
            $0.publishMode == .host && $0.publishedPort == port
        }
        return [hasHostPort == true ? stop.cause(.noReplica) : interrupted].compactMap(\.self)
    }

    /// Returns the task whose event fits the start of a burst best.
    private func nearest(to burst: ProbeLog.Burst, _ period: (Life) -> ClosedRange<Moment>?)
        -> Life?
    {
        let candidates = lives.values.compactMap { life -> (life: Life, distance: Duration)? in
            guard let period = period(life), burst.start >= period.lowerBound - Self.tolerance,
                burst.start <= period.upperBound + Self.tolerance
            else { return nil }
            // Requests fail when a task exits, which can be long after it was asked to stop.
            let moment = life.ended ?? period.lowerBound
            return (life, max(moment - burst.start, burst.start - moment))
        }
        return candidates.min {
            ($0.life.publishesPort ? 0 : 1, $0.distance, $0.life.task.id) < (
                $1.life.publishesPort ? 0 : 1, $1.distance, $1.life.task.id
            )
        }?.life
    }
}

extension Service {
    fileprivate var isRollingOut: Bool {
        spec.hasUnpromotedRelease
            || ([.updating, .paused].contains(updateStatus?.state) && rollbackStart == nil)
    }

    fileprivate var rollbackStart: Moment? {
        updateStatus?.state.isRollback == true || spec.marker?.kind == .rollback
            ? updateStatus?.startedAt : nil
    }
}
