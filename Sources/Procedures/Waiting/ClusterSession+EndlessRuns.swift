import Agents
import Basics
import ClusterSession
import Hosting
import Operations
import SwarmModel
import SwarmStore
import SwarmWorld

extension ClusterSession {
    /// Explains a wait for a task to exit, if only the simulation keeps that task running.
    func endlessRunWarning(for id: ServiceID, in snapshot: ClusterSnapshot) async -> String? {
        let store = snapshot.store
        guard snapshot.source.isSimulated, !snapshot.hasRealReplicas,
            let service = store.service(id),
            Workload(of: service, in: store, now: snapshot.now).isAwaited,
            store.tasks(of: id).contains(where: { $0.isServing && $0.spec == service.taskSpec })
        else { return nil }
        if snapshot.origin != nil {
            if store.tasks(of: id).contains(where: {
                $0.state == .complete && $0.spec == service.taskSpec
            }) {
                return nil
            }
            return
                "\(service.name) may never exit in this copy, which has not seen it complete. This says nothing about the real task."
        }
        let catalog = await (self as? HostSession)?.host.worldNow().agents.catalog ?? .standard
        guard catalog.runsForever(service.spec.task.container) else { return nil }
        return
            "\(service.name) never exits here, because the simulation does not run its program. To simulate a run that completes, give it a command such as `sleep 5`."
    }
}
