import Agents
import Basics
import SwarmModel
import SwarmWorld

/// Decides when to write snapshots and the cluster's current time to the journal.
struct JournalCheckpointer {
    // A snapshot is taken after `inputsBetweenSnapshots` commands or `timeBetweenSnapshots` of
    // cluster time with activity, but at most once per `restBetweenSnapshots` of real time.
    private static let inputsBetweenSnapshots: UInt64 = 500
    private static let timeBetweenSnapshots = Duration.seconds(600)
    private static let restBetweenSnapshots = Duration.seconds(30)
    /// How often the cluster's time is saved while the cluster is active, in real time.
    private static let timeBetweenMarks = Duration.seconds(5)
    /// How often the disk is checked, and failed writes are retried, in real time.
    private static let timeBetweenChecks = Duration.seconds(1)

    let journal: Journal
    /// The sequence number of the last command in the journal.
    private var writtenSequence: UInt64
    private var savedSequence: UInt64
    private var savedMoment: Moment
    private var saveTime: Duration
    private var markTime: Duration
    /// Whether the cluster has changed since the last snapshot.
    private var hasChanges = false
    private var saving: Task<Void, Never>?
    private var hasLaidOutLog = false
    /// The reports of real replicas that took effect but are not in the journal yet, oldest first.
    private var backlog: [JournalInput] = []
    private var checkTime: Duration?
    /// Why the state directory cannot be written, or `nil` if it can.
    private(set) var failure: HostingError?

    init(_ opened: Opened, at time: Duration) {
        journal = opened.journal
        writtenSequence = opened.recovery.sequence
        savedSequence = opened.recovery.snapshotSequence
        savedMoment = opened.recovery.world.now
        saveTime = time
        markTime = time
    }

    /// Appends an accepted command to the journal and returns when it is durable.
    ///
    /// A runtime's report describes something that has already happened, so it cannot be rejected.
    /// If it cannot be written, it is kept until the disk recovers. After a crash, the runtime
    /// repeats it.
    mutating func append(_ input: JournalInput, payload: String?) throws(EngineError) {
        if !hasLaidOutLog {
            hasLaidOutLog = true
            journal.layOutLog()
        }
        do {
            try writeBacklog()
            try journal.append(input, payload: payload)
            writtenSequence = input.sequence
        } catch {
            failure = error
            switch input.command {
            case .reportReplica, .reportRuntime: backlog.append(input)
            default:
                throw EngineError(status: 500, message: "the command was not accepted: \(error)")
            }
        }
        hasChanges = true
    }

    private mutating func writeBacklog() throws(HostingError) {
        while let input = backlog.first {
            try journal.append(input)
            writtenSequence = input.sequence
            backlog.removeFirst()
        }
    }

    /// Saves the cluster's time, after the reports that precede it.
    private mutating func mark(_ moment: Moment) -> HostingError? {
        do {
            try writeBacklog()
            try journal.mark(moment, after: writtenSequence)
            return nil
        } catch {
            return error
        }
    }

    /// When the failed writes are next retried, or `nil` if no write has failed.
    var retryTime: Duration? {
        failure == nil ? nil : checkTime.map { $0 + Self.timeBetweenChecks } ?? .zero
    }

    /// Updates ``failure``, and retries the writes that failed.
    ///
    /// A full disk counts as a failure even while the preallocated log still has room, because
    /// replicas and engines write their files to the same disk.
    ///
    /// - Parameters:
    ///   - moment: the cluster's time.
    ///   - time: the host's time.
    ///   - isUrgent: whether to check even if the last check was recent.
    mutating func checkDisk(at moment: Moment, _ time: Duration, isUrgent: Bool) {
        if let checkTime, !isUrgent, time - checkTime < Self.timeBetweenChecks { return }
        checkTime = time
        if failure != nil { failure = mark(moment) }
        if journal.isOnDisk, SystemFiles.isDiskFull(journal.path) {
            failure = .diskFull(path: journal.path)
        }
    }

    /// Periodically saves the cluster's time after the simulation has advanced without a command.
    ///
    /// - Parameters:
    ///   - moment: the cluster's time after the changes.
    ///   - time: the host's time.
    ///   - mustMark: whether the change is visible to a caller and must therefore be durable.
    mutating func timePassed(to moment: Moment, at time: Duration, mustMark: Bool) {
        hasChanges = true
        guard mustMark || time - markTime >= Self.timeBetweenMarks else { return }
        markTime = time
        // If the checkpoint fails, a kill loses a few seconds of cluster time. The events in those
        // seconds then happen again.
        failure = mark(moment) ?? failure
    }

    /// - Parameters:
    ///   - moment: the cluster's time.
    ///   - sequence: the sequence number of the last command applied.
    ///   - time: the host's time.
    /// - Returns: `true` if enough has happened and enough time has passed since the last snapshot.
    func isSnapshotDue(of moment: Moment, sequence: UInt64, at time: Duration) -> Bool {
        guard hasChanges, saving == nil, failure == nil,
            time - saveTime >= Self.restBetweenSnapshots
        else { return false }
        return sequence - savedSequence >= Self.inputsBetweenSnapshots
            || moment - savedMoment >= Self.timeBetweenSnapshots
    }

    /// Saves a snapshot of the cluster's state in the background.
    mutating func save(
        _ world: World,
        sequence: UInt64,
        at time: Duration,
        whenDone: @escaping @Sendable () async -> Void
    ) {
        savedSequence = sequence
        savedMoment = world.now
        saveTime = time
        hasChanges = false
        let journal = journal
        saving = Task {
            await Self.save(world, sequence: sequence, in: journal)
            await whenDone()
        }
    }

    var isSaving: Bool { saving != nil }

    /// Waits until no snapshot is being written.
    func settle() async { await saving?.value }

    /// Rewinds the journal to an earlier cluster state.
    ///
    /// Returns the path where the later history is saved.
    mutating func branch(
        to world: World,
        sequence: UInt64,
        at time: Duration
    ) throws(HostingError) -> String? {
        try writeBacklog()
        let kept = try journal.branch(at: try world.packed(after: sequence, path: journal.path))
        writtenSequence = sequence
        savedSequence = sequence
        savedMoment = world.now
        saveTime = time
        markTime = time
        hasChanges = false
        return kept
    }

    /// Records that the snapshot in progress has finished.
    mutating func saved() { saving = nil }

    /// Encodes and writes a snapshot in the background.
    ///
    /// A failed write is harmless, because the older snapshots and the later inputs remain.
    @concurrent
    private static func save(_ world: World, sequence: UInt64, in journal: Journal) async {
        guard let snapshot = try? world.packed(after: sequence, path: journal.path)
        else { return }
        try? journal.save(snapshot)
    }

    /// Saves the cluster's final state and closes the journal.
    func close(_ world: World, sequence: UInt64) async {
        await saving?.value
        var keeper = self
        // A snapshot or a time that is ahead of the journal's commands would look like damage.
        guard (try? keeper.writeBacklog()) != nil else { return journal.close() }
        if hasChanges || sequence != savedSequence {
            await Self.save(world, sequence: sequence, in: journal)
        }
        try? journal.mark(world.now, after: sequence)
        journal.close()
    }
}

/// An open journal and the cluster state recovered from it.
struct Opened {
    let journal: Journal
    let keyLocation: KeyLocation
    let recovery: Recovery

    init(_ configuration: HostConfiguration, epoch: WallTime) throws(HostingError) {
        switch configuration.storage {
        case .directory(let directory):
            journal = try Journal(in: directory)
            keyLocation = KeyLocation(path: directory.keyPath)
        case .memory:
            journal = try Journal()
            keyLocation = KeyLocation(path: nil)
        }
        if let identity = try journal.identity() {
            recovery = try Recovery(from: journal, identity)
            let isReal = recovery.world.agents.replicas == .runtime
            if isReal != (configuration.replicas == .runtime) {
                journal.close()
                throw HostingError.otherReplicas(path: journal.path, isReal: isReal)
            }
        } else {
            recovery = try Recovery(
                beginning: journal,
                configuration,
                epoch: configuration.copy?.epoch ?? epoch
            )
        }
    }
}
