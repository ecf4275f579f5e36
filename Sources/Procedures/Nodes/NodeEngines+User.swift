package import ClusterSession
package import NodeAccess
import NodeCalls
import Synchronization

extension NodeEngines {
    private static let connector = Mutex<@Sendable (any ClusterSession) -> NodeEngines>({ session in
        NodeEngines(session: session, version: "")
    })

    /// Sets how this process connects, because the user's configuration is in a higher layer.
    package static func connect(by make: @escaping @Sendable (any ClusterSession) -> NodeEngines) {
        connector.withLock { $0 = make }
    }

    /// Returns connections to the nodes' engines that follow the user's configuration.
    package static func ofUser(_ session: any ClusterSession) -> NodeEngines {
        connector.withLock { $0 }(session)
    }

    /// Runs work with the user's connections, and closes them afterward.
    package static func using<Value>(
        _ session: any ClusterSession,
        _ work: (NodeEngines) async throws -> Value
    )
        async rethrows -> Value
    {
        let engines = ofUser(session)
        do {
            let value = try await work(engines)
            await engines.close()
            return value
        } catch {
            await engines.close()
            throw error
        }
    }
}
