package import Basics
package import SwarmModel
package import SwarmStore

/// The progress of a canary release, stored in the service's ``ServiceMarker``.
///
/// Every write makes Swarm replace another task (UPD-10), so this holds only values that change
/// when a task is to be replaced. All other progress is derived from the tasks.
package struct CanaryState: Hashable, Codable, Sendable {
    /// The part of a service that gets no new task before the last step.
    package enum Role: String, Hashable, Codable, Sendable {
        /// Its tasks are replaced at the last step.
        ///
        /// No delay holds a global service, because Swarm replaces its task whenever the node
        /// changes (GLB-4).
        case late
        /// Only its replica count, labels or update settings change.
        case settings
    }

    package let plan: CanaryPlan
    /// The names of the services that are promoted and aborted together.
    let members: [String]
    /// The highest version of the service's tasks at the start, which separates the failures of an
    /// earlier attempt.
    let since: UInt64
    var startedBy: OperationOwner?
    /// The role, or `nil` if the service gets new tasks at every step.
    package var role: Role?
    var stable: StableRelease?
    package var deployment: CanaryDeployment?
    var deferred: DeferredChanges?
    var step = 0
    /// The number of updated slots after the latest batch.
    var expected = 0
    /// The number of batches, which makes each spec differ from the one before.
    var batches = 0
    /// Whether the remaining bake times and gates are skipped.
    var isFull = false

    package var isAtLastStep: Bool { plan.isLast(step) }
    var isValid: Bool {
        plan.isValid && (0...plan.count).contains(step) && deferred?.isValid != false
    }

    package func hasNewTasks(at step: Int) -> Bool {
        role == nil || (role == .late && plan.isLast(step))
    }
}

/// The release that an abort returns to, as recorded at the start of a canary.
struct StableRelease: Hashable, Codable, Sendable {
    let number: Int
    let image: String
}

extension ServiceSpec {
    package var canary: CanaryState? {
        labels[ServiceMarker.Kind.canary.label] == nil ? nil : marker?.canary
    }

    package var hasUnpromotedRelease: Bool { canary.map { $0.role != .settings } ?? false }

    /// Returns the spec that starts a canary release of this spec.
    package func startingCanary(
        _ plan: CanaryPlan,
        with members: [String],
        partOf deployment: CanaryDeployment? = nil,
        replacing service: Service,
        by owner: OperationOwner? = nil,
        in store: Store,
        now: Moment? = nil
    ) -> ServiceSpec {
        let since = store.tasks(of: service.id).map(\.meta.version).max() ?? 0
        var state = CanaryState(
            plan: plan,
            members: members.sorted(),
            since: since,
            startedBy: owner
        )
        state.role = canaryRole(replacing: service)
        state.deployment = deployment
        let stable = ReleaseHistory(of: service, in: store, now: now ?? store.now).stable
        state.stable = StableRelease(number: stable.number, image: stable.spec.task.container.image)
        let total = service.spec.mode.replicas.map { Int(clamping: $0) } ?? 0
        return batch(state, replacing: service.spec, updated: 0, of: total)
    }

    /// The role that a service gets in a canary of this spec.
    package func canaryRole(replacing service: Service) -> CanaryState.Role? {
        let isRunningCanary = service.spec.canary.map { $0.role == nil } ?? false
        if !mode.isSameKind(as: .global),
            isRunningCanary || !task.runsSameContainers(as: service.spec.task)
        {
            return nil
        }
        return isSameRelease(as: service.userSpec) && !service.spec.hasUnpromotedRelease
            ? .settings : .late
    }

    /// Returns this spec without the changes that wait for the last step, which `state` then has.
    func deferringChanges(in state: inout CanaryState, replacing running: ServiceSpec)
        -> ServiceSpec
    {
        guard !state.isAtLastStep else { return self }
        var spec = self
        state.deferred = DeferredChanges(
            takenFrom: &spec,
            running: running.withoutDeferredChanges,
            role: state.role
        )
        return spec
    }

    /// Returns the spec that makes Swarm replace the next tasks of a step and then wait.
    ///
    /// A batch is no larger than the user's parallelism. The last batch of a step is one task,
    /// because an election or a scale repeats the latest batch (UPD-11, UPD-67).
    func batch(_ state: CanaryState, replacing running: ServiceSpec, updated: Int, of total: Int)
        -> ServiceSpec
    {
        var state = state
        let spec = deferringChanges(in: &state, replacing: running)
        let missing = state.plan.replicas(at: state.step, of: total) - updated
        let limit = Int(clamping: (update ?? .standard).parallelism)
        let size = max(1, min(missing - 1, limit == 0 ? .max : limit))
        var marker = ServiceMarker(.canary)
        marker.canary = state
        marker.canary?.expected = updated + size
        marker.canary?.batches &+= 1
        return marker.applied(to: spec) { update in
            guard !state.isAtLastStep else { return }
            update.parallelism = UInt64(size)
            update.delay = ServiceMarker.pauseDelay
        }
    }
}
