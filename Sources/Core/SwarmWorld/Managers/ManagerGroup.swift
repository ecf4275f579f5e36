package import Basics
import RaftCore
import SwarmModel

/// The managers as Raft peers: their membership, their leader and the messages between them.
///
/// The Raft log contains only a ``ProposalID`` for each write, which the ``World`` maps to the
/// resulting store. ``settle(_:now:)`` does all of the work, and returns when no more messages
/// arrive at the current moment.
///
/// While the managers are in sync and their links are reliable, heartbeats have no effect and are
/// not simulated. An idle swarm therefore has no deadline here.
///
/// - Source: RFT-1 to RFT-8, ROL-3, ROL-4, ROL-8.
package struct ManagerGroup: Codable, Sendable {
    typealias Peer = RaftPeer<ProposalID, ProposalID>

    /// A Raft leader that has applied all entries from earlier terms, and so can accept writes
    /// (RFT-4).
    struct Leadership: Hashable, Codable, Sendable {
        let node: NodeID
        let raftID: RaftID
        let term: UInt64
    }

    /// An event that the `World` must handle.
    enum Event: Hashable, Sendable {
        case elected
        /// The leader lost its leadership.
        ///
        /// It may still be running.
        case lost(by: NodeID, isRunning: Bool)
        /// The set of voters changed.
        case membershipChanged
    }

    /// SwarmKit does not use pre-vote, so a returning manager can depose the leader.
    private var configuration: RaftConfiguration {
        RaftConfiguration(usesPreVote: false)
    }

    /// Whether any manager has a slow disk.
    ///
    /// `nil` means that none has.
    var hasSlowDisks: Bool?
    /// The number of entries after which a log is compacted.
    ///
    /// A single manager keeps far fewer.
    ///
    /// SwarmKit uses 10,000 (RFT-1), but its entries carry data. These entries are only IDs.
    private static let snapshotInterval: UInt64 = 1_000
    private static let keptEntries = 500

    /// The managers, in join order.
    var managers: [ManagerPeer] = []
    var courier: RaftTransport
    private(set) var leadership: Leadership?
    /// The term of the most recent leader, or `nil` before the first election.
    var newestTerm: UInt64?
    /// When the swarm lost its leader, or `nil` while it has a leader.
    package private(set) var leaderlessSince: Moment?
    /// The membership as of the latest change that any peer knows to be committed.
    private(set) var membership = RaftMembership()
    private var membershipIndex: UInt64 = 0
    private var random: SeededGenerator
    private var ticketCount: ProposalID = 0
    /// Whether heartbeats currently have no effect and are skipped.
    private var isAsleep = false

    init(seed: UInt64) {
        random = SeededGenerator(seed: seed ^ 0x7C15_9E37_11EB_BF58)
        courier = RaftTransport(random: random.split())
    }

    // MARK: Queries

    var isEmpty: Bool { managers.isEmpty }

    /// The voters, in join order.
    package var voters: [NodeID] { managers.filter { isMember($0) }.map(\.node) }

    /// Whether commits can take time, because there are several voters or a slow disk.
    var isShared: Bool { membership.voters.count > 1 || hasSlowDisks == true }

    /// The leader, which may have lost its quorum without having noticed yet.
    package var leader: NodeID? { leadership?.node }

    /// The highest term that any manager knows.
    package var term: UInt64 {
        managers.map { $0.peer?.term ?? $0.disk.hardState.term }.max() ?? 0
    }

    /// Whether a node is in the Raft member list.
    package func isVoter(_ node: NodeID) -> Bool { manager(node).map { isMember($0) } ?? false }

    /// Whether the node's manager is running, even if it is unreachable.
    package func isUp(_ node: NodeID) -> Bool { manager(node)?.isRunning ?? false }

    package func isLocked(_ node: NodeID) -> Bool { manager(node)?.isLocked ?? false }

    func manager(_ node: NodeID) -> ManagerPeer? { position(of: node).map { managers[$0] } }

    func position(of node: NodeID) -> Int? { managers.firstIndex { $0.node == node } }

    func position(of id: RaftID) -> Int? { managers.firstIndex { $0.raftID == id } }

    func isMember(_ manager: ManagerPeer) -> Bool { membership.isVoter(manager.raftID) }

    /// Whether the leader can reach a manager.
    ///
    /// Without a leader, whether the manager is running.
    package func isReachable(_ node: NodeID, _ topology: Topology) -> Bool {
        guard isUp(node) else { return false }
        guard let leader else { return true }
        return node == leader || topology.quality(between: leader, and: node).carriesRaft
    }

    /// Whether `node` can be removed from the voters without losing the quorum.
    ///
    /// - Source: ROL-3.
    package func canRemove(_ node: NodeID, _ topology: Topology) -> Bool {
        let voters = voters
        let reachable = voters.count { $0 != node && isReachable($0, topology) }
        return reachable >= (voters.count - 1) / 2 + 1
    }

    /// The ID of the last write that the leader applied, or `nil` if there is no leader.
    var agreed: ProposalID? {
        leadership.flatMap { position(of: $0.raftID) }.map { managers[$0].applied }
    }

    /// Whether the leader is transferring leadership, during which it accepts no proposals.
    var isHandingOver: Bool {
        leadership.flatMap { position(of: $0.raftID) }
            .map { managers[$0].peer?.transferee != nil } ?? false
    }

    /// The next moment at which ``timePassed(_:now:)`` has work to do.
    package var nextDeadline: Moment? {
        var earliest = isAsleep ? nil : managers.compactMap(\.nextTick).min()
        for moment in [courier.nextDeadline, nextSync] {
            if let moment { earliest = earliest.map { min($0, moment) } ?? moment }
        }
        return earliest
    }

    // MARK: Proposing

    /// Makes the leader propose a new state of the store.
    ///
    /// - Returns: The proposal's ID, or `nil` if no leader accepts proposals right now.
    mutating func propose(now: Moment) -> ProposalID? {
        followClocks(to: now)
        guard let leadership, let position = position(of: leadership.raftID) else { return nil }
        ticketCount += 1
        guard (try? managers[position].peer?.propose(ticketCount)) != nil else { return nil }
        return ticketCount
    }

    // MARK: Running

    /// Delivers the messages and runs the ticks that are due.
    mutating func timePassed(_ topology: Topology, now: Moment) -> [Event] {
        followClocks(to: now)
        return settle(topology, now: now)
    }

    /// Advances every peer's clock to `now`.
    ///
    /// Call this before using a peer.
    private mutating func followClocks(to now: Moment) {
        for position in managers.indices {
            managers[position].followClock(to: now, isAsleep: isAsleep)
        }
    }

    /// Processes the peers' pending work until none is left at this moment.
    mutating func settle(_ topology: Topology, now: Moment) -> [Event] {
        followClocks(to: now)
        var isBusy = true
        while isBusy {
            isBusy = hasSlowDisks == true && finishWrites(topology, now: now)
            while let message = courier.takeArrived(now: now) { deliver(message) }
            for position in managers.indices where managers[position].peer?.hasReady == true {
                takeReady(of: position, topology, now: now)
                isBusy = true
            }
        }
        var events: [Event] = []
        if noteMembership() { events.append(.membershipChanged) }
        events += noteLeader(now: now)
        noteReachability(topology, now: now)
        compact()
        isAsleep = canSleep(topology)
        return events
    }

    private mutating func deliver(_ message: RaftTransport.Message) {
        guard let receiver = position(of: message.to), managers[receiver].isRunning else {
            return noteLoss(of: message)
        }
        managers[receiver].peer?.step(message)
    }

    private mutating func noteLoss(of message: RaftTransport.Message) {
        guard let sender = position(of: message.from) else { return }
        managers[sender].peer?.reportUnreachable(message.to)
        if message.kind == .installSnapshot {
            managers[sender].peer?.reportSnapshot(to: message.to, isDelivered: false)
        }
    }

    /// Sends a peer's messages and applies its entries.
    ///
    /// Writes are already durable unless the disk is slow.
    private mutating func takeReady(of position: Int, _ topology: Topology, now: Moment) {
        guard let ready = managers[position].peer?.takeReady() else { return }
        if managers[position].slowDisk != nil {
            return write(ready, of: position, topology, now: now)
        }
        for message in ready.messages { send(message, from: position, topology, now: now) }
        if let snapshot = ready.snapshot {
            managers[position].applied = snapshot.state
            managers[position].appliedIndex = snapshot.position.index
        }
        for entry in ready.committed {
            if let ticket = entry.payload { managers[position].applied = ticket }
            managers[position].appliedIndex = entry.index
        }
    }

    mutating func send(
        _ message: RaftTransport.Message,
        from position: Int,
        _ topology: Topology,
        now: Moment
    ) {
        guard let receiver = self.position(of: message.to) else { return }
        let quality = topology.quality(
            between: managers[position].node,
            and: managers[receiver].node
        )
        if !courier.send(message, over: quality, now: now) { noteLoss(of: message) }
    }

    // MARK: Results

    /// - Returns: Whether the membership changed.
    private mutating func noteMembership() -> Bool {
        let before = membership
        for manager in managers {
            guard let peer = manager.peer, peer.commitIndex >= membershipIndex,
                manager.hasSynced
            else { continue }
            membershipIndex = peer.commitIndex
            membership = peer.membership
        }
        guard membership != before else { return false }
        // A removed manager becomes a worker and loses its Raft state (ROL-6).
        let membership = membership
        managers.removeAll { membership.isRemoved($0.raftID) }
        return true
    }

    private mutating func noteLeader(now: Moment) -> [Event] {
        for position in managers.indices {
            guard let peer = managers[position].peer else { continue }
            if peer.leader != nil {
                managers[position].leaderlessSince = nil
            } else if managers[position].leaderlessSince == nil {
                managers[position].leaderlessSince = now
            }
        }
        let leaders = managers.compactMap { manager -> Leadership? in
            // A partitioned leader can keep leading in an outdated term for a while.
            guard let peer = manager.peer, peer.isEstablished, peer.term >= newestTerm ?? 0
            else { return nil }
            let lead = Leadership(node: manager.node, raftID: manager.raftID, term: peer.term)
            // A new leader must first apply all earlier entries (RFT-4).
            return manager.hasSynced || lead == leadership ? lead : nil
        }
        let newest = leaders.max { $0.term < $1.term }
        guard newest != leadership else { return [] }
        var events: [Event] = []
        if let old = leadership { events.append(.lost(by: old.node, isRunning: isUp(old.node))) }
        leadership = newest
        newestTerm = newest?.term ?? newestTerm
        leaderlessSince = newest == nil ? (leaderlessSince ?? now) : nil
        if newest != nil { events.append(.elected) }
        return events
    }

    private mutating func noteReachability(_ topology: Topology, now: Moment) {
        for position in managers.indices {
            if !isReachable(managers[position].node, topology) {
                managers[position].reachableSince = nil
            } else if managers[position].reachableSince == nil {
                managers[position].reachableSince = now
            }
        }
    }

    private mutating func compact() {
        let isSole = membership.voters.count == 1
        for position in managers.indices {
            guard let peer = managers[position].peer, managers[position].hasSynced
            else { continue }
            let covered = peer.snapshot?.position.index ?? 0
            let limit = isSole ? 64 : Self.snapshotInterval
            guard peer.appliedIndex - covered >= limit else { continue }
            let kept = isSole ? 0 : Self.keptEntries
            let state = managers[position].applied
            _ = managers[position].peer?.compact(state, keeping: kept)
        }
    }

    /// Whether heartbeats would have no effect: all running managers follow one leader, have its
    /// whole log, and use links that cannot delay or lose messages.
    private func canSleep(_ topology: Topology) -> Bool {
        guard courier.isEmpty, let leadership,
            let leader = managers.first(where: { $0.raftID == leadership.raftID })?.peer,
            leader.transferee == nil, !leader.hasPendingMembershipChange
        else { return false }
        let running = managers.filter(\.isRunning)
        guard running.count >= membership.quorum else { return false }
        return running.allSatisfy { manager in
            guard let peer = manager.peer, isMember(manager), manager.hasSynced
            else { return false }
            return manager.raftID == leadership.raftID
                || (peer.leader == leadership.raftID && peer.term == leader.term
                    && peer.lastPosition == leader.lastPosition
                    && peer.commitIndex == leader.commitIndex
                    && peer.commitIndex == leader.lastPosition.index
                    && topology.quality(between: manager.node, and: leadership.node).isSteady)
        }
    }
}

extension ManagerGroup {
    /// Adds a manager to the list.
    ///
    /// It becomes a voter once the membership change is committed.
    mutating func append(_ manager: ManagerPeer) { managers.append(manager) }

    /// Returns a Raft ID that has never been used (ROL-8).
    mutating func nextRaftID() -> RaftID {
        while true {
            let id = RaftID(random.next() >> 1 | 1)
            if !membership.isRemoved(id), !managers.contains(where: { $0.raftID == id }) {
                return id
            }
        }
    }

    mutating func newPeer(_ id: RaftID, voters: [RaftID]) -> Peer {
        Peer(id: id, voters: voters, configuration: configuration, random: random.split())
    }

    mutating func restartedPeer(_ manager: ManagerPeer, isForcedNewGroup: Bool = false) -> Peer {
        Peer(
            id: manager.raftID,
            restoring: manager.disk,
            isForcedNewGroup: isForcedNewGroup,
            configuration: configuration,
            random: random.split()
        )
    }

    /// Adopts the single-member configuration of a forced new cluster (RFT-7).
    mutating func adoptMembership(ofForced peer: Peer) {
        membership = peer.membership
        membershipIndex = peer.commitIndex
    }
}
