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
        let isMarked = service.spec.marker?.kind == .rollback
        // A scale clears the status. A leftover marker shows that the command was interrupted.
        let hasWorkLeft = history.currentHealth.hasOtherTasks || isMarked
        let isActive =
            service.updateStatus?.state == .rollbackStarted
            || (isMarked && !store.hasLeftoverMarker(service))
            || (current.restores != nil && hasWorkLeft)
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
    /// Whether an undo of its stack has restored the service, and still replaces the tasks of others.
    func isInRunningStackUndo(_ history: ReleaseHistory, in store: Store, now: Moment) -> Bool {
        guard let stack, history.current.restores != nil else { return false }
        // A stack's log is slow to build, and the describe page asks with every snapshot.
        let isChanging = store.services(of: .stack(stack)).contains {
            $0.updateStatus?.state.isActive == true || $0.spec.marker != nil
                || store.hasOutdatedTasks($0)
        }
        return isChanging && StackLog(of: stack, in: store, now: now).runningUndoHasRestored(self)
    }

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
    func resumingRollback(in store: Store) -> ClusterCommand? {
        let hasEndedEarly = updateStatus?.state.isActive == false && store.hasOutdatedTasks(self)
        guard hasEndedEarly || UpdatePause.isPaused(self) else { return nil }
        return updating(to: userSpec.markedAsRollback)
    }
}
