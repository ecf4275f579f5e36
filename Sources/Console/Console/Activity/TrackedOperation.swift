import Basics
import ClusterSession
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

/// An operation that the console runs, and its requests that have no response yet.
struct TrackedOperation<Work: ClusterOperation>: Sendable {
    var runner: OperationRunner<Work>
    /// The key or command that started it.
    let origin: SafeText
    fileprivate var requests: Set<OperationID> = []

    init(_ operation: Work, accepted: [RiskAcceptance] = [], origin: SafeText = "") {
        runner = OperationRunner(operation, accepted: accepted)
        self.origin = origin
    }

    /// Returns whether the response belonged to this operation.
    mutating func receive(
        _ result: Result<CommandOutcome, EngineError>,
        of id: OperationID,
        now: Moment
    ) -> Bool {
        guard requests.remove(id) != nil else { return false }
        runner.receive(result, now: now)
        return true
    }
}

extension ConsoleModel {
    /// The cluster's time.
    ///
    /// Operations continue while the user views the history or freezes the display.
    var presentTime: Moment { (history.past?.present ?? cluster)?.now(at: now) ?? .zero }

    /// The state on which operations act, or `nil` while the cluster cannot be changed.
    var changeableSnapshot: ClusterSnapshot? {
        guard let cluster = history.past?.present ?? cluster,
            situation(in: cluster).stallReason == nil
        else { return nil }
        var snapshot = cluster.snapshot
        snapshot.now = presentTime
        return snapshot
    }

    /// The owner of an operation that starts now, or `nil` if the console has no user.
    var owner: OperationOwner? {
        settings.author.map { OperationOwner(author: $0, startedAt: now) }
    }

    /// Runs one step of an operation, and logs and sends its commands.
    mutating func step<Work>(
        _ tracked: inout TrackedOperation<Work>,
        _ snapshot: ClusterSnapshot,
        title: (ClusterCommand, Work) -> LocalizedText
    ) -> [ConsoleEffect] {
        tracked.runner.step(snapshot).map { admitted in
            let command = admitted.command
            var subject = command.service.map(ObjectReference.service)
            if case .updateNode(let id, _, _) = command { subject = .node(id) }
            let effect = start(
                admitted,
                title: localized(title(command, tracked.runner.operation)),
                docker: QuotedCommand(step: command, in: snapshot.store),
                subject: subject,
                origin: tracked.origin
            )
            tracked.requests.insert(operations.lastID)
            return effect
        }
    }
}
