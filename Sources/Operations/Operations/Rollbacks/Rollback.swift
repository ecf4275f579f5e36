package import Basics
package import Localization
package import SwarmModel
package import SwarmStore

/// The command that returns a service to its previous good release.
package struct Rollback: Sendable {
    package enum Rejection: Error, Hashable, Sendable {
        case neverUpdated
        /// The last update only replaced the tasks, possibly for a rebuilt tag.
        case onlyRestarted
        /// Every earlier release failed or was rolled back. The number is that of the newest one.
        case noGoodRelease(Int)
        /// The only release that Swarm still shows is failing.
        case onlyFailingRelease
        /// Swarm may have forgotten a good release after the one with this number.
        case uncertainTarget(Int)
        case unknownRelease(Int, known: [Int])
        case alreadyCurrent(Int)
        case cannotRun(Int, RollbackObstacle)
        /// The service is already on its way to this release.
        case inProgress(Release)
        /// The number is that of the good release before the one that the last rollback restored.
        case rolledBack(further: Int?)
        case rollbackFails(further: Int?)
    }

    package let history: ReleaseHistory
    package let target: Release
    /// The spec that the service has when the rollback is complete.
    package let spec: ServiceSpec
    package let command: ClusterCommand

    /// The update config (parallelism, order and delay) that Swarm uses for this rollback.
    package var config: UpdateConfig {
        guard case .updateService(_, _, let marked) = command else {
            return spec.rollback ?? .standard
        }
        return marked.update ?? .standard
    }

    /// Whether a ``RolloutSupervisor`` must restore the user's update config when the rollback is
    /// complete.
    package var needsSupervisor: Bool {
        if case .updateService(_, _, let marked) = command { marked.marker != nil } else { false }
    }

    /// Plans a rollback to the release with that number, or to the previous good release.
    ///
    /// A canary returns to the release that it recorded at its start.
    package init(
        of service: Service,
        to number: Int? = nil,
        allAtOnce: Bool = false,
        in store: Store,
        now: Moment
    ) throws(Rejection) {
        let history = ReleaseHistory(of: service, in: store, now: now)
        let swarmRollback = ClusterCommand.rollbackService(
            service.id,
            version: service.meta.version
        )
        self.history = history
        var last = LastRollback(of: service, history, in: store, now: now)
        if last == nil, service.isInRunningStackUndo(history, in: store, now: now) {
            last = .running
        }
        try Self.check(last, number, history)
        if number == nil, let previous = service.previousSpec,
            Self.undoesSettings(of: service, history)
        {
            if history.current.outcome == .failed, !store.hasOutdatedTasks(service) {
                throw .onlyFailingRelease
            }
            // Swarm's own rollback can restore only the exact previous spec.
            guard previous.asRollbackTarget(of: service.spec) == previous else {
                throw .neverUpdated
            }
            var unforced = previous.pinned(by: service.spec.pin)
            unforced.task.forceUpdate = service.spec.task.forceUpdate
            // A rollback can still stop a restart, and keep the remaining old tasks.
            if unforced == service.spec, !store.hasOutdatedTasks(service) {
                throw previous.withoutMarker == service.userSpec ? .neverUpdated : .onlyRestarted
            }
            target = history.current
            spec = previous.withoutMarker
            command = swarmRollback
            return
        }
        let canary = number == nil ? service.spec.canary : nil
        let recorded =
            canary?.role == .settings ? history.current : canary?.stable.flatMap(history.release)
        let target = if let recorded { recorded } else { try Self.target(number, in: history) }
        if let canary, target.spec.isSameRelease(as: history.current.spec) {
            var spec = service.userSpec
            canary.deferred?.revert(&spec)
            self.target = history.current
            self.spec = spec
            let marked = allAtOnce ? spec.markedAsImmediateRollback : spec.markedAsRollback
            command = service.updating(to: canary.role == .settings ? spec : marked)
            return
        }
        if number == nil, history.wouldBreak(with: target.spec) {
            throw .noGoodRelease(target.number)
        }
        let spec = history.spec(restoring: target).replacingPendingTasks(of: service, in: store)
        if let obstacle = RollbackObstacle(
            of: spec,
            for: service,
            networks: history.networks,
            in: store
        ) {
            throw .cannotRun(target.number, obstacle)
        }
        self.target = target
        self.spec = spec
        command = service.rollingBack(to: spec, allAtOnce: allAtOnce, in: store)
    }

    /// Only a number takes a service past its ``LastRollback``.
    private static func check(_ last: LastRollback?, _ number: Int?, _ history: ReleaseHistory)
        throws(Rejection)
    {
        let current = history.current
        let chosen = history.releases.first { $0.number == number }
        switch last {
        case .running where number == nil || chosen?.spec.isSameRelease(as: current.spec) == true:
            throw .inProgress(history.origin(of: current))
        case .failing where number == nil:
            throw .rollbackFails(further: history.previousGood?.number)
        case .automatic where number == nil:
            throw .rolledBack(further: history.previousGood?.number)
        default: break
        }
    }

    /// Whether the rollback only undoes the last change of settings, such as a scale, because the
    /// service has only one release.
    private static func undoesSettings(of service: Service, _ history: ReleaseHistory) -> Bool {
        history.releases.count == 1
            && [service.spec, service.previousSpec ?? service.spec].allSatisfy {
                $0.marker == nil && !$0.isPausedByOperator
                    && $0.withoutMarker.isSameRelease(as: service.userSpec)
            }
    }

    private static func target(
        _ number: Int?,
        in history: ReleaseHistory
    ) throws(Rejection) -> Release {
        guard let number else {
            if let release = history.previousGood { return release }
            let other = history.releases.last { !$0.spec.isSameRelease(as: history.current.spec) }
            throw other.map { .noGoodRelease($0.number) } ?? .neverUpdated
        }
        guard let release = history.releases.first(where: { $0.number == number }) else {
            throw .unknownRelease(number, known: history.releases.map(\.number))
        }
        if release.spec.isSameRelease(as: history.current.spec) { throw .alreadyCurrent(number) }
        return release
    }
}

extension Rollback.Rejection {
    package func text(service: String) -> LocalizedText {
        switch self {
        case .neverUpdated: "the service has no earlier release to roll back to"
        case .onlyRestarted:
            "the last update only restarted the tasks, so a rollback would run the same image. To return to an earlier build, deploy its digest"
        case .noGoodRelease(let number):
            "the service has no earlier good release; to choose release \(number) anyway, run skep rollout undo \(service) --to \(number)"
        case .onlyFailingRelease:
            "the service is failing, and Swarm no longer shows an earlier release. Deploy a release that works, for example with skep set image \(service)=IMAGE"
        case .uncertainTarget(let number):
            "Swarm may have forgotten the last good release, and the service works now. To return to release \(number), run skep rollout undo \(service) --to \(number)"
        case .unknownRelease(let number, let known):
            "release \(number) not found; available releases: \(Amount.list(known.map { "\($0)" }, limit: 12))"
        case .alreadyCurrent(let number): "the service already has the spec of release \(number)"
        case .cannotRun(let number, let obstacle):
            "cannot roll back to release \(number): \(obstacle.text)"
        case .inProgress(let release): "the service is already rolling back to \(release.name)"
        case .rolledBack(let number):
            "the failed release was already rolled back automatically. \(LocalizedText(undoing: service, furtherTo: number))"
        case .rollbackFails(let number):
            "the release that the last rollback restored is failing too. Run skep why \(service). \(LocalizedText(undoing: service, furtherTo: number))"
        }
    }
}

extension ServiceSpec {
    /// Makes an update behave like a rollback, which uses the rollback config and is never
    /// rolled back itself.
    package var markedAsRollback: ServiceSpec {
        ServiceMarker(.rollback).applied(to: self) {
            $0 = rollback ?? UpdateConfig(order: $0.order)
        }
    }

    /// Makes an update a rollback that replaces all tasks at the same time (UPD-16).
    var markedAsImmediateRollback: ServiceSpec {
        ServiceMarker(.rollback).applied(to: self) { config in
            config = rollback ?? UpdateConfig(order: config.order)
            config.parallelism = 0
            config.delay = .zero
        }
    }

    /// Swarm rejects a job that has an update config.
    package var asRollbackUpdate: ServiceSpec { mode.isJob ? self : markedAsRollback }

    /// Returns the spec of an earlier release as a forced update, if the service would stay down.
    ///
    /// A rollback keeps that release's pending tasks, which Swarm no longer schedules (NSN-3).
    package func replacingPendingTasks(of service: Service, in store: Store) -> ServiceSpec {
        guard !mode.isJob, !isSameRelease(as: service.userSpec) else { return self }
        let tasks = store.tasks(of: service.id).filter { $0.isLive && $0.isDesired }
        // A forced update would also stop the tasks that have found a node.
        let isDown = tasks.allSatisfy { $0.nodeID == nil }
        guard isDown, tasks.contains(where: { $0.spec.value.runsSameContainers(as: task) }) else {
            return self
        }
        var spec = self
        spec.task.forceUpdate = max(task.forceUpdate, service.spec.task.forceUpdate) &+ 1
        return spec
    }
}
