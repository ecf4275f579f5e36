import ClusterSession
package import Compose
package import SwarmModel
package import SwarmStore

/// What a deployment would do to a cluster, object by object.
package struct StackPlan: Hashable, Sendable {
    package enum Kind: String, Hashable, Sendable, CaseIterable {
        case network, secret, config, service
    }

    package enum Change: Hashable, Sendable {
        case add
        /// The same in the place of another one, whose contents cannot be changed.
        case succeed(String)
        /// The engine is sent the fields; for services also what becomes of the tasks.
        case change([SpecDifference], TaskEffect)
        /// Nothing differs, but the nodes get the credentials of the image's registry.
        case credentials
        /// Nothing differs, but a failure has paused the service's update, and it is tried again.
        case resume
        case unchanged
        /// It differs, and stays as it is: docker never changes a network.
        case fixed([String])
        /// The same as far as one can tell: nobody can read back what is stored.
        case unreadable
        /// It bears the stack's label and is not in the file; it stays, unless it is pruned.
        case leftOver(isPruned: Bool)
        /// The deployment fails here, for this reason.
        case refused(StackError)
    }

    package struct Item: Hashable, Sendable {
        package var kind: Kind
        /// The name in the cluster.
        package var name: String
        package var change: Change
        /// Whether it is a job, which runs anew whenever it is sent (JOB-6).
        package var isJob = false
    }

    /// In the order in which they are carried out: networks, secrets, configs, services.
    package var items: [Item]

    /// What registries said of the images.
    package var notes: [StackNote]

    /// Whether a deployment would send nothing at all.
    package var isEmpty: Bool {
        items.allSatisfy { item in
            switch item.change {
            case .unchanged, .fixed, .unreadable, .leftOver(isPruned: false): true
            case .add, .succeed, .change, .credentials, .resume, .leftOver, .refused: false
            }
        }
    }

    /// The first reason for which the deployment would fail; one that has a way out comes last.
    package var refusal: StackError? {
        let all = items.compactMap { item -> StackError? in
            if case .refused(let error) = item.change { return error }
            return nil
        }
        return all.first { !$0.hasSuccessor } ?? all.first
    }

    /// Configs and secrets whose files have changed: what would take their place.
    package var successors: [String] {
        items.compactMap { item in
            guard case .refused(.dataChanged(_, _, let next)) = item.change else { return nil }
            return next
        }
    }

    /// Compares a stack with what is stored; nothing is changed.
    package init(_ request: StackRequest, in store: Store) {
        let steps = StackSteps(request, in: store)
        items =
            steps.networks.map(\.item) + steps.secrets.map(\.item) + steps.configs.map(\.item)
            + steps.services(resolver: nil).map(\.item) + steps.leftOvers.map(\.item)
        notes = steps.notes
    }

    /// The same without having asked for anything but the store.
    ///
    /// - Throws: `invalidStackName`.
    package init(
        _ stack: ComposeStack,
        as name: String,
        in store: Store,
        prune: Bool = false
    ) throws(ComposeError) {
        let options = StackOptions(prune: prune)
        self.init(try StackRequest(stack, as: name, options: options), in: store)
    }
}
