package import Basics
package import SwarmModel

/// A progress event of a deployment or removal.
package enum StackEvent: Hashable, Sendable {
    case creating(StackPlan.Kind, String)
    case updatingService(String, ServiceID)
    /// The labels of a secret or config are updated, which Docker does silently.
    case updatingLabels(StackPlan.Kind, String)
    /// A service's spec is unchanged.
    ///
    /// Docker would send it anyway.
    case unchangedService(String)
    /// A secret's contents could not be compared with its file.
    case notCompared(StackPlan.Kind, String)
    case removing(StackPlan.Kind, String)
    case notRemoved(StackPlan.Kind, id: String, EngineError)
    case nothingFound(String)
    /// A warning that the engine returned with a successful response.
    case warning(String)

    /// The line that Docker prints, or skep's own line if Docker prints none.
    package var line: String {
        switch self {
        case .creating(let kind, let name): "Creating \(kind.rawValue) \(name)"
        case .updatingService(let name, let id): "Updating service \(name) (id: \(id))"
        case .updatingLabels(let kind, let name): "Updating \(kind.rawValue) \(name)"
        case .unchangedService(let name): "Service \(name) is unchanged"
        case .notCompared(let kind, let name):
            "Keeping \(kind.rawValue) \(name): its contents cannot be compared with the file"
        case .removing(let kind, let name): "Removing \(kind.rawValue) \(name)"
        case .notRemoved(let kind, let id, let error):
            "Failed to remove \(kind.rawValue) \(id): Error response from daemon: \(error.message)"
        case .nothingFound(let name): "Nothing found in stack: \(name)"
        case .warning(let text): text
        }
    }

    /// Whether the line goes to stderr, as it does in Docker.
    package var isComplaint: Bool {
        switch self {
        case .notRemoved, .nothingFound, .warning, .notCompared: true
        default: false
        }
    }
}
