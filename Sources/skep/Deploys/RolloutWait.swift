import Basics
import ClusterSession
import Operations
import StackDeployment
import SwarmModel
import SwarmStore

/// Waits for services, and tells how their tasks turn.
struct RolloutWait: Sendable {
    /// The time between two looks.
    private static let interval = Duration.milliseconds(250)

    /// For how long failures are asked about: less than commands get after their time is up.
    private static let inquiry = Duration.seconds(10)

    let session: any ClusterSession
    let progress: ProgressLine
    /// How long to wait; `nil` = as long as it takes.
    var timeout: TimeLimit?

    /// Waits until all are as they should be, or it is clear that they will not be.
    ///
    /// - Returns: what it has come to.
    /// - Throws: `CancellationError` when nobody wants to know any more.
    func wait(for watch: RolloutWatch) async throws -> RolloutResult {
        var watch = watch
        let start = ContinuousClock.now
        var isLost = false
        while true {
            let snapshot = await session.snapshot()
            if let lost = snapshot.lostContact {
                if !isLost { progress.note("the cluster does not answer: \(lost.reason)") }
            } else {
                // In read-only mode, a wait only observes.
                let mayWrite = await session.writeGate.rejection == nil
                for command in mayWrite ? watch.supervise(snapshot) : [] {
                    let (result, now) = try await NodeWork(session: session, progress: progress)
                        .send(command)
                    watch.receive(result, now: now)
                    if case .failure(let error) = result {
                        progress.note("retrying after an error: \(error.message)")
                    }
                }
                let news = watch.look(at: snapshot).filter { !$0.isReason }.map(\.line)
                let spent = ContinuousClock.now - start
                progress.show("\(watch.line)  \(Self.clock(spent))", changes: news)
            }
            isLost = snapshot.lostContact != nil
            if let outcome = watch.outcome {
                return await result(of: watch, RolloutResult.Outcome(outcome), in: snapshot)
            }
            if let timeout, ContinuousClock.now - start >= timeout.duration {
                return await result(of: watch, .timeout, in: snapshot)
            }
            try await Task.sleep(for: Self.interval)
        }
    }

    /// Whether a service has a marker that only a running skep can remove.
    func needsSupervision(_ watch: RolloutWatch) async -> Bool {
        let store = await session.snapshot().store
        return watch.services.contains {
            let kind = store.service($0.id)?.spec.marker?.kind
            return kind == .supervise || kind == .rollback
        }
    }

    /// How far services are that nobody waits for.
    func glance(at watch: RolloutWatch) async -> RolloutResult {
        var watch = watch
        let snapshot = await session.snapshot()
        _ = watch.look(at: snapshot)
        return RolloutResult(outcome: .sent, services: watch.services, snapshot: snapshot)
    }

    /// What services have come to; of those that have failed, with what their tasks left behind.
    func result(
        of watch: RolloutWatch,
        _ outcome: RolloutResult.Outcome,
        in snapshot: ClusterSnapshot
    ) async -> RolloutResult {
        var result = RolloutResult(outcome: outcome, services: watch.services, snapshot: snapshot)
        guard outcome == .failed || outcome == .timeout else { return result }
        let end = ContinuousClock.now + Self.inquiry
        for service in watch.services where service.state != .done && !service.failures.isEmpty {
            progress.show("asking why tasks of \(service.name) failed", changes: [])
            result.details[service.id] = await FailureDetails.all(
                of: service.failures,
                in: session,
                until: end
            )
        }
        return result
    }

    /// `0:42`.
    private static func clock(_ time: Duration) -> String {
        let seconds = time.components.seconds
        return "\(seconds / 60):\(seconds % 60 < 10 ? "0" : "")\(seconds % 60)"
    }
}
