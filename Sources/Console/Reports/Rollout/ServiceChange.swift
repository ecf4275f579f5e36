import Basics
package import ClusterSession
package import Localization
package import Operations
package import SwarmModel
import SwarmStore

/// A change of one service, with its risks.
package struct ServiceChange: Sendable {
    package enum Kind: Hashable, Sendable {
        case scale(UInt64)
        /// Pauses the update after the slots in progress.
        case pause
        case resume
        /// Rolls back to the numbered release, or to the previous good one.
        case rollback(to: Int?)
        /// Replaces every task.
        case restart
        /// Releases an image, as a canary together with the named services if there is a plan.
        case image(String, CanaryPlan? = nil, with: [String] = [])
    }

    package static let maximumReplicas: UInt64 = 1_000_000
    package static let supervision: LocalizedText =
        "Swarm's automatic rollback is off until this update ends. skep rolls back instead, but only while a console, skep wait or skep rollout resume is running."
    package static let canaryRejection: LocalizedText =
        "the service is in a canary release; promote or abort it instead"

    /// The command, or `nil` if there is nothing to send.
    ///
    /// A forecast uses it even if it is rejected.
    package private(set) var command: ClusterCommand?
    package private(set) var rejection: LocalizedText?
    package private(set) var warnings: [LocalizedText] = []
    /// The rollback that the change starts.
    ///
    /// Resuming a failed update can start one too.
    package private(set) var rollback: Rollback?

    package init(
        _ kind: Kind,
        of service: Service,
        by owner: OperationOwner? = nil,
        in snapshot: ClusterSnapshot
    ) {
        switch kind {
        case .scale(let replicas): scale(service, to: replicas)
        case .pause: pause(service, by: owner, in: snapshot.store)
        case .resume: resume(service, in: snapshot)
        case .rollback(let number): rollBack(service, to: number, in: snapshot)
        case .restart: update(service) { $0.task.forceUpdate += 1 }
        case .image(let image, nil, _): update(service) { $0.task.container.image = image }
        case .image(let image, let plan?, let names):
            var spec = service.userSpec
            spec.task.container.image = image
            spec = spec.startingCanary(
                plan,
                with: names,
                replacing: service,
                by: owner,
                in: snapshot.store,
                now: snapshot.now
            )
            (command, rejection) = (service.updating(to: spec), service.canaryRejection)
        }
        if rejection == nil, let command, let supervised = Self.supervised(command, in: snapshot) {
            self.command = supervised
            warnings.append(Self.supervision)
        }
    }

    private mutating func update(_ service: Service, _ change: (inout ServiceSpec) -> Void) {
        var spec = service.spec
        change(&spec)
        guard spec != service.spec else { return }
        if service.spec.canary != nil { rejection = Self.canaryRejection }
        command = service.updating(to: spec)
        warnings += [Self.updateWarning(for: service)].compactMap(\.self)
    }

    private mutating func scale(_ service: Service, to replicas: UInt64) {
        guard let current = service.spec.mode.replicas else {
            rejection = "a \(service.spec.mode.name) service cannot be scaled"
            return
        }
        guard replicas <= Self.maximumReplicas else {
            rejection = "a service can have at most \(Self.maximumReplicas) replicas"
            return
        }
        guard replicas != current else { return }
        var spec = service.spec
        spec.mode = .replicated(replicas: replicas)
        command = service.updating(to: spec)
        warnings += [Self.updateWarning(for: service)].compactMap(\.self)
    }

    private mutating func pause(_ service: Service, by owner: OperationOwner?, in store: Store) {
        command = UpdatePause.pause(service, by: owner, in: store)
        rejection = Self.rejection(ofPausing: service)
        if service.isGlobal {
            warnings.append(
                "A pause does not hold a global service. Swarm updates its task whenever a node changes, even for another stack. To stop the release, roll it back."
            )
        }
        if service.userSpec.update?.failureAction == .rollback { warnings.append(Self.supervision) }
    }

    package static func rejection(ofPausing service: Service) -> LocalizedText? {
        if UpdatePause.canPause(service) { return nil }
        if service.spec.canary != nil { return canaryRejection }
        if UpdatePause.isPaused(service) { return "the update is already paused" }
        if service.spec.marker?.kind.isRollout == false { return MoveObstacle.otherOperation.text }
        return service.updateStatus?.state.isActive == true
            ? "a rollback cannot be paused" : "the service has no update in progress"
    }

    private mutating func resume(_ service: Service, in snapshot: ClusterSnapshot) {
        let (store, now) = (snapshot.store, snapshot.now)
        command = UpdatePause.resume(service, in: store, now: now)
        guard UpdatePause.isPaused(service), service.spec.canary == nil else {
            rejection =
                service.spec.canary == nil
                ? "the service has no paused update" : Self.canaryRejection
            return
        }
        rollback = RolloutSupervisor.automaticRollback(of: service, in: store, now: now)
        if let rollback {
            warnings.append(
                "New tasks have failed and the failure action is rollback, so skep rolls back to \(rollback.target.name)."
            )
        } else if case .updateService(_, _, let spec) = command, spec.marker?.kind == .supervise {
            warnings.append(Self.supervision)
        }
    }

    private mutating func rollBack(
        _ service: Service,
        to number: Int?,
        in snapshot: ClusterSnapshot
    ) {
        do {
            let rollback = try Rollback(
                of: service,
                to: number,
                in: snapshot.store,
                now: snapshot.now
            )
            self.rollback = rollback
            command = rollback.command
            let target = rollback.target
            if !target.outcome.isGood, target.number != rollback.history.current.number {
                warnings.append("Release \(target.number) did not succeed when it was deployed.")
            }
            warnings += [Self.updateWarning(for: service, isRollback: true)].compactMap(\.self)
        } catch {
            rejection = error.text(service: service.name)
        }
    }

    /// Returns what any change does to the service's unfinished update, if it has one.
    package static func updateWarning(for service: Service, isRollback: Bool = false)
        -> LocalizedText?
    {
        if service.spec.mode.isJob { return nil }
        if service.spec.isPausedByOperator, !isRollback {
            return "The update stays paused, but Swarm replaces one more task."
        }
        switch service.updateStatus?.state {
        case .updating where isRollback, .paused where isRollback: return nil
        case .updating, .rollbackStarted:
            return "an update is in progress and will restart with the new spec"
        case .paused, .rollbackPaused: return "this change resumes the paused update"
        case .completed, .rollbackCompleted, nil: return nil
        }
    }

    /// Returns the command with which skep takes over the automatic rollback, if it must.
    ///
    /// Any change during an update overwrites the spec that Swarm would roll back to.
    package static func supervised(_ command: ClusterCommand, in snapshot: ClusterSnapshot)
        -> ClusterCommand?
    {
        guard case .updateService(let id, _, let spec) = command,
            let service = snapshot.store.service(id), service.updateStatus?.state == .updating
        else { return nil }
        let supervised = UpdatePause.supervised(
            spec,
            of: service,
            in: snapshot.store,
            now: snapshot.now
        )
        return supervised == spec ? nil : service.updating(to: supervised)
    }
}
