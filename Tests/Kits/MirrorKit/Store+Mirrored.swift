import Basics
import SwarmModel
package import SwarmStore

extension Store {
    /// The store as it appears through the Engine API.
    ///
    /// Spec versions and task endpoints are dropped, and only the latest timestamp of each task is
    /// kept.
    package var asReportedByEngine: Store {
        let epoch = WallTime(nanoseconds: 0)
        var reported = Store(cluster: cluster)
        reported.mirror(nodes: nodes)
        reported.mirror(networks: networks.filter { $0.spec.labels[predefinedNetworkLabel] == nil })
        reported.mirror(secrets: secrets)
        reported.mirror(configs: configs)
        reported.mirror(
            services: services.map { EngineService($0, epoch: epoch).service(epoch: epoch) }
        )
        reported.mirror(
            tasks: allTasks.compactMap { task in
                EngineTask(task, epoch: epoch) { network($0) }
                    .task(epoch: epoch, serviceName: task.serviceName, spec: task.spec)
            }
        )
        return reported
    }
}
