import Basics
import SwarmModel
import SwarmWorld

/// A cluster's state, restored to the time of its journal's last write.
struct Recovery: Sendable {
    let identity: ClusterIdentity
    let world: World
    /// The sequence number of the last command applied.
    let sequence: UInt64
    /// The sequence number of the last command included in the newest snapshot.
    let snapshotSequence: UInt64
    /// The problems found during recovery, shown to the user.
    let notes: [String]
    let isNew: Bool

    /// Creates a cluster and initializes its journal.
    init(beginning journal: Journal, _ configuration: HostConfiguration, epoch: WallTime)
        throws(HostingError)
    {
        identity = ClusterIdentity(
            name: configuration.name,
            seed: configuration.seed,
            epoch: epoch
        )
        let empty = World(
            seed: identity.seed,
            catalog: configuration.catalog,
            name: identity.name,
            epoch: epoch,
            preloadsImages: configuration.preloadsImages,
            links: configuration.links,
            replicas: configuration.replicas
        )
        (sequence, snapshotSequence, notes, isNew) = (0, 0, [], true)
        world = configuration.copy?.world ?? empty
        // The journal of a copy is never read, so its first state need not be encoded.
        try journal.begin(identity, first: try empty.packed(after: 0, path: journal.path))
    }

    /// Loads the newest readable snapshot and replays the later commands, up to the last saved
    /// cluster time.
    ///
    /// The same journal always produces the same state, byte for byte.
    init(from journal: Journal, _ identity: ClusterIdentity) throws(HostingError) {
        var notes: [String] = []
        let (snapshot, saved) = try Self.newest(in: journal, &notes)
        var world = saved
        var sequence = snapshot.sequence
        // Ignore a switch of simulation rules that predates the snapshot. The snapshot includes it,
        // unless an older skep has run the cluster since.
        let change = try journal.ruleChange().flatMap { $0.comes(after: snapshot) ? $0 : nil }
        var damage: String?
        do throws(HostingError) {
            try journal.replay(after: snapshot.sequence) { input in
                if let change, change.sequence < input.sequence { change.apply(to: &world) }
                _ = world.apply(input.request, at: input.moment)
                sequence = input.sequence
            }
        } catch .damaged(_, let detail) {
            damage = detail
        }
        change?.apply(to: &world)
        _ = world.apply(.timePassed, at: try journal.clockMark())
        if let damage {
            let saved = try world.packed(after: sequence, path: journal.path)
            notes.append(try journal.proceed(from: saved, despite: damage))
        }
        Self.renewRules(of: &world, after: sequence, in: journal)
        self.identity = identity
        self.world = world
        self.sequence = sequence
        snapshotSequence = snapshot.sequence
        self.notes = notes
        isNew = false
    }

    /// Switches a cluster that was saved by an older skep to the current simulation rules.
    ///
    /// If the change cannot be recorded, the cluster keeps its old rules.
    private static func renewRules(
        of world: inout World,
        after sequence: UInt64,
        in journal: Journal
    ) {
        guard world.rules < .newest else { return }
        let change = RuleChange(to: .newest, after: sequence, at: world.now)
        if (try? journal.record(change)) != nil { change.apply(to: &world) }
    }

    private static func newest(
        in journal: Journal,
        _ notes: inout [String]
    ) throws(HostingError) -> (JournalSnapshot, World) {
        var isOneWhole = false
        for number in try journal.snapshotNumbers() {
            do {
                let snapshot = try journal.snapshot(number)
                isOneWhole = true
                return (snapshot, try BinaryCoder.decode(World.self, from: snapshot.payload))
            } catch {
                notes.append("a snapshot could not be read and an older one was used: \(error)")
            }
        }
        if isOneWhole { throw .otherVersion(path: journal.path) }
        throw .damaged(path: journal.path, detail: "it has no readable snapshot")
    }
}

extension World {
    /// Encodes the cluster's state as a journal snapshot.
    func packed(after sequence: UInt64, path: String) throws(HostingError) -> JournalSnapshot {
        do {
            return JournalSnapshot(
                sequence: sequence,
                moment: now,
                payload: try BinaryCoder.encode(self)
            )
        } catch {
            throw .storage(path: path, reason: "the cluster cannot be saved: \(error)")
        }
    }
}
