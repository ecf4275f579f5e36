package import Basics
package import SwarmModel
package import SwarmStore

/// Pauses and resumes updates.
package enum UpdatePause {
    /// Whether the service has an update that an operator or a failure has paused.
    package static func isPaused(_ service: Service) -> Bool {
        service.spec.isPausedByOperator || service.updateStatus?.state.isPaused == true
    }

    /// Whether an operator paused the update and no failure has paused it, because status texts
    /// report the failure first.
    package static func isPausedByOperatorOnly(_ service: Service) -> Bool {
        service.spec.isPausedByOperator && service.updateStatus?.state.isPaused != true
    }

    package static func canPause(_ service: Service) -> Bool {
        service.updateStatus?.state == .updating && !service.spec.isPausedByOperator
            && [nil, .supervise].contains(service.spec.marker?.kind)
    }

    /// The command that pauses an update.
    ///
    /// The spec change restarts the update, so Swarm replaces one more task before it waits.
    package static func pause(_ service: Service, by owner: OperationOwner? = nil, in store: Store)
        -> ClusterCommand
    {
        var marker = ServiceMarker(.pause)
        marker.startedBy = owner
        marker.pausedAt = updatedSlots(of: service, in: store) + 1
        let spec = marker.applied(to: service.userSpec) {
            $0.delay = ServiceMarker.pauseDelay
            $0.parallelism = 1
        }
        return service.updating(to: spec)
    }

    /// The numbers of new tasks, if Swarm has replaced more of them than the pause expected.
    package static func spread(of service: Service, in store: Store) -> (
        updated: Int, expected: Int
    )? {
        guard service.spec.isPausedByOperator, let expected = service.spec.marker?.pausedAt else {
            return nil
        }
        let updated = updatedSlots(of: service, in: store)
        return updated > expected ? (updated, expected) : nil
    }

    private static func updatedSlots(of service: Service, in store: Store) -> Int {
        var dirtiness = TaskDirtiness(service: service, rules: store.rules)
        let updated = store.tasks(of: service.id).filter { task in
            task.isDesired && task.isLive && !service.wantsOtherEndpoint(than: task)
                && !dirtiness.isDirty(task, on: task.nodeID.flatMap { store.node($0) })
        }
        return Set(updated.map(store.shownSlot)).count
    }

    /// The command that resumes an update with the user's update config, or that rolls back if the
    /// failures so far require it.
    package static func resume(_ service: Service, in store: Store, now: Moment) -> ClusterCommand {
        if let rollback = RolloutSupervisor.automaticRollback(of: service, in: store, now: now) {
            return rollback.command
        }
        let spec = service.userSpec
        if service.spec.marker?.kind == .rollback {
            return service.updating(to: spec.markedAsRollback)
        }
        return service.updating(to: supervised(spec, of: service, in: store, now: now))
    }

    /// Disables Swarm's automatic rollback in a spec that is sent before the current release has
    /// succeeded.
    ///
    /// The current release becomes Swarm's previous spec, so an automatic rollback would restore a
    /// release that may be broken.
    package static func supervised(
        _ spec: ServiceSpec,
        of service: Service,
        in store: Store,
        now: Moment
    ) -> ServiceSpec {
        guard spec.update?.failureAction == .rollback, spec.marker == nil
        else { return spec }
        let history = ReleaseHistory(of: service, in: store, now: now)
        guard !history.current.outcome.isGood, history.previousGood != nil else { return spec }
        return ServiceMarker(.supervise).applied(to: spec) { _ in }
    }
}
