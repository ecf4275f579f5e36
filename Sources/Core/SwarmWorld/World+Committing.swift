package import Basics
import Orchestration
import SwarmModel
package import SwarmStore

/// Changes that the leader has proposed.
///
/// They are invisible until they are committed.
///
/// - Source: STO-4, STO-6.
struct Proposal: Codable, Sendable {
    /// A waiting client and the response that it gets after the commit.
    struct Client: Codable, Sendable {
        let id: RequestID
        let outcome: CommandOutcome
    }

    let ticket: ProposalID
    var store: Store
    let changes: [StoreChange]
    let client: Client?
}

extension World {
    /// Whether there is a leader that can write, with no proposal in flight.
    ///
    /// There is only one writer at a time (STO-4).
    package var canWrite: Bool {
        managers.leadership != nil && draft == nil && !managers.isHandingOver && !mustTakeOver
    }

    /// The store to revert to while a proposal is pending, or `nil` if commits are immediate.
    var baseForWriting: Store? { managers.isShared ? store : nil }

    /// Proposes the changes since `base`, and waits for a majority if necessary.
    ///
    /// - Parameters:
    ///   - base: The store before the changes, or `nil` for a single manager, which commits
    ///     immediately.
    ///   - client: The client to respond to after the commit.
    mutating func commit(over base: Store?, for client: Proposal.Client? = nil) {
        guard let ticket = managers.propose(now: now) else {
            // Leadership is being transferred. The next leader redoes the work.
            if let base { store = base }
            if let client { respond(client.id, .failure(.lostLeader)) }
            return
        }
        guard let base else {
            shownTicket = ticket
            follow(managers.settle(topology, now: now))
            if let client { respond(client.id, .success(client.outcome)) }
            return
        }
        let changes = store.takeChanges()
        draft = Proposal(ticket: ticket, store: store, changes: changes, client: client)
        store = base
        follow(managers.settle(topology, now: now))
    }

    /// Updates the cluster after Raft commits a write, the leader changes or the set of managers
    /// changes.
    ///
    /// This method writes nothing. A new leader's work waits for ``settle()``.
    mutating func follow(_ events: [ManagerGroup.Event]) {
        if let draft, managers.agreed == draft.ticket { land(draft) }
        for event in events {
            edition += 1
            switch event {
            case .lost(let node, let isRunning): loseLead(of: node, isRunning: isRunning)
            case .elected: mustTakeOver = true
            case .membershipChanged: refreshSessions()
            }
        }
        pruneStores()
        if !events.isEmpty { refreshManagerStatus() }
    }

    /// Makes a proposal visible after a majority has stored it.
    private mutating func land(_ landed: Proposal) {
        draft = nil
        stores[shownTicket] = store
        store = landed.store
        store.resume(landed.changes)
        store.now = now
        shownTicket = landed.ticket
        refreshManagerStatus()
        if let client = landed.client { respond(client.id, .success(client.outcome)) }
    }

    private mutating func loseLead(of node: NodeID, isRunning: Bool) {
        mustTakeOver = false
        orchestrator.loseLeadership()
        if let lost = draft {
            draft = nil
            // The next leader may still commit the proposal.
            stores[lost.ticket] = lost.store
            if let client = lost.client { respond(client.id, .failure(.lostLeader)) }
        }
        // A crashed leader sends no errors, so its requests stay blocked and go to the next leader.
        if isRunning { failWaitingOfLostLeader() }
    }

    /// Discards the earlier and proposed states of the store that no manager has applied or may
    /// still apply.
    private mutating func pruneStores() {
        guard !stores.isEmpty else { return }
        var needed: Set<ProposalID> = []
        for manager in managers.managers {
            needed.insert(manager.applied)
            needed.formUnion(manager.tickets)
        }
        for ticket in stores.keys where ticket == shownTicket || !needed.contains(ticket) {
            stores[ticket] = nil
        }
    }

    /// Returns a manager's view of the swarm, or `nil` if the node has no manager or is catching
    /// up.
    ///
    /// A partitioned manager still has its last known state (RFT-20).
    package func store(seenBy node: NodeID) -> Store? {
        guard let manager = managers.manager(node) else { return nil }
        return manager.applied == shownTicket ? store : stores[manager.applied]
    }
}

extension EngineError {
    static let lostLeader = EngineError.rpc(
        .unknown,
        "raft: failed to process the request: node lost leader status"
    )
}
