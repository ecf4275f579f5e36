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
        var inventory = NodeInventory(
            volumes: mirror.store.volumes,
            containers: mirror.singleContainers
        )
        let running = try await send(EngineRequest(.get, "/containers/json"))
        for container in (try? JSONValue(bytes: running))?.elements ?? [] {
            guard
                let service = container["Labels"]?["com.docker.swarm.service.id"]?.text.flatMap({
                    ServiceID($0)
                })
            else { continue }
            // An engine gives an anonymous volume a random name of 64 hexadecimal digits.
            let anonymous = (container["Mounts"]?.elements ?? []).filter { mount in
                mount["Name"]?.text.map { $0.count == 64 && $0.allSatisfy(\.isHexDigit) } == true
            }
            inventory.anonymousMounts[service] = anonymous.compactMap { $0["Destination"]?.text }
        }
        return inventory
    }
}
