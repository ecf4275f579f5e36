package import Basics
package import SwarmModel
package import SwarmStore

// Finds the containers that still use their data, although their tasks are meant to have ended.
extension Store {
    /// Returns the service whose container must exit before a command may start a task on the same data.
    package func exitingWriter(before command: ClusterCommand, now: Moment) -> String? {
        switch command {
        case .updateService(let id, _, _), .rollbackService(let id, _):
            guard let service = service(id), service.spec.task.writesData,
                let replicas = command.resultingSpec(in: self)?.mode.replicas,
                replicas > service.spec.mode.replicas ?? 0
            else { return nil }
            let isShrinking = endingTasks(of: service).contains { $0.desiredState == .remove }
            return isShrinking || isStopping(service, now: now) ? service.name : nil
        case .createService(let spec):
            let sources = spec.dataMounts().filter { $0.storage == .local }.map(\.name)
            if sources.isEmpty || spec.mode.replicas == 0 { return nil }
            let orphans = servicesWithTasks.filter { service($0) == nil }.flatMap { tasks(of: $0) }
            let isInUse = orphans.contains { task in
                mayRun(task)
                    && task.spec.value.container.mounts.contains { sources.contains($0.source) }
            }
            return isInUse ? "the predecessor of \(spec.name)" : nil
        case .updateNode(let id, _, let spec):
            guard spec.availability == .active, node(id)?.spec.availability == .drain else {
                return nil
            }
            let writers = tasks(on: id).filter {
                mayRun($0) && !$0.isDesired && $0.spec.value.writesData
            }
            return writers.compactMap { service($0.serviceID) }.first {
                $0.isBound(to: id, in: self)
            }?.name
        default: return nil
        }
    }

    private func mayRun(_ task: SwarmTask) -> Bool {
        task.isLive && task.nodeID.flatMap { node($0) }?.status.state == .ready
    }

    /// The tasks that Swarm is stopping, and whose containers may still run.
    package func endingTasks(of service: Service) -> [SwarmTask] {
        tasks(of: service.id).filter { !$0.isDesired && mayRun($0) }
    }

    /// Whether a container of a service without replicas may still be running.
    ///
    /// A second update deletes the tasks that are stopping, so that only the grace period is left
    /// as evidence (swarmkit: manager/orchestrator/replicated/services.go, `reconcile`).
    package func isStopping(_ service: Service, now: Moment) -> Bool {
        guard service.spec.mode.replicas == 0 else { return false }
        // Swarm marks the tasks a moment after the update.
        if tasks(of: service.id).contains(where: mayRun) { return true }
        // A volume move waits for the exit before its second update.
        guard let previous = service.previousSpec, previous.mode.replicas == 0,
            previous.marker?.kind != .volume, service.spec.task.writesData
        else {
            return false
        }
        let record = service.stoppedCount == nil ? nil : DataRecord(of: service.name, in: self)
        let stop = record?.writtenAt ?? service.meta.updatedAt
        return now - stop < (service.spec.task.container.stopGracePeriod ?? .seconds(10))
    }
}

extension TaskSpec {
    /// Whether a task writes to something that the next task uses too.
    package var writesData: Bool {
        container.mounts.contains { !$0.readOnly && ($0.isNamedVolume || $0.kind == .bind) }
    }
}
