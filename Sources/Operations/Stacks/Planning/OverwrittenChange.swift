import Basics
import Operations
import SwarmModel
package import SwarmStore

/// A change to a service that a deployment would revert.
package enum OverwrittenChange: Hashable, Sendable {
    /// The change was made after the deployment with this number, manually or by another program.
    case sinceDeploy(Int)
    /// The service's last change, whose origin is unknown because no deployment record applies.
    case lastChange

    package var text: String {
        switch self {
        case .sinceDeploy(let number): "changed manually since deploy \(number)"
        case .lastChange: "reverts the service's last change"
        }
    }
}

/// Finds the changes that a stack's deployment would revert.
///
/// Decoding the deployment record takes time in proportion to the stack, so reuse one value for all
/// items of a plan.
package struct OverwrittenChanges {
    private let store: Store
    /// The number of the last deployment.
    private let number: Int
    /// The services as they were last deployed, by name.
    private let deployed: [String: ServiceSpec]

    package init(of stack: String, in store: Store) {
        self.store = store
        let last = StackLog(of: stack, in: store, now: store.now).entries.last
        number = last?.number ?? 0
        deployed = last?.specs ?? [:]
    }

    /// Returns the fields of a plan's service that the deployment would revert, by name.
    package func fields(of item: StackPlan.Item) -> [String: OverwrittenChange] {
        guard item.kind == .service, case .change(let fields, _) = item.change,
            let service = store.service(named: item.name)
        else { return [:] }
        func name(_ id: NetworkID) -> String { store.network(id)?.name ?? id.short }
        // After a rollback, Swarm itself may have caused the differences from the last deployment.
        let rollbacks: [UpdateStatus.State?] = [
            .rollbackStarted, .rollbackPaused, .rollbackCompleted,
        ]
        if let spec = deployed[service.name], !rollbacks.contains(service.updateStatus?.state) {
            let changed = SpecDifference.between(spec, service.userSpec, network: name).map(\.field)
            let mine = fields.map(\.field).filter(changed.contains)
            return Dictionary(mine.map { ($0, .sinceDeploy(number)) }) { first, _ in first }
        }
        guard let previous = service.previousSpec?.withoutMarker else { return [:] }
        let last = SpecDifference.between(previous, service.userSpec, network: name)
        let back = fields.filter { field in
            last.contains {
                $0.field == field.field && $0.before == field.after && $0.after == field.before
            }
        }
        return Dictionary(back.map { ($0.field, .lastChange) }) { first, _ in first }
    }
}
