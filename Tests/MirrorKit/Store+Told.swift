import Basics
import SwarmModel
package import SwarmStore

extension Store {
    /// What is left of it on the way through the Engine API.
    ///
    /// No versions of specs, no endpoints of tasks, and of a task's times the last one only.
    package var asToldByEngine: Store {
        let epoch = WallTime(nanoseconds: 0)
        var told = Store(cluster: cluster)
        told.mirror(nodes: nodes)
        told.mirror(networks: networks)
        told.mirror(secrets: secrets)
        told.mirror(configs: configs)
        told.mirror(
            services: services.map { EngineService($0, epoch: epoch).service(epoch: epoch) }
        )
        told.mirror(
            tasks: allTasks.compactMap { task in
                EngineTask(task, epoch: epoch) { network($0) }
                    .task(epoch: epoch, serviceName: task.serviceName, spec: task.spec)
            }
        )
        return told
    }
}
