package import Basics
package import EngineClient
package import SwarmModel

extension NodeEngines {
    /// Makes a worker leave its swarm, which keeps its volumes.
    ///
    /// It opens its own connection, because a session's connection moves to another manager after a demotion.
    package static func leaveSwarm(as node: NodeID, at target: EngineTarget)
        async throws(EngineError)
    {
        var engine: EngineConnection
        do { engine = try await EngineConnection.open(target) } catch {
            throw EngineError(status: 503, message: "\(error)")
        }
        engine.setTimeout(.seconds(120))
        do throws(EngineError) {
            if let mismatch = try await engine.mismatch(with: node) {
                throw EngineError(status: 409, message: mismatch)
            }
            _ = try await engine.send(EngineRequest(.post, "/swarm/leave"))
        } catch {
            await engine.close()
            throw error
        }
        await engine.close()
    }
}
