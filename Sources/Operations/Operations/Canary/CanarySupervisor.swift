import Basics
package import SwarmModel
import SwarmStore

/// Advances canary releases while their steps pass, and aborts them when a step fails.
package struct CanarySupervisor: Sendable {
    /// A command, and why it is sent.
    package struct Decision: Sendable {
        package let command: ClusterCommand
        /// The reason for aborting the canary, or `nil` if the command advances it.
        package let failure: String?
    }

    /// The canaries at the last check.
    package private(set) var canaries: [Canary] = []
    /// The decisions of the last check.
    package private(set) var decisions: [Decision] = []
    private var passedGates: Set<Canary.StepID> = []
    /// The services to abort, which stay here until their rollback is accepted.
    private var aborts: [ServiceID: (since: UInt64, reason: String)] = [:]

    /// The canaries whose gates must run now.
    package var dueGates: [Canary] {
        canaries.filter {
            $0.hasGates && $0.phase == .baked && !passedGates.contains($0.id) && !isAborting($0)
        }
    }

    /// Whether every canary has reached its step, and has survived the monitor period.
    var isHolding: Bool {
        !canaries.isEmpty && decisions.isEmpty
            && canaries.allSatisfy { $0.isMonitored && !isAborting($0) }
    }

    package mutating func passGates(of step: Canary.StepID) { passedGates.insert(step) }

    package mutating func abort(_ canary: Canary, because reason: String) {
        for member in canary.members where failure(of: member) == nil {
            aborts[member.service.id] = (member.state.since, reason)
        }
    }

    mutating func check(_ services: [Service], in store: Store, now: Moment) {
        canaries = Canary.all(of: services, in: store, now: now)
        decisions = []
        for canary in canaries {
            if case .failed(let reason) = canary.phase { abort(canary, because: reason) }
            decisions +=
                isAborting(canary)
                ? rollbacks(of: canary, in: store, now: now) : advance(canary, now: now)
        }
    }

    private func failure(of member: ServiceCanary) -> String? {
        aborts[member.service.id].flatMap { $0.since == member.state.since ? $0.reason : nil }
    }

    private func isAborting(_ canary: Canary) -> Bool {
        canary.members.contains { failure(of: $0) != nil }
    }

    private func advance(_ canary: Canary, now: Moment) -> [Decision] {
        let hasPassed =
            canary.phase == .baked && !canary.isManual
            && (!canary.hasGates || passedGates.contains(canary.id))
        return (hasPassed ? canary.promotion() : canary.batches(now: now)).map {
            Decision(command: $0, failure: nil)
        }
    }

    /// The failed services come last, so that another skep still sees the failure after a crash.
    private func rollbacks(of canary: Canary, in store: Store, now: Moment) -> [Decision] {
        let members =
            canary.members.filter { $0.failure == nil }
            + canary.members.filter { $0.failure != nil }
        return members.compactMap { member in
            guard let reason = failure(of: member) else { return nil }
            return member.rollback(in: store, now: now).map {
                Decision(command: $0.command, failure: reason)
            }
        }
    }
}
