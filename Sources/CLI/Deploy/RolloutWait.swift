import Basics
import ClusterSession
import Operations
import StackDeployment
import SwarmModel
import SwarmStore

/// Waits for services to converge and shows their progress.
struct RolloutWait: Sendable {
    /// The polling interval.
    private static let interval = Duration.milliseconds(250)

    /// The time limit for loading failure details.
    ///
    /// It must be shorter than the grace period that follows a command's timeout.
    private static let inquiry = Duration.seconds(10)

    let session: any ClusterSession
    let progress: ProgressLine
    /// The maximum wait, or `nil` for no limit.
    var timeout: TimeLimit?
    var allowsNoEligibleNode = false
    /// The values of `--gate`.
    var gates: [String] = []
    var probe: ProbeRun?
    /// The options for requests that carry specs from a stack file.
    var stackOptions = RequestOptions()

    /// Waits until all services have converged, the rollout has failed or the timeout has expired.
    ///
    /// - Returns: the result of the rollout.
    /// - Throws: `CancellationError` if the task is canceled.
    func wait(for watch: RolloutWatch) async throws -> RolloutResult {
        var watch = watch
        if allowsNoEligibleNode { watch.allowNoEligibleNode() }
        return try await wait(for: &watch)
    }

    /// Follows a rollout until it has an outcome, and runs the gates of its canaries.
    func wait(for rollout: inout some RolloutFollowing) async throws -> RolloutResult {
        var gates = GateRunner(gates, progress)
        do {
            var result = try await follow(&rollout, &gates)
            await gates.stop()
            await probe?.finish()
            result.probe = probe?.json(in: result.snapshot)
            return result
        } catch {
            await gates.stop()
            throw error
        }
    }

    private func follow(_ rollout: inout some RolloutFollowing, _ gates: inout GateRunner)
        async throws -> RolloutResult
    {
        let start = ContinuousClock.now
        var (isLost, isOverLimit, isLate) = (false, false, false)
        // A rollback can remove the failed services, so their details are loaded first.
        var details: [ServiceID: [FailureDetails]]?
        while true {
            let snapshot = await session.snapshot()
            if let lost = snapshot.lostContact {
                if !isLost { progress.note("the cluster is unreachable: \(lost.reason)") }
            } else {
                gates.update(&rollout.watch.canaries)
                if let excess = probe?.excess, !isOverLimit, rollout.failure == nil {
                    rollout.fail(excess)
                    isOverLimit = rollout.failure != nil || !rollout.watch.canaries.canaries.isEmpty
                }
                try await supervise(&rollout, snapshot)
                let event = rollout.look(at: snapshot).filter { !$0.isReason }.map(\.line)
                progress.show("\(rollout.line)  \(Self.clock(.now - start))", changes: event)
            }
            isLost = snapshot.lostContact != nil
            if details == nil, rollout.failure != nil {
                details = await self.details(of: rollout.services)
            }
            if let outcome = rollout.outcome {
                return await result(
                    of: rollout.services,
                    isLate ? .timeout : .init(outcome),
                    details,
                    in: snapshot
                )
            }
            // A staged deployment gets the same time again to undo itself and unlock the stack.
            if let timeout, .now - start >= timeout.duration * (isLate ? 2 : 1) {
                guard rollout is StagedDeployment, !isLate else {
                    return await result(of: rollout.services, .timeout, details, in: snapshot)
                }
                isLate = true
                if rollout.failure == nil { rollout.fail("timed out after \(timeout)") }
            }
            try await Task.sleep(for: Self.interval)
        }
    }

    private func supervise(_ rollout: inout some RolloutFollowing, _ snapshot: ClusterSnapshot)
        async throws
    {
        let isStaged = rollout is StagedDeployment
        // In read-only mode, a wait only observes.
        if isStaged {
            try await session.writeGate.check()
        } else if await session.writeGate.rejection != nil {
            return
        }
        let work = NodeWork(session: session, progress: progress, throwsRejections: !isStaged)
        for command in rollout.supervise(snapshot) {
            let (result, now) = try await work.send(
                command,
                options: rollout.sendsStackSpecs ? stackOptions : RequestOptions()
            )
            rollout.receive(result, now: now)
            if case .failure(let error) = result, rollout.failure == nil {
                progress.note("retrying after an error: \(error.message)")
            }
        }
    }

    /// Whether a service has a temporary update config, which skep must stay running to restore.
    func needsSupervision(_ watch: RolloutWatch) async -> Bool {
        let store = await session.snapshot().store
        return watch.services.contains {
            let kind = store.service($0.id)?.spec.marker?.kind
            return kind == .supervise || kind == .rollback
        }
    }

    /// Returns the current state of the services without waiting.
    func glance(at watch: RolloutWatch) async -> RolloutResult {
        var watch = watch
        if allowsNoEligibleNode { watch.allowNoEligibleNode() }
        let snapshot = await session.snapshot()
        _ = watch.look(at: snapshot)
        return RolloutResult(outcome: .sent, services: watch.services, snapshot: snapshot)
    }

    /// Builds the result, and loads failure details for the services that failed.
    func result(
        of services: [ServiceWatch],
        _ outcome: RolloutResult.Outcome,
        _ known: [ServiceID: [FailureDetails]]? = nil,
        in snapshot: ClusterSnapshot
    ) async -> RolloutResult {
        var result = RolloutResult(outcome: outcome, services: services, snapshot: snapshot)
        guard outcome == .failed || outcome == .timeout else { return result }
        result.details = if let known { known } else { await details(of: services) }
        return result
    }

    private func details(of services: [ServiceWatch]) async -> [ServiceID: [FailureDetails]] {
        let end = ContinuousClock.now + Self.inquiry
        var details: [ServiceID: [FailureDetails]] = [:]
        for service in services where service.state != .done && !service.failures.isEmpty {
            progress.show("loading failure details for \(service.name)", changes: [])
            details[service.id] = await FailureDetails.all(
                of: service.failures,
                in: session,
                until: end
            )
        }
        return details
    }

    /// `0:42`.
    private static func clock(_ time: Duration) -> String {
        let seconds = time.components.seconds
        return "\(seconds / 60):\(seconds % 60 < 10 ? "0" : "")\(seconds % 60)"
    }
}
