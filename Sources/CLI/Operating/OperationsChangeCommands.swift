import ArgumentParser
import ClusterSession
import Grammar
import Operations

struct OperationsResumeCommand: ScriptCommand {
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

    func validate() throws { try gates.checkURLs() }

    func run(in console: HostingConsole?) async throws {
        try await operation.run("resume", in: console) {
            try await $0.resume(gates: gates.gates, command: command)
        }
    }
}

struct OperationsCancelCommand: ScriptCommand {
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
    @OptionGroup var registryAuth: RegistryAuthOption

    func run(in console: HostingConsole?) async throws {
        try await operation.run("cancel", in: console) { claim in
            var claim = claim
            claim.runner.wait.sendsRegistryAuth = registryAuth.isSet
            return try await claim.cancel()
        }
    }
}

/// The arguments that `resume` and `cancel` share.
struct OperationSelection: ParsableArguments {
    @Argument(help: ArgumentHelp("Operation from `skep operations`.", valueName: "operation"))
    var name: String

    @OptionGroup var change: ChangeOptions

    @OptionGroup var risks: AcceptOption

    /// Finds the operation, and passes it to `body`.
    func run(
        _ verb: String,
        in console: HostingConsole?,
        _ body: @escaping @Sendable (ClaimRunner) async throws -> SkepExitCode
    ) async throws {
        var script = change.script(in: console)
        if Claim.Kind(ofOperation: name) == .volumeMove {
            script.shutdownTime = VolumeRunner.abortTime
        }
        try await script.run { [progress = script.progress] session in
            if !change.isDryRun { try await session.writeGate.check() }
            let snapshot = await session.snapshot()
            let claims = Claim.all(in: snapshot.store, now: snapshot.now)
            guard let claim = claims.first(where: { $0.isNamed(name) }) else {
                try snapshot.requireAccess(to: ["config"])
                let names = claims.map(\.name).joined(separator: ", ")
                throw CLIError(
                    noSuch: "operation",
                    name,
                    advice: claims.isEmpty
                        ? "The swarm has no unfinished operations."
                        : "The operations are \(names)."
                )
            }
            if change.isDryRun {
                progress.note("would \(verb) \(claim.description): \(claim.progress)")
            }
            let runner = ChangeRunner(
                wait: change.wait(in: session, progress),
                output: change.output,
                accepted: risks.accept,
                isDryRun: change.isDryRun
            )
            return try await body(
                ClaimRunner(claim: claim, snapshot: snapshot, options: change, runner: runner)
            )
        }
    }
}
