package import Basics
import ClusterSession
import Localization
import SwarmModel
import SwarmStore

/// Something that a change needs for itself, although none of its commands shows that yet.
package enum ClaimedResource: Sendable {
    /// A node that is to be drained, removed or used for a volume move.
    case node(NodeID)
    /// A node whose drain is to be canceled.
    case availability(NodeID)
    /// A disk that is to be pruned.
    case disk(NodeID)
    case service(ServiceID)
    case stack(String)
    /// The running tasks of a stack, which the next wave of its deployment may need.
    case tasks(ofStack: String)
    case volumes(VolumeMovePlan)
}

/// Derives the risks of a write from the write itself, for a ``ChangePlan``.
///
/// A decision stays valid until its command arrives, because a new marker changes the version that
/// the command carries.
struct Admission: Sendable {
    struct Decision {
        /// The command to send, which may have gained a marker or a pin.
        var command: ClusterCommand
        /// The writes that must precede the command.
        var preparations: [ClusterCommand] = []
        var pin: LocalizedText?
        var isPinNew = false
        var warnings: [Risk] = []
        var effect: WriteEffect?
        /// Whether the user has accepted that the service leaves its data.
        var leavesData = false

        mutating func warn(_ cause: Risk.Cause, _ text: LocalizedText?, of service: Service) {
            if let text { warnings.append(Risk(cause, text, service: service.name)) }
        }
    }

    let store: Store
    let now: Moment
    var requester: Requester

    func decide(_ command: ClusterCommand) throws(Refusal) -> Decision {
        if let service = command.service.flatMap({ store.service($0) }),
            let spec = command.resultingSpec(in: store)
        {
            return try decide(command, giving: service, spec)
        }
        if requester.operation != .rollout, let refusal = refusal(ofSending: command) {
            throw refusal
        }
        var decision = Decision(command: command)
        switch command {
        case .createService(let spec): return try decide(creating: spec)
        case .removeService(let id):
            // An operation has asked the user about the services that it removes.
            guard let service = store.service(id), !requester.isPlanned else { break }
            try judge(
                [location(of: service).discardHazard].compactMap(\.self),
                of: service,
                &decision
            )
        case .updateNode(let id, _, let spec):
            guard let node = store.node(id) else { break }
            var changed = node
            changed.spec = spec
            changed.role = spec.role
            return try decide(command, changing: node, to: changed)
        case .removeNode(let id, _), .leaveSwarm(let id, _):
            if let node = store.node(id) { return try decide(command, changing: node, to: nil) }
        case .stopContainer(let id, _), .signalContainer(let id, _), .removeContainer(let id):
            if let task = store.task(id) { return try decide(command, ending: task) }
        default: break
        }
        return decision
    }

    /// Adds the notes among some hazards to a decision, and throws the first one that lacks consent.
    func judge(
        _ hazards: [Hazard],
        of service: Service,
        on node: String? = nil,
        _ decision: inout Decision
    )
        throws(Refusal)
    {
        for hazard in hazards {
            // The plan of a deployment lists each job that it runs.
            if hazard.cause == .rerun, requester.operation == .deployment { continue }
            // A deployment waits for a running job, unless the user accepts stopping it.
            if hazard.cause == .job, requester.operation == .deployment,
                !requester.accepted.accepts(.job, service: service.name, node: service.stack ?? "")
            {
                continue
            }
            guard let remedy = hazard.remedy else {
                decision.warn(hazard.cause, hazard.text, of: service)
                continue
            }
            let refusal = Refusal(hazard.cause, hazard.text, service: service.name, remedy: remedy)
            let scope = node ?? service.stack ?? ""
            guard
                requester.accepted.accepts(
                    refusal.override.kind,
                    service: service.name,
                    node: scope
                )
            else {
                throw refusal
            }
        }
    }

    func refusal(of resource: ClaimedResource) -> Refusal? {
        switch resource {
        case .node(let id): refusal(on: id, by: [volumeMove(on: id), maintenance(of: id)])
        case .availability(let id): refusal(on: id, by: [maintenance(of: id)])
        // A volume move copies through containers that are never started, which look unused.
        case .disk(let id): refusal(on: id, by: [volumeMove(on: id)])
        case .service(let id): store.service(id).flatMap(refusal(ofChangingMoved:))
        case .stack(let name): refusal(ofDeploying: name)
        case .tasks(let stack): refusal(ofUsingTasksOf: stack)
        case .volumes(let plan): refusal(ofMoving: plan)
        }
    }

    private func refusal(ofSending command: ClusterCommand) -> Refusal? {
        switch command {
        // Swarm rejects these if the service or its previous spec is missing.
        case .updateService, .rollbackService: return nil
        case .removeService(let id): return store.service(id).flatMap(refusal(ofRemoving:))
        case .updateNode(let id, _, let spec):
            return store.node(id).flatMap { refusal(ofUpdating: $0, to: spec) }
        case .removeNode(let id, _), .leaveSwarm(let id, _): return refusal(of: .node(id))
        case .removeVolume(let name, let node, _): return refusal(ofRemovingVolume: name, on: node)
        case .removeConfig(let id): return store.config(id).flatMap(refusal(ofRemoving:))
        // Swarm restarts the task, and each operation handles that as it handles a crash.
        case .stopContainer, .signalContainer, .removeContainer, .removeTask: return nil
        // Recovery must work whatever was interrupted.
        case .forceNewCluster, .unlockSwarm: return nil
        // These affect no running task. Swarm itself protects the objects that are in use.
        case .createService, .createNetwork, .removeNetwork, .attachNetwork, .detachNetwork,
            .createSecret,
            .updateSecret, .removeSecret, .createConfig, .updateConfig, .createVolume,
            .updateCluster, .rotateJoinToken, .rotateUnlockKey, .setRegistryAuth, .addNode,
            .joinSwarm:
            return nil
        // These only exist in a simulated cluster.
        case .fault, .changeFiles, .sendRequests, .request, .reportReplica, .reportRuntime:
            return nil
        }
    }

    /// Returns the refusal, unless the user has accepted its risk for the subject.
    func unlessAccepted(_ refusal: Refusal, for subject: String) -> Refusal? {
        requester.accepted.accepts(refusal.override.kind, service: subject, node: subject)
            ? nil : refusal
    }
}

// MARK: - Nodes

extension Admission {
    /// Returns the maintenance that has stopped tasks of a stack, or is about to.
    private func refusal(ofUsingTasksOf stack: String) -> Refusal? {
        guard let claim = runningMaintenance, let node = claim.nodes.first else { return nil }
        let isDraining = MaintenanceRecord(in: store)?.plan.current?.step == .draining
        let leaving = isDraining ? store.tasks(on: node).filter(\.isLive).map(\.serviceID) : []
        let isAffected = store.services(of: .stack(stack)).contains {
            leaving.contains($0.id) || StopInPlace.holds($0, on: node)
        }
        return isAffected ? unlessAccepted(Refusal(stack, heldBy: claim), for: stack) : nil
    }

    private func refusal(ofUpdating node: Node, to spec: NodeSpec) -> Refusal? {
        var claims: [Claim?] = []
        if spec.availability != node.spec.availability {
            claims.append(maintenance(of: node.id))
            if spec.availability != .active { claims.append(volumeMove(on: node.id)) }
        }
        if spec.role != node.spec.role {
            // A constraint on the role could keep a stopped service from starting again.
            claims += [maintenance(of: node.id), volumeMove(on: node.id)]
            if spec.role == .worker { claims.append(maintenanceOfManager) }
        }
        return refusal(on: node.id, by: claims)
    }

    private func refusal(on id: NodeID, by claims: [Claim?]) -> Refusal? {
        let other = claims.compactMap(\.self).first { $0.kind != requester.operation }
        guard let other, let name = store.node(id)?.displayName else { return nil }
        return unlessAccepted(Refusal(name, heldBy: other), for: name)
    }

    private func volumeMove(on node: NodeID) -> Claim? {
        store.services.lazy.filter { $0.spec.marker?.kind == .volume }
            .compactMap { Claim(of: $0, in: store, now: now) }
            .first { $0.nodes.contains(node) }
    }

    /// An interrupted maintenance does not hold its node, so that the operator can repair it.
    private var runningMaintenance: Claim? {
        Claim(ofMaintenanceIn: store, now: now).flatMap { $0.state == .running ? $0 : nil }
    }

    private func maintenance(of node: NodeID) -> Claim? {
        runningMaintenance.flatMap { $0.nodes.contains(node) ? $0 : nil }
    }

    /// A maintenance checks the quorum before it restarts a manager, and a demotion changes it.
    private var maintenanceOfManager: Claim? {
        guard let claim = runningMaintenance else { return nil }
        return claim.nodes.contains { store.node($0)?.spec.role == .manager } ? claim : nil
    }

    private func refusal(ofRemovingVolume name: String, on node: NodeID) -> Refusal? {
        let users = store.services.users(ofVolume: name)
        for service in users where service.spec.marker?.kind.isPin == true {
            guard let claim = Claim(of: service, in: store, now: now), claim.nodes.contains(node)
            else { continue }
            return unlessAccepted(Refusal(name, heldBy: claim, cause: .data), for: service.name)
        }
        return nil
    }

    /// Removing the record of a running operation makes that operation fail.
    private func refusal(ofRemoving config: Config) -> Refusal? {
        var claim = config.name == MaintenanceRecord.configName ? runningMaintenance : nil
        if DeploymentRecord.isRecord(config), let stack = config.stack {
            claim = runningDeployment(of: stack)
        }
        guard let claim, claim.kind != requester.operation else { return nil }
        return unlessAccepted(Refusal(config.name, heldBy: claim), for: config.name)
    }
}
