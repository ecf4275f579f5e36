package import ClusterSession
import Compose
import NodeAccess
import Operations
package import Stacks
import SwarmModel

extension StackRequest {
    /// Looks up the images and objects, and asks the nodes about the data of the changed services.
    package func prepared(in session: any ClusterSession) async throws(StackError) -> StackRequest {
        var request = try await lookedUp(in: session)
        let store = await session.snapshot().store
        if store.services(of: .stack(name.text)).contains(where: \.hasUnfinishedUpdate) {
            var lenient = request
            lenient.rollout.accepted.append(RiskAcceptance(.release))
            request.rollout.accepted += await session.consent(toFix: lenient.sentSpecs(in: store))
        }
        let services = request.restartedServices(in: store)
        request.inventories = await NodeEngines.inventories(for: services, in: session)
        return request
    }
}
