import Basics
import Console
import EngineClient
import FoundationEssentials
import SwarmModel

/// A node's engine that answers, and how it was reached.
struct NodeLink: Sendable {
    let connection: EngineConnection
    /// Ways that were tried before, in vain.
    var tried: [FailedWay] = []
    /// Whether the connection is the session's, which closes it itself.
    var isShared = false
}

/// What an engine says of itself when it is asked.
struct EngineFacts: Sendable {
    let node: NodeID?
    let version: String
    let answeredIn: Duration
    /// How far its clock is ahead of this machine's.
    let clockLead: Duration?

    init(of connection: EngineConnection) async throws(EngineError) {
        let start = (tick: ContinuousClock.now, wall: Self.wallNow)
        let bytes = try await connection.send(EngineRequest(.get, "/info"))
        answeredIn = .now - start.tick
        guard let info = try? JSONValue(bytes: bytes) else {
            throw EngineError(status: 0, message: "it does not speak as a Docker engine")
        }
        node = info["Swarm"]?["NodeID"]?.text.flatMap { NodeID($0) }
        version = info["ServerVersion"]?.text ?? ""
        // It read its clock somewhere on the way there and back.
        let then = start.wall + answeredIn / 2
        clockLead = info["SystemTime"]?.text.flatMap { WallTime(rfc3339: $0) }.map { $0 - then }
    }

    private static var wallNow: WallTime {
        WallTime(nanoseconds: Int64(Date().timeIntervalSince1970 * 1_000_000_000))
    }
}
