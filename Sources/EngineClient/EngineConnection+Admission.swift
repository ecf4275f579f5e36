import ClusterSession
import SwarmModel

// The checks that every request passes before it is sent.
extension EngineConnection {
    /// A copy for requests that cannot be preceded by an identity check.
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
    /// Requests below `/exec/` only continue a command whose creation was already admitted.
    fileprivate var isWrite: Bool { method != .get && method != .head && !path.hasPrefix("/exec/") }
}
