import Basics
import ClusterSession
import NodeAccess
import NodeCalls
import SwarmModel
import SwarmStore
import Synchronization

/// Finds the unused data on the nodes, and changes nothing.
package struct PlanPrune: Procedure, Hashable {
    private let volumes: [String]

    package init(volumes: [String]) { self.volumes = volumes }

    package func run(in context: RunContext) async throws -> Outcome {
        context.progress.console?.channel.report(.prunePlan(try await plan(in: context).plan))
        return .done
    }

    /// Loads the disk usage of one node, or else of all ready nodes.
    ///
    /// - Returns: the plan, and the nodes that failed to respond, with their errors.
    /// - Throws: `CancellationError` if the task is canceled.
    func plan(
        on chosen: NodeID? = nil,
        in context: RunContext
    ) async throws -> (plan: PrunePlan, silent: [(node: String, reason: String)]) {
        let (session, progress) = (context.session, context.progress)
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
        await engines.ask(.list(query), progress) { reply in
            guard case .diskUsage(let node, let result) = reply else { return }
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
}
