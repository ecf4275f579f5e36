package import Basics
package import SwarmStore

/// Chooses which saved cluster states to drop from a history, to bound its memory use.
///
/// Older entries are kept further apart. The last few seconds therefore keep the same resolution
/// however long the history is.
package enum SnapshotRetention {
    /// The task count above which a cluster counts as huge.
    ///
    /// A huge cluster's history keeps few entries. The cost of dropping an entry is proportional to
    /// the changes made since that entry.
    package static let hugeCount = 20_000
    private static let fewest = 4
    /// The maximum number of tasks across all history entries, counted as if the entries shared no
    /// storage.
    ///
    /// This bounds memory use.
    private static let tasksKept = 400_000

    /// Drops excess entries from a history after an entry was added.
    ///
    /// In a huge cluster, an entry other than the first is also dropped if more than ``hugeCount``
    /// of its tasks differ from the next entry.
    ///
    /// - Parameters:
    ///   - past: the history, in chronological order.
    ///   - limit: the number of entries to keep for a small cluster.
    ///   - moment: returns an entry's time.
    ///   - store: returns an entry's store.
    package static func thin<Entry>(
        _ past: inout [Entry],
        to limit: Int,
        moment: (Entry) -> Moment,
        store: (Entry) -> Store
    ) {
        guard let tasks = past.last.map({ store($0).taskCount }) else { return }
        let limit = min(limit, max(fewest, tasksKept / max(1, tasks)))
        while past.count > limit, let least = leastMissed(of: past.map(moment)) {
            past.remove(at: least)
        }
        guard tasks > hugeCount else { return }
        for index in past.indices.dropFirst().dropLast().reversed()
        where store(past[index]).taskCount(apartFrom: store(past[index + 1])) > hugeCount {
            past.remove(at: index)
        }
    }

    /// Returns the history entry that is least useful to keep: the one whose neighbors are closest
    /// together relative to its age.
    ///
    /// - Parameter moments: the entries' times, in order. The first and last are never chosen,
    ///   because they mark the start of the history and the present.
    /// - Returns: an index, or `nil` if there are fewer than three entries.
    package static func leastMissed(of moments: [Moment]) -> Int? {
        guard moments.count > 2, let last = moments.last else { return nil }
        var best = 1
        var least = Double.infinity
        for index in 1..<moments.count - 1 {
            let gap = Double((moments[index + 1] - moments[index - 1]).nanoseconds)
            // Several entries can have the same time if the clock is paused.
            let age = Double(max(1, (last - moments[index]).nanoseconds))
            guard gap / age < least else { continue }
            (best, least) = (index, gap / age)
        }
        return best
    }
}
