package import Basics
package import ClusterSession
package import Grammar
package import Operations
import POSIX
import Reports
import Sending
package import SwarmModel
import SwarmStore

/// Waits for services to converge and shows their progress.
package struct RolloutWait: Sendable {
    /// The polling interval.
    private static let interval = Duration.milliseconds(250)

    /// The time limit for loading failure details.
    ///
    /// It must be shorter than the grace period that follows a command's timeout.
    private static let inquiry = Duration.seconds(10)

    package internal(set) var session: any ClusterSession
    let progress: any FrontEnd
    /// The maximum wait, or `nil` for no limit.
    package var timeout: TimeLimit?
    /// Whether the wait ends after ``ProgressClock/timeout`` without progress.
    package var endsWhenIdle = true
    package var isDetached = false
    package var canaryStop = RolloutWatch.CanaryStop.atManualStep
    /// The commands that revert the change, for a user who stops waiting.
    var undoCommands: [QuotedCommand] = []
    package var allowsNoEligibleNode = false
    /// The values of `--gate`.
    package var gates: [String] = []
    package var probe: ProbeRun?
    /// The risks that the user has accepted for an automatic rollback.
    var accepted: [RiskAcceptance] = []
    /// Whether the user's registry login goes with a stack's specs and with rollbacks.
    package var sendsRegistryAuth = false
    /// One message for each service that the command has left out, which makes it fail.
    var skipped: [String] = []

    package init(session: any ClusterSession, progress: any FrontEnd) {
        self.session = session
        self.progress = progress
    }

    var automaticGates: [String] { gates.filter { $0 != RolloutOptions.manualGate } }

    /// Gates and probes need this skep at every step, so it waits for a promotion too.
    private var effectiveCanaryStop: RolloutWatch.CanaryStop {
        let checksSteps = probe != nil || !automaticGates.isEmpty
        return checksSteps && canaryStop == .atManualStep ? .never : canaryStop
    }

    /// - Throws: An error if the command is detached, although one of these specs needs it to stay.
    func checkDetaching(from specs: @autoclosure () -> [ServiceSpec], in snapshot: ClusterSnapshot)
        throws(RunError)
    {
        guard isDetached else { return }
        for spec in specs() {
            guard let reason = spec.reasonToStay(in: snapshot.store, now: snapshot.now) else {
                continue
            }
            throw RunError("skep must stay \(reason), so remove --detach")
        }
    }

    func hasStalled(_ clock: ProgressClock, now: Moment) -> Bool {
        endsWhenIdle && clock.idleTime(at: now) >= ProgressClock.timeout
    }

    func checkProgress(_ clock: ProgressClock, now: Moment) throws(WaitTimeout) {
        if hasStalled(clock, now: now) { throw WaitTimeout() }
    }

    /// The conditions that this command's options add to a canary.
    private var conditions: Set<CanaryCondition> {
        var conditions: Set<CanaryCondition> = []
        if !automaticGates.isEmpty { conditions.insert(.gates) }
        if gates.contains(RolloutOptions.manualGate) { conditions.insert(.promotion) }
        if probe?.hasLimit == true { conditions.insert(.probe) }
        return conditions
    }

    /// Waits until all services have converged, the rollout has failed or the timeout has expired.
    ///
    /// - Returns: the result of the rollout.
    /// - Throws: `CancellationError` if the task is canceled.
    func wait(for watch: RolloutWatch) async throws -> RolloutResult {
        // A rollback gets a temporary update config if it has to keep the registry credentials.
        if isDetached, await !needsSupervision(watch) { return await currentProgress(at: watch) }
        var watch = watch
        if allowsNoEligibleNode { watch.allowNoEligibleNode() }
        var runner = OperationRunner(watch, timeout: timeout?.duration)
        // In read-only mode, a wait only observes.
        runner.isReadOnly = await session.writeGate.rejection != nil
        do {
            var result = try await follow(&runner, in: loop())
            if let rejection = runner.rejection { throw RunError(rejection) }
            if result.outcome == .timeout {
                result.notes += ["skep: timed out"] + nextSteps(for: runner.services)
            }
            return result
        } catch is CancellationError {
            nextSteps(for: runner.services).forEach(progress.warn)
            throw CancellationError()
        }
    }

    private func nextSteps(for watches: [ServiceWatch]) -> [String] {
        let services = watches.filter { $0.role == .changed && $0.state != .done }
        guard !services.isEmpty else { return [] }
        let names = services.map { QuotedCommand.quoted($0.name) }.joined(separator: " ")
        let undo = undoCommands.map(\.text).uniqued().joined(separator: " && ")
        return ["To watch the change, run: skep wait \(names)"]
            + (undo.isEmpty ? [] : ["To undo it, run: \(undo)"])
    }

    package func wait(forUpdatesOf services: [Service]) async throws -> RolloutResult {
        let now = await session.snapshot().now
        return try await wait(
            for: RolloutWatch(services.map { ServiceWatch($0, after: .lastUpdate, now: now) })
        )
    }

    /// The loop that sends the commands of a rollout and performs its effects.
    func loop<Rollout: RolloutFollowing>() -> OperationLoop<Rollout> {
        var loop = OperationLoop<Rollout>(session: session, progress: progress)
        loop.interval = Self.interval

        loop.requestOptions = { requestOptions(for: $1, isStackSpec: $0.sendsStackSpecs) }
        loop.perform = { effect, _ in await perform(effect) }
        return loop
    }

    /// Follows a rollout until it has an outcome, and runs the gates of its canaries.
    func follow<Rollout: RolloutFollowing>(
        _ runner: inout OperationRunner<Rollout>,
        in loop: OperationLoop<Rollout>
    ) async throws
        -> RolloutResult
    {
        let start = ContinuousClock.now
        var latest = await session.snapshot()
        var lostAt: ContinuousClock.Instant?
        var hasTimedOut = false
        var isOverLimit = false
        // A rollback can remove the failed services, so their details are loaded first.
        var details: [ServiceID: [FailureDetails]]?
        var restored: [ServiceID: ServiceSpec] = [:]
        var explained: Set<ServiceID> = []
        var endless: Set<ServiceID> = []
        var loop = loop
        let sampler = ErrorSampler(session, isGate: gates.contains(RolloutOptions.logGate))
        let sampling = Task { [progress] in await sampler.run(warningTo: progress) }
        defer { sampling.cancel() }
        applyOptions(to: &runner.operation.watch)
        loop.report = { runner, snapshot in
            // Each wave has a new watch.
            applyOptions(to: &runner.operation.watch)
            hasTimedOut = hasTimedOut || runner.watch.hasTimedOut
            if runner.isAboutToSucceed, let reason = await sampler.failure() ?? probe?.failure {
                runner.operation.fail(reason)
            }
            if let lost = snapshot.lostContact {
                if lostAt == nil { progress.note("the cluster is unreachable: \(lost.reason)") }
                if endsWhenIdle, let lostAt, .now - lostAt >= ProgressClock.timeout {
                    runner.stop(.stalled(ProgressClock.timeout))
                    hasTimedOut = true
                }
            } else {
                if let excess = probe?.excess, !isOverLimit, runner.failure == nil {
                    runner.operation.fail(excess)
                    isOverLimit = runner.failure != nil || !runner.watch.canaries.canaries.isEmpty
                }
                progress.console?.channel.report(.services(runner.services))
                let events = runner.events.filter { !$0.isReason }.map(\.line)
                progress.show("\(runner.status)  \(Self.clock(.now - start))", changes: events)
            }
            for service in runner.services.compactMap({ snapshot.store.service($0.id) })
            where service.isRolledBackBySwarm { restored[service.id] = service.spec }
            sampler.include(
                runner.services.filter { $0.role == .changed }.map(\.id),
                in: snapshot.store
            )
            lostAt = snapshot.lostContact == nil ? nil : lostAt ?? .now
            latest = snapshot
            let repeating = runner.services.filter {
                $0.role == .changed && !$0.state.isOver && $0.hasRepeatedFailure
            }.map(\.id)
            if runner.failure == nil, !explained.isSuperset(of: repeating) {
                await explain(repeating.filter { explained.insert($0).inserted }, in: snapshot)
            }
            for id in runner.services.filter({ !$0.state.isOver }).map(\.id)
            where !endless.contains(id) {
                guard let warning = await session.endlessRunWarning(for: id, in: snapshot) else {
                    continue
                }
                endless.insert(id)
                progress.warn(warning)
            }
            if details == nil, runner.failure != nil, !Task.isCancelled {
                details = await self.details(of: runner.services)
            }
        }
        try await loop.run(&runner)
        sampling.cancel()
        await warnOfCredentials(restoredWith: restored.values.sorted { $0.name < $1.name })
        var outcome = runner.outcome.map { RolloutResult.Outcome($0) } ?? .timeout
        let logFailure = outcome == .done ? await sampler.failure() : nil
        if logFailure != nil { outcome = .failed }
        if runner.failure == nil, probe?.failure == nil, logFailure == nil {
            await session.confirmReleases(of: runner.services, in: latest)
        }
        if case .timedOut = runner.stopReason, runner.failure != nil { outcome = .timeout }
        if hasTimedOut { outcome = .timeout }
        var result = await result(of: runner.services, outcome, details, in: latest)
        if let logFailure {
            result.notes +=
                ["skep: \(logFailure)"]
                + undoCommands.map { "To undo the release, run: \($0.text)" }
        }
        // A failure has its own details.
        if outcome.end != .failed || sampler.isGate {
            result.errors = await sampler.finish()
            sampler.warn(of: result.errors.values, to: progress)
        }
        await probe?.finish()
        result.probe = probe?.json(in: result.snapshot)
        return result
    }

    /// Prints why services keep failing, because Swarm can retry them until the timeout.
    private func explain(_ services: [ServiceID], in snapshot: ClusterSnapshot) async {
        var cluster = ClusterState(snapshot, receivedAt: .now)
        let problems = await session.findings(in: &cluster).problems
        for problem in services.flatMap(problems.about)
        where [.replicas, .rollout].contains(problem.kind) {
            let lines = problem.evidenceLines(indent: "  ") + problem.fixes.lines(after: "  fix")
            (["\(problem.name) keeps failing: \(problem.cause)"] + lines).forEach(progress.warn)
        }
    }

    private func applyOptions(to watch: inout RolloutWatch) {
        // A command that returns at the next step must not require its probe from later commands.
        watch.canaries.conditions =
            canaryStop == .atNextStep ? conditions.subtracting([.probe]) : conditions
        watch.canaryStop = effectiveCanaryStop
        watch.endsWhenIdle = endsWhenIdle
        watch.canaries.checksEveryStep = probe != nil
    }

    private func perform(_ effect: OperationEffect) async -> OperationEffect.Result? {
        guard case .checkImages(let specs) = effect else { return await runGates(effect) }
        do {
            try await checkImages(of: specs, accepting: accepted)
            return .succeeded
        } catch {
            return .failed("\(error)")
        }
    }

    /// Checks a step, or returns `nil` if the canary needs gates or a probe that this command lacks.
    private func runGates(_ effect: OperationEffect) async -> OperationEffect.Result? {
        let snapshot = await session.snapshot()
        guard case .runGates(let step) = effect else { return nil }
        let services = step.members.compactMap { snapshot.store.service(named: $0) }
        guard let canary = Canary.all(of: services, in: snapshot.store, now: snapshot.now).first
        else { return nil }
        let missing = [
            canary.conditions.contains(.gates) && automaticGates.isEmpty ? "--gate" : nil,
            canary.conditions.contains(.probe) && probe == nil ? "--probe" : nil,
        ].compactMap(\.self)
        guard missing.isEmpty else {
            if !canary.isManual {
                progress.note(
                    "step \(step.step + 1) waits for a skep that has \(missing.joined(separator: " and ")), or for a promotion"
                )
            }
            return nil
        }
        var failure = await probe?.failure(testing: canary, now: snapshot.now)
        if failure == nil {
            failure = await GateRunner(canary: canary, session: session, progress: progress)
                .failure(of: automaticGates)
        }
        return (failure ?? probe?.excess).map { .failed($0) } ?? .succeeded
    }

    /// Whether a service has a temporary update config, which skep must stay running to restore.
    private func needsSupervision(_ watch: RolloutWatch) async -> Bool {
        let store = await session.snapshot().store
        return watch.services.contains {
            $0.occasion != .presence && store.service($0.id)?.spec.needsSupervision == true
        }
    }

    /// Returns the current state of the services without waiting.
    private func currentProgress(at watch: RolloutWatch) async -> RolloutResult {
        var watch = watch
        if allowsNoEligibleNode { watch.allowNoEligibleNode() }
        let snapshot = await session.snapshot()
        _ = watch.look(at: snapshot)
        return RolloutResult(outcome: .sent, services: watch.services, snapshot: snapshot)
            .skipping(skipped)
    }

    /// Builds the result, and loads failure details for the services that failed.
    package func result(
        of services: [ServiceWatch],
        _ outcome: RolloutResult.Outcome,
        _ known: [ServiceID: [FailureDetails]]? = nil,
        in snapshot: ClusterSnapshot
    ) async -> RolloutResult {
        var result = RolloutResult(outcome: outcome, services: services, snapshot: snapshot)
            .skipping(skipped)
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
