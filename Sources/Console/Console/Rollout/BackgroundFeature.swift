import Basics
import ClusterSession
import Localization
import Operations
import SwarmModel
import SwarmStore

/// The operations that run without a page of their own: supervising rollouts and reverting
/// temporary spec changes.
struct BackgroundFeature: ConsoleFeature {
    fileprivate var supervisor = RolloutSupervisor()
    fileprivate var cleanup: MarkerCleanup?
    /// The undo of a stack's unfinished deployment.
    fileprivate var undo: StagedDeployment?
    /// The requests that each operation is waiting for.
    fileprivate var supervisorRequests: Set<OperationID> = []
    fileprivate var cleanupRequests: Set<OperationID> = []
    fileprivate var undoRequests: Set<OperationID> = []

    var isActive: Bool { !supervisor.isOver || cleanup != nil || undo != nil }

    static func update(_ event: FeatureEvent, in model: inout ConsoleModel) -> [ConsoleEffect] {
        switch event {
        case .started(let cluster), .rewound(let cluster):
            model.background = BackgroundFeature()
            model.background.supervise(cluster.store.services)
        case .changed(let differences):
            model.background.supervise(differences.services.compactMap(\.after))
        case .handled(let message) where message.mayMoveDrains:
            return model.stepBackgroundOperations()
        default: break
        }
        return []
    }

    static func nextWake(in model: ConsoleModel) -> WallTime? {
        model.background.isActive ? model.now + .seconds(1) : nil
    }

    private mutating func supervise(_ services: some Sequence<Service>) {
        for service in services { supervisor.add(service) }
    }

    /// Returns whether the response belonged to one of these operations.
    fileprivate mutating func receive(
        _ result: Result<CommandOutcome, EngineError>,
        of id: OperationID,
        now: Moment
    ) -> Bool {
        if supervisorRequests.remove(id) != nil {
            supervisor.receive(result, now: now)
        } else if cleanupRequests.remove(id) != nil {
            cleanup?.receive(result, now: now)
        } else if undoRequests.remove(id) != nil {
            undo?.receive(result, now: now)
        } else {
            return false
        }
        return true
    }
}

extension ConsoleModel {
    mutating func beginCleanup(of node: NodeID?) -> [ConsoleEffect] {
        guard let cluster, background.cleanup == nil else { return [] }
        background.cleanup = MarkerCleanup(node, in: cluster.store)
        return stepBackgroundOperations()
    }

    mutating func beginUndo(ofDeployment stack: String) -> [ConsoleEffect] {
        guard let cluster, background.undo == nil else { return [] }
        background.undo = StagedDeployment(
            undoing: stack,
            runner: .init(author: "a skep console", at: now),
            in: cluster.snapshot
        )
        return stepBackgroundOperations()
    }

    mutating func noteBackground(
        _ id: OperationID,
        _ result: Result<CommandOutcome, EngineError>
    ) -> Bool {
        let now = (history.past?.present ?? cluster)?.now(at: now) ?? .zero
        return background.receive(result, of: id, now: now)
    }

    fileprivate mutating func stepBackgroundOperations() -> [ConsoleEffect] {
        guard !background.supervisor.isEmpty || background.isActive, replay == nil,
            let cluster = history.past?.present ?? cluster, situation(in: cluster).standstill == nil
        else { return [] }
        let (store, now) = (cluster.store, cluster.now(at: now))
        var effects: [ConsoleEffect] = []
        for command in background.supervisor.step(store, now: now) {
            guard let service = command.service.flatMap({ store.service($0) }) else { continue }
            var title: LocalizedText = "Restore the update config of \(service.name)"
            if let decision = background.supervisor.canaries.decisions.first(where: {
                $0.command == command
            }) {
                title = "Advance the canary of \(service.name)"
                if let failure = decision.failure {
                    title = "Aborting the canary of \(service.name): \(failure)"
                    toast(title, .failure)
                }
            } else if case .rollBack(let rollback)? = RolloutSupervisor.action(
                for: service,
                in: store,
                now: now
            ) {
                let release = DialogBuilder.name(of: rollback.target)
                title = "The update of \(service.name) failed. Rolling back to \(release)."
                toast(title, .failure)
            }
            let (effect, id) = start(step: command, title: title, origin: "", in: store)
            background.supervisorRequests.insert(id)
            effects.append(effect)
        }
        for command in background.cleanup?.step(store, now: now) ?? [] {
            let (effect, id) = start(step: command, title: "Clean up", origin: "", in: store)
            background.cleanupRequests.insert(id)
            effects.append(effect)
        }
        if background.cleanup?.isOver == true {
            background.cleanup = nil
            toast("All temporary changes are removed.", .success)
        }
        return effects + stepUndo(cluster.snapshot, now: now)
    }

    private mutating func stepUndo(_ snapshot: ClusterSnapshot, now: Moment) -> [ConsoleEffect] {
        guard var undo = background.undo else { return [] }
        var snapshot = snapshot
        snapshot.now = now
        let commands = undo.supervise(snapshot)
        _ = undo.look(at: snapshot)
        background.undo = undo.outcome == nil ? undo : nil
        if undo.outcome != nil {
            let failure: LocalizedText? = undo.failure.map {
                "cannot undo the deployment of \(undo.stack): \($0)"
            }
            toast(
                failure ?? "Stack \(undo.stack) is back at its last good release.",
                failure == nil ? .success : .failure
            )
        }
        return commands.map { command in
            let (effect, id) = start(
                step: command,
                title: "Undo the unfinished deployment of stack \(undo.stack)",
                origin: "",
                in: snapshot.store
            )
            background.undoRequests.insert(id)
            return effect
        }
    }

    /// Logs and sends one command of an operation.
    mutating func start(
        step command: ClusterCommand,
        title: LocalizedText,
        origin: SafeText,
        in store: Store
    ) -> (effect: ConsoleEffect, id: OperationID) {
        var subject = command.service.map(ObjectReference.service)
        if case .updateNode(let id, _, _) = command { subject = .node(id) }
        let effect = start(
            command,
            title: localized(title),
            docker: QuotedCommand(step: command, in: store),
            subject: subject,
            origin: origin
        )
        return (effect, operations.lastID)
    }
}

extension DialogBuilder {
    func cleanupContents(of node: NodeID?) -> DialogContent {
        let cleanup = MarkerCleanup(node, in: store)
        var contents = DialogContent(
            title: "Remove temporary changes",
            docker: "",
            verb: "Clean up"
        )
        for service in cleanup.services {
            contents.addLine(
                "Restores the original constraints and update config of service \(service.name)."
            )
        }
        for node in cleanup.nodes {
            let availability = node.userAvailability.rawValue
            contents.addLine(
                "The availability of node \(node.displayName) returns to \(availability)."
            )
        }
        contents.action = .cleanup(node)
        if cleanup.isEmpty { contents.rejection = "there are no leftover temporary changes" }
        return contents
    }
}

extension MarkerCleanup {
    /// Creates a cleanup of skep's temporary changes for one node, or for the whole cluster if
    /// `node` is `nil`.
    init(_ node: NodeID?, in store: Store) {
        if let node = node.flatMap({ store.node($0) }) {
            self.init(of: node, in: store)
        } else {
            self.init(store)
        }
    }
}
