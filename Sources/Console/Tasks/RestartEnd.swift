import Basics
import Operations
import SwarmModel
import SwarmStore

extension RestartEnd {
    package var words: LocalizedText {
        switch self {
        case .complete: "completed, and the restart policy does not require a restart"
        case .attemptsUsed(let count):
            "\(count) of \(count) restart attempts used; no new task starts until the service is updated"
        case .never:
            "the restart condition is none; no new task starts until the service is updated"
        }
    }
}

extension RestartPolicy {
    /// Whether the restart limit is never reached, because each attempt is older than the restart
    /// window when the next one starts (RST-15).
    var neverAddsUp: Bool {
        guard maxAttempts > 0, let window, window > .zero else { return false }
        return window <= effectiveDelay
    }

    static let neverAddsUpWords: LocalizedText =
        "a limit that is never reached because the window is no longer than the delay"
}

/// The slots of a service whose last task has ended and will not be replaced.
struct EndedSlots: Sendable {
    private(set) var complete = 0
    private(set) var failed = 0
    /// Whether a job keeps failing.
    ///
    /// Its slots are refilled whenever one of its tasks ends.
    private(set) var isFailingJob = false
    /// The number of job tasks that remain on nodes that are down.
    private(set) var cutOff = 0
    /// The reason that the first failed slot, or else the first completed slot, gets no new task.
    private(set) var reason: RestartEnd?

    init() {}

    /// Finds the ended slots in O(tasks of the service), or in O(1) if the policy always restarts
    /// tasks.
    init(of service: Service, in store: Store) {
        if service.spec.mode.isJob {
            let job = JobEnds(of: service, in: store)
            (failed, reason, isFailingJob) = (job.failed, job.reason, job.isFailing)
            cutOff = job.cutOff
            return
        }
        guard let policy = service.spec.task.restart,
            policy.condition != .any || policy.maxAttempts > 0
        else { return }
        for place in store.places(of: service.id) {
            let tasks = store.tasks(of: service.id, in: place)
            guard let last = tasks.last, !tasks.contains(where: { $0.desiredState <= .running }),
                // A global service's task is also shut down when its node is no longer eligible.
                service.spec.mode != .global || last.state != .shutdown,
                !store.isGivenUp(place, by: service),
                let end = RestartEnd(last)
            else { continue }
            if end == .complete { complete += 1 } else { failed += 1 }
            if reason == nil || reason == .complete { reason = end }
        }
    }
}
