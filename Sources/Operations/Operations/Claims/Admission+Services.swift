import ClusterSession
import Localization
import SwarmModel
import SwarmStore

// The decisions about services and stacks.
extension Admission {
    func decide(_ command: ClusterCommand, giving service: Service, _ requested: ServiceSpec)
        throws(Refusal) -> Decision
    {
        var decision = Decision(command: command)
        var spec = requested
        // A volume move changes the placement on purpose, and checks its own preconditions.
        if requester.operation == .volumeMove {
            spec = spec.pinned(by: pin(duringMoveOf: service, to: spec))
            decision.preparations = spec.pin?.labeling(in: store) ?? []
        } else {
            try admit(&spec, to: service, isSwarmsRollback: command.spec == nil, &decision)
        }
        switch command {
        case .updateService(let id, let version, _) where spec != requested,
            .rollbackService(let id, let version) where spec != requested:
            decision.command = .updateService(id, version: version, spec: spec)
        default: break
        }
        return decision
    }

    private func admit(
        _ spec: inout ServiceSpec,
        to service: Service,
        isSwarmsRollback: Bool,
        _ decision: inout Decision
    ) throws(Refusal) {
        let requested = spec
        if requester.operation != .rollout { try checkClaims(on: service, &spec) }
        // The other operations have asked the user about their own risks.
        if [nil, .deployment].contains(requester.operation) {
            let sent = spec.pinned(by: service.spec.pin)
            try judge(WriteEffect(of: service, sending: sent, in: store, now: now), &decision)
        }
        if requester.operation == nil, !requester.isVerbatim, !isSwarmsRollback {
            startLastGoodRelease(of: service, &spec, &decision)
            adjustToUnfinishedUpdate(of: service, &spec, &decision)
        }
        let unprepared = decision
        try keepData(of: service, &spec, &decision)
        prepare(service, for: &spec, &decision)
        // Swarm's own rollback can neither add a pin nor follow another write.
        if isSwarmsRollback, spec != requested || !decision.preparations.isEmpty {
            decision = unprepared
            spec = requested.withoutMarker.asRollbackUpdate
            try keepData(of: service, &spec, &decision)
            prepare(service, for: &spec, &decision)
        }
        if requester.operation != .rollout, let refusal = dataRefusal(of: spec, replacing: service)
        {
            throw refusal
        }
        let effect = WriteEffect(of: service, sending: spec, in: store, now: now)
        decision.effect = effect
        decision.warn(.secondWriter, effect.writersWarning, of: service)
    }

    private func judge(_ effect: WriteEffect, _ decision: inout Decision) throws(Refusal) {
        let service = effect.service
        try judge(effect.hazards(with: requester.inventories), of: service, &decision)
        // A request for one service has its own warning.
        if requester.operation == .deployment, service.spec.isPausedByOperator,
            effect.spec.isPausedByOperator, !effect.replaced.isEmpty,
            effect.spec.withoutMarker.isSameRelease(as: service.userSpec)
        {
            decision.warn(
                .release,
                "\(service.name): the update stays paused, but Swarm replaces one more task.",
                of: service
            )
        }
    }

    /// A start gives its release to every task at once, so it returns from an unfinished one.
    private func startLastGoodRelease(
        of service: Service,
        _ spec: inout ServiceSpec,
        _ decision: inout Decision
    ) {
        func scaled(_ other: ServiceSpec) -> ServiceSpec {
            var scaled = other
            scaled.mode = spec.mode
            scaled.labels[Service.stoppedLabel] = spec.labels[Service.stoppedLabel]
            return scaled
        }
        guard service.spec.mode.replicas == 0, spec.mode.replicas != 0,
            scaled(spec.withoutMarker).isSameSpec(as: scaled(service.spec.withoutMarker)),
            !requester.accepted.accepts(.release, service: service.name, node: service.stack ?? ""),
            let good = service.approvedRelease(in: store, now: now)
        else { return }
        // Only the marker of a start has a purpose beyond the unfinished release.
        let startsSlots = spec.marker?.kind == .supervise && spec.marker != service.spec.marker
        spec = startsSlots ? spec.keepingMarker(in: scaled(good.spec)) : scaled(good.spec)
        let image = ImageMessages.short(good.spec.task.container.image)
        decision.warnings.removeAll { $0.cause == .release }
        decision.warn(
            .release,
            "\(service.name) starts with release \(good.release.number) (\(image)), because its last update did not finish.",
            of: service
        )
    }

    private func adjustToUnfinishedUpdate(
        of service: Service,
        _ spec: inout ServiceSpec,
        _ decision: inout Decision
    ) {
        let isReplaced = !requester.rollsBack && service.isPauseOrRollbackReplaced(by: spec)
        if isReplaced {
            var updated = service
            updated.spec = spec
            spec = updated.userSpec
        }
        // Any change during an update overwrites the spec that Swarm would roll back to.
        guard isReplaced || service.updateStatus?.state == .updating, spec.mode.replicas != 0 else {
            return
        }
        let supervised = UpdatePause.supervised(spec, of: service, in: store, now: now)
        if supervised != spec {
            decision.warnings.append(Risk(.update, ServiceRequest.supervision, about: service.name))
        }
        spec = supervised
    }

    private func checkClaims(on service: Service, _ spec: inout ServiceSpec) throws(Refusal) {
        let desired = spec.withoutMarker
        let endsCanary = service.spec.canary != nil && spec.canary == nil
        let isRestart = desired.task.forceUpdate > service.spec.task.forceUpdate
        if isRestart || !desired.isSameRelease(as: service.userSpec), !endsCanary,
            let refusal = refusal(ofChangingStackOf: service)
        {
            throw refusal
        }

        guard let marker = service.spec.marker, marker.kind.isPin,
            let claim = Claim(of: service, in: store, now: now), claim.kind != requester.operation
        else { return }
        if let risk = marker.kind == .volume ? .data : risk(of: spec, to: service, pinnedBy: marker)
        {
            let refusal = Refusal(service.name, heldBy: claim, cause: risk)
            if let refusal = unlessAccepted(refusal, for: service.name) { throw refusal }
            if risk == .data { return }
        }
        guard spec.marker != marker else { return }
        spec = service.spec.keepingMarker(in: desired)
    }

    /// Returns why a change cannot be combined with the pin of a maintenance run or a restore.
    private func risk(of spec: ServiceSpec, to service: Service, pinnedBy marker: ServiceMarker)
        -> Risk.Cause?
    {
        let current = service.userSpec
        let desired = spec.withoutMarker
        let replicas = desired.mode.replicas ?? 0
        // The pin would put the additional replicas on the same volume.
        if replicas > (current.mode.replicas ?? 0) { return .data }
        if let home = marker.node.flatMap({ store.node($0) }), !desired.allows(home) {
            return .data
        }
        // A service has only one marker.
        if spec.canary != nil { return .operation }
        // Swarm stops scheduling a pending task if an update does not replace it (NSN-3).
        let strandsTask =
            desired.task.equals(current.task) && Readiness(of: service, in: store) == .unplaced
        return strandsTask && replicas > 0 ? .operation : nil
    }

    func refusal(ofRemoving service: Service) -> Refusal? {
        refusal(ofChangingStackOf: service) ?? refusal(ofChangingMoved: service)
    }

    /// Returns why a service that a volume move has stopped must be left alone.
    func refusal(ofChangingMoved service: Service) -> Refusal? {
        guard let claim = Claim(of: service, in: store, now: now), claim.kind == .volumeMove else {
            return nil
        }
        return unlessAccepted(Refusal(service.name, heldBy: claim), for: service.name)
    }

    /// Returns why a service must not get another release or node while its stack is deployed.
    func refusal(ofChangingStackOf service: Service) -> Refusal? {
        requester.operation == .deployment ? nil : service.stack.flatMap(refusal(ofDeploying:))
    }

    /// Returns why a second deployment of a stack must not start.
    func refusal(ofDeploying stack: String) -> Refusal? {
        runningDeployment(of: stack).flatMap { claim in
            unlessAccepted(Refusal(stack, heldBy: claim), for: stack)
        }
    }

    func runningDeployment(of stack: String) -> Claim? {
        guard let record = DeploymentRecord(of: stack, in: store), record.isActive(at: now) else {
            return nil
        }
        return Claim(of: record, now: now)
    }

    // MARK: - Moved volumes

    /// Returns why a volume move must not start.
    ///
    /// Repeating a move takes it over, because a killed skep still holds its lease for a while.
    func refusal(ofMoving plan: VolumeMovePlan) -> Refusal? {
        let service = plan.service
        if let claim = Claim(of: service, in: store, now: now), claim.state == .running,
            !claim.nodes.contains(plan.target.id),
            let refusal = unlessAccepted(Refusal(service.name, heldBy: claim), for: service.name)
        {
            return refusal
        }
        return refusal(ofChangingStackOf: service) ?? refusal(of: .node(plan.source.id))
            ?? refusal(of: .node(plan.target.id))
    }

    func dataRefusal(of spec: ServiceSpec, replacing service: Service?) -> Refusal? {
        guard let risk = MovedVolumeRisk(of: spec.lasting, replacing: service, in: store)
        else { return nil }
        let refusal = Refusal(.data, risk.reason, service: spec.name, remedy: risk.remedy)
        return unlessAccepted(refusal, for: spec.name)
    }
}

extension Service {
    /// Whether a spec is a new release that has inherited the update config of a pause or a rollback.
    fileprivate func isPauseOrRollbackReplaced(by new: ServiceSpec) -> Bool {
        guard new.marker == spec.marker, new.canary == nil,
            new.isPausedByOperator || new.marker?.kind == .rollback
        else { return false }
        return !new.withoutMarker.isSameRelease(as: userSpec)
    }
}
