import Basics
package import ClusterSession
import NodeAccess
package import Operations
package import SwarmModel

extension NodeEngines {
    /// Asks only the nodes that can show more about the data of some services than the managers do.
    package static func inventories(for services: [Service], in session: any ClusterSession) async
        -> NodeInventories
    {
        let snapshot = await session.snapshot()
        let locations = services.map { DataLocation(of: $0, in: snapshot.store, now: snapshot.now) }
        if locations.contains(where: \.needsVolumeLists) {
            return await using(session) { await $0.inventories() }
        }
        let hosts = locations.flatMap(\.nodesToInspect).uniqued()
        if hosts.isEmpty || !snapshot.describesRealData { return [:] }
        // This wait delays an update, which may be urgent.
        return await using(session) { await $0.inventories(of: hosts, timeout: .seconds(2)) }
    }
}
