import ClusterSession
import SwarmModel

// The checks that every request passes before it is sent.
extension EngineConnection {
    /// A copy of the connection that does not verify the engine's identity before requests.
    var unverified: EngineConnection {
        var copy = self
        copy.identityCheck = nil
        return copy
    }

    /// Enforces read-only mode, and verifies the engine before a write and after a disconnect.
    ///
    /// An open socket is not enough for a write, because an engine can join another swarm without
    /// closing its sockets.
    func admit(_ request: EngineRequest) async throws(EngineError) {
        if request.isWrite, !request.isProbe { try writeGate.check() }
        guard let identityCheck, request.isWrite || !isConnected else { return }
        do throws(EngineError) {
            try await identityCheck(unverified)
        } catch {
            if !Task.isCancelled { use.note(hasFailed: true) }
            throw error
        }
    }
}

extension EngineRequest {
    /// Whether the request changes state.
    ///
    /// Requests below `/exec/` do not count, because they only continue a command whose creation
    /// was already allowed.
    fileprivate var isWrite: Bool { method != .get && method != .head && !path.hasPrefix("/exec/") }
}
