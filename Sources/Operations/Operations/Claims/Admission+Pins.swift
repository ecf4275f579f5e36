import Basics
import ClusterSession
import Localization
import Scheduling
import SwarmModel
import SwarmStore

// Completes a write with the pin and the preparations that keep a service with its data.
extension Admission {
    /// Swarm starts a replacement after this long, even if the old task still runs.
    ///
    /// - Source: swarmkit `manager/orchestrator/restart/restart.go`, `defaultOldTaskTimeout`.
    static let oldTaskTimeout = Duration.seconds(60)

    func location(of service: Service, mounting spec: ServiceSpec? = nil) -> DataLocation {
        DataLocation(
            of: service,
            mounting: spec,
            inventories: requester.inventories,
            in: store,
            now: now
        )
    }

    /// Gives a spec its pin.
    func keepData(of service: Service, _ spec: inout ServiceSpec, _ decision: inout Decision)
        throws(Refusal)
    {
        let pin = try pin(for: &spec, of: service, &decision)
        let current = service.spec.pin
        if pin != spec.pin || spec.pin == nil { spec = spec.pinned(by: pin) }
        guard let pin else { return }
        decision.preparations += pin.labeling(in: store)
        let effect = WriteEffect(of: service, sending: spec, in: store, now: now)
        // The pin of a service without data ends with its maintenance.
        guard spec.marker?.kind != .maintenance || location(of: service).staysWithData else {
            return
        }
        if pin.constraint != current?.constraint {
            decision.isPinNew = true
            decision.pin = pin.note(for: service.name, isNew: true)
        } else if effect.replacesTasks || effect.startsService {
            decision.pin = pin.note(for: service.name, isNew: false)
        }
    }

    private func pin(for spec: inout ServiceSpec, of service: Service, _ decision: inout Decision)
        throws(Refusal) -> DataPin?
    {
        let current = service.spec.pin
        let isHeld = spec.marker?.kind.isPin == true
        guard spec.mode.replicas != nil, isHeld || !spec.task.container.mounts.isEmpty else {
            return nil
        }
        let effect = WriteEffect(
            of: service,
            sending: spec.pinned(by: current),
            in: store,
            now: now
        )
        // The plan has chosen the nodes, and may have asked their engines.
        let planned = requester.isPlanned ? spec.pin : nil
        if effect.startsService, let planned { return planned }

        let location = location(of: service, mounting: spec)
        // The spec of an earlier release lacks a label that the user has added since.
        let isDisposable = requester.rollsBack && service.spec.hasDisposableData
        guard isHeld || location.staysWithData && !isDisposable else { return nil }
        guard isHeld || effect.affectsTasks || (current ?? spec.pin) != nil else { return nil }

        let choice = PinChoice(for: effect, location, removed: requester.removed)
        if choice.isFree, effect.startsService, requester.operation == nil, !requester.isVerbatim,
            FirstPlacement.isPredictable(spec)
        {
            var placement = FirstPlacement(in: store)
            return placement.pinning([spec.withoutMarker])[0].pin
        }
        if choice.isLocationUnknown, requester.isPlanned { return planned }
        if effect.addedSlots > 0, !effect.startsService, choice.pin?.isOnOneNode != true,
            !location.isDatabase, !spec.hasVolumePerSlot, service.spec.mode.replicas == 1
        {
            decision.warn(
                .data,
                "\(service.name): a replica on another node gets its own empty \(Amount.list(location.localData)).",
                of: service
            )
        }
        guard let hazard = choice.hazard else { return choice.pin }
        // A rollback is urgent, and its release is known to start.
        if choice.needsStopFirst, spec.marker?.kind == .rollback {
            spec = ServiceMarker(.rollback).applied(to: spec.withoutMarker) { [spec] in
                $0 = spec.update ?? .standard
                $0.order = .stopFirst
            }
            return choice.pin
        }
        // A drain moves a service with data only if the user has accepted that.
        if spec.marker?.kind.isMove == true { return choice.acceptedPin }
        // A supervisor only does what Swarm would have done, and a plan has judged a new service.
        if requester.operation == .rollout { return choice.pin }
        if requester.isPlanned, store.service(service.id) == nil { return planned }
        try judge([hazard], of: service, &decision)
        decision.leavesData = true
        return choice.acceptedPin
    }

    /// A volume move has the service on the node that its marker names.
    func pin(duringMoveOf service: Service, to spec: ServiceSpec) -> DataPin? {
        let location = location(of: service, mounting: spec)
        guard service.isReplicated, spec.marker != nil || location.staysWithData,
            let home = (spec.marker ?? service.spec.marker)?.node
        else { return nil }
        if let pin = service.spec.pin, pin.nodes(in: store).contains(where: { $0.id == home }) {
            return pin
        }
        // A service that only reads the volume returns to all of its nodes.
        let staysInPlace =
            spec.marker?.transfer != nil && spec.marker?.source == nil && spec.onlyReadsVolumes
        let homes = [home] + (staysInPlace ? location.usedNodes : [])
        let canLeave = store.nodes.contains {
            !homes.contains($0.id) && spec.withoutMarker.allows($0)
        }
        return canLeave ? DataPin(on: homes.compactMap { store.node($0) }, in: store) : nil
    }

    /// Adds the writes that must precede a spec, so that Swarm's updater and its rollback keep the data.
    func prepare(_ service: Service, for spec: inout ServiceSpec, _ decision: inout Decision) {
        let effect = WriteEffect(of: service, sending: spec, in: store, now: now)
        let pinned = service.spec.pinned(by: spec.pin)
        if decision.leavesData {
            // A second write keeps `docker service rollback` from returning to the old node.
            if service.spec.pin != nil, spec.withoutMarker.isSameRelease(as: service.userSpec) {
                decision.preparations.append(service.updating(to: spec))
            }
        } else if service.spec.pin == nil, spec.pin != nil, spec != pinned, !requester.rollsBack,
            effect.addedSlots >= 0 || effect.stopsService, spec.marker?.kind.isMove != true,
            service.canBePinnedAlone(in: store)
        {
            // A rollback by Swarm or docker restores the previous spec, which then has the pin too.
            decision.preparations.append(service.updating(to: pinned))
        }
        if effect.stopsFirst, !decision.leavesData {
            decision.preparations.append(service.updating(to: service.stopped(pinned)))
            // Swarm's own rollback would restore the stopped service.
            if spec.marker == nil, spec.update?.failureAction == .rollback {
                spec = ServiceMarker(.supervise).applied(to: spec) { _ in }
            }
        }
        // Swarm stops scheduling a pending task that an update does not replace (NSN-3).
        let tasks = store.tasks(of: service.id).filter { $0.isLive && $0.isDesired }
        if spec.pin != nil, spec.task == service.spec.task, spec.mode.replicas != 0, !tasks.isEmpty,
            tasks.allSatisfy({ $0.nodeID == nil })
        {
            spec.task.forceUpdate &+= 1
        }
    }

    /// Returns a new service to the nodes on which it has left its data.
    func decide(creating requested: ServiceSpec) throws(Refusal) -> Decision {
        var decision = Decision(command: .createService(requested))
        guard !requested.task.container.mounts.isEmpty else { return decision }
        let service = Service(planned: requested)
        decision.warn(.secondWriter, DataUse.overlapWarning(for: requested), of: service)
        var spec = requested
        if !requester.isPlanned {
            let start = WriteEffect(of: service, sending: spec, in: store, now: now)
            try judge(start.slotHazards(location(of: service)), of: service, &decision)
        }
        if spec.mode.replicas == 0 {
            decision.preparations = spec.pin?.labeling(in: store) ?? []
        } else {
            try keepData(of: service, &spec, &decision)
        }
        if let refusal = dataRefusal(of: spec, replacing: nil) { throw refusal }
        decision.command = .createService(spec)
        return decision
    }

    /// Pins a service before one of its containers is killed, because Swarm can restart it on any node.
    func decide(_ command: ClusterCommand, ending task: SwarmTask) throws(Refusal) -> Decision {
        var decision = Decision(command: command)
        guard task.isLive, task.isDesired, let service = store.service(task.serviceID) else {
            return decision
        }
        try judge([location(of: service).discardHazard].compactMap(\.self), of: service, &decision)
        guard let pin = service.missingPin(in: store, now: now) else { return decision }
        if service.canBePinnedAlone(in: store) {
            decision.add(pin, to: service, in: store)
        } else {
            try judge([service.unpinnableHazard], of: service, &decision)
        }
        return decision
    }
}

extension Admission.Decision {
    /// Pins a service before the command, which does not write its spec.
    mutating func add(_ pin: DataPin, to service: Service, in store: Store) {
        preparations +=
            pin.labeling(in: store) + [service.updating(to: service.spec.pinned(by: pin))]
        isPinNew = true
        self.pin = pin.note(for: service.name, isNew: true)
    }
}

extension Service {
    var unpinnableHazard: Hazard {
        Hazard(
            .data,
            "\(name) can start on another node without its data, and skep cannot pin it during an unfinished update.",
            unless: "Finish the update or roll it back first."
        )
    }
}
