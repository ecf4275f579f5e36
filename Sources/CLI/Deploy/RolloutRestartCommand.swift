import ArgumentParser
import ClusterSession
import Operations
import Reports
import SwarmModel
import SwarmStore

/// `skep rollout restart NAME…`: replaces the tasks of services without changing their settings.
struct RolloutRestartCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "restart",
        abstract: "Replace all tasks of services or stacks.",
        discussion: """
            Forces an update, which follows each service's update config. In a stack, it skips \
            jobs and other services that are meant to exit. Name such a service to run it again.

            Examples:
              skep rollout restart web --wait
              skep rollout restart shop --dry-run
            """
    )

    @Flag(help: "Wait until all tasks are replaced and running.")
    var wait = false

    @OptionGroup var options: RolloutChangeOptions
    @OptionGroup var risks: AcceptOption
    @OptionGroup var waiting: WaitOptions

    func run() async throws {
        let progress = options.output.progress
        try await waiting.run(on: options.target, progress) { session in
            let snapshot = await session.snapshot()
            let store = snapshot.store
            let named = options.names.compactMap { try? ServiceSelection.one($0, in: store).id }
            let services = try ServiceSelection.services(options.names, in: store).filter {
                service in
                let workload = Workload(of: service, in: store, now: snapshot.now)
                guard workload.exits, !named.contains(service.id) else { return true }
                progress.note("skipping \(service.name), which is meant to exit")
                return false
            }
            let work = ServiceWork(session: session, progress: progress, accepted: risks.accept)
            let changes = services.map { ($0, ServiceChange.Kind.restart) }
            try await work.checkWithVolumes(changes)
            if options.dryRun.isSet { return try await work.preview(changes) }
            try await work.confirm(changes, "Restart")
            for service in services {
                try await work.change(service, .restart)
                progress.note("restarting \(service.name)")
            }
            let watch = try await work.watch(services)
            return try await options.output.finish(
                watch,
                waits: wait,
                waiting.wait(in: session, progress)
            )
        }
    }
}
