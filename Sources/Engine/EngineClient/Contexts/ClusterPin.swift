import Basics
import SwarmModel
import Synchronization

/// The ID of the swarm that a session first saw, which every later engine must report too.
///
/// A response that differs from the mirror is merged only after `GET /swarm` has confirmed the ID.
final class ClusterPin: Sendable {
    private static let mismatchPrefix = "wrong swarm: "

    /// The swarm's ID, or `nil` until the first response, because a locked engine does not report
    /// its swarm.
    private let id = Mutex<String?>(nil)

    /// Throws if the engine belongs to a different swarm or does not respond.
    func verify(_ connection: EngineConnection) async throws(EngineError) {
        try verify(try await connection.swarm(), from: connection.target.address)
    }

    /// - Parameters:
    ///   - response: the body of `GET /swarm`.
    ///   - address: the engine that sent it.
    /// - Throws: an error with status 0, so that callers treat the engine as unreachable.
    func verify(_ response: [UInt8], from address: EngineAddress) throws(EngineError) {
        guard let found = (try? JSONValue(bytes: response))?["ID"]?.text, !found.isEmpty else {
            throw .unreadable(MissingID())
        }
        let expected = id.withLock { id in
            if id == nil { id = found }
            return id ?? found
        }
        guard found != expected else { return }
        throw EngineError(
            status: 0,
            message: Self.mismatchPrefix
                + "\(address) now belongs to swarm \(found), not \(expected) "
                + "(restart skep to use that swarm)"
        )
    }

    static func isMismatch(_ error: EngineError) -> Bool { error.message.hasPrefix(mismatchPrefix) }

    private struct MissingID: Error, CustomStringConvertible {
        let description = "it contains no swarm ID"
    }
}

extension EngineConnection {
    /// Returns the swarm object, from `/info` if a socket proxy denies `/swarm` for its join tokens.
    func swarm() async throws(EngineError) -> [UInt8] {
        do throws(EngineError) {
            return try await unverified.send(EngineRead.list(.cluster).request)
        } catch {
            guard error.status == 403 else { throw error }
            let info = try await unverified.send(EngineRequest(.get, "/info"))
            guard let swarm = (try? JSONValue(bytes: info))?["Swarm"]?["Cluster"],
                let text = try? OrderedJSON.compact(swarm)
            else { throw error }
            return Array(text.utf8)
        }
    }
}

extension EngineSession {
    /// Sends a read request, and returns the response only if it came from the swarm that the
    /// session first attached to.
    ///
    /// An error is verified too, because another swarm's "not found" is just as misleading.
    func verifiedResponse(to request: EngineRequest) async throws(EngineError) -> [UInt8] {
        if let response = await verifiedResponses(to: [request])?.first { return response }
        let connection = connection
        let response: [UInt8]
        do throws(EngineError) {
            response = try await connection.send(request)
        } catch {
            if error.status == 404 { try await pin.verify(connection) }
            throw error
        }
        try await pin.verify(connection)
        return response
    }

    /// Reads and verifies in one round trip, or returns `nil` unless all of that succeeds.
    func verifiedResponses(to requests: [EngineRequest]) async -> [[UInt8]]? {
        let connection = connection
        let swarm = EngineRead.list(.cluster).request
        guard var responses = await connection.sendPipelined(requests + [swarm]),
            (try? pin.verify(responses.removeLast(), from: connection.target.address)) != nil
        else { return nil }
        return responses
    }
}
