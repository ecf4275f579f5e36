package import Basics
package import ClusterSession
package import SwarmModel
import SwarmStore

extension EngineConnection {
    /// Lists the volumes and standalone containers of the node that this engine belongs to.
    package func inventory(of node: NodeID) async throws(EngineError) -> NodeInventory {
        var mirror = EngineMirror()
        mirror.ownNode = node
        for read in [EngineRead.list(.volumes), .list(.containers)] {
            let response = try await send(read.request)
            do { _ = try mirror.merge(response, to: read) } catch { throw .unreadable(error) }
        }
        return NodeInventory(volumes: mirror.store.volumes, containers: mirror.singleContainers)
    }
}
