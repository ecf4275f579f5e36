import Basics
import RaftCore

/// A manager's disk with write latency, its pending writes and the work that waits for them.
///
/// Writes become durable in the order in which they started. A power loss discards the pending
/// writes, none of which has been acknowledged.
struct SlowDisk: Codable, Sendable {
    typealias Disk = ManagerGroup.Peer.Disk

    /// A pending write.
    struct Write: Codable, Sendable {
        /// When the write becomes durable.
        let end: Moment
        /// The disk contents after the write.
        let disk: Disk
        /// The Raft messages to send and entries to apply once the write is durable.
        let work: DiskWork
        /// The store state that the manager has applied once the write is durable.
        let ticket: ProposalID
    }

    /// The latency of new writes.
    var delay: Duration
    private(set) var writes: [Write] = []
    private var safe: Disk
    private var ticket: ProposalID?

    init(delay: Duration, holding disk: Disk) {
        self.delay = delay
        safe = disk
    }

    /// The disk contents after a power loss, or `nil` if no write would be lost.
    var survivor: Disk? { writes.isEmpty ? nil : safe }

    /// The store state that the manager would have after a power loss, or `nil` if no write would
    /// be lost.
    var safeTicket: ProposalID? { writes.isEmpty ? nil : ticket }

    /// Starts a write.
    ///
    /// - Parameters:
    ///   - disk: The disk contents after the write.
    ///   - work: The work that waits for the write.
    ///   - applied: The last applied proposal before the write.
    ///   - now: The current time.
    mutating func begin(
        _ disk: Disk,
        then work: DiskWork,
        after applied: ProposalID,
        now: Moment
    ) {
        if writes.isEmpty { ticket = applied }
        let write = Write(
            end: max(now + delay, writes.last?.end ?? now),
            disk: disk,
            work: work,
            ticket: work.applied ?? writes.last?.ticket ?? applied
        )
        writes.append(write)
    }

    /// Removes and returns the next write if it is durable by `now`.
    mutating func finish(now: Moment) -> Write? {
        guard let first = writes.first, first.end <= now else { return nil }
        writes.removeFirst()
        safe = first.disk
        ticket = first.ticket
        return first
    }

    /// Discards the pending writes because the machine has stopped.
    mutating func forget(keeping disk: Disk) {
        writes = []
        safe = disk
    }
}

/// The Raft messages to send and entries to apply once a disk write is durable.
struct DiskWork: Codable, Sendable {
    let messages: [ManagerGroup.Peer.Message]
    /// The last proposal to apply, and its log index.
    let applied: ProposalID?
    let appliedIndex: UInt64?

    init(_ ready: ManagerGroup.Peer.Ready) {
        messages = Array(ready.messages)
        applied = ready.committed.compactMap(\.payload).last ?? ready.snapshot?.state
        appliedIndex = ready.committed.last?.index ?? ready.snapshot?.position.index
    }
}

extension ManagerPeer {
    /// Whether all of the manager's writes are durable and their dependent work is done.
    var hasSynced: Bool { slowDisk?.writes.isEmpty ?? true }
}

extension ManagerGroup {
    /// Sets the write latency of a manager's disk.
    ///
    /// Zero removes it.
    mutating func slowDown(_ node: NodeID, _ delay: Duration) {
        guard let position = position(of: node) else { return }
        let manager = managers[position]
        if manager.slowDisk != nil {
            managers[position].slowDisk?.delay = delay
            if delay == .zero, manager.hasSynced { managers[position].slowDisk = nil }
        } else if delay > .zero {
            let disk = manager.peer.map { Peer.Disk(of: $0) } ?? manager.disk
            managers[position].slowDisk = SlowDisk(delay: delay, holding: disk)
        }
        hasSlowDisks = managers.contains { $0.slowDisk != nil } ? true : nil
    }

    /// Makes a manager's clock run fast or slow by `permille` thousandths.
    mutating func skewClock(_ node: NodeID, permille: Int) {
        guard let position = position(of: node) else { return }
        let second: Int64 = 1_000_000_000
        managers[position].ownSecond =
            permille == 0 ? nil : second * 1_000 / Int64(1_000 + permille)
    }

    /// When the next write becomes durable, or `nil` if no write is pending.
    var nextSync: Moment? {
        hasSlowDisks == true ? managers.compactMap { $0.slowDisk?.writes.first?.end }.min() : nil
    }

    /// Starts a peer's write and defers the work that depends on it.
    mutating func write(
        _ ready: Peer.Ready,
        of position: Int,
        _ topology: Topology,
        now: Moment
    ) {
        let work = DiskWork(ready)
        let manager = managers[position]
        guard let peer = manager.peer, ready.mustWrite || !manager.hasSynced else {
            return execute(work, of: position, topology, now: now)
        }
        managers[position].slowDisk?.begin(
            Peer.Disk(of: peer),
            then: work,
            after: manager.applied,
            now: now
        )
    }

    /// Runs the deferred work of the writes that are durable by `now`.
    ///
    /// - Returns: Whether any write finished.
    mutating func finishWrites(_ topology: Topology, now: Moment) -> Bool {
        var hasFinished = false
        for position in managers.indices {
            while let write = managers[position].slowDisk?.finish(now: now) {
                hasFinished = true
                execute(write.work, of: position, topology, now: now)
            }
            if let disk = managers[position].slowDisk, disk.delay == .zero, disk.writes.isEmpty {
                managers[position].slowDisk = nil
            }
        }
        if !managers.contains(where: { $0.slowDisk != nil }) { hasSlowDisks = nil }
        return hasFinished
    }

    private mutating func execute(
        _ work: DiskWork,
        of position: Int,
        _ topology: Topology,
        now: Moment
    ) {
        for message in work.messages { send(message, from: position, topology, now: now) }
        if let ticket = work.applied { managers[position].applied = ticket }
        if let index = work.appliedIndex { managers[position].appliedIndex = index }
    }
}
