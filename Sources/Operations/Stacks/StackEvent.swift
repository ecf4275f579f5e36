package import SwarmModel

/// A progress event of a stack's removal.
package enum StackEvent: Hashable, Sendable {
    case removing(StackPlan.Kind, String)
    case notRemoved(StackPlan.Kind, id: String, EngineError)
    case nothingFound(String)

    /// The line that Docker prints.
    package var line: String {
        switch self {
        case .removing(let kind, let name): "Removing \(kind.rawValue) \(name)"
        case .notRemoved(let kind, let id, let error):
            "Failed to remove \(kind.rawValue) \(id): Error response from daemon: \(error.message)"
        case .nothingFound(let name): "Nothing found in stack: \(name)"
        }
    }
}
