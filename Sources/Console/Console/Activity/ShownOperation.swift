import Basics
import Localization
import Operations
import Procedures
import Reports
import SwarmModel
import SwarmStore

/// The latest state of an operation that a procedure runs for this console.
struct ShownOperation<Work: ClusterOperation>: Sendable {
    let id: OperationID
    var runner: OperationRunner<Work>
    var end: Outcome?

    init(_ operation: Work, as id: OperationID) {
        self.id = id
        runner = OperationRunner(operation)
    }

    var isRunning: Bool { end == nil }
    /// Whether the operation can still take a choice.
    var isActive: Bool { isRunning && !runner.isOver }

    /// Why the procedure has failed, unless the operation's own state says so.
    var failure: LocalizedText? {
        guard let end, end.code != .done, end.summary == nil else { return nil }
        return end.failure.map { LocalizedText(named: $0) } ?? "stopped; resume it in :operations"
    }
}

extension ConsoleModel {
    /// Adds the writes of a step to the log, each with its docker command.
    mutating func log<Work>(
        _ step: OperationStep<Work>,
        of id: OperationID,
        title: (ClusterCommand) -> LocalizedText
    ) {
        for (command, result) in step.writes {
            let write = record(
                step: command,
                in: step.store,
                title: title(command),
                origin: operations[id]?.origin ?? ""
            )
            _ = operations.finish(write, Operation.State(ofStep: result), at: now)
        }
        refreshText()
    }

    /// Adds one write of an operation to the log.
    mutating func record(
        step command: ClusterCommand,
        in store: Store,
        title: LocalizedText,
        origin: SafeText
    ) -> OperationID {
        var subject = command.service.map(ObjectReference.service)
        if case .updateNode(let id, _, _) = command { subject = .node(id) }
        return record(
            title: localized(title),
            docker: QuotedCommand(step: command, in: store),
            subject: subject,
            origin: origin
        )
    }
}

extension Operation.State {
    init(ofStep result: Result<CommandOutcome, EngineError>) {
        switch result {
        case .success(let outcome): self = .done(outcome.warnings.joined(separator: "; ").safe)
        // An operation reads the object again, and sends whatever is still needed.
        case .failure(.outOfSequence):
            self = .done(localized("skipped: the object had changed").safe)
        case .failure(let error): self = .failed(error.message.safe)
        }
    }
}
