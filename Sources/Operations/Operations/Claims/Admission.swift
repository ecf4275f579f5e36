package import Basics
package import ClusterSession
package import Localization
package import SwarmModel
package import SwarmStore

/// Decides whether a write may happen, given the unfinished operations and the volumes that skep
/// has moved.
///
/// A decision stays valid until its command arrives, because a new marker changes the version that
/// the command carries.
package struct Admission: Sendable {
    package enum Decision: Sendable {
        case allow
        /// Send this command instead, which keeps a marker or a pin.
        case keep(ClusterCommand, note: LocalizedText)
        /// An operation that is still running is in the way.
        case wait(Refusal)
        case refuse(Refusal)

        package var refusal: Refusal? {
            switch self {
            case .allow, .keep: nil
            case .wait(let refusal), .refuse(let refusal): refusal
            }
        }
    }

    let store: Store
    let now: Moment
    /// The kind of operation that asks, or `nil` for a single change by the user.
    let requester: Claim.Kind?
    private let accepted: [RiskAcceptance]

    package init(
        in store: Store,
        now: Moment,
        for requester: Claim.Kind? = nil,
        accepting accepted: [RiskAcceptance] = []
    ) {
        self.store = store
        self.now = now
        self.requester = requester
        self.accepted = accepted
    }

    package init(
        _ snapshot: ClusterSnapshot,
        for requester: Claim.Kind? = nil,
        accepting accepted: [RiskAcceptance] = []
    ) {
        self.init(in: snapshot.store, now: snapshot.now, for: requester, accepting: accepted)
    }

    package func decide(_ command: ClusterCommand) -> Decision {
        switch command {
        case .createService(let spec): return decision(dataRefusal(ofCreating: spec))
        case .updateService(let id, let version, let spec):
            return store.service(id).map { decide(updating: $0, at: version, to: spec) } ?? .allow
        case .rollbackService(let id, let version):
            guard let service = store.service(id), let spec = service.previousSpec else {
                return .allow
            }
            return decide(updating: service, at: version, to: spec)
        case .removeService(let id):
            return decision(store.service(id).flatMap(refusal(ofRemoving:)))
        case .updateNode(let id, _, let spec):
            return decision(store.node(id).flatMap { refusal(ofUpdating: $0, to: spec) })
        case .removeNode(let id, _), .leaveSwarm(let id, _): return decision(refusal(ofUsing: id))
        case .removeVolume(let name, let node, _):
            return decision(refusal(ofRemovingVolume: name, on: node))
        case .removeConfig(let id): return decision(store.config(id).flatMap(refusal(ofRemoving:)))
        // Swarm restarts the task, and each operation handles that as it handles a crash.
        case .stopContainer, .signalContainer, .removeContainer, .removeTask: return .allow
        // Recovery must work whatever was interrupted.
        case .forceNewCluster, .unlockSwarm: return .allow
        // These affect no running task. Swarm itself protects the objects that are in use.
        case .createNetwork, .removeNetwork, .attachNetwork, .detachNetwork, .createSecret,
            .updateSecret, .removeSecret, .createConfig, .updateConfig, .createVolume,
            .updateCluster, .rotateJoinToken, .rotateUnlockKey, .setRegistryAuth, .addNode,
            .joinSwarm:
            return .allow
        // These only exist in a simulated cluster.
        case .fault, .changeFiles, .sendRequests, .request, .reportReplica, .reportRuntime:
            return .allow
        }
    }

    /// Returns the command to send, with the note if it had to be adjusted.
    package func admit(_ command: ClusterCommand) throws(Refusal)
        -> (command: ClusterCommand, note: LocalizedText?)
    {
        switch decide(command) {
        case .allow: return (command, nil)
        case .keep(let adjusted, let note): return (adjusted, note)
        case .wait(let refusal), .refuse(let refusal): throw refusal
        }
    }

    func decision(_ refusal: Refusal?) -> Decision {
        guard let refusal else { return .allow }
        return refusal.claim?.state == .running ? .wait(refusal) : .refuse(refusal)
    }

    /// Returns the refusal, unless the user has accepted its risk for the subject.
    func unlessAccepted(_ refusal: Refusal, for subject: String) -> Refusal? {
        accepted.accepts(refusal.override.kind, service: subject, node: subject) ? nil : refusal
    }
}

// MARK: - Nodes

extension Admission {
    /// Returns why a node must not be drained, removed or used for a volume move now.
    package func refusal(ofUsing id: NodeID) -> Refusal? {
        refusal(on: id, by: [volumeMove(on: id), maintenance(of: id)])
    }

    /// Returns why a node's drain must not be canceled now.
    package func refusal(ofActivating id: NodeID) -> Refusal? {
        refusal(on: id, by: [maintenance(of: id)])
    }

    /// Returns why a node's disk must not be pruned now.
    ///
    /// A volume move copies through containers that are never started, which look unused.
    package func refusal(ofPruning id: NodeID) -> Refusal? {
        refusal(on: id, by: [volumeMove(on: id)])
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
        let other = claims.compactMap(\.self).first { $0.kind != requester }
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
        let users = store.services.filter { $0.spec.namedVolumes.contains(name) }
        for service in users where service.spec.marker?.kind.isPin == true {
            guard let claim = Claim(of: service, in: store, now: now), claim.nodes.contains(node)
            else { continue }
            return unlessAccepted(Refusal(name, heldBy: claim, risk: .data), for: service.name)
        }
        return nil
    }

    /// Removing the record of a running operation makes that operation fail.
    private func refusal(ofRemoving config: Config) -> Refusal? {
        var claim = config.name == MaintenanceRecord.configName ? runningMaintenance : nil
        if DeploymentRecord.isRecord(config), let stack = config.stack {
            claim = runningDeployment(of: stack)
        }
        guard let claim, claim.kind != requester else { return nil }
        return unlessAccepted(Refusal(config.name, heldBy: claim), for: config.name)
    }
}
