import Basics
import Operations
import SwarmModel
package import SwarmStore

/// A change to a service that a deployment would revert.
package enum StackSetback: Hashable, Sendable {
    /// The change was made after the deployment with this number, manually or by another program.
    case sinceDeploy(Int)
    /// The service's last change, whose origin is unknown because no deployment record applies.
    case lastChange

    package var words: String {
        switch self {
        case .sinceDeploy(let number): "changed manually since deploy \(number)"
        case .lastChange: "reverts the service's last change"
        }
    }
}

extension StackPlan {
    /// Returns the fields of a service that the deployment would revert, by name.
    ///
    /// - Parameters:
    ///   - item: an item of the plan.
    ///   - stack: the stack's name.
    ///   - store: the store from which the plan was created.
    /// - Returns: the fields, each with the origin of its change.
    package static func setbacks(
        of item: Item,
        in stack: String,
        _ store: Store
    ) -> [String: StackSetback] {
        guard item.kind == .service, case .change(let fields, _) = item.change,
            let service = store.service(named: item.name)
        else { return [:] }
        func name(_ id: NetworkID) -> String { store.network(id)?.name ?? id.short }
        let history = StackHistory(of: stack, in: store)
        if let changed = history.changes(of: service, networks: name) {
            let mine = fields.map(\.field).filter { changed.contains($0) }
            let number = history.records.last?.number ?? 0
            return Dictionary(mine.map { ($0, .sinceDeploy(number)) }) { first, _ in first }
        }
        guard let previous = service.previousSpec?.withoutMarker else { return [:] }
        let last = SpecDifference.between(previous, service.userSpec, network: name)
        let back = fields.filter { field in
            last.contains { $0.field == field.field && $0.old == field.new && $0.new == field.old }
        }
        return Dictionary(back.map { ($0.field, .lastChange) }) { first, _ in first }
    }
}
