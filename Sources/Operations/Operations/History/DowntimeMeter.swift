import Basics
package import ClusterSession
package import SwarmModel
import SwarmStore

/// Measures how long the services of a change have no running task.
///
/// Snapshots can be seconds apart, so the times are those at which a manager recorded each task's change.
package struct DowntimeMeter: Sendable {
    private struct Watch {
        var downtime: Downtime
        /// The tasks that served in the latest snapshot.
        var serving: [TaskID]
        /// Whether the service has been down since an unknown time.
        var wasDown = false
        /// Whether the change has written to the service or to its node.
        var isAffected = true
        /// Whether the service's task was waiting for a node when the change wrote to one.
        var awaitsNode = false
    }

    /// Swarm deletes old tasks, so a longer loop can hide a time in which the service worked.
    private static let longestCrashLoop = Duration.seconds(3_600)
    /// This includes the restart delay.
    private static let longestCrashingTask = Duration.seconds(30)

    private var watches: [ServiceID: Watch] = [:]

    package init() {}

    /// Continues the outages that earlier changes have left, because this one can end them.
    package init(in snapshot: ClusterSnapshot) {
        let store = snapshot.store
        let mayBeDown = store.services.contains {
            store.tally(of: $0.id).running == 0 || $0.updateStatus?.state == .paused
        }
        guard mayBeDown else { return }
        var latest: [String: WallTime] = [:]
        for downtime in ChangeHistory(in: store).entries.flatMap(\.downtime) {
            latest[downtime.service] = downtime.since
        }
        for (name, since) in latest {
            guard let service = store.service(named: name),
                Self.hasStayedDown(service, since: .zero + (since - snapshot.epoch), in: snapshot)
            else { continue }
            let downtime = Downtime(service: name, since: since)
            watches[service.id] = Watch(downtime: downtime, serving: [], isAffected: false)
        }
    }

    /// Whether no task has run since then, apart from those of a crash loop.
    private static func hasStayedDown(
        _ service: Service,
        since: Moment,
        in snapshot: ClusterSnapshot
    )
        -> Bool
    {
        guard service.meta.createdAt <= since else { return false }
        let tasks = snapshot.store.tasks(of: service.id)
        let started = tasks.filter {
            $0.isServing || $0.meta.createdAt >= since && $0.isDead && $0.status.container != nil
        }
        if started.isEmpty { return true }
        guard snapshot.now - since < longestCrashLoop, tasks.contains(where: \.hasFailed) else {
            return false
        }
        return started.allSatisfy { task in
            let end = task.isServing ? snapshot.now : task.meta.updatedAt
            return end - task.meta.createdAt < longestCrashingTask
        }
    }

    /// The services that were down, by name.
    package var downtime: [Downtime] {
        watches.values.filter { $0.isAffected || $0.awaitsNode && $0.downtime.since == nil }.map(
            \.downtime
        )
        .filter { !$0.isEmpty }
        .sorted { $0.service < $1.service }
    }

    /// Starts to measure the services that a write can stop, given the cluster before it.
    package mutating func include(_ command: ClusterCommand, in snapshot: ClusterSnapshot) {
        let store = snapshot.store
        if case .updateNode = command {
            for id in watches.keys where store.tasks(of: id).contains(where: \.isRefused) {
                watches[id]?.awaitsNode = true
            }
        }
        for service in command.affectedServices(in: store).compactMap({ store.service($0) }) {
            watches[service.id]?.isAffected = true
            guard watches[service.id] == nil,
                !Workload(of: service, in: store, now: snapshot.now).exits
            else { continue }
            let serving = store.tasks(of: service.id).filter(\.isServing).map(\.id)
            watches[service.id] = Watch(
                downtime: Downtime(service: service.name),
                serving: serving,
                wasDown: serving.isEmpty && service.spec.mode.replicas != 0
            )
        }
    }

    package mutating func observe(_ snapshot: ClusterSnapshot) {
        for (id, watch) in watches {
            // The user has asked for a removal, so it is no outage.
            watches[id] = snapshot.store.service(id).map { advanced(watch, of: $0, to: snapshot) }
        }
    }

    /// Continues an outage that only a crash loop's latest tasks have ended.
    ///
    /// A change that has not succeeded can end while such a task runs.
    package mutating func continueCrashLoops(in snapshot: ClusterSnapshot) {
        let recently = snapshot.now - Self.longestCrashingTask
        for (id, watch) in watches where !watch.downtime.isEmpty {
            let tasks = snapshot.store.tasks(of: id)
            let crashed = tasks.filter { $0.hasFailed && $0.meta.updatedAt > recently }
            let serving = tasks.filter(\.isServing)
            let isLooping = serving.allSatisfy { task in
                task.meta.createdAt > recently && crashed.contains { $0.spec == task.spec }
            }
            guard isLooping, let start = serving.map(\.meta.updatedAt).min() else { continue }
            watches[id]?.downtime.since = snapshot.wallTime(of: start)
        }
    }

    private func advanced(_ watch: Watch, of service: Service, to snapshot: ClusterSnapshot)
        -> Watch
    {
        let store = snapshot.store
        let serving = store.tasks(of: service.id).filter(\.isServing)
        var next = watch
        next.serving = serving.map(\.id)
        if watch.serving.contains(where: { store.task($0)?.isServing == true }) { return next }

        // A real engine sends the stop signal two seconds after it was asked to (AGT-29).
        let signalDelay: Duration = snapshot.source.isSimulated ? .zero : .seconds(2)
        let ends = watch.serving.map { id in
            // Swarm deletes the task of a removed slot as soon as it has stopped.
            guard let task = store.task(id) else { return service.meta.updatedAt + signalDelay }
            return task.meta.updatedAt + (task.isLive ? signalDelay : .zero)
        }
        if let end = ends.max() { next.downtime.since = snapshot.wallTime(of: end) }
        guard let start = serving.map(\.meta.updatedAt).min().map(snapshot.wallTime) else {
            return next
        }
        if let since = next.downtime.since {
            let length = max(0, (start - since).nanoseconds / 1_000_000)
            next.downtime.milliseconds = UInt32(
                clamping: Int64(next.downtime.milliseconds) + length
            )
        } else if watch.wasDown {
            next.downtime.until = start
        }
        next.downtime.since = nil
        return next
    }
}
