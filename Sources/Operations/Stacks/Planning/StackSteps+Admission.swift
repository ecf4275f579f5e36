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

    func changePlan(_ command: ClusterCommand? = nil, using resources: [ClaimedResource] = [])
        -> ChangePlan
    {
        ChangePlan(
            command.map { [$0] } ?? [],
            using: resources,
            by: request.requester(of: command),
            in: store,
            now: now
        )
    }

    /// Returns a spec that keeps the service with its moved volumes, if that is possible.
    func keepingVolumes(_ spec: ServiceSpec, of stored: Service?) -> ServiceSpec {
        if acceptsDataLoss(of: spec.name) { return spec }
        return spec.pinnedToMovedVolumes(replacing: stored, in: store)
    }

    private func acceptsDataLoss(of service: String) -> Bool {
        request.rollout.accepted.accepts(.data, service: service, node: name.text)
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
    func admitted(_ step: Step) -> Step {
        var step = step
        // During a volume move, even the constraints of an unchanged service are about to become wrong.
        let unchanged = step.item.change == .unchanged ? store.service(named: step.item.name) : nil
        let plan = changePlan(step.command, using: unchanged.map { [.service($0.id)] } ?? [])
        step.command = plan.commands.first
        step.note = plan.pins.first?.english ?? step.note
        step.warnings = plan.warnings
        if let effect = plan.effects.first {
            step.count(
                effect,
                keptLogin: plan.keptLogins.values.first,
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

    /// The commands that forget a move, after the user has accepted that its service leaves the data.
    var abandonedVolumes: [ClusterCommand] {
        guard !request.rollout.accepted.isEmpty else { return [] }
        let unaccepted = Requester(.deployment, followsDocker: true)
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

extension StackRequest {
    /// A plain deployment does not wait for updates, so it pins only the services that it starts.
    func requester(of command: ClusterCommand? = nil) -> Requester {
        var requester = Requester(
            .deployment,
            accepting: rollout.accepted,
            followsDocker: !rollout.isStaged && command?.spec?.canary == nil
        )
        requester.inventories = inventories
        return requester
    }
}

extension StackSteps.Step {
    /// Counts the restarts of the step, which depend on whether credentials go with it.
    fileprivate mutating func count(
        _ effect: WriteEffect,
        keptLogin: LocalizedText?,
        sendsLogin: Bool
    ) {
        let name = item.name
        item.restarts = effect.stoppedCount(sendsLogin: sendsLogin && keptLogin == nil)
        guard sendsLogin, !effect.replacedByLogin.isEmpty else { return }
        if let keptLogin {
            warnings.append(Risk(.image, keptLogin, service: name))
            if item.change == .credentials { (item.change, command) = (.unchanged, nil) }
            return
        }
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
