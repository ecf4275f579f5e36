import Basics
import Cells
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

/// The failures of a slot, which the row of its newest task shows in place of that task's own state.
struct FailingSlot {
    private let task: SwarmTask
    private let cluster: ClusterState
    private let now: Moment
    /// The failed task that the newest one replaces.
    private let previous: SwarmTask?

    /// Returns `nil` unless the task stands for its slot, and the slot does not serve reliably.
    init?(_ task: SwarmTask, in cluster: ClusterState, now: Moment) {
        guard Self.task(of: ServiceSlot(task), in: cluster.store)?.id == task.id else { return nil }
        self.task = task
        self.cluster = cluster
        self.now = now
        previous = task.isRefused ? nil : cluster.at(now).failure(before: task)
        guard previous != nil || isLoop || hasEnded || isBlocked else { return nil }
    }

    /// Returns the task whose row stands for a slot.
    static func task(of slot: ServiceSlot, in store: Store) -> SwarmTask? {
        let tasks = store.tasks(of: slot.service, in: slot.slot)
        return tasks.last(where: \.isDesired) ?? tasks.last
    }

    private var isLoop: Bool {
        cluster.restarts.contains(task.slotKey, of: task.serviceID, at: now)
    }

    /// A job that completes after a retry has succeeded.
    private var hasEnded: Bool {
        guard task.state == .complete, let service = cluster.store.service(task.serviceID) else {
            return task.hasDied
        }
        return !Workload(of: service, in: cluster.store, now: now).exits
    }

    private var isBlocked: Bool {
        if cluster.isLost(task) { return true }
        guard task.state < .running, !cluster.waitsForOldTask(task) else { return false }
        return !task.status.error.isEmpty || WaitReason.reason(task, in: cluster.store) != nil
    }

    var state: CellText {
        let word =
            if isLoop, !task.isRefused {
                "restarting"
            } else if let previous {
                previous.state == .rejected ? "rejected" : "restarting"
            } else {
                TaskAppearance(task, in: cluster).word
            }
        return RowReader.status(word, .bad)
    }

    var error: CellText { CellText(cluster.briefError(of: previous ?? task)?.safe ?? "", .bad) }

    /// The failures in a row that Swarm still lists, such as `4 in 1m`.
    var failures: CellText {
        let slot = cluster.store.tasks(of: task.serviceID, in: task.slotKey)
        let failed = cluster.store.presentFailures(in: slot, now: now)
        guard let first = failed.first else { return .empty }
        let period = Age.text(now - first.meta.createdAt)
        return CellText(localized("\(failed.count) in \(period)"), .bad)
    }
}

/// The slots that have failed since their services got a problem.
struct FailingSlots: Equatable, Sendable {
    private var slots: Set<ServiceSlot> = []
    /// The last tasks of the slots that get no other task, which are listed although they have ended.
    private(set) var unreplaced: Set<TaskID> = []

    func contains(_ slot: ServiceSlot) -> Bool { !slots.isEmpty && slots.contains(slot) }

    /// Keeps a slot until its whole service has recovered, so that a flapping slot moves no rows.
    mutating func update(for services: Set<ServiceID>, in cluster: ClusterState, now: Moment) {
        slots = slots.filter { services.contains($0.service) }
        unreplaced = []
        for service in services.compactMap({ cluster.store.service($0) }) {
            let diagnosis = cluster.diagnosis(of: service, now: now)
            let ended = diagnosis.counts.ended
            for task in ended.failures + (diagnosis.workload.exits ? [] : ended.completions) {
                unreplaced.insert(task.id)
                slots.insert(ServiceSlot(task))
            }
            for task in cluster.store.tasks(of: service.id)
            where task.isLive && task.isDesired || task.hasFailed {
                let isLoop = cluster.restarts.contains(task.slotKey, of: service.id, at: now)
                guard isLoop || task.state != .running, !slots.contains(ServiceSlot(task)) else {
                    continue
                }
                if FailingSlot(task, in: cluster, now: now) != nil {
                    slots.insert(ServiceSlot(task))
                }
            }
        }
    }
}
