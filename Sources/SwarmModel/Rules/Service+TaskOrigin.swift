import Basics

// Which spec of a service a task was made from. An engine's API tells neither that spec's version nor
// the task's endpoint: of its tasks, both are inferred from the times.
extension Service {
    /// Whether a task waits that is of an earlier spec: after a change of its service the scheduler
    /// tries it once more at most (NSN-3).
    package func passesOver(_ task: SwarmTask) -> Bool {
        guard task.state == .pending, task.nodeID == nil, task.desiredState <= .complete else {
            return false
        }
        if let own = task.specVersion, let current = specVersion { return own < current }
        // The allocation of addresses writes a service, too, but within the second.
        return previousSpec != nil && specChangedAt - task.meta.createdAt > .seconds(1)
    }

    /// The ports that a task was made with.
    package func endpoint(of task: SwarmTask) -> Endpoint {
        if let own = task.endpoint { return own }
        if task.specVersion != nil { return Endpoint(spec: nil) }
        if let previousSpec, previousSpec.endpoint != spec.endpoint, isOfPreviousSpec(task) {
            return Endpoint(spec: previousSpec.endpoint, ports: previousSpec.endpoint?.ports ?? [])
        }
        return Endpoint(spec: spec.endpoint, ports: endpoint?.ports ?? spec.endpoint?.ports ?? [])
    }

    /// Whether a task has to be replaced for its ports, or its endpoint's mode (UPD-5).
    package func wantsOtherEndpoint(than task: SwarmTask) -> Bool {
        if let version = task.specVersion, version == specVersion { return false }
        return endpoint(of: task).spec != spec.endpoint ?? EndpointSpec()
    }

    /// For a task of an engine, after a change that replaces all tasks.
    private func isOfPreviousSpec(_ task: SwarmTask) -> Bool {
        let state = updateStatus?.state
        if state == .completed || state == .rollbackCompleted { return false }
        if previousSpec?.task != spec.task { return task.spec != taskSpec }
        return task.meta.createdAt < specChangedAt
    }

    /// Each change of the spec takes the state of an update away, so one that is there began after it.
    private var specChangedAt: Moment { updateStatus?.startedAt ?? meta.updatedAt }
}
