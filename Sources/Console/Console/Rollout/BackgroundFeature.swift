import Basics
import ClusterSession
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

/// The operations that run without a page of their own: supervising rollouts and reverting
/// temporary spec changes.
struct BackgroundFeature: ConsoleFeature {
    fileprivate var supervisor = TrackedOperation(RolloutSupervisor(), origin: "skep")
    fileprivate var cleanup: TrackedOperation<MarkerCleanup>?

    var isActive: Bool { !supervisor.runner.isOver || cleanup != nil }

    var unfinished: [LocalizedText] {
        var work: [LocalizedText] = []
        if !supervisor.runner.isOver {
            work.append("An update that skep completes or rolls back, because Swarm cannot")
        }
        if cleanup != nil { work.append("Remove temporary changes") }
        return work
    }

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
        for service in services { supervisor.runner.operation.add(service) }
    }

    /// Returns whether the response belonged to one of these operations.
    fileprivate mutating func receive(
        _ result: Result<CommandOutcome, EngineError>,
        of id: OperationID,
        now: Moment
    ) -> Bool {
        supervisor.receive(result, of: id, now: now)
            || cleanup?.receive(result, of: id, now: now) == true
    }
}

extension ConsoleModel {
    mutating func beginCleanup(of node: NodeID?) -> [ConsoleEffect] {
        guard let cluster, background.cleanup == nil else { return [] }
        background.cleanup = TrackedOperation(
            MarkerCleanup(node, in: cluster.store),
            origin: "skep"
        )
        return stepBackgroundOperations()
    }

    mutating func noteBackground(
        _ id: OperationID,
        _ result: Result<CommandOutcome, EngineError>
    ) -> Bool {
        let now = presentTime
        return background.receive(result, of: id, now: now)
    }

    fileprivate mutating func stepBackgroundOperations() -> [ConsoleEffect] {
        guard !background.supervisor.runner.isEmpty || background.isActive, replay == nil,
            let snapshot = changeableSnapshot
        else { return [] }
        return stepSupervisor(snapshot) + stepCleanup(snapshot)
    }

    private mutating func stepSupervisor(_ snapshot: ClusterSnapshot) -> [ConsoleEffect] {
        var supervisor = background.supervisor
        var failures: [LocalizedText] = []
        let effects = step(&supervisor, snapshot) { command, supervisor in
            let (title, isFailure) = supervisor.title(of: command, in: snapshot)
            if isFailure { failures.append(title) }
            return title
        }
        let known = background.supervisor.runner.canaries.obstacles
        for (id, obstacle) in supervisor.runner.canaries.obstacles.sorted(by: { $0.key < $1.key })
        where known[id] == nil {
            failures.append(LocalizedText(named: obstacle))
        }
        background.supervisor = supervisor
        for failure in failures { toast(failure, .failure) }
        return effects
    }

    private mutating func stepCleanup(_ snapshot: ClusterSnapshot) -> [ConsoleEffect] {
        guard var cleanup = background.cleanup else { return [] }
        let effects = step(&cleanup, snapshot) { _, _ in "Clean up" }
        background.cleanup = cleanup.runner.isOver ? nil : cleanup
        if let reason = cleanup.runner.operation.stopReason {
            toast(LocalizedText(named: reason), .failure)
        } else if cleanup.runner.isOver {
            toast("All temporary changes are removed.", .success)
        }
        return effects
    }
}

extension RolloutSupervisor {
    /// Describes a command of the latest step, and returns whether it responds to a failure.
    fileprivate func title(of command: ClusterCommand, in snapshot: ClusterSnapshot)
        -> (title: LocalizedText, isFailure: Bool)
    {
        if case .removeService(let id) = command {
            return ("Remove service \(snapshot.store.service(id)?.name ?? id.short)", false)
        }
        guard let service = command.service.flatMap({ snapshot.store.service($0) }) else {
            return ("", false)
        }
        if let decision = canaries.decisions.first(where: { $0.command.service == service.id }) {
            guard let failure = decision.failure else {
                return ("Advance the canary of \(service.name)", false)
            }
            return ("Aborting the canary of \(service.name): \(failure)", true)
        }
        let action = Self.action(for: service, in: snapshot.store, now: snapshot.now)
        guard case .rollBack(let rollback)? = action else {
            return ("Restore the update config of \(service.name)", false)
        }
        let release = rollback.target.name
        return ("The update of \(service.name) failed. Rolling back to \(release).", true)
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
        contents.action = DialogAction(
            plan: node.map { ChangePlan(using: [.availability($0)], in: cluster.snapshot) },
            forecast: .script(OperationDryRun { MarkerCleanup(node, in: $0) })
        ) { model, _ in model.beginCleanup(of: node) }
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
