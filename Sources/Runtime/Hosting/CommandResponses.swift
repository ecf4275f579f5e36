import SwarmModel
import SwarmWorld

// The responses that a `ClusterHost` gives to a waiting caller.
extension [Effect] {
    func response(to id: RequestID) -> ClusterHost.Response? {
        for case .response(id, let result) in self { return result }
        return nil
    }
}

extension EngineError {
    static let undone = EngineError(
        status: 409,
        message: "the cluster was rewound to a time before this command"
    )
    static let closed = EngineError(status: 503, message: "the session is closed")
    /// Proxies log status 499 when the client has disconnected.
    static let canceled = EngineError(status: 499, message: "context canceled")
}
