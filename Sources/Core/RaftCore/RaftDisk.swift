extension RaftPeer {
    /// A peer's persistent state.
    ///
    /// This value can serve as a simulated disk, or be loaded from a real disk.
    ///
    /// The entries share memory with the peer's log.
    package struct Disk: Sendable {
        package private(set) var hardState = RaftHardState()
        private(set) var rawSnapshot: RawSnapshot?
        private(set) var log = EntryLog()

        /// Creates an empty disk.
        package init() {}

        init(hardState: RaftHardState, snapshot: RawSnapshot?, log: EntryLog) {
            self.hardState = hardState
            rawSnapshot = snapshot
            self.log = log
        }

        /// The latest snapshot, from which a restarted host restores its state.
        package var snapshot: Snapshot? { rawSnapshot.map(Snapshot.init(raw:)) }
        /// The position of the last log entry.
        package var lastPosition: RaftPosition { log.last }

        /// Creates a disk from a peer's current state, assuming that every ``RaftPeer/Ready`` was
        /// written immediately.
        ///
        /// A caller that writes immediately therefore does not need to maintain a disk while the
        /// peer is running.
        package init(of peer: RaftPeer) {
            self.init(
                hardState: peer.core.hardState,
                snapshot: peer.core.snapshot,
                log: peer.core.log
            )
        }

        /// Persists the snapshot, entries and hard state of a Ready.
        package mutating func write(_ ready: Ready) {
            if let snapshot = ready.raw.snapshot {
                rawSnapshot = snapshot
                log = EntryLog(after: snapshot.position)
            }
            if let first = ready.raw.entries.first { log.truncate(from: first.index) }
            for entry in ready.raw.entries { log.append(entry) }
            if let state = ready.raw.hardState { hardState = state }
        }

        /// Saves a snapshot that the peer created, and compacts the entries that it covers.
        package mutating func save(_ snapshot: Snapshot, keeping kept: Int = 500) {
            rawSnapshot = snapshot.raw
            let index = snapshot.raw.position.index
            let kept = UInt64(max(0, kept))
            if index > kept { log.compact(through: index - kept) }
        }
    }
}
