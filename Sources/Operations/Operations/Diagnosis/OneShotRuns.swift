package import Basics
package import SwarmModel
package import SwarmStore

/// The runs of an ordinary service that is meant to exit.
///
/// Swarm counts every exit within the monitor period as an update failure, even with code 0
/// (UPD-31). The update status of such a service therefore does not show whether it has succeeded.
package struct OneShotRuns: Sendable {
    /// Whether a slot has yet to get a task of the current spec.
    package private(set) var hasOutdatedSlots = false
    /// Whether a task is running or about to run.
    package private(set) var isInProgress = false
    /// The present failures of the current spec.
    private(set) var failures: [SwarmTask] = []
    /// Whether Swarm restarts a failing task without limit.
    private(set) var keepsFailing = false
    /// Whether the service may be a server whose remaining tasks a resume would stop.
    private var mayStillServe = false
    private let service: Service

    /// Returns `nil` for a server or a job.
    package init?(of service: Service, in store: Store, now: Moment) {
        self.init(of: service, Workload(of: service, in: store, now: now), in: store)
    }

    init?(of service: Service, _ workload: Workload, in store: Store) {
        guard workload.isOrdinaryJob else { return nil }
        self.service = service
        var dirtiness = TaskDirtiness(service: service, rules: store.rules)
        for slot in store.slotKeys(of: service.id) where !store.isGivenUp(slot, by: service) {
            let tasks = store.tasks(of: service.id, in: slot).filter { $0.desiredState != .remove }
            guard let last = tasks.last else { continue }
            isInProgress = isInProgress || (last.isLive && last.isDesired)
            if dirtiness.isDirty(last, on: last.nodeID.flatMap { store.node($0) }) {
                hasOutdatedSlots = true
                if workload.isGuess, last.state == .running { mayStillServe = true }
            } else if let status = SlotStatus(slot, of: service, in: store, now: store.now) {
                failures += status.failures
                keepsFailing = keepsFailing || status.isCrashLoop
            }
        }
    }

    /// Whether a paused update has nothing left to do, so that the tasks alone show the result.
    package var ignoresPause: Bool { !hasOutdatedSlots && !keepsFailing }

    /// Whether a successful exit has paused the update before it reached every slot.
    var needsResume: Bool {
        service.updateStatus?.state.isPaused == true && hasOutdatedSlots && failures.isEmpty
            && !service.spec.isPausedByOperator && !mayStillServe
    }
}

extension ServiceSpec {
    /// Returns this earlier spec in a form that starts and stops no run, or `nil` if there is none.
    package func withoutRerun(replacing service: Service?, in store: Store, now: Moment)
        -> ServiceSpec?
    {
        let workload = Workload(of: self, in: store, now: now)
        guard workload.exits else { return self }
        let runs = service.flatMap { OneShotRuns(of: $0, in: store, now: now) }
        if let service, runs != nil, isSameRelease(as: service.userSpec) {
            var spec = self
            spec.mode = service.spec.mode
            spec.task = service.spec.task
            return spec
        }
        guard let replicas = mode.replicas, replicas == 0 || workload.kind == .scheduled,
            runs?.isInProgress != true
        else { return nil }
        var spec = self
        spec.mode = .replicated(replicas: 0)
        return spec
    }
}
