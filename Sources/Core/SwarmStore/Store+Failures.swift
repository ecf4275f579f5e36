package import Basics
package import SwarmModel

// Tells the failures that lead to a slot's current task from those that are history.
extension Store {
    /// A task that has run this long has ended the failures before it.
    package static let recoveryTime = Duration.seconds(300)

    /// Returns the unbroken run of failed tasks that leads to a slot's current task, oldest first.
    ///
    /// `slot` has the tasks of one slot, oldest first. A stop, an update or a long run breaks it.
    package func presentFailures(in slot: [SwarmTask], now: Moment) -> [SwarmTask] {
        guard let end = slot.lastIndex(where: \.isDesired) ?? slot.indices.last else { return [] }
        var next = slot[end]
        let service = service(next.serviceID)
        let isStopped = next.desiredState == .remove || service?.spec.mode.replicas == 0
        let delay = next.spec.value.restart?.effectiveDelay ?? .zero
        let longestProof = (Self.recoveryTime + delay) * 2
        if isStopped || next.state == .running && now - next.meta.createdAt > longestProof {
            return []
        }
        var run = next.countsAsFailure ? [next] : []
        for task in slot[..<end].reversed() {
            guard task.countsAsFailure,
                next.isRestart(of: task, lastChange: service?.meta.updatedAt)
            else { break }
            run.append(task)
            if next.meta.createdAt - task.meta.createdAt > Self.recoveryTime + delay { break }
            next = task
        }
        return run.reversed()
    }

    /// Whether a task that Swarm has stopped had recovered from the failures before it.
    ///
    /// An engine no longer reports when such a task started, so its lifetime includes its start.
    package func hasOutlasted(_ failures: [SwarmTask], _ task: SwarmTask) -> Bool {
        // Elections rewrite a task's other timestamps.
        func lifetime(_ task: SwarmTask) -> Duration {
            let starts = tasks(of: task.serviceID, in: task.slotKey).map(\.meta.createdAt)
            let end = starts.filter { $0 > task.meta.createdAt }.min()
            return end.map { $0 - task.meta.createdAt } ?? .zero
        }
        let longest = failures.map(lifetime).max() ?? .zero
        let needed = min(Self.recoveryTime, max(.seconds(60), longest * 2))
        return task.state == .shutdown && task.status.container != nil && lifetime(task) >= needed
    }
}

extension SwarmTask {
    /// Whether the task failed.
    ///
    /// A complete task can count as failed, because an unhealthy container may exit with 0 when it
    /// is stopped.
    package var hasFailed: Bool {
        guard state == .complete else { return state == .failed || state == .rejected }
        return jobIteration == nil && (spec.value.restart?.condition ?? .any) == .any
    }

    fileprivate var countsAsFailure: Bool { hasFailed && !isEvicted }

    /// Only a change of the service can come between a failure and the next task.
    ///
    /// Swarm marks a
    /// failed task for shutdown in the transaction that creates its replacement.
    ///
    /// - Source: swarmkit `manager/orchestrator/restart/restart.go`, `Restart`.
    fileprivate func isRestart(of task: SwarmTask, lastChange: Moment?) -> Bool {
        // A job can refill a slot much later (JOB-8).
        guard jobIteration == nil else { return jobIteration == task.jobIteration }
        let isDirect =
            (lastChange ?? .zero) <= task.meta.createdAt
            || meta.createdAt - task.meta.updatedAt <= .seconds(2)
        return isDirect
            && (spec == task.spec || task.spec.value.effect(of: spec.value) != .replaced)
    }
}
