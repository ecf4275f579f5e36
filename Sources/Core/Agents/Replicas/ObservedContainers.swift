import Basics
import SwarmModel
import SwarmStore

/// Predicts the behavior of real containers from the task history.
///
/// Commands and health check commands are never interpreted, because the simulation cannot know what
/// a real image does with them. A container that has never run is assumed to work, unless a
/// rehearsal gives it a tag such as `crash`.
///
/// A workload is a container spec together with its limits, networks and log driver.
/// - New containers start in the median time of their image's repository.
/// - If a container with the same repository and command was killed when it was stopped, stopping
///   takes the whole grace period.
/// - If a workload's containers exited or became unhealthy, and none ran much longer, new ones end
///   the same way.
/// - If a workload was rejected or failed to start, the same error occurs on that node, or on all
///   nodes if it never started.
/// - Failures from which the service has recovered, or that came before a stop, do not count.
///
/// Managers report an unhealthy container that exits with code 0 as complete. Such a workload is
/// therefore expected to run briefly and exit, and not to fail its health check.
struct ObservedContainers: Sendable {
    /// The longest container start time that counts.
    ///
    /// Longer starts are treated as outliers with a one-time cause.
    private static let longest = Duration.seconds(120)
    /// The number of recent starts that count.
    ///
    /// Older starts are ignored because machine load changes.
    private static let mostCounted = 15
    /// The time that managers and agents take to dispatch a task.
    ///
    /// It is subtracted from observed start times, because the simulation adds its own.
    private static let dispatchTime = Duration.milliseconds(200)

    /// The parts of a task spec that can change whether its container works.
    private struct Workload: Hashable {
        var container: ContainerSpec
        let limits: ResourceLimits
        let networks: [NetworkID]
        let logDriver: DriverSpec?

        init(_ spec: TaskSpec) {
            container = spec.container
            container.labels = [:]
            container.stopGracePeriod = nil
            limits = spec.resources.limits
            networks = spec.networks.map(\.target)
            logDriver = spec.logDriver
        }
    }

    /// The start times of containers, without the wait for the first health check.
    private struct Starts {
        typealias Start = (created: Moment, time: Duration)

        /// From creation to running, for tasks that were not delayed.
        var direct: [Start] = []
        /// From the end of the previous task or of the restart delay to running.
        var delayed: [Start] = []
    }

    private var starts: [String: Starts] = [:]
    private var records: [Workload: ContainerRecord] = [:]
    /// For each repository and command, whether the last stopped container had to be killed.
    private var stops: [[String]: (created: Moment, wasKilled: Bool)] = [:]

    /// The images that the swarm really has, or `nil` if no tag has a special meaning.
    var realImages: Set<String>?

    init() {}

    /// Collects the observations from the store's tasks in O(tasks).
    init(in store: Store, at now: Moment) {
        for service in store.services {
            var before: SwarmTask?
            var bySpec: [(spec: Shared<TaskSpec>, tasks: [(SwarmTask, Moment?)])] = []
            let old = Self.oldFailures(of: service, in: store, at: now)
            // The tasks are ordered by slot, oldest first.
            for task in store.tasks(of: service.id) {
                defer { before = task }
                if old.contains(task.id) { continue }
                let last = before?.slotKey == task.slotKey ? before : nil
                let released = [
                    last.flatMap { Self.release(of: task, after: $0, service) },
                    Self.endOfWait(of: task, after: last, in: store),
                ].compactMap(\.self).max()
                let index = bySpec.firstIndex { $0.spec == task.spec } ?? bySpec.count
                if index == bySpec.count { bySpec.append((task.spec, [])) }
                bySpec[index].tasks.append((task, released))
            }
            for (spec, tasks) in bySpec { record(tasks, of: spec.value, at: now) }
        }
    }

    /// The failures that a service has left behind.
    ///
    /// For its current containers, these lead to none of its current tasks. For earlier ones, a later task outlasted them.
    private static func oldFailures(of service: Service, in store: Store, at now: Moment) -> Set<
        TaskID
    > {
        let failed = Dictionary(
            grouping: store.tasks(of: service.id).filter(\.hasFailed),
            by: \.slotKey
        )
        var old: Set<TaskID> = []
        for (key, failures) in failed {
            let slot = store.tasks(of: service.id, in: key)
            let present = store.presentFailures(in: slot, now: now).map(\.id)
            for failure in failures where !present.contains(failure.id) {
                let container = failure.spec.value.container
                let last = slot.last { $0.spec.value.container == container } ?? failure
                if container == service.spec.task.container || store.hasOutlasted([failure], last) {
                    old.insert(failure.id)
                }
            }
        }
        return old
    }

    /// Returns when a task may start after its predecessor has ended: at once, or after the restart
    /// delay.
    private static func release(
        of task: SwarmTask,
        after last: SwarmTask,
        _ service: Service
    ) -> Moment? {
        let delay = (service.spec.task.restart ?? RestartPolicy()).effectiveDelay
        guard last.isDead else {
            // The predecessor's node was lost, so it is replaced although its end is never
            // reported.
            return last.desiredState > .running ? task.milestones.created + delay : nil
        }
        let ended = last.milestones.ended ?? last.status.timestamp
        guard last.desiredState <= .running || last.state != .shutdown else { return ended }
        return ended + delay
    }

    /// Returns when a running task that may have waited for its node could begin to start.
    ///
    /// The Engine API does not say when a task got its node, so this uses the node's last change.
    private static func endOfWait(of task: SwarmTask, after last: SwarmTask?, in store: Store)
        -> Moment?
    {
        guard task.state == .running, let node = task.nodeID.flatMap({ store.node($0) }),
            node.meta.updatedAt > task.milestones.created
        else { return nil }
        if let assigned = task.milestones.assigned { return assigned }
        let running = task.milestones.running ?? task.status.timestamp
        if node.meta.updatedAt < running { return node.meta.updatedAt }
        // The node has evicted the same container before, so all of the time can have been a wait.
        let wasEvicted =
            last?.state == .shutdown && last?.nodeID == node.id && last?.spec == task.spec
        return wasEvicted ? running : nil
    }

    private mutating func record(
        _ tasks: [(SwarmTask, released: Moment?)],
        of spec: TaskSpec,
        at now: Moment
    ) {
        let (workload, program) = (Workload(spec), Self.program(of: spec.container))
        var record = records.removeValue(forKey: workload) ?? ContainerRecord()
        var starts = self.starts.removeValue(forKey: program[0]) ?? Starts()
        let firstProbe = Self.firstProbe(of: spec.container)
        for (task, released) in tasks {
            let created = task.milestones.created
            record.add(task, allowedToStartAt: max(created, released ?? created), now: now)
            if task.state == .shutdown, let code = task.status.container?.exitCode, code != 0,
                stops[program].map({ $0.created < created }) ?? true
            {
                stops[program] = (created, code == Agents.killed)
            }
            guard task.state == .running else { continue }
            let running = task.milestones.running ?? task.status.timestamp
            let delayedTo = released.flatMap { $0 > created && $0 <= running ? $0 : nil }
            let time = running - (delayedTo ?? created) - firstProbe
            guard time > .zero, time <= Self.longest else { continue }
            if delayedTo == nil {
                starts.direct.append((created, time))
            } else {
                starts.delayed.append((created, time))
            }
        }
        self.starts[program[0]] = Starts(
            direct: Self.newest(starts.direct),
            delayed: Self.newest(starts.delayed)
        )
        records[workload] = record
    }

    /// Returns the image's repository, followed by the command.
    private static func program(of container: ContainerSpec) -> [String] {
        [ImageReference(container.image)?.repository ?? ""] + container.command + container.args
    }

    /// Returns the time that a container waits for its first health check, which the simulation
    /// adds itself.
    private static func firstProbe(of container: ContainerSpec) -> Duration {
        guard let check = container.effectiveHealthCheck(of: ImageProfile()) else { return .zero }
        let isEarly = check.startInterval > .zero && check.startPeriod > .zero
        return isEarly ? check.startInterval : check.interval
    }

    private static func newest(_ starts: [Starts.Start]) -> [Starts.Start] {
        Array(starts.sorted { $0.created > $1.created }.prefix(mostCounted))
    }

    // MARK: Predictions

    /// Returns what happened to earlier containers with the same workload.
    func record(of spec: TaskSpec) -> ContainerRecord {
        records[Workload(spec)] ?? ContainerRecord()
    }

    /// Returns a profile that reproduces the observed behavior, or `nil` for a missing image.
    func profile(of spec: TaskSpec) -> ImageProfile? {
        let program = Self.program(of: spec.container)
        var profile = ImageProfile()
        profile.health.probeTime = DurationRange(.zero)
        if let time = starts[program[0]]?.direct.map(\.time).median {
            let own = max(.zero, time - Self.dispatchTime)
            profile.create = DurationRange(own / 2)
            profile.start = DurationRange(own / 2)
        } else if let time = starts[program[0]]?.delayed.map(\.time).median {
            // These containers were created during the restart delay, so the time to create them
            // was not observed. Assume that it equals the start time.
            profile.create = DurationRange(time)
            profile.start = DurationRange(time)
        }
        // The process ignores the stop signal, so it outlasts any grace period.
        if stops[program]?.wasKilled == true { profile.stop = DurationRange(.seconds(100_000)) }
        record(of: spec).predictEnd(of: spec.container, in: &profile)
        guard realImages?.contains(spec.container.image) == false,
            let tag = ImageReference(spec.container.image)?.tag
        else { return profile }
        UnknownImage.apply(tag, to: &profile)
        return UnknownImage.isMissing(tag) ? nil : profile
    }
}

extension [Duration] {
    /// The middle value, which one slow pull or one long run does not affect.
    var median: Duration? { isEmpty ? nil : sorted()[count / 2] }
}
