import Basics
import SwarmModel
import SwarmStore

/// The evidence that a service is a server, although a new release exits with code 0.
struct EarlierRuns {
    /// All tasks of the service, oldest first.
    private let tasks: [SwarmTask]
    /// The tasks of earlier releases, oldest first.
    private let outdated: [SwarmTask]

    init(of service: Service, among tasks: [SwarmTask]) {
        var current = TemplateComparison(service.spec.task)
        self.tasks = tasks.sorted { $0.meta.createdAt < $1.meta.createdAt }
        outdated = self.tasks.filter { !current.matches($0) }
    }

    /// Whether a task of an earlier release is running, and Swarm is not stopping it.
    var areRunning: Bool { outdated.contains(where: \.isServing) }

    /// Whether the last release ran until it was replaced.
    ///
    /// An older release counts if it outlasted the last completed run, so that a server stays a
    /// server after a second bad release or a rollback.
    func ranUntilReplaced(in store: Store, now: Moment) -> Bool {
        guard let lastRelease = outdated.last?.spec.value else { return false }
        if areRunning { return true }
        let lastRun =
            tasks.last { $0.state == .complete }.map { store.lifetime(of: $0, now: now) } ?? .zero
        for slot in Dictionary(grouping: tasks, by: \.slotKey).values {
            for (task, next) in zip(slot, slot.dropFirst())
            where task.state == .shutdown || task.state == .running {
                let release = task.spec.value
                let lifetime = store.lifetime(of: task, now: now)
                guard !release.runsSameContainers(as: next.spec.value),
                    release.runsSameContainers(as: lastRelease) || lifetime > lastRun
                else { continue }
                // Swarm also shuts down a task that only waits for its restart delay.
                let failures = slot.count { $0.state == .failed && $0.spec == task.spec }
                let crashLifetime = ReleaseHealth.stableUptime + (release.restart?.delay ?? .zero)
                if failures == 0 ? task.status.container != nil : lifetime >= crashLifetime {
                    return true
                }
            }
        }
        return false
    }
}
