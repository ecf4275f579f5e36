import ClusterSession
import Compose
import Operations
import SwarmModel
import SwarmStore

// How a deployment avoids spreading a release that is failing or a canary.
extension StackSteps {
    /// Removes the updates that would spread such a release, as any update does (UPD-64).
    ///
    /// A change of another service can be the fix, so the deployment is refused only if it has none.
    func keepingReleasesHeld(_ steps: [Step]) -> [Step] {
        let refusals = steps.map(releaseRefusal)
        guard refusals.contains(where: { $0 != nil }) else { return steps }
        // The later waves of a failed deployment are part of the same file.
        let unsent = UnfinishedDeployment(of: name.text, in: store, now: now)?.plan
        func isLeftToSend(_ step: Step) -> Bool {
            guard let spec = step.command?.spec?.withoutMarker else { return false }
            return unsent?.spec(of: spec.name)?.isSameSpec(as: spec) == true
        }
        let hasOtherChanges = zip(steps, refusals).contains { step, refusal in
            switch step.item.change {
            case .add, .change: refusal == nil && !isLeftToSend(step)
            default: false
            }
        }
        return zip(steps, refusals).map { step, refusal in
            guard let refusal else { return step }
            var item = step.item
            let rollout = request.rollout
            // The waves of an ordered deployment must not wait for a service that stays paused.
            let hasItsSpec = item.change == .resume(isRolledBack: false)
            if hasOtherChanges, hasItsSpec, rollout.isAtomic || !rollout.isOrdered {
                item.change = .unchanged
                return Step(item: item, note: refusal.message)
            }
            let isSkipped = hasOtherChanges && !rollout.isAtomic
            item.change = .refused(isSkipped ? .skipped(item.name, refusal) : .notAdmitted(refusal))
            return Step(item: item)
        }
    }

    private func releaseRefusal(of step: Step) -> Refusal? {
        guard let stored = store.service(named: step.item.name), let command = step.command,
            let state = stored.updateStatus?.state, state.isActive || state.isPaused,
            !request.rollout.accepted.accepts(.release, service: stored.name, node: stored.name)
        else { return nil }
        if step.item.change == .resume(isRolledBack: false) {
            return stored.refusalOfRetry(in: store, now: now)
        }
        return changePlan(command).refusals.first { $0.override.kind == .release }
    }

    /// The services that the waves leave out, because they are skipped and no later wave needs them.
    func omittedServices(among steps: [Step]) -> Set<String> {
        let dependencies = request.stack.services.flatMap(\.dependencies).map(name.scoped)
        return Set(steps.filter { $0.item.skipReason != nil }.map(\.item.name))
            .subtracting(request.rollout.isOrdered ? dependencies : [])
    }
}
