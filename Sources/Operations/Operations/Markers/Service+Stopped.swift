package import SwarmModel

// `skep stack stop` stores the replica count in a label, in the same update that scales to 0.
extension Service {
    /// The value is `COUNT@VERSION`, in which the service's version tells one stop from the next.
    ///
    /// A ``SlotStart`` appends `+N` while N slots have been started.
    static let stoppedLabel = "skep.stopped"

    /// The replica count that `skep stack start` restores, or `nil` if the service was not stopped.
    ///
    /// A deployment removes the label. docker's scale keeps it, so the previous spec is checked too.
    package var stoppedCount: UInt64? {
        guard let count = spec.stoppedCount else { return nil }
        if spec.mode.replicas != 0 { return count }
        let text = spec.labels[Self.stoppedLabel]
        let wasScaledSince =
            previousSpec?.labels[Self.stoppedLabel] == text && previousSpec?.mode.replicas != 0
        return wasScaledSince ? nil : count
    }

    /// Returns a spec of this service without replicas, and with the count to start with.
    func stopped(_ running: ServiceSpec) -> ServiceSpec {
        var stopped = running
        stopped.mode = .replicated(replicas: 0)
        stopped.labels[Self.stoppedLabel] =
            "\(stoppedCount ?? spec.mode.replicas ?? 0)@\(meta.version)"
        return stopped
    }

    /// Whether a start has yet to add some of the slots.
    package var isPartlyStarted: Bool { spec.mode.replicas != 0 && stoppedCount != nil }
}

extension ServiceSpec {
    /// The replica count before the stop, if this is a spec that `skep stack stop` has written.
    package var stoppedCount: UInt64? {
        guard let replicas = mode.replicas, let text = labels[Service.stoppedLabel],
            replicas == 0 || text.hasSuffix("+\(replicas)")
                || text.contains("+") && needsSupervision,
            let count = UInt64(text.prefix { $0 != "@" })
        else { return nil }
        return (1...ServiceMode.maximumReplicas).contains(count) ? count : nil
    }

    /// This earlier spec as the target of a rollback, which never stops a started service again.
    func asRollbackTarget(of later: ServiceSpec) -> ServiceSpec {
        guard let count = stoppedCount, later.mode.replicas != 0 else { return self }
        var spec = self
        spec.mode = .replicated(replicas: count)
        spec.labels[Service.stoppedLabel] = nil
        return spec
    }
}
