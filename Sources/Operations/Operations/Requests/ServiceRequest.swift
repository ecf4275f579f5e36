package import Basics
package import ClusterSession
package import Localization
package import SwarmModel
import SwarmStore

/// A change of one service.
package struct ServiceRequest: ChangeRequest {
    package enum Kind: Hashable, Sendable {
        case scale(UInt64)
        /// Scales to 0 and remembers the count, as part of its stack.
        case stop
        /// Restores the count of a stopped service.
        case start
        /// Pauses the update after the slots in progress.
        case pause
        case resume
        /// Rolls back to the numbered release, or to the previous good one.
        case rollback(to: Int?, allAtOnce: Bool = false)
        /// Replaces every task.
        case restart
        /// Releases an image, as a canary together with the named services if there is a plan.
        case image(String, CanaryPlan? = nil, with: [String] = [], platforms: [Platform] = [])
        /// Releases an image whose digest the session has yet to look up.
        case unresolvedImage(String)
        case environment([KeyEdit])
        case labels([KeyEdit])
    }

    package static let canaryRejection: LocalizedText =
        "the service is in a canary release; promote or abort it instead"
    static let supervision: LocalizedText =
        "Swarm's automatic rollback is off until this update ends. skep rolls back instead, but only while a console, skep wait or skep rollout resume is running."

    package let kind: Kind
    package let id: ServiceID
    private let owner: OperationOwner?

    package init(_ kind: Kind, of id: ServiceID, by owner: OperationOwner? = nil) {
        self.kind = kind
        self.id = id
        self.owner = owner
    }

    package func title(of name: String) -> String {
        switch kind {
        case .scale(let replicas): "scale \(name)=\(replicas)"
        case .stop: "stop \(name)"
        case .start: "start \(name)"
        case .pause: "rollout pause \(name)"
        case .resume: "rollout resume \(name)"
        case .rollback(let number, _): "rollout undo \(name)" + (number.map { " --to \($0)" } ?? "")
        case .restart: "restart \(name)"
        case .image(let image, _, _, _), .unresolvedImage(let image):
            "set image \(name)=\(ImageMessages.short(image))"
        case .environment(let edits): "set env \(name) \(edits.names)"
        case .labels(let edits): "label \(name) \(edits.names)"
        }
    }

    package func draft(in snapshot: ClusterSnapshot) -> ChangeDraft {
        guard let service = snapshot.store.service(id) else {
            return ChangeDraft(
                subject: id.short,
                rejection: "the \(word: "service") no longer exists"
            )
        }
        var draft = ChangeDraft(subject: service.name, services: [service])
        var spec = service.spec
        switch kind {
        case .scale(let replicas):
            let slots =
                service.spec.hasVolumePerSlot
                ? SlotStart(of: DataLocation(of: service, in: snapshot.store, now: snapshot.now))
                : nil
            let isStopped = service.spec.mode.replicas == 0 || service.isPartlyStarted
            if let slots, isStopped, slots.count == replicas {
                draft.start(service, slots)
            } else if slots != nil, replicas == 0 {
                draft.stop(service)
            } else {
                draft.scale(service, to: replicas)
            }
        case .stop: draft.stop(service)
        case .start: draft.start(service, in: snapshot)
        case .pause: draft.pause(service, by: owner, in: snapshot.store)
        case .resume: draft.resume(service, in: snapshot)
        case .rollback(let number, let allAtOnce):
            draft.rollBack(service, to: number, allAtOnce: allAtOnce, in: snapshot)
        case .restart:
            spec.task.forceUpdate += 1
            draft.update(service, to: spec)
            draft.result = "restarting \(service.name)"
        case .image(let image, nil, _, _) where image == spec.task.container.image:
            draft.result = "\(service.name) already has this image"
        case .image(let image, nil, _, let platforms):
            spec.use(ResolvedImage(reference: image, platforms: platforms))
            draft.update(service, to: spec)
        case .unresolvedImage(let image):
            spec.task.container.image = image
            draft.update(service, to: spec)
        case .image(let image, let plan?, let names, let platforms):
            spec = service.userSpec
            spec.use(ResolvedImage(reference: image, platforms: platforms))
            spec = spec.startingCanary(
                plan,
                with: names,
                replacing: service,
                by: owner,
                in: snapshot.store,
                now: snapshot.now
            )
            draft.update(service, to: spec)
            draft.rejection = service.canaryRejection
        case .environment(let edits):
            for edit in edits { edit.apply(to: &spec.task.container.environment) }
            if spec != service.spec { draft.update(service, to: spec) }
        case .labels(let edits):
            for edit in edits { spec.labels[edit.name] = edit.value }
            if spec != service.spec { draft.update(service, to: spec) }
        }
        return draft
    }

    package func resolve(
        _ conflicts: [ServiceID],
        of draft: ChangeDraft,
        in snapshot: ClusterSnapshot
    ) -> ConflictResolution {
        guard let planned = draft.services.first?.userSpec,
            let live = snapshot.store.service(id)?.userSpec,
            draft.joinsRollback || !draft.rollbacks.isEmpty
        else { return .planAgain }
        let target = draft.rollbacks.first?.spec ?? planned
        if !draft.joinsRollback, live.isSameRelease(as: planned) { return .planAgain }
        // A second rollback would undo the other client's release.
        guard live.isSameRelease(as: target) else { return .outdated }
        // The other client has sent the same rollback, which may even have finished.
        return self.draft(in: snapshot).joinsRollback ? .planAgain : .done
    }

    package static func rejection(ofPausing service: Service) -> LocalizedText? {
        if UpdatePause.canPause(service) { return nil }
        if service.spec.canary != nil { return canaryRejection }
        if UpdatePause.isPaused(service) { return "the update is already paused" }
        if service.spec.marker?.kind.isRollout == false { return MoveObstacle.otherOperation.text }
        return service.updateStatus?.state.isActive == true
            ? "a rollback cannot be paused" : "the service has no update in progress"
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
}

extension ChangeDraft {
    fileprivate mutating func update(_ service: Service, to spec: ServiceSpec) {
        commands = [service.updating(to: spec)]
        result = "updating \(service.name)"
        if service.spec.canary != nil, spec.task != service.spec.task {
            rejection = ServiceRequest.canaryRejection
        }
        if UpdatePause.isPaused(service), !spec.isSameRelease(as: service.spec) {
            warn("This release replaces the paused update, and reaches every task.")
        } else if spec.mode.replicas != 0, let warning = ServiceRequest.updateWarning(for: service)
        {
            warn(warning)
        }
        if let name = service.stack, spec.labels[StackLabel.namespace] != name {
            warn("the service will no longer belong to stack \(name)")
        }
    }

    fileprivate mutating func scale(_ service: Service, to replicas: UInt64) {
        guard let current = service.spec.mode.replicas else {
            rejection = "a \(service.spec.mode.name) service cannot be scaled"
            return
        }
        guard replicas <= ServiceMode.maximumReplicas else {
            rejection = "a service can have at most \(ServiceMode.maximumReplicas) replicas"
            return
        }
        guard replicas != current || service.stoppedCount != nil else {
            // The count of a service that a volume move has stopped is temporary.
            resources = replicas == 0 ? [.service(service.id)] : []
            result = "\(service.name) is already scaled to \(replicas)"
            if service.spec.canary != nil, let later = service.userSpec.mode.replicas,
                later != replicas
            {
                warn("The last step of the canary changes the replica count to \(later).")
            }
            return
        }
        var spec = service.spec
        spec.mode = .replicated(replicas: replicas)
        spec.labels[Service.stoppedLabel] = nil
        update(service, to: spec)
        result = "\(service.name) scaled to \(replicas)"
    }

    fileprivate mutating func stop(_ service: Service) {
        resources = [.service(service.id)] + (service.stack.map { [.stack($0)] } ?? [])
        guard let replicas = service.spec.mode.replicas, replicas > 0 else { return }
        let count = service.stoppedCount ?? replicas
        update(service, to: service.stopped(service.spec))
        result = "\(service.name) scaled from \(count) to 0"
    }

    fileprivate mutating func start(_ service: Service, in snapshot: ClusterSnapshot) {
        guard let count = service.stoppedCount else { return }
        let location = DataLocation(of: service, in: snapshot.store, now: snapshot.now)
        guard let slots = SlotStart(of: location) else { return scale(service, to: count) }
        start(service, slots)
    }

    fileprivate mutating func start(_ service: Service, _ slots: SlotStart) {
        // The wait adds the other slots.
        commands = slots.nextSpec.map { [service.updating(to: $0)] } ?? []
        result =
            "\(service.name) starts \(slots.count) slots one at a time, each on the node with its volume"
    }

    fileprivate mutating func pause(_ service: Service, by owner: OperationOwner?, in store: Store)
    {
        commands = [UpdatePause.pause(service, by: owner, in: store)]
        rejection = ServiceRequest.rejection(ofPausing: service)
        result = "\(service.name) is paused"

        if service.isGlobal {
            warn(
                "A pause does not hold a global service. Swarm updates its task whenever a node changes, even for another stack. To stop the release, roll it back."
            )
        }
        if service.userSpec.update?.failureAction == .rollback {
            warn(ServiceRequest.supervision)
        }
    }

    fileprivate mutating func resume(_ service: Service, in snapshot: ClusterSnapshot) {
        let command = UpdatePause.resume(service, in: snapshot.store, now: snapshot.now)
        commands = [command]
        if service.spec.canary != nil {
            rejection = ServiceRequest.canaryRejection
        } else if !UpdatePause.isPaused(service) {
            rejection = "the service has no paused update"
        } else if let rollback = RolloutSupervisor.automaticRollback(
            of: service,
            in: snapshot.store,
            now: snapshot.now
        ) {
            rollbacks = [rollback]
            isAutomatic = true
            warn(
                "New tasks have failed and the failure action is rollback, so skep rolls back to \(rollback.target.name)."
            )
        } else {
            result = "\(service.name) is resumed"
            if command.spec?.marker?.kind == .supervise {
                warn(ServiceRequest.supervision)
            }
        }
    }

    fileprivate mutating func rollBack(
        _ service: Service,
        to number: Int?,
        allAtOnce: Bool,
        in snapshot: ClusterSnapshot
    ) {
        let store = snapshot.store
        if let warning = snapshot.hiddenRecordsWarning { warn(warning) }
        do {
            let rollback = try Rollback(
                of: service,
                to: number,
                allAtOnce: allAtOnce,
                in: store,
                now: snapshot.now
            )
            rollbacks = [rollback]
            commands = [rollback.command]
            lines = [rollback.headline]
            if !rollback.target.outcome.isGood,
                rollback.target.number != rollback.history.current.number
            {
                warn(
                    "Release \(rollback.target.number) did not succeed when it was deployed."
                )
            }
            if let warning = ServiceRequest.updateWarning(for: service, isRollback: true) {
                warn(warning)
            }
            guard number == nil else { return }
            if let skipped = rollback.skippedText { details.append(skipped) }
            guard let gap = rollback.gapWarning else { return }
            // A canary has not passed its gate, so it must always be possible to end it.
            if service.spec.canary == nil,
                rollback.history.needsNoRepair(service, in: store, now: snapshot.now)
            {
                rejection = Rollback.Rejection.uncertainTarget(rollback.target.number).text(
                    service: service.name
                )
            } else {
                warn(gap)
            }
        } catch {
            let text = error.text(service: service.name)
            guard case .inProgress = error else { return rejection = text }
            joinsRollback = true
            lines = [text]
            let faster = allAtOnce ? service.acceleratingRollback(in: store) : nil
            commands = [faster ?? service.resumingRollback(in: store)].compactMap(\.self)
        }
    }
}

extension ServiceSpec {
    /// Sets an image together with its platforms, as `docker service update --image` does.
    ///
    /// - Source: moby `client/service_create.go`, `resolveContainerSpecImage`.
    package mutating func use(_ image: ResolvedImage) {
        task.container.image = image.reference
        if image.platforms.isEmpty || task.placement.platforms.allowsSameNodes(as: image.platforms)
        {
            return
        }
        task.placement.platforms = image.platforms
    }
}
