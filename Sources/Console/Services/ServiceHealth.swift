import Basics
import Cells
import ClusterSession
import Operations
import SwarmModel
import SwarmStore

/// How a service stands, in the words of its row.
struct ServiceHealth: Sendable {
    let service: Service
    let tally: TaskTally
    /// Tasks that a lost node was running last: replaced, and counted until it is back or gone.
    let lost: Int
    /// Where nothing comes any more.
    let ended: EndedSlots
    /// Tasks that wait and that nobody will place again by itself.
    private(set) var passedOver = 0
    /// Places whose tasks end again and again.
    private(set) var restarting = 0
    private var jobCounts: EngineServiceCounts?
    /// Whether it is a job of which no task runs, as no node takes those that wait.
    private var isRefusedJob = false

    /// For the numbers alone; a status needs the cluster.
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

    /// How many tasks are wanted (VAL-90).
    var wanted: Int {
        switch service.spec.mode {
        case .replicated(let replicas): Int(clamping: replicas)
        case .replicatedJob(let concurrent, _): Int(clamping: concurrent)
        case .global, .globalJob: tally.wanted
        }
    }

    /// How many tasks an update makes: also where the restart policy has ended.
    var places: Int { service.isGlobal ? wanted + ended.failed + ended.complete : wanted }

    /// As the engine counts, with those on lost nodes.
    var running: Int { tally.running }
    /// Those that can be reached.
    private var present: Int { running - lost }
    var isMissing: Bool {
        present + ended.complete < wanted && !service.spec.mode.isJob
    }

    /// `3/3`, as `service ls` counts (LIF-62).
    var replicas: String { "\(running)/\(wanted)" }

    /// Whether tasks that should run do not, or not for long.
    var lacksTasks: Bool { isMissing || ended.failed > 0 || restarting > 0 || isStandingJob }

    /// Whether a job has work left that does not go on by itself.
    private var isStandingJob: Bool { ended.cutOff > 0 || isRefusedJob || isNeverBegun }

    /// Whether a global job has found no node; one that comes later gets no task (JOB-2).
    var isNeverBegun: Bool { service.spec.mode == .globalJob && tally.total == 0 }

    /// Whether somebody should look at it.
    var isFaulty: Bool {
        lacksTasks || service.updateStatus?.state == .paused
            || service.updateStatus?.state == .rollbackPaused
    }

    /// What is going on, in a word and a meaning.
    ///
    /// `rollout` is how far an update is that is under way.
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
        case .updating where standstill != nil: return ("update stands" + tail, role)
        case .rollbackStarted where standstill != nil: return ("rollback stands" + tail, role)
        case .updating: return ("updating" + tail, .progress)
        case .rollbackStarted: return ("rolling back" + tail, .warn)
        case .paused: return ("update paused", .bad)
        case .rollbackPaused: return ("rollback paused", .bad)
        case .completed, .rollbackCompleted, nil: break
        }
        if let jobCounts { return jobStatus(jobCounts) }
        return endedStatus ?? runningStatus
    }

    /// Whether a job has done all its work.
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
                ? (endedWord, .bad) : ("\(ended.failed) ended for good", .bad)
        }
        if restarting > 0 { return ("job fails", .bad) }
        if ended.cutOff > 0 { return ("job waits, \(ended.cutOff) lost", .warn) }
        if isNeverBegun { return ("no node took it", .warn) }
        return counts.running > 0 ? ("job runs", .progress) : ("job waits", .warn)
    }

    /// Where some places have no task any more by the restart policy.
    private var endedStatus: (word: String, slot: StyleRole)? {
        if ended.failed > 0 {
            return present == 0 ? (endedWord, .bad) : ("\(ended.failed) ended for good", .warn)
        }
        guard ended.complete > 0, !isMissing else { return nil }
        return present == 0 ? ("complete", .ok) : ("running, \(ended.complete) complete", .ok)
    }

    private var endedWord: String {
        if case .attemptsUsed = ended.reason { return "no restarts left" }
        return "ended for good"
    }

    private var runningStatus: (word: String, slot: StyleRole) {
        if wanted == 0 {
            if present > 0 { return ("stopping", .off) }
            return service.isGlobal ? ("no node takes it", .warn) : ("scaled to 0", .off)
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

    /// Why it stays as it is, and what helps; `nil` where it heals by itself or nothing is wrong.
    var standstill: LocalizedText? {
        if let reason = ended.reason { return reason.words }
        if passedOver > 0 { return WaitReason.passedOverWords }
        if ended.isFailingJob { return "its tasks fail, and others take their places" }
        if ended.cutOff > 0 { return JobEnds.cutOffWords }
        if isNeverBegun { return JobEnds.neverBegunWords }
        guard restarting > 0 else { return nil }
        if service.spec.task.restart?.neverAddsUp == true {
            return
                "its tasks end soon after they have begun; the limit of restarts never adds up: the window is no longer than the delay"
        }
        return service.updateStatus?.state == .completed
            ? "its tasks end soon after they have begun; no update counts that as a failure"
            : "its tasks end soon after they have begun"
    }
}

/// How far a rollout is, for a row of a table.
struct RolloutGlance: Hashable, Sendable {
    let up: Int
    let count: Int
    let standstill: RolloutTracker.Standstill?
}
