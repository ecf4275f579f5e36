import ArgumentParser
import Basics
import ClusterSession
import Localization
import Operations
import Reports
import StackDeployment
import SwarmModel
import SwarmStore

/// `skep rollout undo NAME`: returns a service or a stack to its previous good release.
struct RolloutUndoCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "undo",
        abstract: "Roll back to the previous good release.",
        discussion: """
            Rolls back a service or a stack. Failed releases are skipped, and a second undo \
            goes further back. For a stack, undo reverts what its last deployment changed, \
            even if docker made that deployment. It keeps later scaling, and does not change \
            the contents of volumes. It exits with 1 if there is nothing to restore.

            If the rollback needs a temporary update config, the command waits even without \
            --wait, so that it can restore the original config.

            Examples:
              skep rollout undo web --wait
              skep rollout undo shop --to 3
            """
    )

    @Argument(
        help: ArgumentHelp("Name of a service or stack.", valueName: "service|stack"),
        completion: .servicesAndStacks
    )
    var name: String

    @Option(
        help: ArgumentHelp(
            """
            Release or deployment to restore, from `skep rollout history`. (default: the \
            previous good one)
            """,
            valueName: "number"
        )
    )
    var to: Int?

    @Flag(help: "Do not exit until the rollback finishes.")
    var wait = false

    /// The console passes this, because a service can have the name of the selected stack.
    @Flag(name: .customLong("stack"), help: .private)
    var isStack = false

    @OptionGroup var dryRun: DryRunOption
    @OptionGroup var risks: AcceptOption
    @OptionGroup var waiting: WaitOptions
    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    func run() async throws {
        let progress = output.progress
        try await waiting.run(on: target, progress) { session in
            let snapshot = await session.snapshot()
            let wait = waiting.wait(in: session, progress)
            if let service = try service(in: snapshot) {
                if let warning = snapshot.hiddenRecordsWarning { progress.warn(warning.english) }
                return try await undo(service, wait)
            }
            let request = StackRollbackRequest(
                name,
                to: to.map { .deployment($0) } ?? .previous,
                accepting: risks.accept
            )
            let work = RollbackWork(request: request, wait: wait)
            let console = HostingConsole.current
            let plan = try await work.preview(withAllWarnings: dryRun.isSet || console != nil)
            if dryRun.isSet { return .done }
            try await console?.confirm("Roll back stack \(name)?")
            return try await work.run(plan, waits: self.wait, output)
        }
    }

    /// Returns the service with the name, or `nil` if the name means a stack.
    private func service(in snapshot: ClusterSnapshot) throws -> Service? {
        let store = snapshot.store
        let hasHistory = store.configs.contains { $0.stack == name && StackRecord.isRecord($0) }
        let isUnfinished = DeploymentRecord(of: name, in: store) != nil
        if isStack || (to == nil ? isUnfinished : hasHistory) { return nil }
        if let service = try? ServiceSelection.one(name, in: store) { return service }
        if hasHistory || store.services.contains(where: { $0.stack == name }) { return nil }
        throw Failure("no such service or stack: \(name)")
    }

    private func undo(_ service: Service, _ wait: RolloutWait) async throws -> CommandEnd {
        let work = ServiceWork(
            session: wait.session,
            progress: wait.progress,
            accepted: risks.accept
        )
        let snapshot = await wait.session.snapshot()
        if let rollback = try? Rollback(of: service, to: to, in: snapshot.store, now: snapshot.now)
        {
            try await wait.session.checkBuilds(
                of: [rollback.spec],
                accepting: risks.accept,
                wait.progress
            )
            if let warning = rollback.unpinnedWarning {
                wait.progress.note("\(service.name): \(warning)")
            }
        }
        if dryRun.isSet { return try await work.preview([(service, .rollback(to: to))]) }
        try await HostingConsole.current?.confirm("Roll back service \(service.name)?")
        try await work.change(service, .rollback(to: to))
        let watch = try await work.watch([service])
        let mustWait = await wait.needsSupervision(watch)
        return try await output.finish(watch, waits: self.wait || mustWait, wait)
    }
}
