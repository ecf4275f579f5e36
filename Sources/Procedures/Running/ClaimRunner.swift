import Basics
import ClusterSession
import Localization
import NodeAccess
import Operations
import Reports
import Sending
import SwarmModel
import SwarmStore

/// Resumes or cancels one operation.
///
/// A dry run takes the same path up to the first change, so that it meets the same refusals.
struct ClaimRunner: Sendable {
    /// How long a pinned service gets to be scheduled on its node again.
    private static let unpinTimeout = Duration.seconds(60)

    let claim: Claim
    let snapshot: ClusterSnapshot
    let context: RunContext

    /// Finds an operation by its name.
    init(to verb: String, _ name: String, in context: RunContext) async throws {
        if !context.isDryRun { try await context.session.writeGate.check() }
        self.context = context
        snapshot = await context.session.snapshot()
        let claims = Claim.all(in: snapshot.store, now: snapshot.now)
        guard let claim = claims.first(where: { $0.isNamed(name) }) else {
            try snapshot.requireAccess(to: ["config"])
            let names = claims.map(\.name).joined(separator: ", ")
            throw RunError(
                noSuch: "operation",
                name,
                advice: claims.isEmpty
                    ? "The swarm has no unfinished operations." : "The operations are \(names)."
            )
        }
        self.claim = claim
        if isDryRun { progress.note("would \(verb) \(claim.description): \(claim.progress)") }
    }

    private var nodes: NodeRunner { context.nodes }

    private var isDryRun: Bool { context.isDryRun }
    private var store: Store { snapshot.store }
    private var progress: any FrontEnd { context.progress }
    private var service: Service? { claim.service.flatMap { store.service($0) } }
    private var services: [Service] { [service].compactMap(\.self) }
    private var node: Node? { claim.nodes.first.flatMap { store.node($0) } }

    private var deployment: UnfinishedDeployment? {
        UnfinishedDeployment.all(in: store, now: snapshot.now)
            .first { Claim(of: $0.record, now: snapshot.now) == claim }
    }

    func resume(gates: [String], command: [String]) async throws -> Outcome {
        guard command.isEmpty || claim.kind == .maintenance else {
            throw RunError("only a maintenance has a command")
        }
        switch claim.kind {
        case .maintenance:
            var maintenance = RunMaintenance(.resume)
            maintenance.command = command
            maintenance.accepted = context.accepted
            return try await maintenance.run(in: context)
        case .drain:
            guard let node else { throw RunError("the node no longer exists") }
            let accepted = (node.marker?.run?.acceptances ?? []) + context.accepted
            let isStrict = node.marker?.run?.stopsRest != true
            let options = SafeDrain.Options(
                for: node,
                parallelism: nil,
                isStrict: isStrict,
                accepted: accepted
            )
            return try await DrainRunner(wait: context.wait, options: options).drain(
                node,
                isDryRun: isDryRun
            )
        case .rebalance:
            let only = node?.marker?.run?.service.flatMap { store.service($0) }
            return try await RebalanceTasks(of: only?.name).run(in: context)
        case .volumeMove:
            if let transfer = service?.spec.marker?.transfer {
                if transfer.staged != nil, transfer.stage != .restored {
                    return try await withVolume { runner in
                        guard let restore = try await VolumeRestore(resuming: service, runner)
                        else {
                            throw RunError("the node no longer exists")
                        }
                        return isDryRun ? .done : try await restore.resume()
                    }
                }
                guard transfer.stage == .restored else {
                    throw RunError(
                        "the file of \(claim.name) is not stored in the swarm. Run its skep volume \(transfer.verb) command again, or skep operations cancel \(claim.name)."
                    )
                }
                return try await cancel()
            }
            guard let id = service?.spec.marker?.destination ?? node?.id,
                let target = store.node(id)
            else { throw RunError("the node no longer exists") }
            return try await withVolume {
                try await $0.move(
                    VolumeMovePlan(volume: $0.volume, to: target, in: store),
                    isDryRun: isDryRun,
                    asks: false
                )
            }
        case .deployment: return try await resumeDeployment(gates: gates)
        case .canary:
            guard claim.state != .paused else {
                throw RunError("\(claim.name) waits for a promotion. \(claim.remedy)")
            }
            let conditions =
                service.flatMap { Canary(of: $0, in: store, now: snapshot.now) }?.conditions ?? []
            guard !conditions.contains(.probe) else {
                throw RunError(
                    "\(claim.name) has a probe, which is not stored in the swarm. Continue it with skep wait \(claim.subject) --probe URL --max-errors COUNT."
                )
            }
            try requireGates(gates, isNeeded: conditions.contains(.gates))
            return try await waitForUpdate(gates: gates)
        case .pause: return try await ResumeUpdates(services.map(\.name)).run(in: context)
        case .rollout: return try await waitForUpdate(gates: gates)
        case .pin: return try await unpin(services)
        }
    }

    func cancel() async throws -> Outcome {
        if isDryRun { progress.note(claim.effectOfCanceling.english) }
        switch claim.kind {
        case .maintenance where isDryRun, .drain where isDryRun, .rebalance where isDryRun,
            .volumeMove where isDryRun:
            return .done
        case .maintenance: return try await cancelMaintenance()
        case .drain, .rebalance:
            if let node { try await nodes.cancelMoves(from: node) }
            progress.note("\(claim.name) is canceled")
            return .done
        case .volumeMove: return try await withVolume { try await $0.abort() }
        case .deployment, .canary:
            return try await AbortRelease(deployment?.record.stack ?? claim.subject).run(
                in: context
            )
        case .rollout where service.map(store.hasLeftoverMarker) == true:
            return try await unpin(services)
        // A rollback is already the way back, so canceling it can only complete it.
        case .rollout where service?.spec.marker?.kind == .rollback:
            return try await waitForUpdate(gates: [])
        case .pause, .rollout:
            return try await context.change(
                "Roll back service",
                services.map { ServiceRequest(.rollback(to: nil), of: $0.id) }
            )
        case .pin: return try await unpin(services)
        }
    }

    /// Any of a service's local volumes selects its move.
    private func withVolume(_ body: (VolumeRunner) async throws -> Outcome) async throws
        -> Outcome
    {
        guard let service, let node = claim.nodes.first,
            let volume = service.spec.marker?.transfer?.volume
                ?? service.spec.dataMounts(on: node, in: store).names(of: .named).first
        else { throw RunError("\(claim.subject) no longer has a local volume") }
        return try await NodeEngines.using(context.session) {
            try await body(
                VolumeRunner(nodes: nodes, engines: $0, volume: volume, accepted: context.accepted)
            )
        }
    }

    private func waitForUpdate(gates: [String]) async throws -> Outcome {
        if isDryRun { return .done }
        var wait = context.wait
        wait.gates = gates
        wait.canaryStop = .never
        return Outcome(reporting: try await wait.wait(forUpdatesOf: services))
    }

    private func requireGates(_ gates: [String], isNeeded: Bool) throws {
        guard isNeeded, gates.isEmpty else { return }
        throw RunError(
            "\(claim.name) has gates, which are not stored in the swarm. Pass them again with --gate."
        )
    }

    private func resumeDeployment(gates: [String]) async throws -> Outcome {
        guard let deployment else { throw RunError("\(claim.name) has ended") }
        let record = deployment.record
        guard claim.state != .running else {
            throw RunError(
                "\(claim.description) is still running. \(claim.remedy) "
                    + "If that skep has crashed, try again after \(GoDuration.format(Lease.timeout))."
            )
        }
        if record.progress.isUndoing == true {
            return try await AbortRelease(record.stack).run(in: context)
        }
        guard let plan = deployment.plan else {
            throw RunError(
                "the specs of \(claim.name) are not stored in the swarm. Run its skep deploy command again."
            )
        }
        try requireGates(gates, isNeeded: plan.hasGates)
        for name in deployment.released {
            progress.note("Keeping service \(name), which was changed after this deployment")
        }
        if isDryRun {
            let script = OperationDryRun(accepted: plan.acceptances) { _ in
                StackDeployment(
                    of: record.stack,
                    plan,
                    owner: .current(),
                    describedBy: RolloutDescriber()
                )
            }
            let expected = await ExpectedResult(before: store, progress) { () throws(EngineError) in
                try await context.session.rehearse(script)
            }
            for warning in expected?.warnings ?? [] { progress.warn(warning.message) }
            if let expected { progress.note(expected.summary) }
            return .done
        }
        var wait = context.wait
        wait.gates = gates
        var outcome = try await StackRunner(wait: wait).resume(plan, of: record.stack)
        // A resumed deployment prints the result of an operation, and not that of a rollout.
        outcome.report = nil
        if outcome.code == .done {
            outcome.nextStep = outcome.nextStep ?? "stack \(record.stack) is deployed"
        }
        return outcome
    }

    /// Discards the record, and returns the current node to service if it is ready.
    private func cancelMaintenance() async throws -> Outcome {
        guard let record = MaintenanceRecord(in: store) else { return .done }
        try await context.session.discardMaintenance()
        // The lock is held if the maintenance is running on this machine, and that skep now stops.
        try? MaintenanceRunner.file(of: await context.session.snapshot()).remove()
        progress.note("canceled the maintenance: \(record.plan.remainder)")
        try await nodes.wait { MaintenanceRecord(in: $0.store) == nil }
        guard let stop = record.plan.current, stop.step != .waiting, let node else { return .done }
        let isCommandRunning =
            claim.state == .running && [.running, .returning].contains(stop.step)
        guard !isCommandRunning, node.status.state == .ready else {
            progress.warn(
                "\(node.displayName) stays drained, because it may be restarting. When it is back, run skep activate \(store.argument(for: node.id)), and then skep cleanup."
            )
            return .done
        }
        let pinned = store.services.filter { StopInPlace.holds($0, on: node.id) }
        try await nodes.cancelMoves(from: node)
        let end = try await unpin(pinned)
        try await nodes.update(node.id, .availability(stop.availability ?? .active))
        return end
    }

    /// Lets pinned services start on their nodes, and then removes the pins.
    private func unpin(_ services: [Service]) async throws -> Outcome {
        if isDryRun { return .done }
        for marker in services.compactMap(\.spec.marker) where marker.kind == .maintenance {
            guard let node = marker.node else { continue }
            try await nodes.update(node, .availability(.active))
        }
        func waiting(in store: Store) -> [Service] {
            services.compactMap { store.service($0.id) }
                .filter { $0.spec.marker?.kind.isPin == true && !store.hasLeftoverMarker($0) }
        }
        let deadline = ContinuousClock.now + Self.unpinTimeout
        try await nodes.wait { waiting(in: $0.store).isEmpty || .now > deadline }
        try await OperationLoop(session: nodes.session, progress: progress)
            .run(MarkerCleanup(unpinning: services))
        let left = waiting(in: await nodes.session.snapshot().store)
        for service in left {
            progress.warn(
                "skep: \(service.name) stays pinned, because it does not run on the node with its data. Run skep why \(service.name)."
            )
        }
        return left.isEmpty ? .done : .failed
    }
}
