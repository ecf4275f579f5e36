package import Basics
package import Operations
import SwarmModel
import SwarmStore

/// The number of old and new replicas that were ready during a rollout.
///
/// Swarm reports a task as running only after its health check passes.
package struct ReadyHistory: Sendable {
    package struct Counts: Hashable, Sendable {
        package var old = 0
        package var new = 0

        package init(old: Int = 0, new: Int = 0) {
            self.old = old
            self.new = new
        }

        package var total: Int { old + new }

        package static func + (left: Self, right: Self) -> Self {
            Counts(old: left.old + right.old, new: left.new + right.new)
        }
    }

    private typealias Change = (moment: Moment, by: Counts)

    /// The counts after each change, in time order.
    private var points: [(moment: Moment, counts: Counts)] = []
    package private(set) var latest = Counts()

    private static let limit = 512

    /// Reconstructs the time before `now` from the timestamps of all the service's tasks.
    ///
    /// `earlier` is the history of the update that this rollout rolls back, whose tasks Swarm may
    /// have removed.
    init(
        of tracker: RolloutTracker,
        continuing earlier: ReadyHistory? = nil,
        in store: Store,
        at now: Moment
    ) {
        // The tasks that were old in the update are the ones that the rollback keeps.
        points =
            earlier?.points.map { ($0.moment, Counts(old: $0.counts.new, new: $0.counts.old)) }
            ?? []
        let start =
            points.last?.moment ?? min(tracker.beganAt ?? tracker.service.meta.updatedAt, now)
        let tasks = store.tasks(of: tracker.service.id)
        latest = Self.ready(among: tasks, tracker, store)
        let startup = tracker.spans.sorted().dropFirst(tracker.spans.count / 2).first ?? .zero
        let changes = tasks.flatMap { task -> [Change] in
            guard let running = task.readySince(before: tracker.beganAt ?? now, startup: startup),
                task.isDead || store.isReady(task)
            else { return [] }
            return [(running, Counts(1, of: task, tracker))]
                + (task.milestones.ended.map { [($0, Counts(-1, of: task, tracker))] } ?? [])
        }
        append(changes.filter { $0.moment > start }, from: start, upTo: now)
    }

    private static func ready(among tasks: [SwarmTask], _ tracker: RolloutTracker, _ store: Store)
        -> Counts
    {
        tasks.filter(store.isReady).reduce(Counts()) { $0 + Counts(1, of: $1, tracker) }
    }

    /// Records the changes of the service's tasks, before the tracker sees them.
    ///
    /// The tasks' timestamps reveal a dip that began and ended between two snapshots.
    mutating func record(
        _ tasks: [Difference<SwarmTask>],
        haveNodesChanged: Bool,
        _ tracker: RolloutTracker,
        in store: Store,
        at now: Moment
    ) {
        var changes: [Change] = []
        for change in tasks {
            guard let task = change.after ?? change.before, !store.isOnDownNode(task) else {
                continue
            }
            let wasReady = change.before?.state == .running
            var isCounted = wasReady
            if !wasReady, change.before?.isDead != true,
                let running = change.after?.milestones.running
            {
                changes.append((running, Counts(1, of: task, tracker)))
                isCounted = true
            }
            if isCounted, change.after?.state != .running {
                changes.append((task.milestones.ended ?? now, Counts(-1, of: task, tracker)))
            }
        }
        latest =
            haveNodesChanged
            ? Self.ready(among: store.tasks(of: tracker.service.id), tracker, store)
            : changes.reduce(latest) { $0 + $1.by }
        // Later changes would merge the points of the rollout.
        guard !tracker.isOver, let last = points.last else { return }
        append(changes, from: changes.isEmpty ? now : last.moment, upTo: now)
    }

    /// Walks back from the current counts, so that a missed change cannot falsify later points.
    private mutating func append(_ changes: [Change], from start: Moment, upTo now: Moment) {
        var counts = latest
        var new: [(moment: Moment, counts: Counts)] = []
        for change in changes.sorted(by: { $0.moment > $1.moment }) {
            // The clocks of the nodes can differ from the manager's.
            let moment = max(start, min(change.moment, now))
            if new.last?.moment != moment { new.append((moment, counts.clamped)) }
            // The start and the end of a task can have the same time, and then come in any order.
            counts = Counts(old: counts.old - change.by.old, new: counts.new - change.by.new)
        }
        counts = counts.clamped
        if points.isEmpty || new.isEmpty && counts != points.last?.counts {
            new.append((max(start, points.last?.moment ?? start), counts))
        }
        points += new.reversed()
        thin()
    }

    /// Merges neighboring points and keeps the lower one, so that no dip disappears.
    private mutating func thin() {
        while points.count > Self.limit {
            let older = points.dropLast()
            let merged = stride(from: 0, to: older.count, by: 2).map { index in
                let (one, other) = (older[index], older[min(index + 1, older.count - 1)])
                return (
                    one.moment, other.counts.total < one.counts.total ? other.counts : one.counts
                )
            }
            points = merged + points.suffix(1)
        }
    }

    /// Returns the lowest counts in each of the intervals between consecutive moments.
    package func lowest(between moments: [Moment]) -> [Counts] {
        var index = 0
        return zip(moments, moments.dropFirst()).map { start, end in
            while index + 1 < points.count, points[index + 1].moment <= start { index += 1 }
            let later = points[(index + 1)...].prefix { $0.moment <= end }.map(\.counts)
            return later.reduce(points[index].counts) { $1.total <= $0.total ? $1 : $0 }
        }
    }
}

extension ReadyHistory.Counts {
    fileprivate var clamped: Self { Self(old: max(0, old), new: max(0, new)) }

    fileprivate init(_ count: Int, of task: SwarmTask, _ tracker: RolloutTracker) {
        if tracker.isUpToDate(task) { self.init(new: count) } else { self.init(old: count) }
    }
}

extension Store {
    fileprivate func isOnDownNode(_ task: SwarmTask) -> Bool {
        task.nodeID.flatMap { node($0) }?.status.state == .down
    }
    fileprivate func isReady(_ task: SwarmTask) -> Bool {
        task.state == .running && !isOnDownNode(task)
    }
}

extension SwarmTask {
    /// When the task became ready, or `nil` if it probably never did.
    ///
    /// An engine reports only the latest state, so the time is estimated for a task that skep has
    /// not seen running.
    fileprivate func readySince(before rollout: Moment, startup: Duration) -> Moment? {
        if let running = milestones.running { return running }
        guard isDead, status.container != nil, milestones.starting == nil else { return nil }
        if meta.createdAt < rollout { return meta.createdAt }
        let estimate = meta.createdAt + startup
        return state == .shutdown && estimate < status.timestamp ? estimate : nil
    }
}

extension TaskSummary {
    /// Whether the task was ready at some time.
    ///
    /// An engine reports only the latest state, so a task that was shut down is assumed to have run.
    package var hadStarted: Bool { milestones.running != nil || state == .shutdown }
}
