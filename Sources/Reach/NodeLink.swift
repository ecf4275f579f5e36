import Basics
import Console
import EngineClient
import FoundationEssentials
import SwarmModel

/// A node's engine that answers, and how it was reached.
struct NodeLink: Sendable {
    var connection: EngineConnection
    /// Ways that were tried before, in vain.
    var tried: [FailedWay] = []
    /// Whether the connection is the session's, which closes it itself.
    var isShared = false
}

extension EngineConnection {
    /// Returns why this engine is not the given node's, or `nil` if it is.
    func mismatch(with node: NodeID) async throws(EngineError) -> String? {
        let found = try await EngineFacts(of: self).node
        // A simulated machine was asked for by its name; a real one has to be in the swarm.
        if found == node || found == nil && target.machine != nil { return nil }
        return found != nil ? "another node answers there" : "its engine is locked or in no swarm"
    }
}

/// What an engine says of itself when it is asked.
struct EngineFacts: Sendable {
    let node: NodeID?
    let version: String
    let answeredIn: Duration
    /// How far its clock is ahead of this machine's.
    let clockLead: Duration?

    /// How long `/info` has before the engine is asked in another way as well.
    private static let headStart = Duration.seconds(1)

    /// A manager asks its leader for `/info`, and is silent while there is none: just when somebody
    /// needs a shell there.
    init(of connection: EngineConnection) async throws(EngineError) {
        let first = await withTaskGroup(of: Result<Self, EngineError>?.self) { group in
            group.addTask {
                do throws(EngineError) { return .success(try await Self(infoOf: connection)) } catch
                { return .failure(error) }
            }
            group.addTask {
                guard (try? await Task.sleep(for: Self.headStart)) != nil else { return nil }
                return (try? await Self(containersOf: connection)).map { .success($0) }
            }
            defer { group.cancelAll() }
            for await case let answer? in group { return answer }
            return .failure(EngineError(status: 0, message: "it was called off"))
        }
        self = try first.get()
    }

    /// From what an engine knows without its swarm; `nil` if it runs no task that names its node.
    private init?(containersOf connection: EngineConnection) async throws {
        let start = ContinuousClock.now
        let about = try JSONValue(bytes: await connection.send(EngineRequest(.get, "/version")))
        answeredIn = .now - start
        let list = try JSONValue(
            bytes: await connection.send(EngineRequest(.get, "/containers/json"))
        )
        let named = list.elements.lazy.compactMap {
            $0["Labels"]?["com.docker.swarm.node.id"]?.text
        }
        guard let id = named.first.flatMap({ NodeID($0) }) else { return nil }
        node = id
        version = about["Version"]?.text ?? ""
        clockLead = nil
    }

    private init(infoOf connection: EngineConnection) async throws(EngineError) {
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
