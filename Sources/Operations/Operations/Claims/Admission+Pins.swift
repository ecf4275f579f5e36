import Basics
import ClusterSession
import Localization
import Scheduling
import SwarmModel
import SwarmStore

// Completes a spec with the pin that keeps its new tasks with their data.
extension Admission {
    /// Pins a service whose new tasks could start away from their volumes.
    func keepVolumes(of service: Service, _ spec: inout ServiceSpec, _ decision: inout Decision)
        throws(Refusal)
    {
        guard !spec.task.container.mounts.isEmpty, spec.marker?.kind.isUpdate != false else {
            return
        }
        // Swarm's own rollback cannot add a constraint.
        let sent = decision.command.spec == nil ? spec.withoutMarker.markedAsRollback : spec
        let starts = service.userSpec.mode.replicas == 0
        // The deployment's plan has chosen the nodes, and may have asked their engines.
        if starts, requester.operation == .deployment, VolumePin.isPart(of: spec) { return }
        if service.stoppedCount != nil, SlotStart(of: location(of: service))?.nextSpec == spec {
            return
        }
        do throws(Refusal) {
            guard needsPin(spec, replacing: service, starts: starts),
                let pin = try VolumePin(
                    for: sent,
                    replacing: service,
                    inventories: requester.inventories,
                    in: store,
                    now: now
                )
            else { return spec = VolumePin.removed(from: spec) }
            if starts, requester.followsDocker, requester.isVerbatim {
                return decision.warn(.data, pin.warning, of: service)
            }

            let pinned = pin.applied(to: sent)
            let isRelease = !spec.withoutMarker.isSameRelease(as: service.userSpec)
            if pinned != spec || isRelease { decision.pin = pin.text }
            if isRelease, !requester.rollsBack, sent.marker?.kind != .rollback {
                decision.pin = "\(pin.text) \(pin.rollbackNote)"
            }

            spec = pinned
        } catch {
            // A supervisor only does what Swarm would have done.
            if requester.operation == .rollout { return }
            let addsReaders =
                spec.onlyReadsVolumes
                && (spec.mode.replicas ?? 0) > (service.userSpec.mode.replicas ?? 0)
            let onlyWarns = starts && requester.followsDocker && !waitsForData(service, spec)
            guard addsReaders || onlyWarns else { throw error }
            decision.warn(.data, error.reason, of: service)
            spec = VolumePin.removed(from: spec)
        }
    }

    /// Whether a stopped service could start on its data if that node were available.
    private func waitsForData(_ service: Service, _ spec: ServiceSpec) -> Bool {
        let homes = location(of: service).nodes?.compactMap { store.node($0) } ?? []
        return homes.contains { !$0.acceptsNewTasks && spec.allows($0) }
    }

    private func location(of service: Service) -> DataLocation {
        DataLocation(of: service, inventories: requester.inventories, in: store, now: now)
    }

    func discardWarning(for service: Service) -> LocalizedText? {
        location(of: service).discardWarning
    }

    /// Returns a service that is created again to the nodes on which it has left its data.
    func decide(creating requested: ServiceSpec) -> Decision {
        var decision = Decision(command: .createService(requested))
        if let overlap = DataUse.overlapWarning(for: requested) {
            decision.warnings = [Risk(.secondWriter, overlap, service: requested.name)]
        }
        guard requested.mode.replicas != nil, DataRecord(of: requested.name, in: store) != nil
        else { return decision }
        var random = SeededGenerator(seed: 0)
        var stopped = Service(id: ServiceID(using: &random), spec: requested)
        stopped.spec.mode = .replicated(replicas: 0)
        var spec = requested
        let start = WriteEffect(of: stopped, sending: spec, in: store, now: now)
        for hazard in start.dataHazards(with: requester.inventories) {
            decision.warn(.data, hazard.text, of: stopped)
        }
        do {
            try keepVolumes(of: stopped, &spec, &decision)
        } catch {
            // The volumes may have been removed together with the service.
            decision.warn(.data, error.reason, of: stopped)
        }
        decision.command = .createService(spec)
        return decision
    }

    private func needsPin(_ spec: ServiceSpec, replacing service: Service, starts: Bool) -> Bool {
        guard protectsData(of: service) else { return false }
        return starts || keepsPin(of: service, in: spec) || canMove(service, with: spec)
    }

    private func protectsData(of service: Service) -> Bool {
        // The other operations add their own pins.
        let supervisesUpdate =
            requester.operation == .rollout && service.spec.marker?.kind.isUpdate == true
        let addsPins = [nil, .deployment].contains(requester.operation) || supervisesUpdate
        let isAccepted = requester.accepted.accepts(
            .data,
            service: service.name,
            node: service.stack ?? ""
        )
        // An earlier release lacks a label that the user has added since.
        return addsPins && !isAccepted && !service.spec.hasDisposableData
    }

    /// Whether the update that added a pin continues.
    private func keepsPin(of service: Service, in spec: ServiceSpec) -> Bool {
        guard VolumePin.isPart(of: service.spec) else { return false }
        let hasEnded =
            store.hasLeftoverMarker(service)
            || RolloutSupervisor.isComplete(service, in: store, now: now)
        return spec.marker != nil || !hasEnded
    }

    private func canMove(_ service: Service, with spec: ServiceSpec) -> Bool {
        (spec.hasVolumes || spec.task.container.runsDatabase) && !requester.followsDocker
            && WriteEffect(of: service, sending: spec.withoutMarker, in: store, now: now)
                .replacesTasks
    }
}
