import Basics
import EngineClient
import FoundationEssentials
import NodeCalls
import SwarmModel

/// An established connection to a node's engine.
struct NodeLink: Sendable {
    var connection: EngineConnection
    /// The transports that were tried first and failed.
    var tried: [FailedConnection] = []
    /// Whether the connection belongs to the session, which is responsible for closing it.
    var isShared = false
}

extension EngineConnection {
    /// Returns why this engine is not the given node's, or `nil` if it is.
    func mismatch(with node: NodeID) async throws(EngineError) -> String? {
        let found = try await EngineFacts(of: self).node
        // A simulated machine is selected by name, but a real machine must be in the swarm.
        if found == node || (found == nil && target.machine != nil) { return nil }
        return found != nil
            ? "this address belongs to a different node"
            : "the engine is locked or not part of a swarm"
    }
}

/// The identity, version and clock that an engine reports.
struct EngineFacts: Sendable {
    let node: NodeID?
    let version: String
    let responseTime: Duration
    /// How far the engine's clock is ahead of the local clock.
    let clockLead: Duration?

    /// How long to wait for `/info` before also reading the node ID from a container's labels.
    private static let headStart = Duration.seconds(1)

    /// Queries the engine, with a fallback because `/info` on a manager hangs while there is no
    /// leader, which is exactly when an operator needs a shell.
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
            for await case let result? in group { return result }
            return .failure(EngineError(status: 0, message: "the request was canceled"))
        }
        self = try first.get()
    }

    /// Reads the node ID from a task container's label, which works without a leader, or returns
    /// `nil` if no container has the label.
    private init?(containersOf connection: EngineConnection) async throws {
        let start = ContinuousClock.now
        let about = try JSONValue(bytes: await connection.send(EngineRequest(.get, "/version")))
        responseTime = .now - start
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
        responseTime = .now - start.tick
        guard let info = try? JSONValue(bytes: bytes) else {
            throw EngineError(status: 0, message: "the server is not a Docker engine")
        }
        node = info["Swarm"]?["NodeID"]?.text.flatMap { NodeID($0) }
        version = info["ServerVersion"]?.text ?? ""
        // Assume that the engine read its clock halfway through the round trip.
        let then = start.wall + responseTime / 2
        clockLead = info["SystemTime"]?.text.flatMap { WallTime(rfc3339: $0) }.map { $0 - then }
    }

    private static var wallNow: WallTime {
        WallTime(nanoseconds: Int64(Date().timeIntervalSince1970 * 1_000_000_000))
    }
}
