import Basics
import ClusterSession
import Localization
import NodeAccess
import NodeCalls
import SwarmModel
import SwarmStore
import Synchronization

/// Finds and removes unused data on the nodes.
struct PruneRunner: Sendable {
    let session: any ClusterSession
    let progress: any FrontEnd

    /// Loads the disk usage of one node, or else of all ready nodes.
    ///
    /// - Returns: the plan, and the nodes that failed to respond, with their errors.
    /// - Throws: `CancellationError` if the task is canceled.
    func plan(
        volumes: [String],
        on chosen: NodeID? = nil
    ) async throws -> (plan: PrunePlan, silent: [(node: String, reason: String)]) {
        let store = await session.snapshot().store
        let nodes =
            chosen.map { [$0] } ?? store.nodes.filter { $0.status.state == .ready }.map(\.id)
        let reported = Mutex<[NodeID: Result<NodeDiskUsage, EngineError>]>([:])
        let query = StorageQuery(
            nodes: nodes,
            measuresVolumes: !volumes.isEmpty,
            runsCommands: await session.writeGate.rejection == nil
        )
        let engines = NodeEngines.ofUser(session)
        await engines.ask(.storage(.list(query))) { [progress] reply in
            guard case .storage(.diskUsage(let node, let result)) = reply else { return }
            let count = reported.withLock { reported in
                reported[node] = result
                return reported.count
            }
            progress.show("loaded the disk usage of \(count) of \(nodes.count) nodes")
        }
        let scarce = reported.withLock { $0 }.filter { (try? $1.get())?.disk?.isScarce == true }
        _ = await engines.measureDisks(of: Array(scarce.keys), within: .seconds(10)) { node, disk in
            reported.withLock { reported in
                guard var usage = try? reported[node]?.get() else { return }
                usage.add(disk.logs ?? [])
                reported[node] = .success(usage)
            }
        }
        await engines.close()
        try Task.checkCancellation()
        let responses = reported.withLock { $0 }
        // Take a new snapshot, because the responses can include tasks that started in the
        // meantime.
        let present = await session.snapshot().store
        let plan = PrunePlan(
            responses.compactMapValues { try? $0.get() },
            volumes: volumes,
            in: present
        )
        let silent = nodes.compactMap { node -> (node: String, reason: String)? in
            guard case .failure(let error)? = responses[node] else { return nil }
            return (store.node(node)?.displayName ?? "", error.message)
        }
        return (plan, silent)
    }

    /// - Returns: whether every item was removed.
    /// - Throws: `CancellationError` if the task is canceled.
    func execute(_ plan: PrunePlan, in store: Store) async throws -> Bool {
        let outcomes = Mutex<[NodeID: PruneOutcome]>([:])
        let engines = NodeEngines.ofUser(session)
        let total = plan.nodes.count
        await engines.ask(.storage(.prune(plan))) { [progress] reply in
            guard case .storage(.pruned(let node, let outcome)) = reply else { return }
            let count = outcomes.withLock { outcomes in
                outcomes[node] = outcome
                return outcomes.count
            }
            progress.show("pruned \(count) of \(total) nodes")
        }
        await engines.close()
        try Task.checkCancellation()
        let all = outcomes.withLock { $0 }
        for node in plan.nodes {
            let name = store.node(node)?.displayName ?? ""
            for failure in all[node]?.failures ?? [] { progress.warn("\(name): \(failure)") }
        }
        let freed = all.values.reduce(0) { $0 + $1.freed }
        progress.note(
            "\(Amount.bytes(freed)) freed on \(PruneResponse.text(of: total))"
        )
        return all.count == total && all.values.allSatisfy { $0.failures.isEmpty }
    }
}
