import Basics
import SwarmModel
import SwarmStore

extension EngineList {
    /// Returns the response to assume if a socket proxy denies the list, or `nil` if skep needs it.
    ///
    /// The secrets and configs that services refer to are kept, because forecasts and rollbacks
    /// would otherwise treat them as removed.
    func standIn(in store: Store) -> JSONValue? {
        func objects(_ references: (ContainerSpec) -> [(String, String)]) -> JSONValue {
            let specs = store.services.flatMap { [$0.spec, $0.previousSpec].compactMap(\.self) }
            // The ID of a current spec wins, because a name can have been reused.
            let ids = Dictionary(specs.flatMap { references($0.task.container) }) { first, _ in
                first
            }
            return .array(
                ids.sorted { $0.key < $1.key }.map {
                    ["ID": .string($0.value), "Spec": ["Name": .string($0.key)]]
                }
            )
        }
        return switch self {
        case .secrets: objects { $0.secrets.map { ($0.name, "\($0.id)") } }
        case .configs: objects { $0.configs.map { ($0.name, "\($0.id)") } }
        case .networks: .array([])
        case .cluster, .nodes, .services, .tasks, .volumes, .containers: nil
        }
    }
}
