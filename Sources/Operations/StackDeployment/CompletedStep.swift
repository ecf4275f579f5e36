import ClusterSession
import Operations
package import SwarmModel
package import SwarmStore

/// A step that a deployment completed before the engine rejected another.
package struct CompletedStep: Hashable, Sendable {
    /// Docker's progress line for the step.
    package let line: String
    let delta: ServiceDelta?
    /// The command that reverts the step of a network, a secret or a config.
    let undo: ClusterCommand?
}

extension [CompletedStep] {
    func scope(of stack: String, in store: Store) -> RollbackScope {
        var scope = RollbackScope(stack: stack)
        for delta in compactMap(\.delta) {
            guard let after = delta.after else {
                if let before = delta.before { scope.recreated.append(before) }
                continue
            }
            guard let service = store.service(named: delta.name),
                service.userSpec.hasRelease(of: after)
            else {
                scope.kept[delta.name] = .laterRelease
                continue
            }
            // Without an approved release, the earlier spec is that of the replaced canary.
            if let before = delta.before, !after.hasRelease(of: before),
                let previous = service.previousSpec, previous.hasUnpromotedRelease,
                previous.withoutMarker.hasRelease(of: before)
            {
                scope.kept[delta.name] = .noGoodRelease
                continue
            }
            let earlier = delta.before.map(
                delta.revertingSettings(of: service.userSpec).withRelease
            )
            scope.baselines.append(ServiceBaseline(returning: service, to: earlier))
        }
        return scope
    }

    /// The commands that revert the networks, secrets and configs once the services are rolled back.
    package func objectCommands(in store: Store) -> [ClusterCommand] {
        reversed().compactMap { step in
            switch step.undo {
            case .updateSecret(let id, _, let labels):
                store.secret(id).map { .updateSecret(id, version: $0.meta.version, labels: labels) }
            case .updateConfig(let id, _, let labels):
                store.config(id).map { .updateConfig(id, version: $0.meta.version, labels: labels) }
            default: step.undo
            }
        }
    }
}
