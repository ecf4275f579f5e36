package import Basics
package import SwarmModel
package import SwarmStore

/// A canary release of the services that one deployment updated.
///
/// A canary is an update with a very long delay, so the service keeps its name, virtual IP and
/// ports. The value is derived from the cluster alone, so any skep can continue or abort it.
package struct Canary: Sendable {
    package enum Phase: Hashable, Sendable {
        /// The step has fewer new tasks running than it needs.
        case updating
        case baking(left: Duration)
        /// The bake time has ended. The step passes when its gates do.
        case baked
        /// A new task has failed. The text names the task and its error.
        case failed(String)
    }

    /// Identifies one step of one canary.
    package struct StepID: Hashable, Sendable {
        package let members: [String]
        let starts: [UInt64]
        package let step: Int
    }

    package let members: [ServiceCanary]
    package let plan: CanaryPlan
    /// The index of the current step.
    ///
    /// It advances without a promotion if elections or scaling have added enough new tasks.
    package let step: Int
    package let phase: Phase
    /// Whether the step needs a promotion, because of the plan or because a service has left.
    package let isManual: Bool
    /// Whether the step passes only when a skep that knows its gates has run them.
    package let hasGates: Bool
    /// Whether the step's tasks have run for the update's monitor period.
    private(set) var isMonitored = false
    private let isFull: Bool

    package init?(of service: Service, in store: Store, now: Moment) {
        guard let state = service.spec.canary else { return nil }
        let others = state.members.filter { $0 != service.name }.compactMap {
            store.service(named: $0)
        }
        .filter { $0.id != service.id && $0.spec.canary?.members == state.members }
        let members = (others + [service]).sorted { $0.name < $1.name }.compactMap {
            ServiceCanary($0, in: store)
        }
        let plan = state.plan
        let passed = (0..<plan.count - 1).last { step in
            members.allSatisfy { $0.updated >= $0.target(at: step) }
        }
        let step = min(plan.count - 1, max(passed ?? 0, members.map(\.state.step).max() ?? 0))
        (self.members, self.plan, self.step) = (members, plan, step)
        isFull = members.contains(where: \.state.isFull)
        isManual = !plan.isLast(step) && (plan.isManual || members.count < state.members.count)
        hasGates = plan.hasGates && !isFull
        let arrivals = members.compactMap { $0.arrival(at: step, in: store, now: now) }
        if let failure = members.lazy.compactMap(\.failure).first {
            phase = .failed(failure)
        } else if arrivals.count == members.count, let arrival = arrivals.max() {
            let bake = isFull ? .zero : members.map(\.monitor).reduce(plan.bake, max)
            phase = now - arrival >= bake ? .baked : .baking(left: bake - (now - arrival))
            isMonitored = members.allSatisfy { now - arrival >= $0.monitor }
        } else {
            phase = .updating
        }
    }

    /// Returns the canaries that these services are part of.
    package static func all(of services: [Service], in store: Store, now: Moment) -> [Canary] {
        var seen: Set<ServiceID> = []
        return services.compactMap { service in
            guard !seen.contains(service.id), let canary = Canary(of: service, in: store, now: now)
            else { return nil }
            seen.formUnion(canary.members.map(\.service.id))
            return canary
        }
    }

    package var id: StepID {
        StepID(members: members.map(\.service.name), starts: members.map(\.state.since), step: step)
    }

    package var isAtLastStep: Bool { plan.isLast(step) }

    /// Whether the step has all of its new tasks, and none has failed.
    package var isHolding: Bool {
        switch phase {
        case .baking, .baked: true
        case .updating, .failed: false
        }
    }

    /// The commands that start the next batches of the current step.
    func batches(now: Moment) -> [ClusterCommand] {
        members.filter { $0.needsBatch(for: step, now: now) }.map {
            $0.batch(for: step, isFull: isFull)
        }
    }

    /// The commands that start the next step, or that restore the user's specs after the last one.
    ///
    /// - Parameter isFull: Whether to go to the last step and skip its bake time and gates.
    /// - Returns: One command for each service that must change.
    package func promotion(isFull: Bool = false) -> [ClusterCommand] {
        if isAtLastStep, isHolding {
            return members.map { $0.service.updating(to: $0.service.userSpec) }
        }
        let next = isFull ? plan.count - 1 : step + 1
        return members.filter { plan.isLast(next) || $0.updated < $0.target(at: next) }
            .map { $0.batch(for: next, isFull: isFull) }
    }
}

extension ServiceCanary {
    /// Why the canary has failed in this service, or `nil` if it has not.
    var failure: String? {
        if let failure = failures.first { return failure.message }
        return service.updateStatus.flatMap {
            $0.state.isPaused ? "\(service.name): \($0.message)" : nil
        }
    }
}
