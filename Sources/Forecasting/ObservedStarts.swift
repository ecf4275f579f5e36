import Agents
import Basics
import SwarmModel
import SwarmStore

/// The observed behavior of each image's containers in an external cluster: how long they take to
/// start, and whether they exit by themselves.
struct ObservedStarts {
    /// The longest container start time that counts.
    ///
    /// Longer starts are treated as outliers with a one-time cause.
    private static let longest = Duration.seconds(120)
    /// The number of recent starts of an image that count.
    ///
    /// Older starts are ignored because machine load changes.
    private static let mostCounted = 15
    /// The assumed run time of a container for which only the exit was observed.
    private static let unseenRun = Duration.milliseconds(500)
    /// The time that managers and agents take to dispatch a task.
    ///
    /// It is subtracted from observed start times, because the simulation adds its own.
    private static let passing = Duration.milliseconds(200)
    /// Exit codes caused by SIGTERM or a machine shutdown, which reveal nothing about the image.
    private static let endsFromOutside: Set<Int32> = [143, 255]

    private struct Start {
        let created: Moment
        let time: Duration
    }

    /// By repository, the time from creation to running for tasks that were not delayed.
    private var whole: [String: [Start]] = [:]
    /// For delayed tasks, the time to running from the end of the previous task or the restart
    /// delay.
    private var held: [String: [Start]] = [:]
    /// By repository and tag, the tasks that exited by themselves and the longest observed run.
    private var fates: [String: [String: Fate]] = [:]
    private var repositories: Set<String> = []
    private let now: Moment

    private struct Fate {
        var ends: [(created: Moment, time: Duration, code: Int32)] = []
        var longestRun = Duration.zero

        /// The expected exit of the next task, or `nil` if there is no evidence that it will exit.
        ///
        /// This requires at least two exits and no task that ran much longer.
        var rule: ExitRule? {
            let newest = ends.sorted { $0.created > $1.created }.prefix(5)
            guard newest.count > 1, let last = newest.first else { return nil }
            let usual = newest.map(\.time).sorted()[newest.count / 2]
            guard longestRun < usual * 2 + .seconds(5) else { return nil }
            return ExitRule(after: DurationRange(usual), code: last.code)
        }
    }

    /// Collects the observations from the store's tasks in O(tasks).
    init(in store: Store, at now: Moment) {
        self.now = now
        for service in store.services {
            if let reference = ImageReference(service.spec.task.container.image) {
                repositories.insert(reference.repository)
            }
            var before: SwarmTask?
            // The tasks are ordered by slot, oldest first.
            for task in store.tasks(of: service.id) {
                let last = before?.place == task.place ? before : nil
                record(
                    task,
                    releasedAt: last.flatMap { Self.release(of: task, after: $0, service) }
                )
                before = task
            }
        }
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

    private mutating func record(_ task: SwarmTask, releasedAt released: Moment?) {
        guard let reference = ImageReference(task.image) else { return }
        repositories.insert(reference.repository)
        let created = task.milestones.created
        let running = task.milestones.running ?? task.status.timestamp
        noteFate(of: task, as: reference)
        guard task.state == .running else { return }
        let isHeld = released.map { $0 > created && $0 < running } ?? false
        let time = running - (isHeld ? released ?? created : created)
        guard time > .zero, time <= Self.longest else { return }
        let start = Start(created: created, time: time)
        if isHeld {
            held[reference.repository, default: []].append(start)
        } else {
            whole[reference.repository, default: []].append(start)
        }
    }

    private mutating func noteFate(of task: SwarmTask, as reference: ImageReference) {
        let tag = reference.tag ?? "latest"
        var fate = fates[reference.repository]?[tag] ?? Fate()
        let ended = task.milestones.ended ?? task.status.timestamp
        switch task.state {
        case .running:
            let running = task.milestones.running ?? task.status.timestamp
            fate.longestRun = max(fate.longestRun, now - running)
        case .failed, .complete:
            guard let container = task.status.container,
                !Self.endsFromOutside.contains(container.exitCode)
            else { return }
            // If the running state was not observed, assume that it began shortly after the start.
            let began = task.milestones.running ?? task.milestones.starting
            let time = began.map { ended - $0 } ?? Self.unseenRun
            fate.ends.append((task.milestones.created, max(.zero, time), container.exitCode))
        case .shutdown:
            // The task was stopped, so it ran at least until then.
            guard let running = task.milestones.running else { return }
            fate.longestRun = max(fate.longestRun, ended - running)
        default: return
        }
        fates[reference.repository, default: [:]][tag] = fate
    }

    /// An image catalog that reproduces the observed behavior.
    var catalog: ImageCatalog {
        ImageCatalog(entries: repositories.sorted().map { entry($0) })
    }

    private func entry(_ repository: String) -> ImageEntry {
        var profile = ImageProfile()
        if let time = Self.usual(whole[repository]) {
            let own = max(.zero, time - Self.passing)
            profile.create = DurationRange(own / 2)
            profile.start = DurationRange(own / 2)
        } else if let time = Self.usual(held[repository]) {
            // These containers were created during the restart delay, so the time to create them
            // was not observed. Assume that it equals the start time.
            profile.create = DurationRange(time)
            profile.start = DurationRange(time)
        }
        var tags: [TaggedImage] = []
        for (tag, fate) in (fates[repository] ?? [:]).sorted(by: { $0.key < $1.key }) {
            guard let rule = fate.rule else { continue }
            var ending = profile
            ending.exits = [rule]
            tags.append(TaggedImage(pattern: tag, profile: ending))
        }
        tags.append(TaggedImage(pattern: "*", profile: profile))
        return ImageEntry(repository: repository, tags: tags)
    }

    /// Returns the median of the recent starts, because one slow pull does not predict the next
    /// start.
    private static func usual(_ starts: [Start]?) -> Duration? {
        guard let starts else { return nil }
        let newest = starts.sorted { $0.created > $1.created }.prefix(mostCounted)
        let times = newest.map(\.time).sorted()
        return times[times.count / 2]
    }
}
