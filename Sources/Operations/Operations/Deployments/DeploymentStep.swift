import Basics
import ClusterSession
import SwarmModel
import SwarmStore

/// One request of a deployment, with Docker's progress line for it.
struct DeploymentStep: Sendable {
    private enum Content {
        case service(DeploymentPlan.Item)
        /// Changes a network, a secret or a config, or removes a service.
        case command(ClusterCommand)
    }

    /// The service that the step concerns.
    private(set) var service: String?
    let line: String
    /// What an error message calls the step, such as `create service web`.
    let action: String
    private let content: Content

    init(_ item: DeploymentPlan.Item, in store: Store) {
        content = .service(item)
        service = item.name
        let stored = store.service(named: item.name)
        action = "\(stored == nil ? "create" : "update") service \(item.name)"
        if item.spec == nil {
            line = "Service \(item.name) is unchanged"
        } else if let stored {
            line = "Updating service \(item.name) (id: \(stored.id))"
        } else {
            line = "Creating service \(item.name)"
        }
    }

    init(removing pruned: Service) {
        content = .command(.removeService(pruned.id))
        service = pruned.name
        line = "Removing service \(pruned.name)"
        action = "remove service \(pruned.name)"
    }

    init(_ object: DeploymentSetup.Object) {
        content = .command(object.command)
        line = "\(object.isNew ? "Creating" : "Updating") \(object.title)"
        action = "\(object.isNew ? "create" : "update") \(object.title)"
    }

    private var item: DeploymentPlan.Item? {
        if case .service(let item) = content { item } else { nil }
    }

    var sendsRequest: Bool { item.map { $0.spec != nil } ?? true }

    /// The request for the live cluster, which keeps the changes of other clients.
    func command(in store: Store) -> ClusterCommand? {
        switch content {
        case .command(let command): return command
        case .service(let item):
            guard let spec = item.spec(in: store) else { return nil }
            return store.service(named: item.name)?.updating(to: spec) ?? .createService(spec)
        }
    }

    /// A later service can need a port that an update frees, and canaries must come last.
    func isIndependent(in store: Store) -> Bool {
        guard let item else { return false }
        guard let spec = item.spec, let stored = store.service(named: item.name) else {
            return true
        }
        return spec.canary == nil
            && (spec.endpoint?.ports ?? []) == (stored.spec.endpoint?.ports ?? [])
    }

    /// Describes a change by another client that the step would overwrite.
    func conflict(in store: Store, since planned: Store) -> String? {
        guard sendsRequest, let name = service else { return nil }
        let found = planned.service(named: name)?.userSpec
        let desired = item?.spec?.withoutMarker
        let message = "another client has changed \(name) during the deployment"
        guard let service = store.service(named: name) else {
            return found != nil && desired != nil ? "\(message), and removed it" : nil
        }
        let live = service.userSpec
        if live == found || service.isRolledBackBySwarm { return nil }
        guard [found, desired].compactMap(\.self).contains(where: live.isSameRelease) else {
            return message
        }
        guard let found, let desired else { return nil }

        // The two orders of merging differ only in the settings that both sides have changed.
        var ours = desired
        ServiceSettings(found).revert(&ours, to: live)
        var theirs = live
        ServiceSettings(found).revert(&theirs, to: desired)
        let fields = SpecDifference.between(theirs.withRelease(of: ours), ours).map(\.field)
        return fields.isEmpty
            ? nil
            : "\(message), and the file changes the same settings (\(fields.joined(separator: ", ")))"
    }
}
