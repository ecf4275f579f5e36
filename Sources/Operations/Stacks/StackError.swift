package import Compose
package import Operations
package import SwarmModel

/// The reasons why a stack cannot be deployed or removed.
package enum StackError: Error, Hashable, Sendable {
    case compose(ComposeError)
    /// An external network does not exist.
    case missingNetwork(String)
    /// An external network exists on an engine but is not swarm-scoped.
    ///
    /// Carries its name and scope.
    case networkOutOfScope(String, String)
    /// The file of a secret or config has changed.
    ///
    /// `next` is the name of its replacement.
    case dataChanged(StackPlan.Kind, String, next: String)
    /// The stack was changed after the plan was created.
    case stalePlan(String, expected: PlanIndex, found: PlanIndex)
    /// The flags or the file cannot be deployed.
    case invalid(String)
    /// Another operation or a moved volume is in the way.
    case notAdmitted(Refusal)
    /// The deployment continues without the service that has this name.
    case skipped(String, Refusal)
    /// The cluster rejected an action.
    ///
    /// Carries the action and the error.
    case refused(String, EngineError)
    /// An error for a service, with the service's location in the Compose files.
    indirect case written(StackError, at: FileLocation)
    /// The deployment failed after some steps had completed.
    case partial(String, completed: [String])
    /// Some of the stack's objects could not be removed.
    case incompleteRemoval(String)
    /// The user stopped the operation.
    ///
    /// Carries the skipped steps and the step whose outcome is unknown.
    case stopped(left: [String], unanswered: String?)

    /// Whether the error can be resolved by creating a new version of the secret or config.
    package var hasReplacement: Bool {
        if case .dataChanged = self { return true }
        return false
    }

    /// The message, with skep's own remedy.
    package var advice: String {
        guard case .dataChanged(_, _, let next) = self else { return message }
        return "\(message). Use --renew to create \(next) as its replacement."
    }

    /// The error message, in Docker's wording where Docker has one.
    package var message: String {
        switch self {
        case .compose(let error): error.message
        case .missingNetwork(let name):
            "network \"\(name)\" is declared as external, but could not be found. You need to create "
                + "a swarm-scoped network before the stack is deployed"
        case .networkOutOfScope(let name, let scope):
            "network \"\(name)\" is declared as external, but it is not in the right scope: "
                + "\"\(scope)\" instead of \"swarm\""
        case .dataChanged(let kind, let name, _):
            "failed to update \(kind.rawValue) \(name): Error response from daemon: "
                + "rpc error: code = InvalidArgument desc = only updates to Labels are allowed"
        case .stalePlan(let name, let expected, let found):
            "stack \(name) has changed since the plan was created (its index is \(found), "
                + "not \(expected)): create a new plan"
        case .invalid(let message): message
        case .notAdmitted(let refusal): refusal.message
        case .skipped(let name, let refusal): "service \(name) is skipped. \(refusal.message)"
        case .partial(let message, _): message
        case .written(let error, let location):
            "\(location.file):\(location.line): \(error.message)"
        case .refused(let action, let error):
            "failed to \(action): Error response from daemon: \(error.message)"
        case .incompleteRemoval(let name): "failed to remove some resources from stack: \(name)"
        case .stopped(let left, _): "stopped with \(left.count) of the steps skipped"
        }
    }
}

extension StackError: CustomStringConvertible {
    package var description: String { message }
}
