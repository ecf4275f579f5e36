import Localization
import Scheduling
import SwarmModel
import SwarmStore

// The risks that follow from the tasks that a spec replaces or adds.
extension Admission {
    /// Pins a service whose new tasks could start away from their volumes.
    func keepVolumes(of service: Service, _ spec: inout ServiceSpec, _ decision: inout Decision)
        throws(Refusal)
    {
        guard spec.hasVolumes, spec.marker?.kind.isUpdate != false else { return }
        do throws(Refusal) {
            guard needsPin(spec, replacing: service),
                let pin = try VolumePin(
                    for: spec.withoutMarker,
                    replacing: service,
                    in: store,
                    now: now
                )
            else { return spec = VolumePin.removed(from: spec) }
            // Swarm's own rollback cannot add a constraint.
            let pinned = pin.applied(
                to: decision.command.spec == nil ? spec.withoutMarker.markedAsRollback : spec
            )
            if pinned != spec { decision.pin = pin.text }
            spec = pinned
        } catch {
            // A supervisor only does what Swarm would have done.
            if requester.operation != .rollout { throw error }
        }
    }

    private func needsPin(_ spec: ServiceSpec, replacing service: Service) -> Bool {
        switch requester.operation {
        case nil, .deployment: break
        case .rollout where service.spec.marker?.kind.isUpdate == true: break
        default: return false
        }
        if requester.accepted.accepts(.data, service: service.name, node: service.stack ?? "") {
            return false
        }
        if VolumePin.isPart(of: service.spec) {
            let hasEnded =
                store.hasLeftoverMarker(service)
                || RolloutSupervisor.isComplete(service, in: store, now: now)
            if spec.marker != nil || !hasEnded { return true }
        }
        return !requester.followsDocker && replacesTasks(of: service, with: spec.withoutMarker)
    }

    private func replacesTasks(of service: Service, with spec: ServiceSpec) -> Bool {
        let current = service.userSpec
        if current.effect(of: spec) == .replaced { return true }
        var updated = Service(id: service.id, spec: spec)
        updated.specVersion = nil
        return store.hasOutdatedTasks(updated)
    }

    /// Any update reruns a job, and stops its running tasks (OBJ-15, JOB-6).
    func checkJob(_ service: Service, _ spec: ServiceSpec, _ decision: inout Decision)
        throws(Refusal)
    {
        guard service.spec.mode.isJob, [nil, .deployment].contains(requester.operation) else {
            return
        }
        if store.counts(of: service.id).running > 0 {
            decision.warnings.append(
                "\(service.name): running job tasks are stopped, even if unfinished"
            )
        }
        guard requester.operation == nil, !requester.followsDocker, spec.task == service.spec.task,
            spec.labels != service.spec.labels
        else { return }
        let refusal = Refusal(
            "Any update reruns job \(service.name), even a label change.",
            remedy: "Make the change together with the job's next run.",
            override: RiskAcceptance(.job, name: service.name)
        )
        if let refusal = unlessAccepted(refusal, for: service.name) { throw refusal }
    }

    func writersWarning(for spec: ServiceSpec, replacing service: Service) -> LocalizedText? {
        let volumes = DataUse.exclusiveVolumes(of: spec)
        if volumes.isEmpty { return nil }
        if let overlap = DataUse.overlapWarning(for: spec), replacesTasks(of: service, with: spec) {
            return overlap
        }
        let replicas = spec.mode.replicas ?? 0
        guard replicas > max(1, service.spec.mode.replicas ?? 0),
            spec.task.placement.maxReplicas != 1,
            replicas > spec.eligibleNodes(as: service, in: store).count,
            !volumes.contains(where: { $0.contains("{{") })
        else { return nil }
        return
            "\(service.name): several tasks on one node will write to volume \(Amount.list(volumes))"
    }
}
