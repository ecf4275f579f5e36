import Basics
import SwarmModel
import SwarmStore

/// The health of one release, derived from the tasks that Swarm still lists.
struct ReleaseHealth {
    /// A task must run this long to disprove a crash loop.
    static let stableUptime = Duration.seconds(60)
    /// The minimum lifetime that disproves a crash loop, for an ended task whose start time the
    /// Engine API no longer returns.
    ///
    /// Its lifetime includes the image pull and the health checks.
    private static let stableLifetime = Duration.seconds(300)
    /// A task that the next release stops must have run this long to show anything.
    private static let shortestRun = Duration.seconds(1)

    /// The number of slots that have had a task of the release.
    private(set) var slots = 0
    private(set) var stableSlots = 0
    private(set) var failingSlots = 0
    /// Whether a slot keeps failing, even if most others work.
    private(set) var hasCrashLoop = false
    private(set) var runningSlots = 0
    /// Whether tasks of another release are still meant to run.
    private(set) var hasOtherTasks = false
    /// Whether the next release began before this one had reached every slot.
    private(set) var hasMissedSlot = false
    private let workload: Workload
    private let store: Store

    var hasRunningTask: Bool { runningSlots > 0 }
    var isHealthy: Bool { stableSlots > failingSlots }
    var isFailing: Bool { failingSlots > 0 && !isHealthy }
    /// Whether every slot has shown if the release works there.
    var isConclusive: Bool { stableSlots + failingSlots == slots }

    /// `end` is the time at which the next release began.
    ///
    /// With `sinceRestart`, the tasks from before a forced update count as another release's.
    init(
        of release: Release,
        until end: Moment? = nil,
        sinceRestart: Bool = false,
        _ service: Service,
        _ workload: Workload,
        in store: Store,
        now: Moment
    ) {
        self.workload = workload
        self.store = store
        let template = release.spec.task
        let constraints = template.placement.parsedConstraints
        var comparison = TemplateComparison(template)
        func belongs(_ task: SwarmTask) -> Bool {
            guard comparison.matches(task) else { return false }
            if sinceRestart, task.spec.value.forceUpdate != service.spec.task.forceUpdate {
                return false
            }
            return task.spec.value.placement == template.placement
                || task.nodeID.flatMap { store.node($0) }.map(constraints.allMatch) == true
        }
        let monitor = (release.spec.update ?? .standard).effectiveMonitor
        let shown = store.shownSlots(of: service.id)
        let listed = shown.map { Array(store.tasks(of: service.id, shownIn: $0)) }
        for (slot, slotTasks) in zip(shown, listed) {
            var tasks: [SwarmTask] = []
            for task in slotTasks {
                if !belongs(task) {
                    hasOtherTasks = hasOtherTasks || (task.isDesired && task.nodeID != nil)
                } else if task.isLive
                    || release.startedAt.map({ task.meta.createdAt >= $0 }) ?? true
                {
                    tasks.append(task)
                }
            }
            if !tasks.isEmpty {
                let status = SlotStatus(slot, of: service, in: store, now: now)
                let isCurrent = status.map { $0.current.isDesired && belongs($0.current) } == true
                count(tasks, isCurrent ? status : nil, monitor: monitor, now: now)
            }
        }
        if let end { hasMissedSlot = missedSlot(release, until: end, listed, belongs) }
    }

    /// `listed` has the tasks of each slot.
    private func missedSlot(
        _ release: Release,
        until end: Moment,
        _ listed: [[SwarmTask]],
        _ belongs: (SwarmTask) -> Bool
    ) -> Bool {
        let start = release.startedAt ?? end
        let isUnproven = release.wasNeverSeenRunning && !workload.exits
        for tasks in listed {
            let placed = tasks.filter { $0.meta.createdAt < end && $0.nodeID != nil }
            guard let last = placed.max(by: { $0.meta.createdAt < $1.meta.createdAt }) else {
                continue
            }
            if !belongs(last), last.meta.createdAt < start, !hasEnded(last, by: end) { return true }
            // Swarm forgets the oldest tasks first, so it cannot have forgotten one that ran here.
            // A slot without a desired task was scaled away, which deletes its last task.
            if isUnproven, slots == 0, tasks.contains(where: \.isDesired),
                !placed.contains(where: { belongs($0) && !hasEnded($0, by: start) })
            {
                return true
            }
        }
        // A crash loop erases a slot's older tasks, and then only the time shows what has run.
        let replicas = release.spec.mode.replicas.map { Int(clamping: $0) } ?? listed.count
        guard isUnproven, slots < replicas, release.startedAt != nil, release.isStartLost != true
        else { return false }
        return start <= end && end - start < release.delays(for: replicas) + Self.shortestRun
    }

    private func hasEnded(_ task: SwarmTask, by time: Moment) -> Bool {
        if task.isDead { return store.endTime(of: task) <= time }
        return !task.isDesired && task.meta.updatedAt <= time
    }

    /// `status` is given if the slot still has the release, whose old failures then do not count.
    private mutating func count(
        _ tasks: [SwarmTask],
        _ status: SlotStatus?,
        monitor: Duration,
        now: Moment
    ) {
        let failures = (status?.failures ?? tasks).count(where: isFailure)
        // A rejected task has never started, so it does not count as a crash.
        let crashes = tasks.count { isFailure($0) && $0.state != .rejected }
        slots += 1
        if tasks.contains(where: { $0.state == .running }) { runningSlots += 1 }
        let hasRecovered =
            status?.hasRecovered(for: monitor, now: now) ?? tasks.last.map {
                store.hasOutlasted(tasks.filter(isFailure), $0)
            } ?? false
        if hasRecovered
            || tasks.contains(where: { isStable($0, crashes, monitor: monitor, now: now) })
        {
            stableSlots += 1
        } else if failures > 0 {
            failingSlots += 1
            if failures >= SlotStatus.crashLoop { hasCrashLoop = true }
        }
    }

    private func isFailure(_ task: SwarmTask) -> Bool {
        // These show nothing about the release.
        if task.isEvicted || task.hasHitFullDisk { return false }
        if task.status.container?.exitCode == 255, store.wasInterrupted(task) { return false }
        return task.hasFailed || (task.state == .complete && !workload.exits)
    }

    private func isStable(
        _ task: SwarmTask,
        _ crashes: Int,
        monitor: Duration,
        now: Moment
    ) -> Bool {
        guard task.isLive || task.status.container != nil else { return false }
        if task.state == .complete, !isFailure(task) { return true }
        let end = task.isDead ? store.endTime(of: task) : now
        guard task.milestones.running != nil else {
            let isClean = task.state == .shutdown && crashes == 0
            return task.isDead
                && end - task.meta.createdAt >= (isClean ? monitor : Self.stableLifetime)
        }
        let start = task.startTime
        if task.state == .shutdown, crashes == 0, end - start >= Self.shortestRun { return true }
        let isSuspect = isFailure(task) || crashes > 1
        return end - start >= (isSuspect ? max(monitor, Self.stableUptime) : monitor)
    }
}

extension SwarmTask {
    /// Whether the node has rejected the task because it could not write to its disk.
    var hasHitFullDisk: Bool { KnownTaskError.isFullDisk(status.error) }
}
