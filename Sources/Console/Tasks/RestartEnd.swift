import Basics
import Operations
import SwarmModel
import SwarmStore

extension RestartEnd {
    package var words: LocalizedText {
        switch self {
        case .complete: "it is complete: its restart policy asks for no more"
        case .attemptsUsed(let count):
            "\(count) of \(count) restarts used: nothing comes until the service is updated"
        case .never: "its restart policy is none: nothing comes until the service is updated"
        }
    }
}

extension RestartPolicy {
    /// Whether its limit is never reached: each attempt has left the window before the next (RST-15).
    var neverAddsUp: Bool {
        guard maxAttempts > 0, let window, window > .zero else { return false }
        return window <= effectiveDelay
    }

    static let neverAddsUpWords: LocalizedText =
        "which never adds up: the window is no longer than the delay"
}

/// Places of a service where the last task has ended and nothing comes any more.
struct EndedSlots: Sendable {
    private(set) var complete = 0
    private(set) var failed = 0
    /// Whether a job fails again and again: its places are filled as long as a task of it ends.
    private(set) var isFailingJob = false
    /// Tasks of a job that stay on a node that is down.
    private(set) var cutOff = 0
    /// Of the first that failed; else of the first that is complete.
    private(set) var reason: RestartEnd?

    init() {}

    /// O(tasks of the service), but O(1) where the policy never ends.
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
                // A global service's task also stops where its node is not wanted any more.
                service.spec.mode != .global || last.state != .shutdown,
                !store.isGivenUp(place, by: service),
                let end = RestartEnd(last)
            else { continue }
            if end == .complete { complete += 1 } else { failed += 1 }
            if reason == nil || reason == .complete { reason = end }
        }
    }
}
