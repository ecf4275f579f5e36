import Basics
import SwarmModel

/// How the real containers of one workload have ended, or failed to start.
struct ContainerRecord: Sendable {
    /// Why a node did not start a container.
    struct Failure: Sendable {
        fileprivate let created: Moment
        /// Whether the node rejected the task instead of failing to start its container.
        let isRejection: Bool
        let error: String
    }

    private struct Exit: Sendable {
        let created: Moment
        let slot: TaskSlot
        let time: Duration
        let code: Int32
        let isUnhealthy: Bool
    }

    /// The assumed time to start a container whose start was not observed, and its shortest run.
    private static let unseenStep = Duration.milliseconds(500)
    /// Exit codes caused by SIGTERM or a machine shutdown, which reveal nothing about the workload.
    private static let externalCodes: Set<Int32> = [143, 255]
    /// How long a failure counts against a node while the workload runs on other nodes.
    ///
    /// The scheduler remembers failures for the same time (RNK-2).
    private static let failureLifetime = Duration.seconds(300)

    /// Whether any container's process has started.
    private(set) var hasStarted = false
    /// Whether any task was seen in the running state, which requires a passed health check.
    private var wasRunning = false
    private var isRunning = false
    private var longestRun = Duration.zero
    private var exits: [Exit] = []
    private var newestFailure: Failure?
    private var recentFailures: [NodeID: Failure] = [:]
    /// When the newest task that started on each node was created.
    private var newestStarts: [NodeID: Moment] = [:]

    mutating func add(_ task: SwarmTask, allowedToStartAt allowed: Moment, now: Moment) {
        guard let node = task.nodeID, !task.isEvicted else { return }
        let (created, error) = (task.milestones.created, task.status.error)
        let ended = task.milestones.ended ?? task.status.timestamp
        if task.state == .rejected || error.hasPrefix("starting container failed") {
            let failure = Failure(
                created: created,
                isRejection: task.state == .rejected,
                error: error
            )
            if newestFailure?.created ?? created <= created { newestFailure = failure }
            if now - ended < Self.failureLifetime,
                recentFailures[node]?.created ?? created <= created
            {
                recentFailures[node] = failure
            }
            return
        }
        let running = task.milestones.running
        switch task.state {
        case .running:
            isRunning = true
            longestRun = max(longestRun, now - (running ?? task.status.timestamp))
        case .failed, .complete:
            guard let code = task.status.container?.exitCode else { return }
            let isUnhealthy = error.hasSuffix("unhealthy container")
            guard isUnhealthy || !Self.externalCodes.contains(code) else { break }
            // An engine reports only a task's latest state, so its start may not have been seen.
            let began = running ?? task.milestones.starting ?? allowed + Self.unseenStep
            let time = max(Self.unseenStep, ended - began)
            exits.append(
                Exit(
                    created: created,
                    slot: task.slotKey,
                    time: time,
                    code: code,
                    isUnhealthy: isUnhealthy
                )
            )
        case .shutdown:
            // The task was stopped, so it ran at least until then.
            guard let running else { return }
            longestRun = max(longestRun, ended - running)
        default: return
        }
        hasStarted = true
        wasRunning = wasRunning || isRunning || running != nil
        newestStarts[node] = max(newestStarts[node] ?? created, created)
    }

    /// Returns why a node is expected not to start the next container, or `nil` if it should start.
    func failure(on node: NodeID) -> Failure? {
        guard hasStarted else { return newestFailure }
        guard let failure = recentFailures[node] else { return nil }
        return newestStarts[node].map { $0 >= failure.created } == true ? nil : failure
    }

    /// Makes a profile's containers end like the recent containers, unless one has run much longer.
    func predictEnd(of container: ContainerSpec, in profile: inout ImageProfile) {
        let recent = exits.sorted { $0.created > $1.created }.prefix(5)
        guard let last = recent.first, let usual = recent.map(\.time).median,
            longestRun < usual * 2 + .seconds(5)
        else { return }
        // A single exit may be an accident, or the result of `docker kill`.
        let isKilled = last.code == Agents.killed && !last.isUnhealthy
        guard recent.count > 1 || !(isRunning || isKilled) else { return }
        // So may a kill in each of several slots, unless the replacement was killed too.
        if isKilled, isRunning, Set(recent.map(\.slot)).count == recent.count { return }
        guard last.isUnhealthy else {
            profile.exits = [ExitRule(after: DurationRange(usual), code: last.code)]
            return
        }
        // The health check may be the image's, whose settings the swarm does not report.
        var check = ImageHealthCheck(test: ["CMD", "observed"])
        check.interval = usual / (check.retries + (wasRunning ? 1 : 0))
        profile.healthCheck = container.healthCheck?.test.isEmpty == false ? nil : check
        profile.stopExitCode = last.code
        guard wasRunning, let settings = container.effectiveHealthCheck(of: profile) else {
            profile.health.isNeverHealthy = true
            return
        }
        let healthy = usual - settings.interval * settings.retries
        profile.health.failure = .afterTime(max(healthy, settings.interval) + Self.unseenStep)
    }
}
