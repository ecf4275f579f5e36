package import Basics

/// The result of ``StackLog/undo(_:)``, which a ``StackDeployment`` sends.
package struct StackRollback: Hashable, Sendable {
    package enum Destination: Hashable, Sendable {
        case deployment(Int, at: WallTime)
        /// The state before an entry, which no other entry has.
        case beforeDeployment(Int)
        /// The state before the deployment that holds the stack's lock.
        case beforeUnfinished(OperationOwner)
        case beforeOtherClient
        /// That of the rollback that is already running, which the undo only joins.
        case unchanged
    }

    package internal(set) var scope: RollbackScope
    package internal(set) var destination: Destination
    /// The value of ``StackEntry/restores`` for the undo's own entry.
    var restores: Int
    /// The services of which Swarm may have forgotten a newer good release.
    var uncertain: [String] = []
    /// Whether the deployment to revert may still be running, and start more waves.
    var isAbort = false
    /// Whether a failed atomic deployment undoes itself.
    var isAutomatic = false
    /// The services that were already rolling back.
    package internal(set) var joined: [String] = []
    /// Whether each service replaces all its tasks at the same time.
    package var allAtOnce = false

    package var stack: String { scope.stack }

    /// Runs the undo on a copy of the cluster.
    package func dryRun(accepting accepted: [RiskAcceptance] = []) -> OperationDryRun<
        StackDeployment
    > {
        OperationDryRun(accepted: accepted) { _ in
            var deployment = StackDeployment(self, owner: .dryRun, describedBy: nil)
            deployment.isForecast = true
            return deployment
        }
    }

    package var takesLock: Bool {
        if case .beforeUnfinished = destination { true } else { false }
    }

    var message: String {
        switch destination {
        case .deployment(let number, _): StackEntry.restoringPrefix + "\(number)"
        case .beforeDeployment(let number): StackEntry.undoingPrefix + "\(number)"
        case .beforeUnfinished: "back to before an unfinished deployment"
        case .beforeOtherClient, .unchanged: "back to before an unrecorded deployment"
        }
    }
}
