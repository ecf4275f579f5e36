import Basics
import Operations
import SwarmModel
package import SwarmStore

/// What a deployment takes back that somebody has changed in a service.
package enum StackSetback: Hashable, Sendable {
    /// Changed since that deployment, by hand or by another program.
    case sinceDeploy(Int)
    /// The last change of the service; no deployment is known that would tell whose it was.
    case lastChange

    package var words: String {
        switch self {
        case .sinceDeploy(let number): "changed by hand since deploy \(number)"
        case .lastChange: "takes the service's last change back"
        }
    }
}

extension StackPlan {
    /// The fields of a service that would be set back, by their names.
    ///
    /// - Parameters:
    ///   - item: a line of the plan.
    ///   - stack: the stack's name.
    ///   - store: the one that the plan was made of.
    /// - Returns: the fields, each with whose change it was.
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
