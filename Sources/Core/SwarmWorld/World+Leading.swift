import Agents
import Allocation
import Basics
import Orchestration
import Scheduling
import SwarmModel
import SwarmStore

extension World {
    /// Starts a new leader's controllers from its own store, not from the old leader's.
    ///
    /// With `asSubstitute`, the leader continues a copy of a real cluster and skips the work that the
    /// real leader left undone. It does not retry abandoned tasks or evict tasks that an update has
    /// yet to move.
    ///
    /// - Source: LDR-1, RFT-4, DIS-3, NSN-3, ENF-1.
    mutating func takeOver(asSubstitute: Bool = false) {
        store.beginTransaction()
        let isFirst = !wasLed
        wasLed = true
        allocator = Allocator()
        allocator.restore(from: store)
        if !isFirst, !asSubstitute, rules >= .fifth {
            // swarmkit: manager/allocator/network.go, `allocateServices`.
            for service in store.services where service.endpoint?.virtualIPs.isEmpty == false {
                store.rewrite(service)
            }
        }
        if asSubstitute {
            scheduler.standIn(forLeaderOf: store)
        } else {
            scheduler.becomeLeader(store)
        }
        orchestrator.becomeLeader(&store, now: now, random: &random, isMirror: asSubstitute)
        agents.resumeDispatch()
        refreshSessions()
        if !isFirst { agents.leaderChanged(&store, now: now) }
        reviewRoles()
        refreshManagerStatus()
    }

    /// Switches to the new leader's state, from which its controllers restart.
    mutating func beginLead() {
        mustTakeOver = false
        for change in store.takeChanges() {
            agents.observe(change, now: now)
            observe(change)
        }
        adoptStoreOfLeader()
    }

    /// Replaces ``store`` with the state that the new leader has applied, which may be newer.
    private mutating func adoptStoreOfLeader() {
        guard let ticket = managers.agreed, ticket != shownTicket, let image = stores[ticket] else {
            return
        }
        let old = store
        stores[shownTicket] = old
        store = image
        store.now = now
        shownTicket = ticket
        // This state can show managers that have since left the group.
        shownManagers = store.nodes.filter { $0.manager != nil }.map(\.id)
        catchUp(from: old)
    }

    /// Sends the changes since `old` to the agents and the network topology, which do not restart
    /// with the leader.
    private mutating func catchUp(from old: Store) {
        let differences = store.differences(from: old)
        for node in differences.nodes where node.before != nil || node.after != nil {
            let change = StoreChange.node(before: node.before, after: node.after)
            agents.observe(change, now: now)
            observe(change)
        }
        for task in differences.tasks where task.before != nil || task.after != nil {
            agents.observe(.task(before: task.before, after: task.after), now: now)
        }
        if old.cluster != store.cluster {
            agents.observe(.cluster(before: old.cluster, after: store.cluster), now: now)
        }
    }

    /// Handles added and removed nodes and changes of the desired role.
    mutating func observe(_ change: StoreChange) {
        guard case .node(let before, let after) = change else { return }
        guard let after else {
            if let before { observeRemoval(of: before.id) }
            return
        }
        if before == nil {
            let zone = after.description.engineLabels[NewNode.zoneLabel]
            topology.place(after.id, in: zone ?? NewNode.standardZone)
            refreshSession(of: after.id)
        }
        observeRole(before, after)
    }

    private mutating func observeRemoval(of id: NodeID) {
        topology.forget(id)
        topologyEdition += 1
        outcasts.remove(id)
        // If the node is a manager, remove it from the Raft group (ROL-7).
        if managers.isVoter(id) { roleChanges.add(id, at: now) }
    }

    // MARK: Manager status

    /// Sets each manager node's `ManagerStatus`: whether it is the leader and whether it is
    /// reachable (OBJ-34).
    ///
    /// The status is not replicated. Each manager reports its own view, even without a leader.
    mutating func refreshManagerStatus() {
        let voters = managers.voters
        for id in shownManagers where !voters.contains(id) { store.show(nil, on: id) }
        shownManagers = voters
        for id in voters {
            guard let node = store.node(id) else { continue }
            let status = ManagerStatus(
                isLeader: managers.leader == id,
                reachability: managers.isReachable(id, topology) ? .reachable : .unreachable,
                address: "\(node.status.address):2377"
            )
            if node.manager != status { store.show(status, on: id) }
        }
    }
}
