import SwarmModel

/// A change in a watched service, printed as one line.
package enum RolloutEvent: Hashable, Sendable {
    /// The new task of a slot is running.
    case up(location: String, node: String, count: Int, desired: Int)
    case failed(TaskFailure)
    /// The state of the service changed.
    case turned(service: String, ServiceWatch.State)

    /// Whether the event ends the wait, and is therefore reported with full details.
    package var isReason: Bool {
        switch self {
        case .turned(_, .failed), .turned(_, .superseded): true
        default: false
        }
    }

    package var line: String {
        switch self {
        case .up(let location, let node, let count, let desired):
            "\(location) runs\(node.isEmpty ? "" : " on \(node)") (\(count) of \(desired))"
        case .failed(let failure): "\(failure.message)"
        case .turned(let service, let state): "\(service): \(state.message)"
        }
    }
}
