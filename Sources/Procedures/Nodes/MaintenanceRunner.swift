import Basics
import ClusterSession
import Localization
import Operations
import Reports
import Sending
import SwarmModel
import SwarmStore

/// Performs the effects of a ``Maintenance``, and prints its progress.
struct MaintenanceRunner: Sendable {
    let nodes: NodeRunner
    /// This machine's copy of the plan, which also has the command.
    let file: StateRecord<MaintenancePlan>

    let interrupted: MaintenancePlan?

    var progress: any FrontEnd { nodes.progress }

    /// Locks this machine's copy of the plan.
    static func file(of snapshot: ClusterSnapshot) throws -> StateRecord<MaintenancePlan> {
        let name = snapshot.store.cluster.id.description
        if snapshot.origin != nil { return StateRecord(inMemory: name) }
        return try StateRecord(
            directory: "maintenance",
            name: name,
            for: "a maintenance of this cluster"
        )
    }

    func run(_ plan: MaintenancePlan) async throws -> Outcome {
        progress.console?.channel.report(.maintenance(plan))
        var checked = plan.hasStarted ? .done : try await Self.check(plan, nodes, isDryRun: false)
        guard checked.code == .done else {
            // Save the plan, so that `--resume --accept RISK` can start it later.
            try file.write(plan)
            checked.lines = ["skep: maintenance did not start, and no node was changed"]
            return checked
        }
        await HistoryRecorder.current?.addWork(on: plan.stops.map(\.name), in: nodes.session)
        var runner = OperationRunner(
            Maintenance(plan, owner: .current()),
            accepted: plan.acceptances
        )
        var saved: MaintenancePlan?
        var warnings: Set<String> = []
        var loop = OperationLoop<Maintenance>(session: nodes.session, progress: progress)
        loop.perform = { await perform($0, of: $1.plan) }
        loop.save = { maintenance in
            guard maintenance.plan != saved else { return }
            try file.write(maintenance.plan)
            reportSteps(from: saved, to: maintenance.plan)
            progress.console?.channel.report(.maintenance(maintenance.plan))
            saved = maintenance.plan
        }
        loop.report = { runner, snapshot in
            let displaced = DataLocation.left(during: runner.plan, in: snapshot.store).map {
                "skep: \($0.service) \($0.message)"
            }
            for warning in (runner.drain?.warnings ?? []) + displaced
            where warnings.insert(warning).inserted {
                progress.warn(warning)
            }
            // The user's command has the terminal, and the checks show their own progress.
            if runner.effects.isEmpty, runner.failure == nil { progress.show(runner.status) }
        }
        do {
            try await loop.run(&runner)
        } catch {
            if progress.console == nil {
                progress.warn("skep: \(runner.plan.remainder); use --resume to continue")
            }
            throw error
        }
        guard let failure = runner.failure else {
            file.remove()
            return .done
        }
        report(failure, of: runner.operation)
        if case .stopped(.stalled) = failure { return Outcome(.timedOut) }
        guard case .risks = failure, let stop = runner.plan.current,
            let check = try? await MaintenanceCheck(of: stop.id, runner.plan, nodes), !check.passes
        else { return .failed }
        return Outcome(refusing: check.errors + check.rejected.map(\.message))
    }

    private func reportSteps(from old: MaintenancePlan?, to plan: MaintenancePlan) {
        for (before, after) in zip(old?.stops ?? [], plan.stops) where before.step != after.step {
            switch (before.step, after.step) {
            case (_, .done) where after.isSkipped == true: progress.note("\(after.name) is skipped")
            case _ where after.isSkipped == true: break
            case (.draining, .running): progress.note("\(after.name) is drained")
            case (.returning, .settling) where (after.availability ?? .active) != .active:
                progress.note(
                    "\(after.name) is back and remains unavailable for new tasks, as before"
                )
            case (.returning, .settling): progress.note("\(after.name) is back")
            case (.settling, .done): progress.note("\(after.name) is done")
            case (_, .done): progress.warn("skep: skipping \(after.name), which left the swarm")
            default: break
            }
        }
    }

    private func perform(_ effect: OperationEffect, of plan: MaintenancePlan) async
        -> OperationEffect.Result?
    {
        do {
            switch effect {
            case .checkRisks(let id):
                // Only this step is followed by new checks of the risks and the quorum.
                if plan.current?.step == .waiting {
                    try await progress.console?.channel.waitWhilePaused()
                }
                // Maintaining the earlier nodes has changed the cluster since the first check.
                let check = try await MaintenanceCheck(of: id.description, plan, nodes)
                check.report(to: progress)
                return check.passes ? .succeeded : .failed("the drain has risks")
            case .runCommand(let id): return .exited(try await runCommand(of: plan, on: id))
            case .verifyNode(let id):
                let check = NodeVerification(
                    node: id,
                    drainOptions: plan.drainOptions,
                    nodes: nodes
                )
                return try await check.problem().map { .failed($0) } ?? .succeeded
            case .copyVolumes, .removePartialCopy, .runGates, .checkImages: return nil
            }
        } catch {
            if case .verifyNode = effect { return .failed("\(error)") }
            if !Task.isCancelled, !(error is CancellationError) { progress.warn("skep: \(error)") }
            return .failed("\(error)")
        }
    }

    private func runCommand(of plan: MaintenancePlan, on id: NodeID) async throws -> Int32 {
        let snapshot = await nodes.session.snapshot()
        let store = snapshot.store
        guard let node = store.node(id) else { throw RunError("the node no longer exists") }
        // A copy has the names and addresses of real machines, so its command must not run.
        if let console = progress.console, plan.command.isEmpty || snapshot.origin != nil {
            try await NodeWorkWithoutCommand(node: node, nodes: nodes, channel: console.channel)
                .run()
            return 0
        }
        let line: NodeCommandLine
        do {
            line = try NodeCommandLine(plan.command, for: node, in: store)
        } catch {
            throw RunError("\(node.displayName): \(error.message)")
        }
        progress.note("\(node.displayName): \(line.text)")
        progress.end()
        var command = ChildCommand(arguments: line.arguments, variables: line.environment)
        let status: Int32
        if let console = progress.console {
            command.input = []
            status = try await command.run {
                console.channel.report(.commandOutput(StyledText(sanitizing: $0).text))
            }
        } else {
            status = try await command.run()
        }
        if status == Maintenance.connectionClosedStatus {
            progress.note("the command exited with 255, as ssh does when the node reboots")
        } else if status != 0 {
            progress.warn("skep: the command for \(node.displayName) exited with code \(status)")
        }
        return status
    }

    private func report(_ failure: Maintenance.Failure, of maintenance: Maintenance) {
        let name = maintenance.plan.current?.name ?? ""
        switch failure {
        case .quorum:
            let risk = Risk(.quorum, "the managers would lose their quorum without \(name)")
            progress.console?.channel.report(.risks([risk], node: name))
            progress.warn("skep: \(risk.text)")
            progress.warn("Bring the other managers back, or use --accept quorum:\(name).")
        case .cannotPin(let service, let rejection):
            progress.warn("skep: \(service): \(rejection.message)")
        case .drainCanceled(let blocked):
            progress.warn("skep: the drain of \(name) was canceled")
            for (service, obstacle) in blocked.sorted(by: { $0.key < $1.key }) {
                progress.warn("  \(service): \(obstacle.message)")
            }
        case .displaced(let left):
            progress.warn("skep: \(left.service): another client removed its pin")
            left.maintenanceFixes.lines(after: "Fix").forEach(progress.warn)
        case .verificationFailed(let problem): progress.warn("skep: \(problem)")
        case .takenOver:
            return progress.warn(
                "skep: another skep process has resumed or discarded this maintenance"
            )
        case .notRestarted:
            progress.warn("skep: the command exited with code 255, but \(name) did not restart")
        case .stopped(.stalled(let timeout)):
            progress.warn(
                "skep: no progress for \(GoDuration.format(timeout)): \(maintenance.status)"
            )
        case .stopped(let reason): progress.warn("skep: \(reason)")
        case .risks, .commandFailed: break
        }
        progress.warn("skep: \(maintenance.plan.remainder)")
        // The board has keys for these choices.
        guard progress.console == nil else { return }
        let isBroken = maintenance.plan.current?.step == .broken
        progress.warn(
            "Run skep maintenance --resume to continue"
                + (isBroken ? ". Add --skip-command if you ran the command yourself." : ".")
        )
    }
}
