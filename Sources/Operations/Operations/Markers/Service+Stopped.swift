package import SwarmModel

// `skep stack stop` stores the replica count in a label, in the same update that scales to 0.
extension Service {
    /// The value is `COUNT@VERSION`, in which the service's version tells one stop from the next.
    static let stoppedLabel = "skep.stopped"

    /// The replica count that `skep stack start` restores, or `nil` if the service was not stopped.
    ///
    /// A deployment removes the label. docker's scale keeps it, so the previous spec is checked too.
    package var stoppedCount: UInt64? {
        guard spec.isStopped, let text = spec.labels[Self.stoppedLabel],
            let count = UInt64(text.prefix { $0 != "@" }),
            (1...ServiceMode.maximumReplicas).contains(count)
        else { return nil }
        let wasScaledSince =
            previousSpec?.labels[Self.stoppedLabel] == text && previousSpec?.mode.replicas != 0
        return wasScaledSince ? nil : count
    }
}

extension ServiceSpec {
    /// Whether this is a spec that `skep stack stop` has written.
    var isStopped: Bool { mode.replicas == 0 && labels[Service.stoppedLabel] != nil }
}
