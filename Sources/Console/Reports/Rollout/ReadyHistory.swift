package import Basics
package import Operations
package import SwarmModel
package import SwarmStore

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
    private static let limit = 512

    /// Reconstructs the time before `now` from the timestamps of each slot's latest tasks.
    init(of tracker: RolloutTracker, at now: Moment) {
        let start = min(tracker.startedAt ?? now, now)
        var changes: [Change] = []
        for slot in start < now ? tracker.slotKeys.compactMap(tracker.slot) : [] {
            if let ended = slot.old?.milestones.ended, slot.old?.hadStarted == true {
                changes.append((ended, Counts(old: -1)))
            }
            guard let new = slot.new?.milestones, let running = new.running else { continue }
            changes.append((running, Counts(new: 1)))
            if let ended = new.ended { changes.append((ended, Counts(new: -1))) }
        }
        append(changes.filter { $0.moment > start }, from: start, upTo: now, tracker)
    }

    /// Records the changes of the service's tasks, after the tracker has seen them.
    ///
    /// The tasks' timestamps reveal a dip that began and ended between two snapshots.
    package mutating func record(
        _ tasks: [Difference<SwarmTask>],
        _ tracker: RolloutTracker,
        at now: Moment
    ) {
        guard let last = points.last, !tracker.isOver || last.counts != Counts(of: tracker) else {
            return
        }
        var changes: [Change] = []
        for change in tasks {
            guard let task = change.after else { continue }
            let isNew = RolloutTracker.isClean(task, for: tracker.service)
            let step = { (count: Int) in isNew ? Counts(new: count) : Counts(old: count) }
            let (wasReady, running) = (change.before?.state == .running, task.milestones.running)
            let hasStarted = !wasReady && change.before?.isDead != true && running != nil
            if hasStarted, let running { changes.append((running, step(1))) }
            if wasReady || hasStarted, let ended = task.milestones.ended {
                changes.append((ended, step(-1)))
            }
        }
        append(changes, from: changes.isEmpty ? now : last.moment, upTo: now, tracker)
    }

    /// Walks back from the tracker's counts, so that a missed change cannot falsify later points.
    private mutating func append(
        _ changes: [Change],
        from start: Moment,
        upTo now: Moment,
        _ tracker: RolloutTracker
    ) {
        var counts = Counts(of: tracker)
        var new: [(moment: Moment, counts: Counts)] = []
        for change in changes.sorted(by: { $0.moment > $1.moment }) {
            // The clocks of the nodes can differ from the manager's.
            let moment = max(start, min(change.moment, now))
            if new.last?.moment != moment { new.append((moment, counts)) }
            counts = Counts(
                old: max(0, counts.old - change.by.old),
                new: max(0, counts.new - change.by.new)
            )
        }
        if points.isEmpty || new.isEmpty && counts != latest {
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

    package var latest: Counts { points.last?.counts ?? Counts() }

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
    fileprivate init(of tracker: RolloutTracker) {
        self.init(old: tracker.runningOld, new: tracker.count(.up))
    }
}

extension TaskSummary {
    /// Whether the task was ready at some time.
    ///
    /// An engine reports only the latest state, so a task that was shut down is assumed to have run.
    package var hadStarted: Bool { milestones.running != nil || state == .shutdown }
}
