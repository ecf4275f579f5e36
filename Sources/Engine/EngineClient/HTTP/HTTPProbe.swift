import NIOCore
import NIOHTTP1

/// Sends GET requests to one URL, without retries, because a retry would hide a lost request.
package final class HTTPProbe: Sendable {
    package enum Outcome: Hashable, Sendable {
        case status(Int)
        /// No connection was established, for this reason.
        case unreachable(String)
        /// The connection broke before the response was complete.
        case broken(String)
        case timeout
    }

    package static let timeout = Duration.seconds(5)
    /// The probe stops reading a longer response, and judges it by its status.
    private static let responseLimit = 1 << 20

    package let endpoint: HTTPEndpoint
    private let keptAlive: HTTPConnections

    package init(_ endpoint: HTTPEndpoint) {
        self.endpoint = endpoint
        keptAlive = endpoint.connections(prefersIPv4: true)
    }

    package func get(keepsAlive: Bool) async -> Outcome {
        let connections = keepsAlive ? keptAlive : endpoint.connections(prefersIPv4: true)
        let outcome = await withTaskGroup(of: Outcome.self) { group in
            group.addTask { await self.get(on: connections, keepsAlive: keepsAlive) }
            group.addTask {
                try? await Task.sleep(for: Self.timeout)
                return .timeout
            }
            defer { group.cancelAll() }
            return await group.next() ?? .timeout
        }
        if !keepsAlive { await connections.close() }
        return outcome
    }

    package func close() async { await keptAlive.close() }

    private func get(on connections: HTTPConnections, keepsAlive: Bool) async -> Outcome {
        let head = endpoint.head(.GET, ["Connection": keepsAlive ? "keep-alive" : "close"])
        do {
            let response = try await connections.send(head, body: nil, timeout: nil)
            do { _ = try await response.bytes(atMost: Self.responseLimit) } catch HTTPError
                .tooLong
            {}
            return .status(response.status)
        } catch {
            let reason = EngineConnection.text(for: error)
            return EngineConnection.isUnsent(error) ? .unreachable(reason) : .broken(reason)
        }
    }
}
