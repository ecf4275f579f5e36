import Basics
import ClusterSession
import SwarmModel
import SwarmStore

/// A rollback to a good release that an undo must not go past, so that one bad release is undone once.
enum LastRollback {
    /// An undo joins it, whoever started it.
    case running
    /// It has not finished, because the restored release fails now.
    case failing
    /// It has finished, but no user asked for it.
    case automatic

    /// Returns `nil` if an undo may go back by one good release.
    init?(of service: Service, _ history: ReleaseHistory, in store: Store, now: Moment) {
        let current = history.current
        let isActive =
            service.updateStatus?.state == .rollbackStarted
            || (service.spec.marker?.kind == .rollback && !store.hasLeftoverMarker(service))
            // A scale during a rollback clears its status.
            || (current.restores != nil && history.currentHealth.hasOtherTasks)
        let isUnfinished = isActive || service.hasPausedRollback
        guard isUnfinished || current.isAutomatic == true, service.spec.canary == nil,
            !service.spec.mode.isJob
        else { return nil }
        // Swarm returns to the previous spec even if that has never worked.
        let origin = history.origin(of: current).outcome
        guard origin.isGood || origin == .inProgress else { return nil }

        if isUnfinished, ReleaseVerdict(of: service, history, in: store, now: now) == .failing {
            self = .failing
        } else if isActive {
            self = .running
        } else if current.isAutomatic == true {
            self = .automatic
        } else {
            return nil
        }
    }
}

extension Service {
    var hasPausedRollback: Bool {
        updateStatus?.state == .rollbackPaused
            || (updateStatus?.state == .paused && spec.marker?.kind == .rollback)
    }

    /// The command that makes an unfinished rollback replace its remaining tasks together, if it is slower now.
    func acceleratingRollback(in store: Store) -> ClusterCommand? {
        let faster = userSpec.markedAsImmediateRollback
        let isFast = spec.marker?.kind == .rollback && spec.update == faster.update
        guard !isFast, store.hasOutdatedTasks(self) else { return nil }
        return updating(to: faster)
    }

    /// The command that continues an unfinished rollback, if Swarm has stopped it.
    var resumingRollback: ClusterCommand? {
        let isStopped = spec.isPausedByOperator || updateStatus?.state.isActive == false
        return isStopped ? updating(to: userSpec.markedAsRollback) : nil
    }
}
