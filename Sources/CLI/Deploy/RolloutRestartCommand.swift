import ArgumentParser
import ClusterSession
import Operations
import SwarmModel

/// `skep rollout restart NAME…`: replaces the tasks of services without changing their settings.
struct RolloutRestartCommand: RequestCommand {
    static let configuration = CommandConfiguration(
        commandName: "restart",
        abstract: "Replace all tasks of services or stacks.",
        discussion: """
            Forces an update, which follows each service's update config. In a stack, it skips \
            jobs and other services that are meant to exit. Name such a service to run it again.

            Examples:
              skep rollout restart web
              skep rollout restart shop --dry-run
            """
    )

    @OptionGroup var arguments: RestartArguments

    func run(in console: HostingConsole?) async throws { try await arguments.run(in: console) }
}

/// The arguments and the work that this command shares with its short form.
struct RestartArguments: ParsableArguments {
    @OptionGroup var selection: ServiceNames
    @OptionGroup var options: UpdateOptions

    func run(in console: HostingConsole?) async throws {
        try await options.run(in: console) { runner, snapshot in
            let store = snapshot.store
            let known = ServiceSelection(in: store, runner.progress)
            let named = selection.names.compactMap {
                try? known.one($0).id
            }
            let services = try selection.services(in: store, runner.progress).filter { service in
                guard Workload(of: service, in: store, now: snapshot.now).exits,
                    !named.contains(service.id)
                else { return true }
                runner.progress.note("skipping \(service.name), which is meant to exit")
                return false
            }
            return try await runner.run(
                "Restart",
                services.map { ServiceRequest(.restart, of: $0.id) }
            )
        }
    }
}
