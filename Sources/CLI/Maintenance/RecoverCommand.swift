import ArgumentParser
import ClusterSession
import Localization
import NodeAccess
import Operations
import Procedures
import Reports
import SwarmModel

/// `skep recover`: explains and repairs a lost quorum.
struct RecoverCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "recover",
        abstract: "Recover from a lost quorum.",
        discussion: """
            Asks each manager for its state, and lists the ways to restore the quorum, with the \
            safest first. Exits with 1 if a manager has no leader. Without --force-new-cluster, \
            it changes nothing.

            Examples:
              skep recover
              skep recover --force-new-cluster manager1
            """
    )

    @Option(
        name: .customLong("force-new-cluster"),
        help: ArgumentHelp(
            "Make this manager the only manager. Refused if other managers have a quorum.",
            valueName: "node"
        )
    )
    var survivor: String?

    @Option(
        help: ArgumentHelp(
            "Confirm without a prompt, by repeating the manager's name.",
            valueName: "node"
        )
    )
    var confirm: String?

    @Option(
        help: ArgumentHelp(
            "The manager's listen address, as in `docker swarm init`. (default: all interfaces)",
            valueName: "address"
        )
    )
    var listenAddr: String?

    @Option(
        help: ArgumentHelp(
            "The manager's data path address, as in `docker swarm init`. (default: its advertised address)",
            valueName: "address"
        )
    )
    var dataPathAddr: String?

    @OptionGroup var change: ChangeOptions

    func validate() throws {
        if (confirm ?? listenAddr ?? dataPathAddr) != nil, survivor == nil {
            throw ValidationError(
                "--confirm, --listen-addr and --data-path-addr require --force-new-cluster"
            )
        }
    }

    func run(in console: HostingConsole?) async throws {
        var run = change.script(in: console)
        run.onlyReads = survivor == nil || change.isDryRun
        run.needsState = false
        guard let survivor else {
            return try await run.run { [run] in try await survey($0, run.progress) }
        }
        var recovery = ForceNewCluster(on: survivor)
        recovery.confirm = confirm
        recovery.isConfirmed = change.yes.isSet
        recovery.listenAddress = listenAddr
        recovery.dataPathAddress = dataPathAddr
        try await run.perform(recovery, isDryRun: change.isDryRun, note: change.note.message)
    }

    private func survey(_ session: any ClusterSession, _ progress: ProgressLine) async throws
        -> SkepExitCode
    {
        progress.show("asking the managers for their state")
        let plan = await NodeEngines.using(session) { await $0.surveyManagers() }
        try Task.checkCancellation()
        let text = RecoveryText(plan, store: await session.snapshot().store)
        let printing = PagePrinting(output: change.output, progress: progress)
        try printing.print(text.page(width: printing.width), or: Self.response(plan, text))
        return plan.isHealthy ? .done : .failed
    }

    private static func response(_ plan: RecoveryPlan, _ text: RecoveryText) -> CommandReport {
        var response = CommandReport(schema: "skep.recover/1", list: "Managers", titles: [])
        response.facts = [
            .init(key: "HasQuorum", value: .bool(!plan.managers(.hasLeader).isEmpty)),
            .init(key: "Steps", value: .strings(text.steps.map(\.english))),
        ]
        response.rows = plan.managers.map { manager in
            CommandReport.Row(
                name: manager.name,
                json: [
                    "ID": .string("\(manager.id)"), "Name": .string(manager.name),
                    "Address": .string(manager.address),
                    "State": .string(manager.state.rawValue), "Detail": .string(manager.detail),
                ],
                cells: []
            )
        }
        return response
    }
}
