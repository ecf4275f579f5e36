package import Basics
package import SwarmStore

/// Which of the moments that a past keeps can be done without.
///
/// The longer ago a moment is, the wider it may be apart from its neighbours: what is kept of a day
/// is as fine for the last seconds as what is kept of a minute, and no finer for the first hours than
/// they need.
package enum Thinning {
    /// A cluster with more tasks is huge: few moments of it are kept, and letting go of one costs as
    /// much as has changed since.
    package static let hugeCount = 20_000
    private static let fewest = 4
    /// Tasks in all moments together, if none were shared: what bounds the memory.
    private static let tasksKept = 400_000

    /// Lets go of what a past has too much, now that a moment was added.
    ///
    /// Of a huge cluster no moment but the first is kept for more than ``hugeCount`` tasks that the
    /// next one has otherwise.
    ///
    /// - Parameters:
    ///   - past: in order.
    ///   - limit: how many are kept of a small cluster.
    ///   - moment: of when one is.
    ///   - store: what it keeps.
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

    /// The moment whose neighbours are closest, measured by how long ago it is.
    ///
    /// - Parameter moments: in order. The first and the last are never named: how far back the past
    ///   reaches, and the present.
    /// - Returns: an index; `nil` for fewer than three moments.
    package static func leastMissed(of moments: [Moment]) -> Int? {
        guard moments.count > 2, let last = moments.last else { return nil }
        var best = 1
        var least = Double.infinity
        for index in 1..<moments.count - 1 {
            let gap = Double((moments[index + 1] - moments[index - 1]).nanoseconds)
            // A clock that stands still makes several of one moment.
            let age = Double(max(1, (last - moments[index]).nanoseconds))
            guard gap / age < least else { continue }
            (best, least) = (index, gap / age)
        }
        return best
    }
}
