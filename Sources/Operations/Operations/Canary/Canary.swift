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
        /// The job with this name has not completed yet.
        case waitingForJob(String)
        case baking(left: Duration)
        /// The bake time has ended. The step passes when its gates do.
        case baked
        /// A new task or a job has failed. The text names the task and its error.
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
    /// The conditions that the user has given.
    ///
    /// Only a skep that knows the gates or the probe can check them.
    package let conditions: Set<CanaryCondition>
    /// When the step's tasks were all running, or `nil` if they are not yet.
    package private(set) var reachedAt: Moment?
    /// Whether the step's tasks have run for the update's monitor period.
    private(set) var isMonitored = false
    /// Whether an operator has skipped the remaining bake times and gates.
    let isFull: Bool
    private let deployment: CanaryDeployment?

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
        self.members = members
        self.plan = plan
        self.step = step
        isFull = members.contains(where: \.state.isFull)
        deployment = state.deployment
        var conditions =
            Self.keeper(among: members).map { CanaryCondition.added(to: $0, in: store) } ?? []
        if plan.hasGates { conditions.insert(.gates) }
        if plan.hasProbe == true { conditions.insert(.probe) }
        if plan.isManual { conditions.insert(.promotion) }
        self.conditions = isFull ? [] : conditions
        // A member that has got a fix is in another canary of the same deployment.
        let hasLostMember =
            members.count < state.members.count
            && state.members.contains { store.service(named: $0)?.spec.canary == nil }
        isManual =
            !plan.isLast(step)
            && (conditions.contains(.promotion) || hasLostMember)
        let arrivals = members.compactMap { $0.arrival(at: step, in: store, now: now) }
        let jobs = deployment?.jobs(in: store, now: now) ?? .complete
        if let failure = members.lazy.compactMap(\.failure).first {
            phase = .failed(failure)
        } else if let task = members.lazy.compactMap({ store.stalledTask(of: $0.service, now: now) }
        ).first {
            phase = .failed(task.message)
        } else if case .failed(let failure) = jobs {
            phase = .failed(failure)
        } else if case .running(let job) = jobs {
            phase = .waitingForJob(job)
        } else if arrivals.count == members.count, let arrival = arrivals.max() {
            let bake = isFull ? .zero : members.map(\.monitor).reduce(plan.bake, max)
            phase = now - arrival >= bake ? .baked : .baking(left: bake - (now - arrival))
            reachedAt = arrival
            isMonitored = members.allSatisfy { now - arrival >= $0.monitor }
        } else {
            phase = .updating
        }
    }

    /// Returns the canaries that these services are part of, and the others of their deployments.
    package static func all(of services: [Service], in store: Store, now: Moment) -> [Canary] {
        var seen: Set<ServiceID> = []
        func canaries(of services: [Service]) -> [Canary] {
            services.compactMap { service in
                guard !seen.contains(service.id),
                    let canary = Canary(of: service, in: store, now: now)
                else { return nil }
                seen.formUnion(canary.members.map(\.service.id))
                return canary
            }
        }
        let own = canaries(of: services)
        let stacks = Set(own.compactMap { $0.members.first?.service.stack })
        guard !stacks.isEmpty else { return own }
        let others = canaries(of: store.services.filter { $0.stack.map(stacks.contains) == true })
        return own + others.filter { other in own.contains(where: other.isPeer) }
    }

    /// The member whose record has the conditions that were added.
    private static func keeper(among members: [ServiceCanary]) -> ServiceCanary? {
        members.first { $0.state.role != .settings }
    }

    /// The canaries of the same deployment, including this one.
    package func peers(among canaries: [Canary]) -> [Canary] {
        canaries.filter { $0.id == id || isPeer($0) }
    }

    /// Only the marker of a fix names the earlier canaries, because a write would replace another task.
    private func isPeer(_ other: Canary) -> Bool { names(other) || other.names(self) }

    private func names(_ other: Canary) -> Bool {
        other.members.contains { deployment?.services.contains($0.service.name) == true }
    }

    /// Whether a condition that is given now applies to this canary.
    var acceptsConditions: Bool { !isFull && !plan.isEmpty }

    /// The command that stores additional conditions, so that every skep respects them.
    func adding(_ added: Set<CanaryCondition>, in store: Store) -> ClusterCommand? {
        guard acceptsConditions, !added.isSubset(of: conditions) else { return nil }
        return Self.keeper(among: members).flatMap {
            CanaryCondition.adding(added, to: $0, in: store)
        }
    }

    /// The services to remove when the last step has passed.
    package func prunedServices(in store: Store) -> [Service] {
        services(named: deployment?.pruned, in: store)
    }

    /// The services that an abort removes: those that the deployment created, unless they have a newer release.
    package func createdServices(in store: Store) -> [Service] {
        services(named: deployment?.created, in: store).filter {
            ReleaseHistory(of: $0, in: store, now: store.now).releases.count == 1
        }
    }

    /// Any client can edit the names, so they must not reach the services of another stack.
    private func services(named names: [String]?, in store: Store) -> [Service] {
        guard let stack = members.first?.service.stack else { return [] }
        return (names ?? []).compactMap { store.service(named: $0) }
            .filter { $0.stack == stack && $0.spec.marker == nil }
    }

    package var id: StepID {
        StepID(members: members.map(\.service.name), starts: members.map(\.state.since), step: step)
    }

    /// The number of connections through a load balancer that reach a new task of each service.
    ///
    /// If the balancer chooses at random, they miss the new tasks with a probability below e^-7,
    /// which is 0.1%.
    package var sampleSize: Int {
        members.filter { $0.updated > 0 }.map {
            $0.updated >= $0.total ? $0.total : (7 * $0.total + $0.updated - 1) / $0.updated
        }
        .reduce(1, max)
    }

    package var isAtLastStep: Bool { plan.isLast(step) }

    /// Whether its services have no replicas, so that no step can pass before they start.
    var isStopped: Bool {
        phase == .updating && members.allSatisfy { $0.service.spec.mode.replicas == 0 }
    }

    /// Whether the step has all of its new tasks, and none has failed.
    package var isHolding: Bool {
        switch phase {
        case .baking, .baked: true
        case .updating, .waitingForJob, .failed: false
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
