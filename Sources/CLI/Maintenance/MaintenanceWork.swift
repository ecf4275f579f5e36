import Basics
import ClusterSession
import Console
import FoundationEssentials
import Operations
import POSIX
import SwarmModel
import SwarmStore
import Synchronization

/// Drives a ``Maintenance`` from the command line: sends its commands and prints its progress.
struct MaintenanceWork {
    let nodes: NodeWork
    /// This machine's copy of the plan, which also has the command.
    let file: StateRecord<MaintenancePlan>
    /// How long one step may go without progress.
    let timeout: Duration
    private(set) var maintenance: Maintenance
    private var savedPlan: MaintenancePlan?
    private var lastError: String?
    private var commandStatus: Int32?
    private var warnings: Set<String> = []

    init(
        _ plan: MaintenancePlan,
        nodes: NodeWork,
        file: StateRecord<MaintenancePlan>,
        timeout: Duration,
        steadiness: Duration
    ) {
        self.nodes = nodes
        self.file = file
        self.timeout = timeout
        maintenance = Maintenance(plan, owner: UUID().uuidString, steadiness: steadiness)
    }

    private var progress: ProgressLine { nodes.progress }

    mutating func run() async throws -> CommandEnd {
        do {
            try await follow()
        } catch {
            maintenance.stop(because: .interrupted)
            progress.warn("skep: \(maintenance.plan.remainder); use --resume to continue")
            // Use a detached task, because a canceled task cannot send requests.
            await Task.detached { [self] in
                var work = self
                await work.release()
            }.value
            throw error
        }
        guard let failure = maintenance.failure else {
            file.remove()
            return .done
        }
        await release()
        report(failure)
        return failure == .timedOut ? .timedOut : .failed
    }

    private mutating func follow() async throws {
        var standstill = Standstill(timeout)
        while !maintenance.isOver, maintenance.failure == nil {
            try await step()
            switch maintenance.request {
            case .checkRisks(let id): try await checkRisks(of: id)
            case .runCommand(let id): try await runCommand(on: id)
            case .verify(let id): try await verify(id)
            case nil: break
            }
            progress.show(status)
            if standstill.isTooLong(at: status) {
                progress.warn("skep: no progress for \(GoDuration.format(timeout)): \(status)")
                maintenance.stop(because: .timedOut)
            }
            try await nodes.pause()
        }
    }

    private mutating func step() async throws {
        let commands = maintenance.step(await nodes.session.snapshot())
        try save()
        for command in commands {
            let (result, now) = try await nodes.send(command)
            maintenance.receive(result, now: now)
        }
        if let error = maintenance.lastError, error != lastError {
            lastError = error
            progress.note("retrying after an error: \(error)")
        }
        for warning in maintenance.drain?.warnings ?? [] where warnings.insert(warning).inserted {
            progress.warn(warning)
        }
    }

    /// Marks the maintenance record in the cluster as interrupted, so that another run can resume
    /// it.
    ///
    /// If that write fails, the record counts as interrupted once its heartbeat expires.
    private mutating func release() async {
        for _ in 0..<6 where !maintenance.isOver {
            try? await step()
            try? await Task.sleep(for: .milliseconds(250))
        }
    }

    private mutating func save() throws {
        let plan = maintenance.plan
        guard plan != savedPlan else { return }
        try file.write(plan)
        for (before, after) in zip(savedPlan?.stops ?? [], plan.stops)
        where before.step != after.step {
            switch (before.step, after.step) {
            case (.draining, .running): progress.note("\(after.name) is drained")
            case (.returning, .settling) where after.availability ?? .active != .active:
                progress.note(
                    "\(after.name) is back and remains unavailable for new tasks, as before"
                )
            case (.returning, .settling): progress.note("\(after.name) is back")
            case (.settling, .done): progress.note("\(after.name) is done")
            case (_, .done): progress.warn("skep: skipping \(after.name), which left the swarm")
            default: break
            }
        }
        savedPlan = plan
    }

    private var status: String {
        guard let stop = maintenance.plan.current else { return "finishing" }
        let text =
            switch stop.step {
            case .waiting, .draining: maintenance.drain?.summary ?? "preparing the drain"
            case .running, .broken: "waiting for the node to restart"
            case .returning where maintenance.nodeReturn?.wasAway == true:
                "waiting for the node to return"
            case .returning: "checking that it stays ready"
            case .settling, .done:
                "waiting for "
                    + (maintenance.unhealthy.isEmpty
                        ? "services to converge" : maintenance.unhealthy.joined(separator: ", "))
            }
        return "\(stop.name): \(text)"
    }

    /// Checks a node again, because maintaining earlier nodes has changed the cluster.
    private mutating func checkRisks(of id: NodeID) async throws {
        let check = try await MaintenanceCheck(of: id.description, maintenance.plan, nodes)
        check.report(to: progress)
        if check.passes { maintenance.approve() } else { maintenance.stop(because: .risks) }
    }

    private mutating func verify(_ id: NodeID) async throws {
        let check = NodeVerification(node: id, manner: maintenance.plan.manner, nodes: nodes)
        // The check can take longer than the record's heartbeat may pause.
        let result = Mutex<Result<String?, any Error>?>(nil)
        let task = Task {
            do {
                let problem = try await check.problem()
                result.withLock { $0 = .success(problem) }
            } catch { result.withLock { $0 = .failure(error) } }
        }
        defer { task.cancel() }
        while maintenance.failure == nil {
            if let outcome = result.withLock({ $0 }) {
                guard let problem = try outcome.get() else { return maintenance.approve() }
                return maintenance.stop(because: .verificationFailed(problem))
            }
            try await nodes.pause()
            try await step()
        }
    }

    private mutating func runCommand(on id: NodeID) async throws {
        let store = await nodes.session.snapshot().store
        guard let node = store.node(id) else { return }
        let line: NodeCommandLine
        do {
            line = try NodeCommandLine(maintenance.plan.command, for: node, in: store)
        } catch {
            throw Failure("\(node.displayName): \(error.message)")
        }
        progress.note("\(node.displayName): \(line.text)")
        progress.end()
        maintenance.commandStarted()
        var status: Int32?
        do {
            let command = ChildCommand(arguments: line.arguments, variables: line.environment)
            var lastStep = ContinuousClock.now
            status = try await command.run {
                guard ContinuousClock.now - lastStep > .milliseconds(500) else { return }
                // An error here must not abandon a command that is still running.
                try? await step()
                lastStep = .now
            }
        } catch let failure as SpawnedProcess.StartError {
            progress.warn("skep: \(failure)")
        }
        if status == Maintenance.connectionClosedStatus {
            progress.note("the command exited with 255, as ssh does when the node reboots")
        } else if let status, status != 0 {
            progress.warn("skep: the command for \(node.displayName) exited with code \(status)")
        }
        commandStatus = status
        maintenance.commandEnded(status: status, now: await nodes.session.snapshot().now)
        try save()
    }

    private func report(_ failure: Maintenance.Failure) {
        let name = maintenance.plan.current?.name ?? ""
        switch failure {
        case .quorum:
            progress.warn("skep: the managers would lose their quorum without \(name)")
            progress.warn("Bring the other managers back, or use --accept quorum:\(name).")
        case .cannotPin(let service, let rejection):
            progress.warn("skep: \(service): \(rejection.message)")
        case .drainCanceled(let blocked):
            progress.warn("skep: the drain of \(name) was canceled")
            for (service, obstacle) in blocked.sorted(by: { $0.key < $1.key }) {
                progress.warn("  \(service): \(obstacle.message)")
            }
        case .verificationFailed(let problem): progress.warn("skep: \(problem)")
        case .takenOver:
            return progress.warn(
                "skep: another skep process has resumed or discarded this maintenance"
            )
        case .commandFailed where commandStatus == Maintenance.connectionClosedStatus:
            progress.warn("skep: the command exited with code 255, but \(name) did not restart")
        case .risks, .commandFailed, .timedOut, .interrupted: break
        }
        progress.warn("skep: \(maintenance.plan.remainder)")
        let isBroken = maintenance.plan.current?.step == .broken
        progress.warn(
            "Run skep maintenance --resume to continue"
                + (isBroken ? ". Add --skip-command if you ran the command yourself." : ".")
        )
    }
}
