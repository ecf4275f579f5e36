import Basics
import Localization
package import SwarmModel
import SwarmStore

// The decisions about services and stacks.
extension Admission {
    func decide(updating service: Service, at version: UInt64, to spec: ServiceSpec) -> Decision {
        // A volume move changes the placement on purpose, and checks its own preconditions.
        if requester == .volumeMove { return .allow }
        let desired = spec.withoutMarker
        let endsCanary = service.spec.canary != nil && spec.canary == nil
        if !desired.isSameRelease(as: service.userSpec), !endsCanary,
            let refusal = refusal(ofChangingStackOf: service)
        {
            return decision(refusal)
        }
        if let refusal = dataRefusal(of: desired, replacing: service) { return .refuse(refusal) }
        guard let marker = service.spec.marker, marker.kind.isPin,
            let claim = Claim(of: service, in: store, now: now), claim.kind != requester
        else { return .allow }

        let risk = marker.kind == .volume ? .data : risk(of: spec, to: service, pinnedBy: marker)
        if let risk {
            let refusal = Refusal(service.name, heldBy: claim, risk: risk)
            if let refusal = unlessAccepted(refusal, for: service.name) { return decision(refusal) }
            if risk == .data { return .allow }
        }
        guard spec.marker != marker else { return .allow }
        return .keep(
            .updateService(
                service.id,
                version: version,
                spec: service.spec.keepingMarker(in: desired)
            ),
            note: "\(service.name) stays pinned to its data because of \(claim.description)."
        )
    }

    /// Returns why a change cannot be combined with the pin of a maintenance run or a restore.
    private func risk(of spec: ServiceSpec, to service: Service, pinnedBy marker: ServiceMarker)
        -> RiskKind?
    {
        let (current, desired) = (service.userSpec, spec.withoutMarker)
        let replicas = desired.mode.replicas ?? 0
        // The pin would put the additional replicas on the same volume.
        if replicas > current.mode.replicas ?? 0 { return .data }
        if let home = marker.node.flatMap({ store.node($0) }), !desired.allows(home) {
            return .data
        }
        // A service has only one marker.
        if spec.canary != nil { return .operation }
        // Swarm stops scheduling a pending task if an update does not replace it (NSN-3).
        let strandsTask =
            desired.task.equals(current.task) && !PinnedService.isBack(service, in: store)
        return strandsTask && replicas > 0 ? .operation : nil
    }

    func refusal(ofRemoving service: Service) -> Refusal? {
        refusal(ofChangingStackOf: service) ?? refusal(ofChangingMoved: service)
    }

    /// Returns why a service that a volume move has stopped must be left alone.
    package func refusal(ofChangingMoved service: Service) -> Refusal? {
        guard let claim = Claim(of: service, in: store, now: now), claim.kind == .volumeMove else {
            return nil
        }
        return unlessAccepted(Refusal(service.name, heldBy: claim), for: service.name)
    }

    /// Returns why a service must not get another release or node while its stack is deployed.
    package func refusal(ofChangingStackOf service: Service) -> Refusal? {
        requester == .deployment ? nil : service.stack.flatMap(refusal(ofDeploying:))
    }

    /// Returns why a second deployment of a stack must not start.
    package func refusal(ofDeploying stack: String) -> Refusal? {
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

    /// Returns the command that gives a service a spec from a file.
    ///
    /// A file has no markers. If its release is the one that is paused or in a canary, the marker is
    /// kept, because removing it would give that release to every task.
    package func keepingRollout(of service: Service, in spec: ServiceSpec) -> ServiceSpec {
        guard let marker = service.spec.marker, marker.kind == .pause || marker.kind == .canary,
            spec.withoutMarker.isSameRelease(as: service.userSpec)
        else { return spec }
        return service.spec.keepingMarker(in: spec)
    }

    // MARK: - Moved volumes

    /// Returns why a volume move must not start.
    ///
    /// Repeating a move takes it over, because a killed skep still holds its lease for a while.
    package func refusal(of plan: VolumeMovePlan) -> Refusal? {
        let service = plan.service
        if let claim = Claim(of: service, in: store, now: now), claim.state == .running,
            !claim.nodes.contains(plan.target.id),
            let refusal = unlessAccepted(Refusal(service.name, heldBy: claim), for: service.name)
        {
            return refusal
        }
        return refusal(ofChangingStackOf: service) ?? refusal(ofUsing: plan.source.id)
            ?? refusal(ofUsing: plan.target.id)
    }

    /// A restore's pin counts, because it keeps the service away from a partial copy.
    func dataRefusal(ofCreating spec: ServiceSpec) -> Refusal? {
        var pinned = spec.withoutMarker
        if spec.marker?.kind == .restore { pinned.task.placement = spec.task.placement }
        return dataRefusal(of: pinned, replacing: nil)
    }

    func dataRefusal(of spec: ServiceSpec, replacing service: Service?) -> Refusal? {
        guard let risk = MovedVolumeRisk(of: spec.withoutMarker, replacing: service, in: store)
        else { return nil }
        let override = RiskAcceptance(.data, name: spec.name)
        let refusal = Refusal(risk.reason, remedy: risk.remedy, override: override)
        return unlessAccepted(refusal, for: spec.name)
    }
}
