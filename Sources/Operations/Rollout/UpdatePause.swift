package import Basics
package import SwarmModel
package import SwarmStore

/// Pauses and resumes updates.
package enum UpdatePause {
    /// Whether the service has an update that an operator or a failure has paused.
    package static func isPaused(_ service: Service) -> Bool {
        service.spec.isPausedByOperator || service.updateStatus?.state.isPaused == true
    }

    /// A pause after a failure takes precedence in every status text.
    package static func isPausedByOperatorOnly(_ service: Service) -> Bool {
        service.spec.isPausedByOperator && service.updateStatus?.state.isPaused != true
    }

    package static func canPause(_ service: Service) -> Bool {
        service.updateStatus?.state == .updating && !service.spec.isPausedByOperator
            && [nil, .supervise].contains(service.spec.marker?.kind)
    }

    /// Swarm starts a new updater for this change, which replaces one more task before it waits.
    package static func pause(_ service: Service) -> ClusterCommand {
        let spec = ServiceMarker(.pause).applied(to: service.userSpec) {
            $0.delay = ServiceMarker.pauseDelay
            $0.parallelism = 1
        }
        return service.updating(to: spec)
    }

    /// Continues with the user's update config, or rolls back if that config requires it by now.
    package static func resume(_ service: Service, in store: Store, now: Moment) -> ClusterCommand {
        if let rollback = RolloutSupervisor.automaticRollback(of: service, in: store, now: now) {
            return rollback.command
        }
        var spec = service.userSpec
        if store.flaw == .resumeResetsUpdateConfig { spec.update = .standard }
        if service.spec.marker?.kind == .rollback {
            return service.updating(to: spec.markedAsRollback)
        }
        return service.updating(to: supervised(spec, of: service, in: store, now: now))
    }

    /// Prepares a spec that is sent while the current release is not proven yet.
    ///
    /// That release becomes Swarm's previous spec, so Swarm must not roll back automatically.
    package static func supervised(
        _ spec: ServiceSpec,
        of service: Service,
        in store: Store,
        now: Moment
    ) -> ServiceSpec {
        guard spec.update?.failureAction == .rollback, spec.marker == nil,
            store.flaw != .keepsAutomaticRollback
        else { return spec }
        let history = ReleaseHistory(of: service, in: store, now: now)
        guard !history.current.outcome.isGood, history.previousGood != nil else { return spec }
        return ServiceMarker(.supervise).applied(to: spec) { _ in }
    }
}
