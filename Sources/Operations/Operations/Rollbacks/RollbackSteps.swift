package import Basics
import ClusterSession
package import Localization
package import SwarmModel
package import SwarmStore

/// The services of a stack that a rollback covers.
package struct RollbackScope: Hashable, Sendable {
    /// Why a rollback leaves a service as it is.
    package enum KeepReason: CaseIterable, Sendable {
        case laterRelease, job, noGoodRelease, addedByOtherClient
    }

    package let stack: String
    package var baselines: [ServiceBaseline] = []
    /// The services that the deployment removed.
    package var recreated: [ServiceSpec] = []
    package var kept: [String: KeepReason] = [:]
    /// The names that the specs' networks had, by ID.
    package var networks: [String: String] = [:]

    /// Whether the baselines are what ran before a deployment, even if that had never worked.
    var hasUntestedBaselines = false

    package init(stack: String) { self.stack = stack }

    /// Adds the rest of each canary that the rollback ends for one service, even across waves.
    mutating func includeCanaries(in store: Store, now: Moment) {
        let own = baselines
        for service in store.services where service.stack == stack && kept[service.name] == nil {
            guard let canary = service.spec.canary,
                !own.contains(where: { $0.name == service.name })
            else { continue }
            let names = canary.members + (canary.deployment?.services ?? [])
            if own.contains(where: {
                names.contains($0.name) && $0.revertsCanary(in: store, now: now)
            }) {
                baselines.append(ServiceBaseline(before: service.userSpec, in: store, now: now))
            }
        }
    }
}

/// The commands that take the live cluster to the state in a ``RollbackScope``.
///
/// A preview shows them, and ``RollbackSender`` derives them again before each attempt to send them.
package struct RollbackSteps: Sendable {
    package struct Step: Sendable {
        package enum Action: Sendable {
            case remove, restore, create
            /// The service has its spec again, but its rollback is paused or too slow.
            case resume
            /// Swarm has rolled the service back, and that status would make a later wait fail.
            case clearStatus
        }

        package let action: Action
        /// The spec that the service gets, or the one that it has if it is removed.
        package let spec: ServiceSpec
        package let command: ClusterCommand
        /// Whether the step may need a port that the other steps free.
        var comesLast = false

        package var name: String { spec.name }
    }

    package private(set) var all: [Step] = []
    package private(set) var kept: [String: RollbackScope.KeepReason]
    /// Why an earlier release can no longer run, in which case nothing may be sent.
    package private(set) var obstacle: LocalizedText?
    private let networks: [String: String]
    private let allAtOnce: Bool
    private let store: Store
    private let now: Moment

    package init(_ scope: RollbackScope, allAtOnce: Bool = false, in store: Store, now: Moment) {
        self.allAtOnce = allAtOnce
        kept = scope.kept
        networks = scope.networks
        self.store = store
        self.now = now

        for baseline in scope.baselines {
            guard let service = store.service(named: baseline.name) else { continue }
            if baseline.isSuperseded(in: store) {
                kept[baseline.name] = .laterRelease
            } else if scope.hasUntestedBaselines, let spec = baseline.spec,
                ReleaseHistory(of: service, in: store, now: now).wouldBreak(with: spec)
            {
                kept[baseline.name] = .noGoodRelease
            } else if let spec = baseline.restoredSpec(of: service) {
                let earlier = spec.adapted(to: service, networks: networks, in: store)
                if wouldAdvance(service, with: earlier) { continue }
                restore(service, to: earlier)
            } else {
                remove(service)
            }
        }
        for spec in scope.recreated where store.service(named: spec.name) == nil { create(spec) }
        checkPorts()
    }

    /// The steps that change what runs.
    package var changes: [Step] { all.filter { $0.action != .clearStatus } }

    /// The specs that new tasks start from.
    package var releases: [ServiceSpec] {
        all.map(\.spec).filter {
            store.service(named: $0.name)?.userSpec.isSameRelease(as: $0) != true
        }
    }

    /// The services whose histories have a gap after the release that they return to.
    var uncertain: [String] {
        let specs = releases.filter { spec in
            guard let service = store.service(named: spec.name) else { return false }
            let history = ReleaseHistory(of: service, in: store, now: now)
            guard let target = history.releases.last(where: { $0.spec.isSameRelease(as: spec) })
            else { return false }
            return history.mayLackRelease(between: target, and: history.current)
        }
        return specs.map(\.name)
    }

    /// Whether the spec would give the release of a canary or a paused update to every task (G3).
    private func wouldAdvance(_ service: Service, with spec: ServiceSpec) -> Bool {
        guard service.spec.hasUnpromotedRelease || service.spec.isPausedByOperator,
            service.userSpec.isSameRelease(as: spec)
        else { return false }
        let releases = ReleaseHistory(of: service, in: store, now: now).releases
        return !releases.contains { releases.isGood($0) && $0.spec.isSameRelease(as: spec) }
    }

    private mutating func restore(_ service: Service, to earlier: ServiceSpec) {
        let current = service.userSpec
        guard var spec = earlier.withoutRerun(replacing: service, in: store, now: now) else {
            if !current.isSameRelease(as: earlier) { kept[service.name] = .job }
            return
        }
        guard current.isSameRelease(as: spec) else {
            spec = spec.replacingPendingTasks(of: service, in: store)
            let step = Step(
                action: .restore,
                spec: spec,
                command: service.rollingBack(to: spec, allAtOnce: allAtOnce, in: store)
            )
            return add(step, for: service)
        }
        spec.task = current.task
        let isHeld = service.spec.canary != nil || service.spec.isPausedByOperator
        if isHeld || !current.isSameSpec(as: spec) {
            all.append(Step(action: .restore, spec: spec, command: service.updating(to: spec)))
        } else if allAtOnce, let command = service.acceleratingRollback(in: store),
            isRollingBack(service)
        {
            all.append(Step(action: .resume, spec: current, command: command))
        } else if service.hasPausedRollback || service.isRolledBackBySwarm {
            // Any update continues a paused one, and resets the status (UPD-64).
            let action: Step.Action = service.hasPausedRollback ? .resume : .clearStatus
            all.append(
                Step(action: action, spec: current, command: service.updating(to: service.spec))
            )
        }
    }

    private func isRollingBack(_ service: Service) -> Bool {
        let history = ReleaseHistory(of: service, in: store, now: now)
        return LastRollback(of: service, history, in: store, now: now) == .running
    }

    private mutating func remove(_ service: Service) {
        if Workload(of: service, in: store, now: now).exits,
            store.counts(of: service.id).running > 0
        {
            kept[service.name] = .job
        } else {
            all.append(
                Step(action: .remove, spec: service.userSpec, command: .removeService(service.id))
            )
        }
    }

    private mutating func create(_ earlier: ServiceSpec) {
        let adapted = earlier.adapted(to: nil, networks: networks, in: store)

        guard let spec = adapted.withoutRerun(replacing: nil, in: store, now: now) else {
            kept[earlier.name] = .job
            return
        }
        add(
            Step(action: .create, spec: spec, command: .createService(spec), comesLast: true),
            for: nil
        )
    }

    private mutating func add(_ step: Step, for service: Service?) {
        var step = step
        switch RollbackObstacle(of: step.spec, for: service, networks: networks, in: store) {
        case nil: break
        case .portInUse: step.comesLast = true
        case let other?: report(other, for: step)
        }
        all.append(step)
    }

    private mutating func checkPorts() {
        guard all.contains(where: \.comesLast) else { return }
        var after = store
        after.beginTransaction()
        for step in all where !step.comesLast {
            guard let id = store.service(named: step.name)?.id else { continue }
            if step.action == .remove {
                after.remove(id)
            } else {
                after.put(Service(id: id, spec: step.spec))
            }
        }
        for step in all where step.comesLast {
            let id = store.service(named: step.name)?.id
            if let conflict = PortConflicts.conflict(of: step.spec.endpoint, for: id, in: after) {
                report(.portInUse(conflict), for: step)
            }
        }
    }

    private mutating func report(_ found: RollbackObstacle, for step: Step) {
        obstacle = obstacle ?? "\(step.name): \(found.text)"
    }
}
