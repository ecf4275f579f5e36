import Basics
import ClusterSession
import Compose
import Localization
import Operations
import SwarmModel
import SwarmStore

// How a deployment treats the services that other operations hold, and moved volumes.
extension StackSteps {
    var now: Moment { request.facts.now ?? store.now }

    var admission: Admission {
        Admission(in: store, now: now, for: .deployment, accepting: request.rollout.accepted)
    }

    /// Returns a spec that keeps the service with its moved volumes, if that is possible.
    func keepingVolumes(_ spec: ServiceSpec, of stored: Service?) -> ServiceSpec {
        if acceptsDataLoss(of: spec.name) { return spec }
        return spec.pinnedToMovedVolumes(replacing: stored, in: store)
    }

    private func acceptsDataLoss(of service: String) -> Bool {
        request.rollout.accepted.accepts(.data, service: service, node: name.text)
    }

    /// Returns the operation whose marker stays on a service, unless the file has a new release.
    ///
    /// `--steps 100%` asks to end a canary.
    func keptClaim(on stored: Service) -> Claim? {
        guard let claim = Claim(of: stored, in: store, now: now) else { return nil }
        switch claim.kind {
        case .canary where request.rollout.steps == RolloutOptions.noCanary: return nil
        case .canary, .pause: return claim
        case .rollout: return stored.spec.marker?.kind == .supervise ? claim : nil
        case .volumeMove, .maintenance, .pin, .drain, .rebalance, .deployment: return claim
        }
    }

    /// Applies the admission decision to a step.
    func admitted(_ step: Step) -> Step {
        var step = step
        let stored = store.service(named: step.item.name)
        do throws(Refusal) {
            if let command = step.command {
                let result = try admission.admit(command)
                step.command = result.command
                step.note = result.note?.english ?? step.note
            } else if step.item.change == .unchanged, let stored,
                let refusal = admission.refusal(ofChangingMoved: stored)
            {
                // The file's constraints are about to become wrong, and the service is stopped.
                throw refusal
            }
        } catch {
            let rejection = StackError.notAdmitted(error)
            step.command = nil
            step.item.change = .refused(
                error.claim == nil
                    ? request.locatedAtConstraints(rejection, of: step.item.name) : rejection
            )
        }
        return step
    }

    /// The commands that forget a move, after the user has accepted that its service leaves the data.
    var abandonedVolumes: [ClusterCommand] {
        guard !request.rollout.accepted.isEmpty else { return [] }
        let unaccepted = Admission(in: store, now: now, for: .deployment)
        return services(resolver: nil).compactMap(\.command).flatMap {
            command -> [ClusterCommand] in
            guard let spec = command.spec, let refusal = unaccepted.decide(command).refusal,
                refusal.claim == nil
            else { return [] }
            return VolumeRecord.all(of: spec, in: store).map(\.removal)
        }
    }
}
