import Basics

// Determines which service spec a task was created from. The Engine API returns neither a task's
// spec version nor its endpoint, so for an engine's tasks both are inferred from timestamps.
extension Service {
    /// Whether a task is pending with an outdated spec.
    ///
    /// After the service changes, the scheduler retries such a task at most once (NSN-3).
    package func passesOver(_ task: SwarmTask) -> Bool {
        guard task.state == .pending, task.nodeID == nil, task.desiredState <= .complete else {
            return false
        }
        if let own = task.specVersion, let current = specVersion { return own < current }
        // A scale has created this task, whatever time an election has given the service.
        if let before = previousSpec?.mode.replicas, let after = spec.mode.replicas, after > before,
            task.slot > before
        {
            return false
        }
        // Address allocation also writes the service, but within a second.
        return previousSpec != nil && specChangedAt - task.meta.createdAt > .seconds(1)
    }

    /// Returns the endpoint that a task was created with.
    package func endpoint(of task: SwarmTask) -> Endpoint {
        if let own = task.endpoint { return own }
        if task.specVersion != nil { return Endpoint(spec: nil) }
        if let previousSpec, previousSpec.endpoint != spec.endpoint, isOfPreviousSpec(task) {
            return Endpoint(spec: previousSpec.endpoint, ports: previousSpec.endpoint?.ports ?? [])
        }
        return Endpoint(spec: spec.endpoint, ports: endpoint?.ports ?? spec.endpoint?.ports ?? [])
    }

    /// Whether a task must be replaced because the ports or the endpoint mode changed (UPD-5).
    package func wantsOtherEndpoint(than task: SwarmTask) -> Bool {
        if let version = task.specVersion, version == specVersion { return false }
        return endpoint(of: task).spec != spec.endpoint ?? EndpointSpec()
    }

    /// Guesses whether a real cluster's task was created from the previous spec, assuming that the
    /// update replaces all tasks.
    private func isOfPreviousSpec(_ task: SwarmTask) -> Bool {
        let state = updateStatus?.state
        if state == .completed || state == .rollbackCompleted { return false }
        if previousSpec?.task != spec.task { return task.spec != taskSpec }
        return task.meta.createdAt < specChangedAt
    }

    /// The estimated time of the last spec change.
    ///
    /// Each change clears the update status, so an existing status started after the change.
    private var specChangedAt: Moment { updateStatus?.startedAt ?? meta.updatedAt }
}
