import ArgumentParser
import Basics
import ClusterSession
import Operations
import SwarmModel
import SwarmStore
import Synchronization

struct OperationsResumeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "resume",
        abstract: "Resume an operation with its original options.",
        discussion: """
            Commands and URLs are never stored in the swarm. Pass the gates of a canary again, \
            and pass the command of a maintenance if it was started on another machine.

            Examples:
              skep operations resume drain/node3
              skep operations resume deployment/shop --gate ./smoke.sh
              skep operations resume maintenance -- ssh {} sudo reboot
            """
    )

    @OptionGroup var operation: OperationSelection
    @OptionGroup var gates: GateOptions

    @Argument(
        parsing: .postTerminator,
        help: ArgumentHelp("Command of a maintenance, after --.", valueName: "command")
    )
    var command: [String] = []

    func run() async throws {
        try await operation.run("resume") {
            try await $0.resume(gates: gates.gates, command: command)
        }
    }
}

struct OperationsCancelCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "cancel",
        abstract: "Cancel an operation, and revert its changes.",
        discussion: """
            Also stops an operation that another skep is still running. A deployment, a canary \
            or a paused update is rolled back. Tasks that a drain has moved stay where they are.

            Examples:
              skep operations cancel drain/node3
              skep operations cancel maintenance
            """
    )

    @OptionGroup var operation: OperationSelection

    func run() async throws { try await operation.run("cancel") { try await $0.cancel() } }
}

/// The arguments that `resume` and `cancel` share.
struct OperationSelection: ParsableArguments {
    @Argument(help: ArgumentHelp("Operation from `skep operations`.", valueName: "operation"))
    var name: String

    @OptionGroup var dryRun: DryRunOption
    @OptionGroup var timeout: TimeoutOption
    @OptionGroup var output: OutputOptions

    @OptionGroup var target: TargetOptions

    /// Finds the operation, and runs the subcommand that `work` chooses for it.
    func run(_ verb: String, _ work: @escaping @Sendable (ClaimWork) async throws -> ClaimWork.Next)
        async throws
    {
        let progress = output.progress
        let next = Mutex<ClaimWork.Subcommand?>(nil)
        try await ScriptRun(
            changing: target,
            progress,
            timeout: timeout.limit,
            isDryRun: dryRun.isSet
        ).run { session in
            if !dryRun.isSet { try await session.writeGate.check() }
            let snapshot = await session.snapshot()
            let claims = Claim.all(in: snapshot.store, now: snapshot.now)
            guard let claim = claims.first(where: { $0.name == name }) else {
                try snapshot.requireAccess(to: ["config"])
                let names = claims.map(\.name).joined(separator: ", ")
                throw Failure(
                    "no such operation: \(name). "
                        + (claims.isEmpty
                            ? "The swarm has no unfinished operations."
                            : "The operations are \(names).")
                )
            }
            if dryRun.isSet {
                progress.note("would \(verb) \(claim.description): \(claim.progress)")
                return .done
            }
            let nodes = NodeWork(session: session, progress: progress)
            switch try await work(ClaimWork(claim: claim, snapshot: snapshot, nodes: nodes)) {
            case .end(let end): return end
            case .run(let subcommand):
                next.withLock { $0 = subcommand }
                // The subcommand prints the report.
                progress.markReported()
                return .done
            }
        }
        guard let subcommand = next.withLock({ $0 }) else { return }
        let common = [
            "--format=\(output.format)", output.quiet ? "--quiet" : nil,
            output.noColor ? "--no-color" : nil, timeout.limit.map { "--timeout=\($0)" },
        ]
        let options = subcommand.options + target.arguments + common.compactMap(\.self)
        let operands = subcommand.operands.isEmpty ? [] : ["--"] + subcommand.operands
        var command = try Skep.parseAsRoot(options + operands) as? any AsyncParsableCommand
        try await command?.run()
    }
}

extension TargetOptions {
    /// The arguments that select the same cluster.
    fileprivate var arguments: [String] {
        let values = [
            host.map { "--host=\($0)" }, context.map { "--context=\($0)" },
            cluster.statePath.map { "--state=\($0)" },
            cluster.speed == 1 ? nil : "--speed=\(cluster.speed)",
        ]
        return values.compactMap(\.self)
    }
}
