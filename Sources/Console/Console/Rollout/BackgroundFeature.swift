import Basics
import ClusterSession
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

/// Supervises rollouts, without a page of its own.
struct BackgroundFeature: ConsoleFeature {
    fileprivate var supervisor = TrackedOperation(RolloutSupervisor(), origin: "skep")

    var isActive: Bool { !supervisor.runner.isOver }

    var unfinished: [LocalizedText] {
        isActive ? ["An update that skep completes or rolls back, because Swarm cannot"] : []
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
}

extension ConsoleModel {
    mutating func noteBackground(
        _ id: OperationID,
        _ result: Result<CommandOutcome, EngineError>
    ) -> Bool {
        let now = presentTime
        return background.supervisor.receive(result, of: id, now: now)
    }

    fileprivate mutating func stepBackgroundOperations() -> [ConsoleEffect] {
        guard !background.supervisor.runner.isEmpty || background.isActive, replay == nil,
            let snapshot = changeableSnapshot
        else { return [] }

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
