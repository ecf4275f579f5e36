import Basics
package import ClusterSession
package import SwarmModel
import SwarmStore

extension MaintenancePlan {
    /// Names the deployment or the job that draining a node would disturb, unless the drain has begun.
    package func blocker(of node: Node, in snapshot: ClusterSnapshot) -> String? {
        let store = snapshot.store
        guard node.marker == nil, node.spec.availability != .drain,
            !store.services.contains(where: { StopInPlace.holds($0, on: node.id) })
        else { return nil }
        let tasks = store.tasks(on: node.id).filter { $0.isLive && $0.isDesired }
        let present = tasks.map(\.serviceID).uniqued().compactMap { store.service($0) }
        let stacks = present.compactMap(\.stack).uniqued().map(ClaimedResource.stack)
        let plan = ChangePlan(
            using: stacks,
            by: Requester(.maintenance, accepting: acceptances),
            in: snapshot
        )
        if let claim = plan.refusals.first?.claim { return claim.name }
        // A migration on any node needs the database of its stack.
        let dependents = servicesToStop(on: node.id, in: store).compactMap(\.stack)
            .flatMap { store.services(of: .stack($0)) }.filter {
                store.counts(of: $0.id).running > 0
            }
        let job = (present + dependents).first {
            Workload(of: $0, in: store, now: snapshot.now).exits
                && !acceptances.accepts(.job, service: $0.name, node: node.displayName)
        }
        return job.map { "the run of \($0.name)" }
    }
}
