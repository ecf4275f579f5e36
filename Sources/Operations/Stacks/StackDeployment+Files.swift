import Basics
package import ClusterSession
import Compose
package import Operations
package import SwarmModel
import SwarmStore

extension StackDeployment {
    /// Plans the deployment of a stack's files, whose images and objects have been looked up.
    ///
    /// Docker discovers a missing external object or a changed config midway, and leaves a partial
    /// deployment behind. This throws such an error before the first command.
    package init(
        _ request: StackRequest,
        in snapshot: ClusterSnapshot,
        owner: OperationOwner,
        describedBy text: (any RolloutDescribing)?
    ) throws(StackError) {
        var request = request
        request.facts.now = snapshot.now
        let steps = StackSteps(request, in: snapshot.store)
        if let rejection = steps.rejection { throw rejection }
        let names = try request.waves()
        let objects = steps.networks + steps.secrets + steps.configs
        let services = steps.services(resolver: nil)

        var plan = DeploymentPlan(waves: steps.waves(names, of: services))
        plan.pruned = steps.prunesAtOnce ? steps.prunable.map(\.id) : []
        plan.isAtomic = request.rollout.isAtomic
        plan.sendsRegistryAuth = request.options.sendsRegistryAuth
        plan.allowsNoEligibleNode = request.allowsNoEligibleNode
        plan.hasGates = !request.rollout.automaticGates.isEmpty
        plan.accepted = request.rollout.accepted.map(\.description)
        plan.message = request.message
        plan.files = request.files
        // The history is masked when it is read, so that `--show-credentials` works there.
        plan.changes = CredentialMask.$isRevealed.withValue(true) {
            (objects + services + steps.leftOvers).map(\.item).filter(\.isRecorded).map(
                \.markedText
            )
        }

        var setup = steps.setup(for: objects, and: services)
        if objects.contains(where: \.item.isNew) {
            setup.finalWaves = { store in
                let resolver = StackSteps(steps.request, in: store).stored
                return steps.waves(names, of: steps.services(resolver: resolver))
            }
        }
        self.init(
            of: request.name.text,
            plan,
            setup: setup,
            in: snapshot,
            owner: owner,
            describedBy: text
        )
    }

    /// Why a change that does not wait for its services has not sent all steps.
    package var error: StackError? {
        if let failure {
            return completedSteps.isEmpty
                ? .invalid(failure) : .partial(failure, completed: completedSteps)
        }
        if skippedSteps.isEmpty, unansweredSteps.isEmpty { return nil }
        return .stopped(
            left: skippedSteps,
            unanswered: unansweredSteps.isEmpty ? nil : unansweredSteps.joined(separator: ", ")
        )
    }
}

extension StackRequest {
    /// Runs the deployment on a copy of the cluster.
    package var dryRun: OperationDryRun<StackDeployment> {
        OperationDryRun(accepted: rollout.accepted) { store in
            let snapshot = ClusterSnapshot(of: store, now: max(store.now, facts.now ?? store.now))
            var deployment = try StackDeployment(
                self,
                in: snapshot,
                owner: .dryRun,
                describedBy: nil
            )
            deployment.isForecast = true
            return deployment
        }
    }

    /// Throws if an image is missing, because a forecast assumes that every image can be pulled.
    package func checkedDryRun() throws(EngineError) -> OperationDryRun<StackDeployment> {
        if let reason = facts.missingImages { throw EngineError(status: 404, message: reason) }
        return dryRun
    }
}

extension StackSteps {
    fileprivate func waves(_ names: [[String]], of services: [Step]) -> [[DeploymentPlan.Item]] {
        let omitted = omittedServices(among: services)
        return names.map { Set($0).subtracting(omitted) }.map { wave in
            services.filter { wave.contains($0.item.name) }.map { step in
                DeploymentPlan.Item(
                    name: step.item.name,
                    spec: step.command?.spec,
                    replacing: store.service(named: step.item.name)
                )
            }
        }
    }

    fileprivate func setup(for objects: [Step], and services: [Step]) -> DeploymentSetup {
        let rollout = request.rollout
        var setup = DeploymentSetup()
        setup.isStaged = rollout.isStaged
        setup.isForced =
            rollout.isForced
            || rollout.accepted.accepts(.operation, service: name.text, node: name.text)
        setup.objects = objects.compactMap { step in
            step.command.map { DeploymentSetup.Object(step.item.title, isNew: step.item.isNew, $0) }
        }
        for network in objects.map(\.item) where network.kind == .network && network.isNew {
            setup.networks["\(NetworkID(placeholderFor: network.name))"] = network.name
        }
        for service in request.stack.services {
            setup.locations[name.scoped(service.name)] =
                "\(service.location.file):\(service.location.line)"
        }
        setup.warnings = (notes + keptSettings + rolloutNotes(for: services)).filter(\.isWarning)
            .map(\.line.text)
        for object in objects.map(\.item) where object.change == .unreadable {
            setup.warnings.append(
                "Keeping \(object.title): its contents cannot be compared with the file"
            )
        }
        setup.skipped = services.compactMap(\.item.skipReason)
        setup.cleanup = abandonedVolumes
        return setup
    }
}

extension StackNote {
    fileprivate var isWarning: Bool {
        switch self {
        case .moved, .wave, .canary: false
        case .pin(_, let isNew): isNew
        case .unknown, .lastStep, .endsCanary, .risk, .keptSettings, .keptVolume: true
        }
    }
}

extension StackPlan.Item {
    fileprivate var title: String { "\(kind.rawValue) \(name)" }
    fileprivate var isNew: Bool { PlanMark(change) == .add }

    /// Whether the item is a change for the history, which a timer's new credentials must not fill.
    fileprivate var isRecorded: Bool { PlanMark(change) != .keep && change != .credentials }
}
