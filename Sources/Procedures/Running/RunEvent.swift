package import Basics
package import NodeCalls
package import Operations

/// What a procedure tells the console that runs it.
package enum RunEvent: Sendable {
    case line(SafeText, isWarning: Bool)
    /// The current step, how much of it is done if that is known, and what is new for a log.
    case status(SafeText, fraction: Double?, changes: [SafeText])
    /// A new question, or `nil` once the procedure no longer waits for an answer.
    case question(RunQuestion?)
    case maintenance(MaintenancePlan)
    case drain(OperationStep<SafeDrain>)
    case rebalance(OperationStep<Rebalance>)
    /// A node's reply during a pull or a prune.
    case storage(StorageReply)
    case prunePlan(PrunePlan)
    /// The risks that have stopped the procedure, and that the user can accept.
    case risks([Risk], node: String)
    /// The services that the procedure waits for.
    case services([ServiceWatch])
    /// A line from the user's own command.
    case commandOutput(SafeText)
    /// An argument is invalid, or names nothing in the cluster.
    case rejected(SafeText)
    case ended(Outcome)
}

package struct RunQuestion: Hashable, Sendable {
    package enum Kind: Hashable, Sendable {
        case confirmation, text
        /// A confirmation for which the user types this name.
        case deletion(of: String)
        /// Whether the user has finished the work on a drained node.
        case nodeWork(NodeID)
    }

    package let kind: Kind
    package let text: String

    package init(_ kind: Kind, _ text: String) {
        self.kind = kind
        self.text = text
    }
}

package enum RunInput: Hashable, Sendable {
    case pause(Bool)
    case answer(String)
    case choice(OperationChoice)
    /// Stop after the current step.
    case stop
}
