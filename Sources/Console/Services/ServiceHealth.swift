import Basics
import Cells
import ClusterSession
import Operations
import SwarmModel
import SwarmStore

/// The health of a service, as shown in its table row.
struct ServiceHealth: Sendable {
    let service: Service
    let tally: TaskTally
    /// The number of tasks that were last seen running on a node that is down.
    ///
    /// These tasks have been replaced, but Swarm counts them until the node returns or is removed.
    let lost: Int
    /// The slots that will not get another task.
    let ended: EndedSlots
    /// The number of pending tasks that the scheduler will not retry without intervention.
    private(set) var passedOver = 0
    /// The number of slots in a restart loop.
    private(set) var restarting = 0
    private var jobCounts: EngineServiceCounts?
    /// Whether the service is a job that has no running tasks because its pending tasks cannot be
    /// scheduled.
    private var isRefusedJob = false

    /// Computes only the task counts.
    ///
    /// To get the status too, use the initializer that takes a ``ClusterState``.
    init(_ service: Service, in store: Store) {
        let tally = store.tally(of: service.id)
        self.service = service
        self.tally = tally
        lost = tally.live > tally.wanted ? Self.lost(of: service.id, in: store) : 0
        let isFull = service.spec.mode.replicas.map { Int(clamping: $0) <= tally.wanted } ?? false
        ended = isFull ? EndedSlots() : EndedSlots(of: service, in: store)
    }

    init(_ service: Service, in cluster: ClusterState) {
        self.init(service, in: cluster.store)
        restarting = cluster.restarts.count(of: service.id, at: cluster.snapshot.now)
        if service.spec.mode.isJob {
            jobCounts = cluster.store.counts(of: service.id)
            restarting = ended.isFailingJob ? max(1, tally.live) : 0
            isRefusedJob =
                tally.running == 0 && tally.waiting > 0
                && cluster.store.tasks(of: service.id).contains { $0.isRefused && $0.isWanted }
        }
        guard tally.waiting > 0, service.previousSpec != nil else { return }
        passedOver = cluster.store.tasks(of: service.id).count {
            service.passesOver($0)
        }
    }

    private static func lost(of service: ServiceID, in store: Store) -> Int {
        store.tasks(of: service).count { task in
            task.state == .running && !task.isWanted
                && task.nodeID.flatMap { store.node($0) }?.status.state == .down
        }
    }

    /// The desired number of tasks (VAL-90).
    var wanted: Int {
        switch service.spec.mode {
        case .replicated(let replicas): Int(clamping: replicas)
        case .replicatedJob(let concurrent, _): Int(clamping: concurrent)
        case .global, .globalJob: tally.wanted
        }
    }

    /// The number of tasks that an update creates, including for slots whose task the restart
    /// policy did not replace.
    var places: Int { service.isGlobal ? wanted + ended.failed + ended.complete : wanted }

    /// The number of running tasks as the engine counts them, including tasks on nodes that are
    /// down.
    var running: Int { tally.running }
    /// The number of running tasks on reachable nodes.
    private var present: Int { running - lost }
    var isMissing: Bool {
        present + ended.complete < wanted && !service.spec.mode.isJob
    }

    /// The replica count as `docker service ls` shows it, such as `3/3` (LIF-62).
    var replicas: String { "\(running)/\(wanted)" }

    /// Whether any desired task is missing or keeps exiting.
    var lacksTasks: Bool { isMissing || ended.failed > 0 || restarting > 0 || isStandingJob }

    /// Whether a job has remaining work that cannot continue without intervention.
    private var isStandingJob: Bool { ended.cutOff > 0 || isRefusedJob || isNeverBegun }

    /// Whether a global job found no eligible node.
    ///
    /// Nodes that join later do not get a task (JOB-2).
    var isNeverBegun: Bool { service.spec.mode == .globalJob && tally.total == 0 }

    /// Whether the service needs attention.
    var isFaulty: Bool {
        lacksTasks || service.updateStatus?.state == .paused
            || service.updateStatus?.state == .rollbackPaused
    }

    /// Returns the status text and its style.
    ///
    /// `rollout` is the progress of the current update, if any.
    func status(_ rollout: RolloutGlance?) -> (word: String, slot: StyleRole) {
        let tail = rollout.map { " \($0.up)/\($0.count)" } ?? ""
        let standstill = rollout?.standstill
        let role: StyleRole = standstill == .blocked ? .bad : .warn
        if UpdatePause.isPausedByOperatorOnly(service) {
            return ("PAUSED" + tail, .warn)
        }
        switch service.updateStatus?.state {
        case .updating where service.spec.marker?.kind == .rollback && standstill == nil:
            return ("rolling back" + tail, .warn)
        case .updating where standstill != nil: return ("update stalled" + tail, role)
        case .rollbackStarted where standstill != nil: return ("rollback stalled" + tail, role)
        case .updating: return ("updating" + tail, .progress)
        case .rollbackStarted: return ("rolling back" + tail, .warn)
        case .paused: return ("update paused", .bad)
        case .rollbackPaused: return ("rollback paused", .bad)
        case .completed, .rollbackCompleted, nil: break
        }
        if let jobCounts { return jobStatus(jobCounts) }
        return endedStatus ?? runningStatus
    }

    /// Whether a job has completed all its tasks.
    var isCompleteJob: Bool {
        guard let jobCounts, ended.failed == 0 else { return false }
        if case .replicatedJob(_, let total) = service.spec.mode {
            return jobCounts.completed >= total
        }
        return jobCounts.desired == 0 && jobCounts.completed > 0
    }

    private func jobStatus(_ counts: EngineServiceCounts) -> (word: String, slot: StyleRole) {
        if isCompleteJob { return ("complete", .ok) }
        if ended.failed > 0 {
            return counts.completed == 0
                ? (endedWord, .bad) : ("\(ended.failed) not restarted", .bad)
        }
        if restarting > 0 { return ("job failing", .bad) }
        if ended.cutOff > 0 { return ("job waiting, \(ended.cutOff) lost", .warn) }
        if isNeverBegun { return ("never scheduled", .warn) }
        return counts.running > 0 ? ("job running", .progress) : ("job waiting", .warn)
    }

    /// The status when the restart policy has left some slots without a task.
    private var endedStatus: (word: String, slot: StyleRole)? {
        if ended.failed > 0 {
            return present == 0 ? (endedWord, .bad) : ("\(ended.failed) not restarted", .warn)
        }
        guard ended.complete > 0, !isMissing else { return nil }
        return present == 0 ? ("complete", .ok) : ("running, \(ended.complete) complete", .ok)
    }

    private var endedWord: String {
        if case .attemptsUsed = ended.reason { return "no restarts left" }
        return "not restarted"
    }

    private var runningStatus: (word: String, slot: StyleRole) {
        if wanted == 0 {
            if present > 0 { return ("stopping", .off) }
            return service.isGlobal ? ("no eligible node", .warn) : ("scaled to 0", .off)
        }
        if restarting >= wanted { return ("restarting", .bad) }
        if restarting > 0 { return ("\(restarting) restarting", .warn) }
        let waiting = passedOver > 0 ? ", \(passedOver) stuck" : ""
        if present == 0 { return ("down" + waiting, .bad) }
        if present < wanted { return ("\(wanted - present) missing" + waiting, .warn) }
        if present > wanted { return ("\(present - wanted) too many", .progress) }
        if lost > 0 { return ("running, \(lost) lost", .ok) }
        if service.updateStatus?.state == .rollbackCompleted { return ("rolled back", .ok) }
        return ("running", .ok)
    }

    /// Explains why the service stays in its current state, and how to fix it.
    ///
    /// `nil` if the service is healthy or will recover without intervention.
    var standstill: LocalizedText? {
        if let reason = ended.reason { return reason.words }
        if passedOver > 0 { return WaitReason.passedOverWords }
        if ended.isFailingJob { return "the job's tasks keep failing and being replaced" }
        if ended.cutOff > 0 { return JobEnds.cutOffWords }
        if isNeverBegun { return JobEnds.neverBegunWords }
        guard restarting > 0 else { return nil }
        if service.spec.task.restart?.neverAddsUp == true {
            return
                "tasks exit soon after they start, and the restart limit is never reached because the restart window is no longer than the delay"
        }
        return service.updateStatus?.state == .completed
            ? "tasks exit soon after they start, but Swarm does not count this as an update failure"
            : "tasks exit soon after they start"
    }
}

/// The progress of a rollout, for display in a table row.
struct RolloutGlance: Hashable, Sendable {
    let up: Int
    let count: Int
    let standstill: RolloutTracker.Standstill?
}
