import Basics
import ClusterSession
import Compose
import Localization
import Operations
import SwarmModel
import SwarmStore

// How a deployment treats the services that other operations hold, and moved volumes.
extension StackSteps {
    var now: Moment { request.facts.now ?? store.now }

    func changePlan(
        _ command: ClusterCommand? = nil,
        using resources: [ClaimedResource] = [],
        after removed: [ServiceID] = []
    ) -> ChangePlan {
        var requester = Requester(.deployment, accepting: request.rollout.accepted)
        requester.inventories = request.inventories
        requester.removed = removed
        return ChangePlan(
            command.map { [$0] } ?? [],
            using: resources,
            by: requester,
            in: store,
            now: now
        )
    }

    /// Returns the operation whose marker stays on a service, unless the file has a new release.
    ///
    /// `--steps 100%` asks to end a canary.
    func keptClaim(on stored: Service) -> Claim? {
        guard let claim = Claim(of: stored, in: store, now: now) else { return nil }
        switch claim.kind {
        case .canary where request.rollout.steps == RolloutOptions.noCanary: return nil
        case .canary, .pause: return claim
        case .rollout: return stored.spec.marker?.kind == .supervise ? claim : nil
        case .volumeMove, .maintenance, .pin, .drain, .rebalance, .deployment: return claim
        }
    }

    /// Applies the admission decision to a step.
    func admitted(_ step: Step, after removed: [ServiceID] = []) -> Step {
        var step = step
        // During a volume move, even the constraints of an unchanged service are about to become wrong.
        let unchanged = step.item.change == .unchanged ? store.service(named: step.item.name) : nil
        let plan = changePlan(
            step.command,
            using: unchanged.map { [.service($0.id)] } ?? [],
            after: removed
        )
        step.command = plan.commands.first
        step.pin =
            plan.pins.first ?? unchanged.flatMap { $0.spec.pin?.note(for: $0.name, isNew: false) }
        step.isPinNew =
            step.command?.spec?.pin?.constraint
            != store.service(named: step.item.name)?.spec.pin?.constraint
        step.warnings = plan.warnings
        if let effect = plan.effects.first {
            step.count(
                effect,

                sendsLogin: options.sendsRegistryAuth
            )
        }
        if let error = plan.refusals.first {
            let rejection = StackError.notAdmitted(error)
            step.command = nil
            let isAboutPlacement = error.claim == nil && error.override.kind == .data
            step.item.change = .refused(
                isAboutPlacement
                    ? request.locatedAtConstraints(rejection, of: step.item.name) : rejection
            )
        }
        return step
    }

    /// Chooses the nodes of the new services that share a volume, or that nobody waits for.
    ///
    /// The others are pinned once they run. `planned` has the services of the file.
    func placingNewServices(_ steps: [Step], planned: Store) -> [Step] {
        var new: [String: DataLocation] = [:]
        for case .createService(let spec)? in steps.map(\.command)
        where spec.pin == nil && spec.mode.replicas != 0 {
            let location = DataLocation(
                of: Service(planned: spec),
                mounting: spec,
                in: planned,
                now: now
            )
            if location.staysWithData { new[spec.name] = location }
        }
        var steps = steps
        var placement = FirstPlacement(in: store)
        for name in steps.map(\.item.name) where new[name] != nil {
            var group: [String] = []
            var pending = [name]
            while let next = pending.popLast() {
                guard let location = new.removeValue(forKey: next) else { continue }
                group.append(next)
                pending += location.companions.map(\.service.name)
            }
            let members = steps.indices.filter { group.contains(steps[$0].item.name) }
            let specs = members.compactMap { steps[$0].command?.spec }
            // An image that its registry lacks may exist on only one node.
            let isPredictable =
                FirstPlacement.isPredictable(specs[0]) && response(for: specs[0])?.isFailure != true
            guard group.count > 1 || isPredictable && !request.waits && !request.rollout.isStaged
            else { continue }
            for (index, spec) in zip(members, placement.pinning(specs)) {
                steps[index].command = .createService(spec)
                steps[index].pin = spec.pin?.note(for: spec.name, isNew: true)
                steps[index].isPinNew = true
            }
        }
        return steps
    }

    /// The commands that forget a move, after the user has accepted that its service leaves the data.
    var abandonedVolumes: [ClusterCommand] {
        guard !request.rollout.accepted.isEmpty else { return [] }
        let unaccepted = Requester(.deployment)
        return services(resolver: nil).compactMap(\.command).flatMap {
            command -> [ClusterCommand] in
            let refusals = ChangePlan([command], by: unaccepted, in: store, now: now).refusals
            guard let spec = command.spec,
                refusals.contains(where: { $0.claim == nil && $0.override.kind == .data })
            else { return [] }
            return VolumeRecord.all(of: spec, in: store).map(\.removal)
        }
    }
}

extension StackSteps.Step {
    /// Counts the restarts of the step, which depend on whether credentials go with it.
    fileprivate mutating func count(
        _ effect: WriteEffect,

        sendsLogin: Bool
    ) {
        let name = item.name
        item.restarts = effect.stoppedCount(sendsLogin: sendsLogin)
        guard sendsLogin, !effect.replacedByLogin.isEmpty else { return }

        let tasks = Amount.count(effect.replacedByLogin.count, "task")
        warnings.append(
            Risk(
                .downtime,
                "\(name): if the registry credentials have changed, Swarm restarts \(tasks) that started with other constraints.",
                service: name
            )
        )
    }
}
