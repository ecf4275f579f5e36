package import Basics
package import ClusterSession
package import SwarmModel
package import SwarmStore

/// A rollout that a front end follows until it has an outcome.
package protocol RolloutFollowing: ClusterOperation {
    /// The watch of the services that are being waited for now.
    var watch: RolloutWatch { get set }
    /// The services to report in the result.
    var services: [ServiceWatch] { get }
    var outcome: RolloutWatch.Outcome? { get }
    /// Why the rollout as a whole was stopped, if it was.
    var failure: String? { get }
    /// Whether every service is done, and a failure could still undo the rollout.
    var isAboutToSucceed: Bool { get }
    /// Whether the latest commands carry specs from a stack file.
    var sendsStackSpecs: Bool { get }
    /// The changes that the latest snapshot showed.
    var events: [RolloutEvent] { get set }

    /// Returns the changes since the previous snapshot.
    mutating func look(at snapshot: ClusterSnapshot) -> [RolloutEvent]
    /// Reports a failure that the cluster does not show, such as lost requests.
    mutating func fail(_ reason: String)
}

extension RolloutFollowing {
    package var effects: [OperationEffect] { watch.canaries.dueGates.map { .runGates($0.id) } }

    package mutating func observe(_ snapshot: ClusterSnapshot) {
        events = snapshot.lostContact == nil ? look(at: snapshot) : []
    }

    package mutating func finish(
        _ effect: OperationEffect,
        _ result: OperationEffect.Result,
        now: Moment
    ) {
        guard let canary = watch.canaries.dueGates.first(where: { effect == .runGates($0.id) })
        else { return }
        switch result {
        case .succeeded: watch.canaries.passGates(of: canary.id)
        case .failed(let reason), .declined(let reason):
            watch.canaries.abort(canary, because: reason)
        case .exited(let code): watch.canaries.abort(canary, because: "a gate exited with \(code)")
        }
    }
}

extension RolloutWatch: RolloutFollowing {
    package var watch: RolloutWatch {
        get { self }
        set { self = newValue }
    }

    package var isOver: Bool { outcome != nil || stopReason != nil }
    package var failure: String? { nil }
    package var isAboutToSucceed: Bool { false }
    package var sendsStackSpecs: Bool { false }

    /// Aborts the canaries.
    ///
    /// Other updates continue.
    package mutating func fail(_ reason: String) {
        for canary in canaries.canaries { canaries.abort(canary, because: reason) }
    }
}

extension ServiceSpec {
    /// What skep must stay for after it has sent this spec, or `nil` if Swarm does the rest.
    package func reasonToStay(in store: Store, now: Moment) -> String? {
        let stored = store.service(named: name)
        if marker?.kind == .supervise { return "to roll back \(name) if its update fails" }
        if marker?.kind == .rollback { return "to restore the update config of \(name)" }
        if canary != nil, canary != stored?.spec.canary {
            return "until the canary of \(name) has reached its step"
        }
        var service = stored ?? Service(planned: self)
        (service.previousSpec, service.spec) = (stored?.spec, self)
        return service.needsFollowing(in: store, now: now) ? "to keep \(name) with its data" : nil
    }
}
