/// An error as a Docker client receives it: a status code and the engine's message.
package struct EngineError: Error, Hashable, Codable, Sendable, CustomStringConvertible {
    /// HTTP status of the Engine API.
    package let status: Int
    package let message: String

    package init(status: Int, message: String) {
        self.status = status
        self.message = message
    }

    package var description: String { message }

    /// Creates a control API error in the format in which the engine returns it.
    package static func rpc(_ code: Code, _ text: String) -> EngineError {
        EngineError(
            status: code.status,
            message: "rpc error: code = \(code.rawValue) desc = \(text)"
        )
    }

    package static func notFound(_ kind: String, _ reference: String) -> EngineError {
        EngineError(status: 404, message: "\(kind) \(reference) not found")
    }

    package static let outOfSequence = rpc(.unknown, "update out of sequence")
    package static let noLeader = rpc(
        .unknown,
        "The swarm does not have a leader. It's possible that too few managers are online. "
            + "Make sure more than half of the managers are online."
    )

    /// The error of a call that timed out because there was no leader (RFT-6).
    package static let deadlineExceeded = EngineError(
        status: 500,
        message: "rpc error: code = DeadlineExceeded desc = context deadline exceeded"
    )

    /// The error from an engine that is not in a swarm.
    package static let notInSwarm = EngineError(
        status: 503,
        message: "This node is not a swarm manager. Use \"docker swarm init\" or \"docker swarm "
            + "join\" to connect this node to swarm and try again."
    )
    /// The error that a worker returns for any request that requires a manager.
    package static let notAManager = EngineError(
        status: 503,
        message: "This node is not a swarm manager. Worker nodes can't be used to view or modify "
            + "cluster state. Please run this command on a manager node or promote the current "
            + "node to a manager."
    )
    /// The error that a restarted manager returns until it is unlocked (LCK-3).
    package static let locked = EngineError(
        status: 503,
        message: "Swarm is encrypted and needs to be unlocked before it can be used. Please use "
            + "\"docker swarm unlock\" to unlock it."
    )

    /// The gRPC status codes that the control API returns to clients.
    package enum Code: String, Sendable {
        case invalidArgument = "InvalidArgument"
        case failedPrecondition = "FailedPrecondition"
        case notFound = "NotFound"
        case alreadyExists = "AlreadyExists"
        case unimplemented = "Unimplemented"
        case permissionDenied = "PermissionDenied"
        case unknown = "Unknown"

        var status: Int {
            switch self {
            case .invalidArgument: 400
            case .failedPrecondition: 400
            case .notFound: 404
            case .alreadyExists: 409
            case .unimplemented: 501
            case .permissionDenied: 403
            case .unknown: 500
            }
        }
    }
}
