import Basics
import ClusterSession
import Localization
import NodeAccess
package import NodeCalls
import Sending
import SwarmModel
import SwarmStore
import Synchronization

/// Removes exactly the items of a plan that the user has confirmed.
package struct ApplyPrune: Procedure, Hashable {
    package let plan: PrunePlan

    package init(_ plan: PrunePlan) { self.plan = plan }

    package var title: String? { plan.singleVolume.map { "volume rm \($0)" } ?? "prune" }

    package func run(in context: RunContext) async throws -> Outcome {
        let progress = context.progress
        let outcomes = Mutex<[NodeID: PruneOutcome]>([:])
        let total = plan.nodes.count
        if total > 0 { await HistoryRecorder.current?.addWork(in: context.session) }
        await NodeEngines.using(context.session) { engines in
            await engines.ask(.prune(plan), progress) { reply in
                guard case .pruned(let node, let outcome) = reply else { return }
                let count = outcomes.withLock { outcomes in
                    outcomes[node] = outcome
                    return outcomes.count
                }
                progress.show("pruned \(count) of \(total) nodes")
            }
        }
        try Task.checkCancellation()
        let all = outcomes.withLock { $0 }
        let store = await context.session.snapshot().store
        let failures = plan.nodes.flatMap { node in
            (all[node]?.failures ?? []).map { "\(store.node(node)?.displayName ?? ""): \($0)" }
        }
        failures.forEach(progress.warn)
        let freed = Amount.bytes(all.values.reduce(0) { $0 + $1.freed })
        progress.note("\(freed) freed on \(PruneResponse.text(of: total))")

        var outcome: Outcome = all.count == total && failures.isEmpty ? .done : .failed
        if let volume = plan.singleVolume {
            outcome.summary =
                failures.first.map { .failure(LocalizedText(named: $0)) }
                ?? .success("volume \(volume) removed: \(freed) freed")
        } else {
            let text: LocalizedText = "pruned: \(freed) freed on \(Amount.count(all.count, "node"))"
            outcome.summary = outcome.code == .done ? .success(text) : .warning(text)
        }
        return outcome
    }
}
