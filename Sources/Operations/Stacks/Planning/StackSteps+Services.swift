package import Basics
import ClusterSession
import Compose
import Localization
import Operations
import SwarmModel
package import SwarmStore

extension StackSteps {
    /// Returns the steps for the services.
    ///
    /// The resolver has the IDs of the objects that earlier steps created. A plan has no resolver
    /// and uses placeholders for future IDs.
    func services(resolver: StackResolver?) -> [Step] {
        let resolver = resolver ?? planned
        let names = Dictionary(resolver.networks.map { ($1, $0) }) { first, _ in first }
        let specs: [ServiceSpec]
        do throws(ComposeError) {
            specs = try self.specs(resolver)
        } catch {
            let item = StackPlan.Item(
                kind: .service,
                name: name.text,
                change: .refused(.compose(error))
            )
            return [Step(item: item)]
        }
        // Each service sees the ports of the preceding services as taken.
        var store = store
        store.beginTransaction()
        var random = SeededGenerator(seed: 0)
        if options.prune { for service in prunable { store.remove(service.id) } }
        let marked = request.stack.unset?.markedSpecs(of: name, resolver: resolver)
        let steps = specs.map { spec in
            var step = step(to: spec, in: store, networks: names)
            if let error = marked?[spec.name].flatMap({ emptiedValue(by: step, marked: $0) }) {
                (step.item.change, step.command) = (
                    .refused(request.located(error, of: spec.name)), nil
                )
            }
            let id = store.service(named: spec.name)?.id ?? ServiceID(using: &random)
            store.put(Service(id: id, spec: spec))
            return step
        }
        let held = startingCanaries(keepingReleasesHeld(steps))
        let removed = prunes(before: held) ? prunable.map(\.id) : []
        return placingNewServices(held.map { admitted($0, after: removed) }, planned: store)
    }

    /// A forgotten variable would otherwise replace a password or a host name with nothing.
    private func emptiedValue(by step: Step, marked: ServiceSpec)
        -> StackError?
    {
        guard !request.rollout.isVerbatim, case .change(let changes, _) = step.item.change,
            var current = store.service(named: marked.name)?.userSpec
        else { return nil }
        // The file has no digest.
        current.task.container.image = current.labels[StackLabel.image] ?? Self.image(of: current)
        let emptied = request.stack.unset?.variables(emptying: current, in: marked) ?? []
        return emptied.first { changes.map(\.field).contains($0.field) }.map { variable, field in
            .invalid(
                "service \(marked.name): variable \(variable) is not set, and would remove the current value from \(field). Set it, or write ${\(variable):-} to allow an empty value"
            )
        }
    }

    /// Returns the desired specs, with references to replaced configs and secrets updated.
    private func specs(_ known: StackResolver) throws(ComposeError) -> [ServiceSpec] {
        let (secrets, configs) = successors
        var resolver = known
        for (name, next) in secrets { resolver.secrets[name] = known.secrets[next] }
        for (name, next) in configs { resolver.configs[name] = known.configs[next] }
        return try request.stack.serviceSpecs(of: name, resolver: resolver).map { spec in
            var spec = spec
            for index in spec.task.container.secrets.indices {
                let name = spec.task.container.secrets[index].name
                spec.task.container.secrets[index].name = secrets[name] ?? name
            }
            for index in spec.task.container.configs.indices {
                let name = spec.task.container.configs[index].name
                spec.task.container.configs[index].name = configs[name] ?? name
            }
            return spec
        }
    }

    private func step(to desired: ServiceSpec, in store: Store, networks: [NetworkID: String])
        -> Step
    {
        var note: String?
        let workload = Workload(of: desired, in: store, now: now)
        func step(_ change: StackPlan.Change, _ command: ClusterCommand? = nil) -> Step {
            Step(
                item: .init(
                    kind: .service,
                    name: desired.name,
                    change: change,
                    isJob: workload.isAwaited && desired.mode.replicas != 0
                ),
                command: command,
                note: note
            )
        }
        let stored = store.service(named: desired.name)
        // An export has the pin of its swarm.
        var spec = pinned(desired.pinned(by: nil), stored: stored)
        if let stored {
            spec = spec.spelled(like: stored.spec.lasting).spelled(like: stored.userSpec)
        }
        if let stored, workload.exits { note = protectRuns(of: stored, in: &spec) ?? note }
        let plan: CanaryPlan?
        do { plan = workload.exits ? nil : try request.canaryPlan(for: spec) } catch {
            return step(
                .refused(request.located(.invalid("service \(spec.name): \(error)"), of: spec.name))
            )
        }
        let rejection = ServiceValidation.rejection(of: spec)
        guard let stored else {
            if let rejection = rejection
                ?? PortConflicts.conflict(of: spec.endpoint, for: nil, in: store)
            {
                return step(refused("create", spec, rejection))
            }
            return step(.add, .createService(spec))
        }
        guard stored.stack == name.text else {
            let conflict = EngineError.rpc(
                .alreadyExists,
                "name conflicts with an existing object: service \(spec.name) already exists"
            )
            return step(refused("create", spec, conflict))
        }
        // Deploying the same file again must not end another operation.
        let claim = keptClaim(on: stored)
        let kept = claim == nil ? spec : stored.keepingRollout(in: spec)
        let update = stored.updating(to: protected(kept, replacing: stored, in: store))
        let current = claim == nil ? stored.spec.pinned(by: nil) : stored.userSpec
        if let claim, kept.marker != nil, plan == nil {
            note = "\(spec.name) stays in \(claim.description.english). \(claim.remedy.english)"
        }
        let differences = SpecDifference.between(current, spec) { id in
            self.store.network(id)?.name ?? networks[id] ?? id.short
        }
        if differences.isEmpty {
            // Even an update without changes would replace or strand a task of that operation.
            if let claim, claim.kind != .rollout, !refreshesPinned(stored) {
                return step(.unchanged)
            }
            if stored.hasPausedUpdate,
                OneShotRuns(of: stored, in: store, now: now)?.hasOutdatedSlots != false
            {
                return step(.resume(isRolledBack: false), update)
            }
            // Only an update clears the rollback status, which would make a later wait fail.
            if stored.isRolledBackBySwarm { return step(.resume(isRolledBack: true), update) }
            return sendsCredentials(to: stored) ? step(.credentials, update) : step(.unchanged)
        }
        if let rejection = rejection ?? modeChange(from: stored.spec, to: spec)
            ?? conflict(from: stored, to: spec, in: store)
        {
            return step(refused("update", spec, rejection))
        }
        // Hide Docker's image label and skep's marker, because other fields show those changes.
        let markers = Set(stored.spec.labels.keys).subtracting(stored.userSpec.labels.keys)
        let hidden = markers.union([StackLabel.image]).map { "deploy.labels \($0)" }
        let reported = differences.filter { !hidden.contains($0.field) }
        let effect = spec.mode.isJob ? .replaced : current.effect(of: spec)
        return step(.change(reported.isEmpty ? differences : reported, effect), update)
    }

    /// Whether a restored service may be failing because it lacks the registry credentials.
    private func refreshesPinned(_ service: Service) -> Bool {
        service.spec.marker?.kind == .restore && Readiness(of: service, in: store) > .unplaced
    }

    /// Adjusts a spec so that, if its update fails, Swarm does not roll back to a spec that was
    /// never fully deployed.
    private func protected(_ spec: ServiceSpec, replacing stored: Service, in store: Store)
        -> ServiceSpec
    {
        guard spec.update?.failureAction == .rollback, spec.marker == nil else { return spec }
        guard stored.updateStatus?.state == .updating || UpdatePause.isPaused(stored) else {
            return spec
        }
        return UpdatePause.supervised(spec, of: stored, in: store, now: stored.meta.updatedAt)
    }

    private func refused(
        _ action: String,
        _ spec: ServiceSpec,
        _ error: EngineError
    ) -> StackPlan.Change {
        .refused(request.located(.refused("\(action) service \(spec.name)", error), of: spec.name))
    }

    /// - Source: VAL-42.
    private func modeChange(from stored: ServiceSpec, to desired: ServiceSpec) -> EngineError? {
        stored.mode.isSameKind(as: desired.mode)
            ? nil : .rpc(.unimplemented, "service mode change is not allowed")
    }

    private func conflict(
        from stored: Service,
        to desired: ServiceSpec,
        in store: Store
    ) -> EngineError? {
        if stored.spec.endpoint == desired.endpoint { return nil }
        return PortConflicts.conflict(of: desired.endpoint, for: stored.id, in: store)
    }

    // MARK: - Images

    /// The images that must be resolved in their registries before the specs are final.
    var imagesToResolve: [String] {
        guard options.resolveImage != .never, let specs = try? specs(planned) else { return [] }
        let asked = specs.filter { spec in
            options.resolveImage == .always
                || store.service(named: spec.name).map { !Self.isSameImage($0.userSpec, spec) }
                    ?? true
        }
        return Set(asked.map(\.task.container.image)).sorted()
    }

    /// The images whose lookups failed, and whose services keep the digest of an earlier lookup.
    var imagesWithOldDigest: [String] {
        guard request.facts.images.values.contains(where: \.isFailure) else { return [] }
        let kept = ((try? specs(planned)) ?? []).filter { spec in
            response(for: spec)?.isFailure == true
                && Self.image(of: pinned(spec, stored: store.service(named: spec.name)))
                    != Self.image(of: spec)
        }
        return Set(kept.map(Self.image)).sorted()
    }

    /// Returns the registry lookup result for a spec's image, or `nil` if there was no lookup.
    func response(for spec: ServiceSpec) -> ImageResponse? {
        request.facts.images[Self.image(of: spec)]
    }

    private static func image(of spec: ServiceSpec) -> String { spec.task.container.image }

    /// Whether the file names the same image as at the service's last deployment.
    private static func isSameImage(_ stored: ServiceSpec, _ desired: ServiceSpec) -> Bool {
        stored.labels[StackLabel.image] == desired.labels[StackLabel.image]
    }

    /// Returns the desired spec with the image that Docker would send and the stored force-update
    /// counter, which a file cannot set (docker/cli: cli/command/stack/deploy_composefile.go,
    /// `deployServices`).
    private func pinned(_ desired: ServiceSpec, stored service: Service?) -> ServiceSpec {
        let stored = service?.userSpec
        var spec = desired
        if let stored { spec.task.forceUpdate = stored.task.forceUpdate }
        // An export has the digest where the original file had only the tag.
        if let stored, Self.image(of: stored) == Self.image(of: desired),
            Self.image(of: stored).contains("@")
        {
            spec.labels[StackLabel.image] = stored.labels[StackLabel.image]
            spec.task.placement.platforms = stored.task.placement.platforms
            return spec
        }
        if let stored, options.resolveImage != .always, Self.isSameImage(stored, desired) {
            spec.task.container.image = stored.task.container.image
            spec.task.placement.platforms = stored.task.placement.platforms
            return spec
        }
        if case .resolved(let image)? = response(for: desired) {
            spec.task.container.image = image.reference
            if !image.platforms.isEmpty { spec.task.placement.platforms = image.platforms }
        } else if let service, let known = lastPinned(desired, of: service) {
            spec.task.container.image = known.task.container.image
            spec.task.placement.platforms = known.task.placement.platforms
        }
        return spec
    }

    /// Returns the service's newest spec that has a digest for the desired tag.
    ///
    /// A node that pulled an image by digest has no tag for it, so it cannot start the bare tag
    /// without the registry.
    private func lastPinned(_ desired: ServiceSpec, of service: Service) -> ServiceSpec? {
        guard let image = ImageReference(Self.image(of: desired)), image.digest == nil else {
            return nil
        }
        let failure = response(for: desired)?.failedLookup
        if failure?.keepsDigest(sendsLogin: options.sendsRegistryAuth) == false { return nil }
        func isPinned(_ spec: ServiceSpec) -> Bool {
            ImageReference(Self.image(of: spec))?.familiar.hasPrefix(image.familiar + "@") == true
        }
        let current = service.userSpec
        if isPinned(current) { return current }
        guard case .unknown? = response(for: desired), !Self.isSameImage(current, desired) else {
            return nil
        }
        return ReleaseHistory(of: service, in: store, now: now).releases.map(\.spec).last(
            where: isPinned
        )
    }

    /// Whether an unchanged service is updated only to refresh its registry credentials.
    private func sendsCredentials(to service: Service) -> Bool {
        options.sendsRegistryAuth && !request.facts.images.values.contains(.unregistered)
            && !service.isRerunByLogin(in: store, now: now)
    }
}

extension Service {
    /// Whether new registry credentials would repeat a job (JOB-6) or a task that has exited (UPD-3).
    ///
    /// That is right only if its image could not be pulled.
    package func isRerunByLogin(in store: Store, now: Moment) -> Bool {
        guard Workload(of: self, in: store, now: now).exits, spec.mode.replicas != 0 else {
            return false
        }
        let tasks = store.tasks(of: id).filter { $0.jobIteration == jobStatus?.iteration }
        return tasks.contains { $0.state == .complete } || !tasks.contains { $0.state == .rejected }
    }

    /// Whether a failure has paused the update.
    ///
    /// Sending the same spec again resumes it.
    fileprivate var hasPausedUpdate: Bool {
        updateStatus?.state == .paused || updateStatus?.state == .rollbackPaused
    }
}
