import Compose
import Operations
import SwarmModel
import SwarmStore

// How a deployment avoids spreading a release that Swarm has stopped.
extension StackSteps {
    /// Removes the updates that would resume a failing release, as any update does (UPD-64).
    ///
    /// A change of another service can be the fix, so the deployment is refused only if it has none.
    func keepingFailedUpdatesPaused(_ steps: [Step]) -> [Step] {
        let failing = steps.indices.filter { resumesFailingRelease(steps[$0]) }
        guard !failing.isEmpty else { return steps }
        // The later waves of a failed deployment are part of the same file.
        let unsent = UnfinishedDeployment(of: name.text, in: store, now: now)?.plan
        func isLeftToSend(_ step: Step) -> Bool {
            guard let spec = step.command?.spec?.withoutMarker else { return false }
            return unsent?.spec(of: spec.name)?.isSameSpec(as: spec) == true
        }
        let hasOtherChanges = steps.indices.contains { index in
            switch steps[index].item.change {
            case .add, .change: !failing.contains(index) && !isLeftToSend(steps[index])
            default: false
            }
        }
        var steps = steps
        for index in failing {
            var item = steps[index].item
            let message = """
                the update of \(item.name) stays paused, because its new tasks are not healthy. \
                Deploy a fix, roll back with skep rollout undo \(item.name), or continue anyway \
                with skep rollout resume \(item.name).
                """
            // Skipping a service that has changes would drop them, although the command succeeds.
            let isSkipped = hasOtherChanges && item.change == .resume(isRolledBack: false)
            item.change = isSkipped ? .unchanged : .refused(.invalid(message))
            steps[index] = Step(item: item, note: isSkipped ? message : nil)
        }
        return steps
    }

    private func resumesFailingRelease(_ step: Step) -> Bool {
        guard let stored = store.service(named: step.item.name),
            stored.updateStatus?.state.isPaused == true,
            let spec = step.command?.spec?.withoutMarker
        else { return false }
        // Other update settings and scaling to 0 are deliberate responses to the failure.
        var retried = stored.userSpec
        retried.update = spec.update
        return spec.mode.replicas != 0 && spec.isSameRelease(as: retried)
            && retried.isSameSpec(as: stored.userSpec)
            && UpdatePause.isStillFailing(stored, in: store, now: now)
    }
}
