import ClusterSession
import Operations
import SwarmModel
import SwarmStore

/// Another skep's operation, whose result only the cluster shows once its claim is gone.
struct WatchedOperation {
    let claim: Claim
    /// The first and the last state of the cluster in which the operation was seen.
    let first: Store
    var last: Store

    /// The services whose updates can outlast the operation.
    func services(in store: Store) -> [Service] {
        switch claim.kind {
        case .deployment: store.services(of: .stack(claim.subject)).filter { $0.spec.canary == nil }
        case .volumeMove: [claim.service.flatMap { store.service($0) }].compactMap(\.self)
        default: []
        }
    }

    /// Returns why the operation has not reached its goal, if it has not.
    func failure(in snapshot: ClusterSnapshot) -> String? {
        let store = snapshot.store
        let before = claim.service.flatMap { first.service($0) }
        let after = claim.service.flatMap { store.service($0) }
        let canceled = "\(claim.name) has failed or was canceled"
        let undone = "\(claim.name) has ended without its release"
        switch claim.kind {
        case .drain: return store.node(claim.nodes[0])?.spec.availability == .drain ? nil : canceled
        case .rebalance:
            return last.node(claim.nodes[0])?.marker?.isCanceling == true ? canceled : nil
        case .maintenance:
            let steps = MaintenanceRecord(in: last)?.plan.stops.map(\.step) ?? []
            return steps.contains { [.waiting, .draining].contains($0) } ? canceled : nil
        case .volumeMove:
            guard let after, let destination = before?.spec.marker?.destination else { return nil }
            let homes = DataLocation(of: after, in: store, now: snapshot.now).nodes
            return homes?.contains(destination) == false ? canceled : nil
        case .deployment:
            let entry = StackLog(of: claim.subject, in: store, now: snapshot.now).entries.last
            let wasUndo = DeploymentRecord(of: claim.subject, in: first)?.progress.isUndoing == true
            let isUndone =
                !wasUndo
                && (entry?.restores != nil
                    || DeploymentRecord(of: claim.subject, in: last)?.progress.isUndoing == true)
            return isUndone || entry?.outcome == .failed ? undone : nil
        case .canary, .rollout, .pause:
            guard let before else { return nil }
            let isKept = after?.userSpec.isSameRelease(as: before.userSpec) == true
            return isKept && after?.updateStatus?.state.isPaused != true ? nil : undone
        case .pin: return nil
        }
    }
}
