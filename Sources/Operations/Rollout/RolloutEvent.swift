import SwarmModel

/// What has changed in services that somebody waits for, a line each.
package enum RolloutEvent: Hashable, Sendable {
    /// A place has its new task, which runs.
    case up(place: String, node: String, count: Int, wanted: Int)
    case failed(TaskFailure)
    /// The service as a whole has come to another point.
    case turned(service: String, ServiceWatch.State)

    /// Whether it ends the wait, and so is told with all that belongs to it.
    package var isReason: Bool {
        switch self {
        case .turned(_, .failed), .turned(_, .superseded): true
        default: false
        }
    }

    package var line: String {
        switch self {
        case .up(let place, let node, let count, let wanted):
            "\(place) runs\(node.isEmpty ? "" : " on \(node)") (\(count) of \(wanted))"
        case .failed(let failure): "\(failure.words)"
        case .turned(let service, let state): "\(service): \(state.words)"
        }
    }
}
