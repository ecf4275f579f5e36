import ArgumentParser
import Basics
import ClusterSession
import EngineClient
import Localization
import NodeAccess
import Operations
import Reports
import SwarmModel
import SwarmStore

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

    @Flag(help: .hidden) var force = false
    @OptionGroup var change: ChangeOptions

    private var isConfirmed: Bool { change.yes.isSet || force }

    var asksFirst: Bool { !isConfirmed }

    func validate() throws {
        if (confirm ?? listenAddr ?? dataPathAddr) != nil, survivor == nil {
            throw ValidationError(
                "--confirm, --listen-addr and --data-path-addr require --force-new-cluster"
            )
        }
    }

    func run(in console: HostingConsole?) async throws {
        var run = change.script(in: console)
        let progress = run.progress
        run.onlyReads = survivor == nil || change.isDryRun
        run.needsState = false
        try await run.run { session in
            try await NodeEngines.using(session) { engines in
                progress.show("asking the managers for their state")
                let plan = await engines.surveyManagers()
                try Task.checkCancellation()
                let text = RecoveryText(plan, store: await session.snapshot().store)
                guard let survivor else {
                    let printing = PagePrinting(output: change.output, progress: progress)
                    try printing.print(
                        text.page(width: printing.width),
                        or: Self.response(plan, text)
                    )
                    return plan.isHealthy ? .done : .failed
                }
                let manager = try await agreedManager(survivor, plan, text, progress)
                if change.isDryRun { return .done }
                let listen =
                    try await address(
                        listenAddr,
                        "listen",
                        "all interfaces",
                        "--listen-addr",
                        progress
                    )
                let dataPath =
                    try await address(
                        dataPathAddr,
                        "data path",
                        "its advertised address",
                        "--data-path-addr",
                        progress
                    )
                progress.show("forcing a new cluster on \(manager.name)")
                let engine = try await engines.forceNewCluster(
                    on: manager.id,
                    listenAddress: listen,
                    dataPathAddress: dataPath
                )
                try await guide(after: manager, on: engine, session, progress)
                return .done
            }
        }
    }

    /// Asks for an address that Docker resets and cannot report.
    ///
    /// An empty response is the default.
    private func address(
        _ given: String?,
        _ kind: String,
        _ usual: String,
        _ flag: String,
        _ progress: ProgressLine
    )
        async throws -> String
    {
        if let given { return given }
        guard confirm == nil, !isConfirmed else {
            progress.warn(
                "Docker resets the \(kind) address to \(usual). Use \(flag) to keep another one."
            )
            return ""
        }
        let question =
            "Docker resets the \(kind) address. Enter the manager's, or nothing for \(usual):"
        return String(
            try await progress.response(to: question, flag: flag).filter { !$0.isWhitespace }
        )
    }

    private func agreedManager(
        _ name: String,
        _ plan: RecoveryPlan,
        _ text: RecoveryText,
        _ progress: ProgressLine
    )
        async throws -> RecoveryPlan.Member
    {
        let matches = plan.managers.filter { $0.name == name || $0.id.description == name }
        guard let manager = matches.first, matches.count == 1 else {
            let known = plan.managers.map { "\($0.name) (\($0.id))" }.joined(separator: ", ")
            throw CLIError("\(name) does not identify one manager. The managers are \(known).")
        }
        if let rejection = text.rejection(ofForcing: manager) {
            throw CLIError("cannot force a new cluster on \(name). \(rejection.english)")
        }
        let others = plan.managers.filter { $0.id != manager.id }.map(\.name).joined(
            separator: ", "
        )
        progress.warn(
            "\(name) becomes the only manager, its tasks restart, and changes that it has not received are lost."
        )
        if let choice = text.choiceOfSurvivor { progress.warn(choice.english) }
        progress.warn(
            "If these managers still run behind a network partition, the swarm splits in two: \(others)"
        )
        progress.warn(
            "If the swarm uses autolock, stop here: Docker fails, and \(name) then needs a restart and the unlock key."
        )
        if confirm == nil, isConfirmed || change.isDryRun { return manager }
        let typed =
            if let confirm { confirm } else {
                try await progress.response(
                    to: "Type \(name) to confirm:",
                    flag: "--confirm \(QuotedCommand.quoted(name))"
                )
            }
        guard typed == name else {
            throw CLIError("the confirmation does not match \(name), so nothing was changed")
        }
        return manager
    }

    private func guide(
        after manager: RecoveryPlan.Member,
        on engine: EngineTarget,
        _ session: any ClusterSession,
        _ progress: ProgressLine
    ) async throws {
        progress.warn("\(manager.name) is now the only manager.")
        let isEmbedded = await session.snapshot().source.isEmbedded
        let recovered: any ClusterSession =
            isEmbedded ? session : try await EngineSession.attach(to: engine)
        // A new leader marks every node as unknown until the node registers again.
        let deadline = ContinuousClock.now + .seconds(60)
        let nodes = NodeRunner(session: recovered, progress: progress)
        progress.show("waiting for the nodes to reconnect")
        try await nodes.pause()
        try await nodes.wait { snapshot in
            // A real worker tries the lost managers too, and can be marked as down before it returns.
            let isWaiting = snapshot.store.nodes.contains {
                $0.status.state == .unknown
                    || ($0.status.state == .down && $0.spec.role == .worker
                        && !snapshot.source.isSimulated)
            }
            return !isWaiting || .now > deadline
        }
        let steps =
            RecoveryText.rebuilding(await recovered.snapshot().store).map(\.english) + [
                "If a former manager returns, run docker swarm leave --force on it, and join it again."
            ]
        if !isEmbedded { await recovered.close() }
        for (index, step) in steps.enumerated() { progress.warn("\(index + 1). \(step)") }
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
