package import Scheduling

extension FilterRejection {
    /// Reads the error of a pending task, in which a full node counts before an excluded one.
    ///
    /// - Source: swarmkit `manager/scheduler/filter.go`, the `Explain` methods.
    package init?(schedulerMessage message: String) {
        let phrases: [(text: String, rejection: Self)] = [
            ("insufficient resources", .insufficientResources), ("max replicas", .replicaLimit),
            ("host-mode port", .hostPortInUse), ("constraints", .unmetConstraints),
        ]
        guard let found = phrases.first(where: { message.contains($0.text) }) else { return nil }
        self = found.rejection
    }
}
