/// The last step that changed a swarm, which is responsible for the containers that start.
struct SequenceCause: Sendable {
    let step: SequenceStep

    /// Returns why the guarantees allow a harm to the data, or `nil` if they do not.
    func excuse(in swarm: SequenceSwarm) -> String? {
        if step.isDocker, step.name != "fix" { return "another client" }
        if step.acceptsDataLoss { return "--accept" }
        return swarm.writers?.isUnavoidable == true ? "Swarm restarted a crashed slot" : nil
    }
}
