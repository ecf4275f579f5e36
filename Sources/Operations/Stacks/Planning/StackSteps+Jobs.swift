import ClusterSession
import Operations
import SwarmModel
import SwarmStore

// How a deployment avoids starting and stopping runs that the user has not asked for.
extension StackSteps {
    /// Adjusts the spec of a service that is meant to exit.
    ///
    /// - Returns: A note if the service is kept, or if the update can harm a run.
    func protectRuns(of stored: Service, in spec: inout ServiceSpec) -> String? {
        let awaits =
            !spec.isSameSpec(as: stored.userSpec)
            && request.waitsForRun(of: stored, before: spec, in: store)
        let waiting =
            awaits ? "\(spec.name): this deployment waits for a run that is in progress." : nil
        guard let runs = OneShotRuns(of: stored, in: store, now: now) else { return waiting }
        let isSameRelease = spec.isSameRelease(as: stored.userSpec)
        // New credentials would repeat a finished run, unless the service is scaled down.
        if Workload(of: spec).kind == .scheduled, isSameRelease, spec.mode.replicas == 0,
            stored.isReplicated, runs.isInProgress || !options.sendsRegistryAuth
        {
            spec.mode = stored.spec.mode
            return nil
        }
        if runs.isInProgress, !isSameRelease || spec.mode.replicas == 0 {
            return waiting ?? "\(spec.name): this deployment stops a run that is in progress."
        }
        guard !isSameRelease, spec.mode.replicas != 0, spec.update?.failureAction == .rollback
        else { return nil }
        return "\(spec.name): Swarm counts an early exit as a failure, even with code 0, and then "
            + "runs the previous release again. Set its failure_action to continue."
    }
}
