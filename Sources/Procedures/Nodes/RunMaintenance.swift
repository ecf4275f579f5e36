import Basics
import ClusterSession
package import Operations
import POSIX
import Sending
import SwarmModel
import SwarmStore

/// Drains each node in turn, runs a command and returns the node to service.
package struct RunMaintenance: SubcommandProcedure {
    package enum Step: Hashable, Sendable {
        case start([String])
        case resume, forget
    }

    private let step: Step
    package var command: [String] = []
    package var skipsCommand = false
    package var skipsNode = false
    package var accepted: [RiskAcceptance] = []
    package var stoppedInPlace: [String] = []
    /// 0 means Docker's drain.
    package var parallelism: UInt64?
    package var expectedVersion: DockerVersion?
    package var nodeTimeout: Duration?
    package var steadiness: Duration?
    package var skipsDiscovery = false

    package init(_ step: Step) { self.step = step }

    private var names: [String] { if case .start(let names) = step { names } else { [] } }

    package var arguments: [String] {
        let flags: KeyValuePairs = [
            "--resume": step == .resume, "--forget": step == .forget,
            "--skip-command": skipsCommand, "--skip-node": skipsNode,
        ]
        var words = ["maintenance"] + flags.filter(\.value).map(\.key)
        words += stoppedInPlace.map { "--stop-in-place=\($0)" } + accepted.map { "--accept=\($0)" }
        return words + names + (command.isEmpty ? [] : ["--"] + command)
    }

    /// The command stays on this machine, because it can have credentials.
    package var title: String? { arguments.prefix { $0 != "--" }.joined(separator: " ") }

    package func run(in context: RunContext) async throws -> Outcome {
        let (session, progress, nodes) = (context.session, context.progress, context.nodes)
        try await nodes.checkNames(in: accepted)
        try await session.snapshot().requireAccess(to: ["config"])
        if context.isDryRun, step != .resume {
            let snapshot = await session.snapshot()
            let record = MaintenanceRecord(in: snapshot.store)
            try MaintenanceRunner.requireInterrupted(record, in: snapshot)
            return try await MaintenanceRunner.check(
                try await begin(nodes, besides: record?.plan),
                nodes,
                isDryRun: true
            )
        }
        let runner = try await MaintenanceRunner(locking: nodes, isDryRun: context.isDryRun)
        let left = runner.interrupted
        if step == .forget {
            try await session.discardMaintenance()
            runner.file.remove()
            progress.note(
                left.map { "discarded the interrupted maintenance: \($0.remainder)" }
                    ?? "no interrupted maintenance found"
            )
            return .done
        }
        var plan = try await step == .resume ? resumed(runner, nodes) : begin(nodes, besides: left)
        if let expectedVersion { plan.drainOptions.expectedVersion = "\(expectedVersion)" }
        if let nodeTimeout { plan.drainOptions.nodeTimeout = nodeTimeout }
        if let steadiness { plan.drainOptions.steadiness = steadiness }
        if skipsDiscovery { plan.drainOptions.skipsDiscovery = true }
        if context.isDryRun {
            return try await MaintenanceRunner.check(plan, nodes, isDryRun: true)
        }
        return try await runner.run(plan)
    }

    /// The full names of the services in `--stop-in-place`.
    private func stoppedServices(_ nodes: NodeRunner) async throws -> [String] {
        let store = await nodes.session.snapshot().store
        let known = ServiceSelection(in: store, nodes.progress)
        return try stoppedInPlace.map {
            try known.one($0).name
        }
    }

    private func resumed(_ runner: MaintenanceRunner, _ nodes: NodeRunner) async throws
        -> MaintenancePlan
    {
        var plan = try await runner.interruptedPlan(command: command)
        if skipsNode { plan.skipNode() } else { plan.resume(isCommandDone: skipsCommand) }
        // Merge in options such as `--accept`, which the error from the previous attempt may have
        // suggested.
        plan.drainOptions.accepted += accepted.map(\.description)
        plan.drainOptions.stoppedInPlace =
            (plan.drainOptions.stoppedInPlace ?? []) + (try await stoppedServices(nodes))
        if let parallelism { plan.drainOptions.parallelism = parallelism }
        return plan
    }

    private func begin(
        _ nodes: NodeRunner,
        besides left: MaintenancePlan?
    ) async throws -> MaintenancePlan {
        if let left, left.hasStarted {
            throw RunError(
                "a maintenance of this cluster was interrupted: \(left.remainder). Use "
                    + "--resume to continue it or --forget to discard it."
            )
        }
        var found: [Node] = []
        for name in names {
            let node = try await nodes.node(called: name)
            guard !found.contains(where: { $0.id == node.id }) else {
                throw RunError("\(node.displayName) is listed more than once")
            }
            found.append(node)
        }
        let snapshot = await nodes.session.snapshot()
        return MaintenancePlan(
            nodes: found,
            command: command,
            drainOptions: .init(
                parallelism: parallelism ?? 1,
                accepted: accepted.map(\.description),
                stoppedInPlace: try await stoppedServices(nodes)
            ),
            alreadyDegraded: Maintenance.unhealthyServices(in: snapshot).map(\.id.description),
            cluster: snapshot.store.cluster.id.description,
            at: .now
        )
    }
}
