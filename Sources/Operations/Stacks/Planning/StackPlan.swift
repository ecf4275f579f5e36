import ClusterSession
import Compose
package import Operations
package import SwarmModel
package import SwarmStore

/// The changes that a deployment would make to a cluster, object by object.
package struct StackPlan: Hashable, Sendable {
    package enum Kind: String, Hashable, Sendable, CaseIterable {
        case network, secret, config, service
    }

    package enum Change: Hashable, Sendable {
        case add
        /// The object is added to replace the named object, whose contents are immutable.
        case succeed(String)
        /// The object is updated.
        ///
        /// Carries the changed fields and the effect on a service's tasks.
        case change([SpecDifference], TaskEffect)
        /// The spec is unchanged, but the nodes receive the credentials for the image's registry.
        case credentials
        /// The spec is unchanged, but it is sent again to retry an update that a failure paused, or
        /// to clear the status of an automatic rollback.
        case resume(isRolledBack: Bool)
        case unchanged
        /// The object differs but is left unchanged, because Docker never updates a network.
        case fixed([String])
        /// The object appears unchanged, but its stored contents cannot be read.
        case unreadable
        /// The object has the stack's label but is not in the file.
        ///
        /// It is kept unless it is pruned.
        case leftOver(isPruned: Bool)
        /// The deployment fails at this object with this error.
        case refused(StackError)
    }

    package struct Item: Hashable, Sendable {
        package var kind: Kind
        /// The name in the cluster.
        package var name: String
        package var change: Change
        /// Whether the service is a job or a one-shot service, which an update can rerun (JOB-6).
        package var isJob = false
        /// The most running tasks that the change replaces or stops.
        package var restarts = 0

        /// The error that stops the whole deployment at this object.
        var rejection: StackError? {
            guard case .refused(let error) = change, skipReason == nil else { return nil }
            return error
        }

        /// Why the deployment continues without this service, and then fails.
        package var skipReason: String? {
            guard case .refused(let error) = change, case .skipped = error else { return nil }
            return error.message
        }
    }

    /// The items in execution order: networks, secrets, configs, services.
    package var items: [Item]

    /// The services of each wave, or an empty list if the deployment is not ordered.
    package var waves: [[String]]

    /// The waves, the canaries and the warnings.
    package var notes: [StackNote]

    /// Whether a deployment would send no commands.
    package var isEmpty: Bool {
        items.allSatisfy { item in
            switch item.change {
            case .unchanged, .fixed, .unreadable, .leftOver(isPruned: false): true
            case .add, .succeed, .change, .credentials, .resume, .leftOver, .refused: false
            }
        }
    }

    /// The first error that would fail the deployment.
    ///
    /// Errors that a new version of a secret or config can fix come last.
    package var rejection: StackError? {
        let all = items.compactMap(\.rejection)
        return all.first { !$0.hasReplacement } ?? all.first
    }

    /// The refusals that consent would lift.
    package var refusals: [Refusal] {
        items.compactMap { item in
            switch item.change {
            case .refused(.notAdmitted(let refusal)), .refused(.skipped(_, let refusal)): refusal
            default: nil
            }
        }
    }

    /// The replacement names for configs and secrets whose files have changed.
    package var successors: [String] {
        items.compactMap { item in
            guard case .refused(.dataChanged(_, _, let next)) = item.change else { return nil }
            return next
        }
    }

    /// Compares a stack with the cluster's state without changing anything.
    package init(_ request: StackRequest, in store: Store) {
        let steps = StackSteps(request, in: store)
        let services = steps.services(resolver: nil)
        items =
            steps.networks.map(\.item) + steps.secrets.map(\.item) + steps.configs.map(\.item)
            + services.map(\.item) + steps.leftOvers.map(\.item)
        if let error = steps.rolloutRejection {
            items.append(Item(kind: .service, name: request.name.text, change: .refused(error)))
        }
        waves = request.rollout.isOrdered ? (try? request.waves()) ?? [] : []
        notes =
            waves.enumerated().map { .wave($0 + 1, services: $1) } + steps.notes
            + steps.keptSettings + steps.rolloutNotes(for: services)
    }
}
