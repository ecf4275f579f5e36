package import Basics
package import ClusterSession
package import SwarmModel
package import SwarmStore

/// Completes the updates and rollbacks whose update config skep has temporarily changed
/// (``ServiceMarker``).
///
/// It rolls back a failing update when Swarm's automatic rollback is off, and restores the user's
/// update config when a rollout is complete. It also drives canaries.
package struct RolloutSupervisor: ClusterOperation {
    package enum Action: Sendable {
        case rollBack(Rollback)
        case restoreUpdateConfig(ClusterCommand)

        package var command: ClusterCommand {
            switch self {
            case .rollBack(let rollback): rollback.command
            case .restoreUpdateConfig(let command): command
            }
        }
    }

    /// The time between checks.
    ///
    /// A check reads all tasks of a service, which is too slow for every snapshot.
    private static let interval = Duration.milliseconds(200)

    /// The services whose update config was still temporarily changed at the last step.
    private var services: Set<ServiceID> = []
    /// Whether no supervised update is making progress.
    ///
    /// A paused update needs an operator.
    package private(set) var isOver = true
    private var ignored: Set<ServiceID> = []
    private var nextCheck = Moment(nanoseconds: .min)
    package var canaries = CanarySupervisor()

    package init() {}

    package var isEmpty: Bool { services.isEmpty }
    package var status: String { "supervising \(services.count) rollouts" }

    /// Supervises the service if skep has temporarily changed its update config for a pause, an
    /// update, a rollback or a canary.
    package mutating func add(_ service: Service) {
        guard service.isSupervised, !ignored.contains(service.id) else { return }
        services.insert(service.id)
        isOver = false
    }

    /// Leaves a service's temporary changes to the next command.
    mutating func ignore(_ service: ServiceID) {
        ignored.insert(service)
        services.remove(service)
        if services.isEmpty { isOver = true }
    }

    package mutating func step(_ snapshot: ClusterSnapshot) -> [ClusterCommand] {
        let store = snapshot.store
        let now = snapshot.now
        guard !services.isEmpty else { return [] }
        isOver = false
        guard now >= nextCheck else { return [] }
        nextCheck = now + Self.interval
        let marked = services.sorted().compactMap { store.service($0) }
            .filter(\.isSupervised)
        // Time since the last read proves neither that a batch was lost nor that no task has failed.
        canaries.check(marked, in: store, now: snapshot.observed)
        services = Set(
            marked.map(\.id) + canaries.canaries.flatMap { $0.members.map(\.service.id) }
        )
        let commands =
            marked.compactMap { Self.action(for: $0, in: store, now: snapshot.observed)?.command }
            + canaries.decisions.map(\.command)
        isOver =
            commands.isEmpty && canaries.isOver
            && marked.allSatisfy { service in
                let endedBadly =
                    service.updateStatus?.state == .completed
                    && Readiness(of: service, in: store) < .running
                return endedBadly || store.stalledTask(of: service, now: now) != nil
                    || UpdatePause.isPaused(service) || service.spec.canary != nil
            }
        return commands
    }

    /// A console supervises for as long as it runs, so it retries even a rejected command.
    package mutating func stop(_ reason: StopReason) {}

    /// Returns the action that a service needs now, if any.
    package static func action(for service: Service, in store: Store, now: Moment) -> Action? {
        guard let kind = service.spec.marker?.kind, kind.isRollout else { return nil }
        if let rollback = automaticRollback(of: service, in: store, now: now) {
            return .rollBack(rollback)
        }
        if service.spec.isPausedByOperator { return nil }
        // Another client has ended the pause by setting a shorter delay.
        if kind == .pause {
            return .restoreUpdateConfig(UpdatePause.resume(service, in: store, now: now))
        }
        guard isComplete(service, in: store, now: now) else { return nil }
        return .restoreUpdateConfig(service.updating(to: service.userSpec))
    }

    /// The rollback that Swarm would have started by now if skep had not disabled automatic
    /// rollback.
    package static func automaticRollback(
        of service: Service,
        in store: Store,
        now: Moment
    ) -> Rollback? {
        guard service.spec.marker?.kind != .rollback,
            service.spec.marker != nil || service.spec.isPausedByOperator,
            let config = service.userSpec.update, config.failureAction == .rollback,
            let rollback = try? Rollback(of: service, in: store, now: now),
            rollback.target.number != rollback.history.current.number,
            rollback.history.current.outcome != .succeeded
        else { return nil }
        // Count failures here, because Swarm resets its count when a spec change restarts the
        // update.
        let slots = max(1, store.tally(of: service.id).desired)
        let ratio = Float(rollback.history.currentHealth.failingSlots) / Float(slots)
        return service.updateStatus?.state == .paused || ratio > config.maxFailureRatio
            ? rollback : nil
    }

    /// Whether the service is ready, and Swarm has nothing left to do for its update.
    static func isComplete(_ service: Service, in store: Store, now: Moment) -> Bool {
        let readiness = Readiness(of: service, in: store, observed: now)
        guard service.updateStatus?.state.isActive == true else { return readiness == .ready }
        return readiness >= .running
            && RolloutTracker(service: service, in: store, isSampled: true).stallReason(at: now)
                != nil
    }
}

extension Service {
    fileprivate var isSupervised: Bool {
        spec.marker?.kind.isUpdate == true
    }
}
