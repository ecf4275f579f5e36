package import Basics
package import SwarmModel
package import SwarmStore

// Reads the timestamps that elections, engine restarts and node clocks make unreliable.

extension Service {
    /// The time of the last update by a client, or a later time.
    var lastUpdate: Moment { updateStatus?.startedAt ?? meta.updatedAt }
}

extension SwarmTask {
    /// The time of the latest status, or the time at which a manager stored it if the node's clock is off.
    package var statusTime: Moment {
        let isPlausible = meta.createdAt <= status.timestamp && status.timestamp <= meta.updatedAt
        return isPlausible ? status.timestamp : meta.updatedAt
    }

    /// When a running task started.
    package var startTime: Moment {
        guard let start = milestones.running, start != status.timestamp else { return statusTime }
        return max(start, meta.createdAt)
    }
}

extension Store {
    /// The time that a task may need to stop after Swarm has created its replacement.
    private static let longestShutdown = Duration.seconds(120)

    /// The services whose `UpdatedAt` does not come from a client.
    ///
    /// A new leader writes all services that have a virtual IP in one batch, whereas each request
    /// has its own transaction (swarmkit: manager/allocator/network.go, `allocateServices`).
    var servicesRewrittenByElection: Set<ServiceID> {
        let candidates = services.filter { $0.endpoint?.virtualIPs.isEmpty == false }
        let byVersion = Dictionary(grouping: candidates, by: \.meta.version).values
        let byTime = Dictionary(grouping: candidates, by: \.meta.updatedAt).values
        let batches = (Array(byVersion) + byTime).filter { $0.count > 1 }
        return Set(batches.joined().map(\.id))
    }

    /// When a task ended, or the earliest possible time if an engine restart has overwritten that.
    ///
    /// A restarted engine reports an ended task again if its container is gone (swarmkit:
    /// agent/exec/controller.go, `Do`). Swarm creates the next task of a slot as soon as one fails.
    package func endTime(of task: SwarmTask) -> Moment {
        if let seen = task.milestones.ended, seen != task.status.timestamp { return seen }
        let reported = task.statusTime
        let later = tasks(of: task.serviceID, in: task.slotKey).filter {
            $0.meta.createdAt > task.meta.createdAt
        }
        guard let next = later.min(by: { $0.meta.createdAt < $1.meta.createdAt }) else {
            return reported
        }
        let replaced = next.meta.createdAt
        let isRestart = task.state != .shutdown && next.spec == task.spec
        if isRestart { return min(reported, replaced) }
        guard reported - replaced > Self.longestShutdown else { return reported }
        return task.state == .shutdown ? replaced : task.meta.createdAt
    }

    /// The time from a task's creation to its end, or to `now` if it has not ended.
    func lifetime(of task: SwarmTask, now: Moment) -> Duration {
        (task.isDead ? endTime(of: task) : now) - task.meta.createdAt
    }
}
