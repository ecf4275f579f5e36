package import Operations
package import SwarmModel
package import SwarmStore

/// One step of an operation that a console shows on a page of its own.
package struct OperationStep<Work: ClusterOperation>: Sendable {
    package typealias Write = (command: ClusterCommand, result: Result<CommandOutcome, EngineError>)

    /// The operation after the step.
    package let runner: OperationRunner<Work>
    /// The cluster before the step.
    package let store: Store
    package let writes: [Write]

    package init(_ runner: OperationRunner<Work>, in store: Store, writes: [Write]) {
        self.runner = runner
        self.store = store
        self.writes = writes
    }
}

/// What the user tells an operation from its page.
package enum OperationChoice: Hashable, Sendable {
    /// Revert the operation's temporary changes.
    case cancel
    case retry
    /// Continue in spite of the obstacles.
    case proceed
}

extension OperationRunner<SafeDrain> {
    package mutating func apply(_ choice: OperationChoice) {
        switch choice {
        case .cancel: stop(.canceled)
        case .retry: operation.resume()
        case .proceed: operation.drainAnyway()
        }
    }
}
