import Basics
import ClusterSession
import Operations
import Reports
import SwarmModel
import SwarmStore

/// Drains a node, and waits until its tasks run elsewhere.
struct DrainRunner: Sendable {
    let wait: RolloutWait
    let options: SafeDrain.Options
    /// Whether this is docker's drain, which stops the tasks before their replacements run.
    var isImmediate = false

    var session: any ClusterSession { wait.session }
    var progress: any FrontEnd { wait.progress }
    private var nodes: NodeRunner { NodeRunner(session: session, progress: progress) }

    /// Changes nothing if there is a risk that the user has not accepted.
    func drain(_ node: Node, isDryRun: Bool = false) async throws -> Outcome {
        let name = node.displayName
        guard node.spec.availability != .drain || node.marker != nil else {
            if !wait.isDetached { try await waitUntilEmpty(node) }
            progress.note("\(name) is already drained")
            return .done
        }
        let check = try await DrainCheck(
            of: node,
            by: self,
            needsForecast: options.isStrict || isDryRun
        )
        guard check.refused.isEmpty else {
            check.explainRefusal(of: node, by: self)
            return Outcome(refusing: check.refused.map(\.message))
        }
        // The cluster's own response reports a rejection.
        for risk in check.risks
        where options.isStrict ? risk.kind == .downtime : risk.cause != .rejected {
            progress.warn(risk.message)
        }
        if isDryRun {
            if let expected = check.expected { progress.note(expected.summary) }
            return .done
        }

        let before = await session.snapshot()
        var replacements = RolloutWatch(
            placing: Risk.replicatedServices(on: node, in: before.store),
            in: before,
            describedBy: RolloutDescriber()
        )
        var isClean = options.isStrict
        var end = Outcome.done
        if isImmediate {
            try await nodes.update(node.id, .availability(.drain), accepting: options.accepted)
            if wait.isDetached {
                progress.note("\(name) is draining")
                return .done
            }
            try await waitUntilEmpty(node)
        } else {
            let runner = try await move(from: node, in: before.store)
            let drain = runner.operation
            end = Outcome(of: drain)
            if runner.stopReason == .canceled { return end }
            if let failure = report(drain) { return failure }
            isClean = isClean && drain.blocked.isEmpty && !drain.isLost
            // A move has already watched its replacements, or has found that there can be none.
            let settled =
                drain.moves.filter { $0.state == .moved || $0.lacksRoom }.map(\.name) + drain.bound
            replacements = RolloutWatch(replacements.services.filter { !settled.contains($0.name) })
        }
        if !replacements.services.isEmpty {
            var outcome = Outcome(of: try await wait.wait(for: replacements))
            guard outcome.code == .done else {
                outcome.lines.append("skep: \(name) is empty, but not all replacements run")
                return outcome
            }
            outcome.lines.forEach(progress.warn)
        }
        progress.note("\(name) is drained\(isClean ? ", safely" : "")")
        return end
    }

    /// The services whose runs on the node the default drain waits for.
    func awaitedRuns(on node: Node, in store: Store) -> [String] {
        SafeDrain(node, options, in: store).jobs
    }

    private func move(from node: Node, in store: Store) async throws -> OperationRunner<SafeDrain> {
        var loop = OperationLoop<SafeDrain>(session: session, progress: progress)
        loop.event = RunEvent.drain
        loop.decide = { $1.apply($0) }
        var clock = ProgressClock()
        var wasHeld = false
        loop.report = { [loop] runner, snapshot in
            loop.show(runner, snapshot)
            observe(node, moving: runner.moves.map(\.service), in: snapshot, &clock)
            // The time that the user takes to answer is no stall.
            if wasHeld { clock.noteProgress(at: snapshot.now) }
            wasHeld = runner.needsDecision
            if wait.hasStalled(clock, now: snapshot.now) {
                runner.stop(.stalled(ProgressClock.timeout))
            }
        }
        let choices =
            "To continue the drain, run the same command again. To undo it, run: skep activate \(QuotedCommand.quoted(store.argument(for: node.id)))"
        do {
            let drain = SafeDrain(node, options, owner: .current(), in: store)
            var runner = OperationRunner(drain, accepted: options.accepted)
            try await loop.run(&runner)
            if let error = runner.rejection { throw RunError(error) }
            if case .failed(.stopped(.stalled)) = runner.phase { throw WaitTimeout() }
            return runner
        } catch  where error is WaitTimeout || error is CancellationError {
            progress.warn(choices)
            throw error
        }
    }

    private func observe(
        _ node: Node,
        moving services: [ServiceID] = [],
        in snapshot: ClusterSnapshot,
        _ clock: inout ProgressClock
    ) {
        let store = snapshot.store
        let tasks = store.tasks(on: node.id).filter(\.isLive)
        clock.observe(
            tasks + services.flatMap { store.tasks(of: $0) },
            in: store,
            now: snapshot.now
        )
        if tasks.contains(where: {
            store.service($0.serviceID)?.isRunningOnce(on: node.id, in: store) == true
        }) {
            clock.noteProgress(at: snapshot.now)
        }
    }

    /// Prints the drain's notes, and returns its failure unless the node is empty.
    private func report(_ drain: SafeDrain) -> Outcome? {
        for warning in drain.warnings { progress.warn(warning) }
        var failure = Outcome.failed
        switch drain.phase {
        case .done:
            for note in drain.stopNotes { progress.warn(note) }
            if drain.isLost { progress.warn("\(drain.name): \(drain.summary)") }
            return nil
        case .canceled where drain.obstacles.isEmpty || options.asksUser:
            failure.lines = ["skep: another client canceled the drain of \(drain.name)"]
        case .canceled:
            let flags = Risk.acceptFlags(for: drain.obstacles.map { Risk($0) }, node: drain.name)
            failure.lines =
                ["skep: could not drain \(drain.name), so all specs were restored:"]
                + drain.obstacles.map { "  \($0.message)" } + ["To drain it anyway, add \(flags)"]
        default: failure.lines = ["skep: \(drain.name): \(drain.summary)"]
        }
        return failure
    }

    /// Waits until a draining node has no running tasks.
    private func waitUntilEmpty(_ node: Node) async throws {
        var isDraining = false
        var clock = ProgressClock()
        try await nodes.wait { snapshot in
            observe(node, in: snapshot, &clock)
            try wait.checkProgress(clock, now: snapshot.now)
            guard snapshot.lostContact == nil else { return false }
            guard let now = snapshot.store.node(node.id) else {
                throw RunError("\(node.displayName) no longer exists")
            }
            guard now.spec.availability == .drain else {
                // Until the drain has been observed, the engine's node list may be stale.
                if isDraining {
                    throw RunError("another client canceled the drain of \(node.displayName)")
                }
                return false
            }
            isDraining = true
            let left = snapshot.runningTasks(on: node.id)
            let jobs = snapshot.store.tasks(on: node.id).count {
                $0.jobIteration != nil && $0.isDesired
            }
            nodes.progress.show(
                "\(node.displayName): \(left) \(left == 1 ? "task" : "tasks") left to stop"
                    + (jobs > 0 ? " (job tasks that run to completion: \(jobs))" : "")
            )
            // Tasks on a down node cannot be stopped.
            return left == 0 || now.status.state == .down
        }
    }
}
