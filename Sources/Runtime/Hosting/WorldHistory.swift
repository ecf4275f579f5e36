import Basics
import ClusterSession
import SwarmModel
import SwarmStore
import SwarmWorld

/// Keeps recent cluster states (`World` values) so that the cluster can be rewound to any time
/// since the oldest.
///
/// The states share storage, so each costs only the changes since it was saved. The commands are
/// also kept, so any time between two states can be rebuilt.
struct WorldHistory: Sendable {
    /// The maximum number of saved cluster states.
    ///
    /// Beyond that, the least useful state is dropped.
    ///
    /// States that are far apart share no storage. The limit is reached within the first minute, so
    /// memory use is no higher a day later.
    static let limit = 32
    /// The maximum number of commands kept, not counting those since the newest saved state.
    static let inputsKept = 5_000
    /// The minimum interval between two saved states, in real time.
    private static let spacing = Duration.milliseconds(500)
    /// The minimum interval between two saved states of a cluster with very many tasks.
    private static let hugeSpacing = Duration.seconds(1)

    /// A saved cluster state.
    ///
    /// It is a class, because accessing the first or last element of an array of structs would copy
    /// the state.
    private final class Entry: Sendable {
        let world: World
        /// The sequence number of the last command applied to this state.
        let sequence: UInt64
        let time: Duration

        init(world: World, sequence: UInt64, time: Duration) {
            self.world = world
            self.sequence = sequence
            self.time = time
        }
    }

    private var entries: [Entry] = []
    /// The commands after the oldest saved state, in order.
    private var inputs: [JournalInput] = []

    init(_ world: World, sequence: UInt64, at time: Duration) {
        entries = [Entry(world: world, sequence: sequence, time: time)]
    }

    var inputCount: Int { inputs.count }

    /// The earliest time that the cluster can be rewound to.
    var earliest: Moment { entries.first?.world.now ?? .zero }

    /// The cluster times of the saved states, in order.
    var moments: [Moment] { entries.map(\.world.now) }

    mutating func record(_ input: JournalInput) { inputs.append(input) }

    /// Returns whether it is time to save another state of a cluster with this many tasks.
    func isDue(at time: Duration, tasks: Int) -> Bool {
        let spacing = tasks > SnapshotRetention.hugeCount ? Self.hugeSpacing : Self.spacing
        return entries.last.map { time - $0.time >= spacing } ?? true
    }

    /// Saves the cluster's state, unless one was saved too recently.
    mutating func record(_ world: World, sequence: UInt64, at time: Duration) {
        guard isDue(at: time, tasks: world.store.taskCount) else { return }
        entries.append(Entry(world: world, sequence: sequence, time: time))
        boundInputs()
        SnapshotRetention.thin(&entries, to: Self.limit, moment: \.world.now, store: \.world.store)
    }

    /// Drops old commands, so that a cluster that receives commands all day uses bounded memory.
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

    /// Rebuilds the cluster's state at a given time, and returns it with the sequence number of its
    /// last command.
    ///
    /// Returns `nil` if the time is before the oldest saved state.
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

    /// Drops the history after the point that the cluster was rewound to.
    mutating func cut(at world: World, sequence: UInt64, time: Duration) {
        entries.removeAll { $0.world.now >= world.now || $0.sequence > sequence }
        inputs.removeAll { $0.sequence > sequence }
        entries.append(Entry(world: world, sequence: sequence, time: time))
    }
}
