import Basics
import ClusterSession
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

/// Supervises rollouts, without a page of its own.
struct BackgroundFeature: ConsoleFeature {
    fileprivate var supervisor = OperationRunner(RolloutSupervisor())
    /// The supervisor's requests that have no response yet.
    fileprivate var requests: Set<OperationID> = []

    var isActive: Bool { !supervisor.isOver }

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
        case .handled(.snapshot), .handled(.outcome), .handled(.time):
            return model.stepBackgroundOperations()
        default: break
        }
        return []
    }

    static func nextWake(in model: ConsoleModel) -> WallTime? {
        model.background.isActive ? model.now + .seconds(1) : nil
    }

    private mutating func supervise(_ services: some Sequence<Service>) {
        for service in services { supervisor.operation.add(service) }
    }
}

extension ConsoleModel {
    /// The cluster's time.
    ///
    /// Operations continue while the user views the history or freezes the display.
    var presentTime: Moment { (history.past?.present ?? cluster)?.now(at: now) ?? .zero }

    /// The state on which the supervisor acts, or `nil` while the cluster cannot be changed.
    private var changeableSnapshot: ClusterSnapshot? {
        guard let cluster = history.past?.present ?? cluster,
            situation(in: cluster).stallReason == nil
        else { return nil }
        var snapshot = cluster.snapshot
        snapshot.now = presentTime
        return snapshot
    }

    /// Passes a response to the supervisor, and returns whether it was waiting for it.
    mutating func noteBackground(
        _ id: OperationID,
        _ result: Result<CommandOutcome, EngineError>
    ) -> Bool {
        guard background.requests.remove(id) != nil else { return false }
        background.supervisor.receive(result, now: presentTime)
        _ = operations.finish(id, Operation.State(ofStep: result), at: now)
        for warning in (try? result.get())?.warnings ?? [] { toast(warning.safe, .warning) }
        return true
    }

    fileprivate mutating func stepBackgroundOperations() -> [ConsoleEffect] {
        guard !background.supervisor.isEmpty || background.isActive, replay == nil,
            let snapshot = changeableSnapshot
        else { return [] }

        var supervisor = background.supervisor
        var failures: [LocalizedText] = []
        var effects: [ConsoleEffect] = []
        for admitted in supervisor.step(snapshot) {
            let command = admitted.command
            let (title, isFailure) = supervisor.operation.title(of: command, in: snapshot)
            if isFailure, let service = command.service.flatMap({ snapshot.store.service($0) }) {
                let rollback = try? Rollback(of: service, in: snapshot.store, now: snapshot.now)
                failures += [rollback?.gapWarning, title].compactMap(\.self)
            }
            let id = record(step: command, in: snapshot.store, title: title, origin: "skep")
            background.requests.insert(id)
            effects.append(.perform(admitted, id))
        }
        let known = background.supervisor.canaries.obstacles
        for (id, obstacle) in supervisor.canaries.obstacles.sorted(by: { $0.key < $1.key })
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
