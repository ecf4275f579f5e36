import Basics
import ClusterSession
import SwarmModel
import SwarmStore
import SwarmWorld

/// Keeps recent Worlds so that the cluster can be rewound to any time since the oldest.
///
/// The Worlds share storage, so each costs only the changes since it was saved. The inputs are also
/// kept, so any time between two Worlds can be rebuilt.
struct WorldHistory: Sendable {
    /// The maximum number of Worlds.
    ///
    /// Beyond that, the least useful World is dropped.
    ///
    /// Worlds that are far apart share no storage. The limit is reached within the first minute, so
    /// memory use is no higher a day later.
    static let limit = 32
    /// The maximum number of inputs, not counting those since the newest World.
    static let inputsKept = 5_000
    /// The minimum interval between two Worlds, in host time.
    private static let spacing = Duration.milliseconds(500)
    /// The minimum interval for a huge cluster.
    private static let hugeSpacing = Duration.seconds(1)

    /// A class, because accessing the first or last element of an array of structs would copy its
    /// World.
    private final class Entry: Sendable {
        let world: World
        /// The last input applied to the World.
        let sequence: UInt64
        let time: Duration

        init(world: World, sequence: UInt64, time: Duration) {
            self.world = world
            self.sequence = sequence
            self.time = time
        }
    }

    private var entries: [Entry] = []
    /// The inputs after the oldest World, in order.
    private var inputs: [JournalInput] = []

    init(_ world: World, sequence: UInt64, at time: Duration) {
        entries = [Entry(world: world, sequence: sequence, time: time)]
    }

    /// The number of inputs kept.
    var inputCount: Int { inputs.count }

    /// The earliest time that the cluster can be rewound to.
    var earliest: Moment { entries.first?.world.now ?? .zero }

    /// The times of the saved Worlds, in order.
    var moments: [Moment] { entries.map(\.world.now) }

    mutating func record(_ input: JournalInput) { inputs.append(input) }

    /// Returns whether it is time to save another World with this many tasks.
    func isDue(at time: Duration, tasks: Int) -> Bool {
        let spacing = tasks > Thinning.hugeCount ? Self.hugeSpacing : Self.spacing
        return entries.last.map { time - $0.time >= spacing } ?? true
    }

    /// Saves a World, unless one was saved too recently.
    mutating func record(_ world: World, sequence: UInt64, at time: Duration) {
        guard isDue(at: time, tasks: world.store.taskCount) else { return }
        entries.append(Entry(world: world, sequence: sequence, time: time))
        boundInputs()
        Thinning.thin(&entries, to: Self.limit, moment: \.world.now, store: \.world.store)
    }

    /// Drops old inputs, so that a cluster that receives commands all day uses bounded memory.
    private mutating func boundInputs() {
        guard inputs.count > Self.inputsKept else { return }
        let oldest = inputs[inputs.count - Self.inputsKept / 2].sequence
        let first = entries.firstIndex { $0.sequence >= oldest } ?? entries.count - 1
        entries.removeFirst(first)
        dropInputs()
    }

    private mutating func dropInputs() {
        guard let first = entries.first else { return }
        inputs.removeAll { $0.sequence <= first.sequence }
    }

    /// Rebuilds the World at a given time and returns it with its last input.
    ///
    /// Returns `nil` if the time is before the oldest World.
    func world(at moment: Moment) -> (world: World, sequence: UInt64)? {
        guard let entry = entries.last(where: { $0.world.now <= moment }) else { return nil }
        var (world, sequence) = (entry.world, entry.sequence)
        for input in inputs where input.sequence > sequence && input.moment <= moment {
            _ = world.apply(input.request, at: input.moment)
            sequence = input.sequence
        }
        _ = world.apply(.timePassed, at: moment)
        return (world, sequence)
    }

    /// Returns the time just before the last action since `start`, or `nil` if there was none.
    ///
    /// Commands in quick succession count as one action.
    func beforeLastDeed(since start: Moment) -> Moment? {
        let moments = inputs.map(\.moment).filter { $0 > start }
        guard var first = moments.last else { return nil }
        for moment in moments.reversed() where first - moment <= .seconds(1) { first = moment }
        return max(start, first + (.zero - .microseconds(1)))
    }

    /// Drops the history after the point where a new timeline starts.
    mutating func cut(at world: World, sequence: UInt64, time: Duration) {
        entries.removeAll { $0.world.now >= world.now || $0.sequence > sequence }
        inputs.removeAll { $0.sequence > sequence }
        entries.append(Entry(world: world, sequence: sequence, time: time))
    }
}
