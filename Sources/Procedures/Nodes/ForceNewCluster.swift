import Basics
import ClusterSession
import EngineClient
import Localization
import NodeAccess
import Operations
import Reports
import Sending
import SwarmModel
import SwarmStore

/// Makes one manager the only manager of a swarm that has lost its quorum.
package struct ForceNewCluster: Procedure {
    private let survivor: String
    /// The manager's name, repeated instead of at a prompt.
    package var confirm: String?
    package var isConfirmed = false
    package var listenAddress: String?
    package var dataPathAddress: String?

    package init(on survivor: String) { self.survivor = survivor }

    package var asksFirst: Bool { !isConfirmed }

    package var title: String? { "recover on \(survivor)" }

    package func run(in context: RunContext) async throws -> Outcome {
        let (session, progress) = (context.session, context.progress)
        return try await NodeEngines.using(session) { engines in
            progress.show("asking the managers for their state")
            let plan = await engines.surveyManagers()
            try Task.checkCancellation()
            let text = RecoveryText(plan, store: await session.snapshot().store)
            let manager = try await agreedManager(
                survivor,
                plan,
                text,
                isDryRun: context.isDryRun,
                progress
            )
            if context.isDryRun { return .done }
            let listen = try await address(
                listenAddress,
                "listen",
                "all interfaces",
                "--listen-addr",
                progress
            )
            let dataPath = try await address(
                dataPathAddress,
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

    /// Asks for an address that Docker resets and cannot report.
    ///
    /// An empty response is the default.
    private func address(
        _ given: String?,
        _ kind: String,
        _ usual: String,
        _ flag: String,
        _ progress: any FrontEnd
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
        isDryRun: Bool,
        _ progress: any FrontEnd
    )
        async throws -> RecoveryPlan.Member
    {
        let matches = plan.managers.filter { $0.name == name || $0.id.description == name }
        guard let manager = matches.first, matches.count == 1 else {
            let known = plan.managers.map { "\($0.name) (\($0.id))" }.joined(separator: ", ")
            throw RunError("\(name) does not identify one manager. The managers are \(known).")
        }
        if let rejection = text.rejection(ofForcing: manager) {
            throw RunError("cannot force a new cluster on \(name). \(rejection.english)")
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
        if confirm == nil, isConfirmed || isDryRun { return manager }
        let typed =
            if let confirm { confirm } else {
                try await progress.response(
                    to: "Type \(name) to confirm:",
                    flag: "--confirm \(QuotedCommand.quoted(name))"
                )
            }
        guard typed == name else {
            throw RunError("the confirmation does not match \(name), so nothing was changed")
        }
        return manager
    }

    private func guide(
        after manager: RecoveryPlan.Member,
        on engine: EngineTarget,
        _ session: any ClusterSession,
        _ progress: any FrontEnd
    ) async throws {
        progress.warn("\(manager.name) is now the only manager.")
        let isEmbedded = await session.snapshot().source.isEmbedded
        let recovered: any ClusterSession =
            isEmbedded ? session : try await EngineSession.attach(to: engine)
        await HistoryRecorder.current?.addWork(on: [manager.name], in: recovered)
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
        await HistoryRecorder.current?.finish(.done, progress)
        if !isEmbedded { await recovered.close() }
        for (index, step) in steps.enumerated() { progress.warn("\(index + 1). \(step)") }
    }
}
