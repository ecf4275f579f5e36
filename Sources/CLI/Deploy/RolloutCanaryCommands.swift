import ArgumentParser
import ClusterSession
import Grammar
import Localization
import Operations
import Stacks
import SwarmModel
import SwarmStore

/// `skep rollout promote NAME`: advances a canary.
struct RolloutPromoteCommand: RequestCommand {
    static let configuration = CommandConfiguration(
        commandName: "promote",
        abstract: "Advance a canary to its next step.",
        discussion: """
            Skips the rest of the current step's bake time and gates, and waits until the next \
            step's tasks are running. If a new task fails, skep aborts the canary and exits with 1.

            Examples:
              skep rollout promote shop
              skep rollout promote shop --full
            """
    )

    @Argument(
        help: ArgumentHelp("Name of a service or stack.", valueName: "service|stack"),
        completion: .servicesAndStacks
    )
    var name: String

    @Flag(help: "Skip all remaining steps, bake times and gates.")
    var full = false

    @OptionGroup var probe: ProbeOptions
    @OptionGroup var options: UpdateOptions

    func run(in console: HostingConsole?) async throws {
        try await options.run(in: console, probing: probe) { runner, snapshot in
            var runner = runner
            runner.wait.canaryStop = full ? .never : .atNextStep
            if let silence = runner.wait.probe?.silence {
                throw CLIError("cannot promote \(name), because \(silence)")
            }
            let subject = try ServiceSelection(in: snapshot.store, runner.progress).subject(name)
            return try await runner.run(
                "Promote",
                [CanaryRequest(.promote(isFull: full), of: subject)]
            ) { watch in
                let store = await runner.session.snapshot().store
                for service in watch.services.compactMap({ snapshot.store.service($0.id) })
                where Self.hasLostRelease(service, in: store) {
                    throw CLIError(
                        "\(service.name): another client has aborted or replaced the canary"
                    )
                }
                return try await runner.output.finish(
                    runner.wait.wait(for: watch),
                    after: runner.progress
                )
            }
        }
    }

    private static func hasLostRelease(_ canary: Service, in store: Store) -> Bool {
        canary.spec.canary != nil
            && store.service(canary.id)?.userSpec.isSameRelease(as: canary.userSpec) != true
    }
}

/// `skep rollout abort NAME`: rolls back a canary or an unfinished deployment.
struct RolloutAbortCommand: RequestCommand {
    static let configuration = CommandConfiguration(
        commandName: "abort",
        abstract: "Roll back a canary or an unfinished deployment.",
        discussion: """
            Returns the services of a canary to their last good release, and waits for the \
            rollback. If a deployment with --ordered or --atomic is running or was interrupted, \
            it undoes that deployment. Jobs are not rerun.

            Examples:
              skep rollout abort shop
            """
    )

    @Argument(
        help: ArgumentHelp("Name of a service or stack.", valueName: "service|stack"),
        completion: .servicesAndStacks
    )
    var name: String

    @OptionGroup var registryAuth: RegistryAuthOption
    @OptionGroup var probe: ProbeOptions
    @OptionGroup var options: UpdateOptions

    func run(in console: HostingConsole?) async throws {
        try await options.run(in: console, probing: probe) { runner, snapshot in
            var runner = runner
            runner.wait.sendsRegistryAuth = registryAuth.isSet
            return try await runner.abort(name, in: snapshot)
        }
    }
}

extension ChangeRunner {
    func abort(_ name: String, in snapshot: ClusterSnapshot) async throws -> SkepExitCode {
        if UnfinishedDeployment(of: name, in: snapshot.store, now: snapshot.now)?.hasLaterCanary
            == false
        {
            return try await rollBack(stack: name, to: .beforeUnfinished)
        }
        if let warning = snapshot.hiddenRecordsWarning { progress.warn(warning.english) }
        return try await run(
            "Abort",
            [
                CanaryRequest(
                    .abort,
                    of: ServiceSelection(in: snapshot.store, progress).subject(name)
                )
            ]
        )
    }
}
