import Basics
import ClusterSession
import SwarmModel
import SwarmStore

// How a deployment sends the objects and the services of its files.
extension StackDeployment {
    /// The progress lines of the steps that the engine has accepted.
    package var completedSteps: [String] { steps.accepted.map(\.line) }
    /// The progress lines of the steps that were sent, but got no response.
    package var unansweredSteps: [String] { steps.unanswered.map(\.line) }

    package var skippedSteps: [String] {
        guard let store = start?.store, rollback == nil else { return [] }
        let later = plan.waves.dropFirst(wave).joined().map { DeploymentStep($0, in: store) }
        return (steps.unsent + later).filter(\.sendsRequest).map(\.line)
    }

    mutating func planDeployment(_ snapshot: ClusterSnapshot) {
        let store = snapshot.store
        let pruned = plan.pruned.compactMap { store.service($0) }
        // Like docker, a plain deployment prunes first.
        if !isStaged { steps.add(pruned.map(DeploymentStep.init(removing:))) }
        steps.add(setup.objects.map(DeploymentStep.init))

        let specs = plan.waves.joined().compactMap { $0.spec(in: store) }
        let prunedByCanary = specs.flatMap { $0.canary?.deployment?.pruned ?? [] }
        var draft = StackEntry(by: owner)
        draft.files = plan.files
        draft.message = plan.message
        draft.summary = plan.changes
        draft.networks = setup.networks
        draft.changes = specs.map {
            ServiceChange($0.name, sending: $0.withoutMarker, in: store, now: snapshot.now)
        }
        for name in (pruned.map(\.name) + prunedByCanary).uniqued() {
            draft.changes.append(ServiceChange(name, sending: nil, in: store, now: snapshot.now))
        }
        let log = StackLog(of: stack, in: store, now: snapshot.now)
        record(draft, in: log, snapshot)
        // An update records its service's history itself, but a later wave may never start.
        rememberFailingReleases(in: log, except: isStaged ? [] : Set(specs.map(\.name)))
    }

    /// The next update by another client would erase the last good release of a failing service.
    private mutating func rememberFailingReleases(in log: StackLog, except updated: Set<String>) {
        for service in log.services where !updated.contains(service.name) {
            guard log.histories[service.name]?.previousGood != nil, log.isFailing(service),
                let write = ReleaseBookkeeping(remembering: service, in: log.store, now: log.now)
                    .write
            else { continue }
            housekeeping.append(write)
        }
    }

    mutating func finishObjects(_ store: Store) {
        stage = .startingWave
        guard let finalWaves = setup.finalWaves else { return }
        plan.waves = finalWaves(store)
        lock?.store(plan)
    }

    // MARK: - Sending

    /// Returns the next commands, or `nil` once the snapshot shows all steps.
    mutating func sendSteps(_ snapshot: ClusterSnapshot, since start: ClusterSnapshot)
        -> [ClusterCommand]?
    {
        let store = snapshot.store
        while true {
            let next = steps.nextSteps(atMost: snapshot.concurrentRequests, in: store)
            if next.isEmpty { return steps.isVisible(in: store) ? nil : [] }
            if stopsAtConflict(of: next, in: store, since: start.store) { return [] }
            let (commands, lines) = steps.send(in: store)
            note(lines)
            if commands.isEmpty { continue }
            for spec in commands.compactMap(\.spec) {
                warnOfNewRun(stoppedBy: spec, in: store, since: start.store)
            }
            return send(commands, by: .steps)
        }
    }

    private mutating func stopsAtConflict(
        of steps: [DeploymentStep],
        in store: Store,
        since planned: Store
    ) -> Bool {
        guard let conflict = steps.compactMap({ $0.conflict(in: store, since: planned) }).first
        else { return false }
        end(
            .superseded,
            because: "\(conflict). Review the change with skep plan, and deploy again."
        )
        return true
    }

    private mutating func warnOfNewRun(
        stoppedBy spec: ServiceSpec,
        in store: Store,
        since planned: Store
    ) {
        guard spec.mode.replicas == 0, planned.service(named: spec.name)?.spec.mode.replicas == 0,
            store.service(named: spec.name)?.spec.mode.replicas != 0
        else { return }
        warn("\(spec.name): this deployment stops a run that a scheduler has just started.")
    }

    mutating func receiveStep(
        _ result: Result<CommandOutcome, EngineError>,
        of command: ClusterCommand
    ) -> NextStep {
        switch steps.receive(result, of: command) {
        case .retrying: return .later
        case .accepted:
            for warning in (try? result.get())?.warnings ?? [] { warn(warning) }
            guard !isStaged, let spec = command.spec, spec.marker?.kind == .supervise
            else { break }
            warn(
                "\(spec.name): its last update had not finished, so skep stays to roll back if this one fails."
            )
        case .rejected(let step, let error):
            var message = "failed to \(step.action): Error response from daemon: \(error.message)"
            if let name = step.service, let location = setup.locations[name] {
                message = "\(location): \(message)"
            }
            if failure == nil { fail(message) } else { warn(message) }
        }
        return .now
    }

    // MARK: - Waves

    /// Returns no commands while the wave must wait, and otherwise `nil`.
    mutating func startWave(_ snapshot: ClusterSnapshot, since start: ClusterSnapshot)
        -> [ClusterCommand]?
    {
        let store = snapshot.store
        let pruned = plan.pruned.compactMap { store.service($0) }
        guard var items = plan.waves.dropFirst(wave).first else {
            steps.add(pruned.map(DeploymentStep.init(removing:)))
            stage = .pruning
            return nil
        }
        for (index, item) in items.enumerated() where item.spec == nil && isStaged {
            // A run that fails later is this deployment's result, and is not repeated.
            items[index].spec = start.store.service(named: item.name).flatMap {
                Self.retry(of: $0, start)
            }
        }
        let specs = items.compactMap { $0.spec(in: store) }
        let replaced = pruned.filter { service in
            specs.contains { $0.takesOver(from: service.spec, in: store) }
        }
        let next =
            replaced.map(DeploymentStep.init(removing:))
            + items.map { DeploymentStep($0, in: store) }
        if stopsAtConflict(of: next, in: store, since: start.store) { return nil }

        if var progress = lock?.progress {
            if !specs.isEmpty, !isForecast, waitsForMaintenance(snapshot) { return [] }
            progress.startWave(of: specs, removing: replaced, in: store, now: snapshot.now)
            guard progress.text.utf8.count <= DeploymentRecord.maximumBytes else {
                fail(
                    "the specs of the changed services exceed 1 MB. Deploy without --ordered and --atomic."
                )
                return nil
            }
            lock?.progress = progress
        }
        startedWaves.append(items)
        if plan.waves.count > 1 {
            note([
                "Wave \(wave) of \(plan.waves.count): \(items.map(\.name).joined(separator: ", "))"
            ])
        }
        steps.add(next)
        stage = .sendingWave
        return nil
    }

    private mutating func waitsForMaintenance(_ snapshot: ClusterSnapshot) -> Bool {
        let requester = Requester(claim, accepting: plan.acceptances)
        let refusal = ChangePlan(using: [.tasks(ofStack: stack)], by: requester, in: snapshot)
            .refusals.first
        if let refusal, blocker == nil {
            note([
                "\(refusal.reason) The deployment waits, unless you add --accept \(refusal.override)."
            ])
        }
        blocker = refusal?.claim
        return blocker != nil
    }

    /// Returns the spec that runs a failed migration again, although the file has not changed.
    private static func retry(of service: Service, _ snapshot: ClusterSnapshot) -> ServiceSpec? {
        let diagnosis = ServiceDiagnosis(ofJob: service, in: snapshot.store, now: snapshot.now)
        guard diagnosis.workload.isAwaited, diagnosis.tasks == .notRestarted else { return nil }
        var spec = service.spec
        if !spec.mode.isJob { spec.task.forceUpdate &+= 1 }
        return spec
    }

    mutating func watchWave(_ snapshot: ClusterSnapshot, since start: ClusterSnapshot) {
        let items = (startedWaves.last ?? []).sorted { $0.name < $1.name }
        let changed = changedServices(since: start.store)
        let watches = items.compactMap { item -> ServiceWatch? in
            guard let service = snapshot.store.service(named: item.name) else { return nil }
            var watch = ServiceWatch(
                service,
                after: item.spec == nil ? .presence : .change,
                now: snapshot.now,
                describedBy: text
            )
            if !changed.isEmpty, !changed.contains(item.name) {
                watch.role = wave < plan.waves.count ? .dependency : .unchanged
            }
            return watch.expecting(
                item.spec ?? start.store.service(named: item.name)?.spec,
                of: service
            )
        }
        wait(for: watches)
    }

    /// Returns no names if the deployment only repeats or resumes an earlier one, whose result it reports.
    private func changedServices(since store: Store) -> Set<String> {
        guard DeploymentRecord(of: stack, in: store) == nil else { return [] }
        let specs = (startedWaves + plan.waves).joined().compactMap(\.spec).filter { spec in
            guard let stored = store.service(named: spec.name) else { return true }
            // An update can also carry nothing but registry credentials.
            return !stored.spec.isSameSpec(as: spec) || stored.spec.mode.isJob
                || stored.updateStatus?.state.isPaused == true
        }
        return Set(specs.map(\.name))
    }
}

extension DeploymentRecord.Progress {
    /// Adds what an undo needs to revert the next wave.
    fileprivate mutating func startWave(
        of specs: [ServiceSpec],
        removing replaced: [Service],
        in store: Store,
        now: Moment
    ) {
        wave += 1
        if !replaced.isEmpty { removed = (removed ?? []) + replaced.map(\.userSpec) }
        for spec in specs {
            let workload = Workload(of: spec, in: store, now: now)
            // Replacing a running task can show that the service is a server, which needs a baseline.
            let running =
                store.service(named: spec.name).map { store.counts(of: $0.id).running } ?? 0
            let mayBeServer = workload.isGuess && running > 0
            if workload.isAwaited, spec.mode.replicas != 0, !mayBeServer {
                if !jobs.contains(spec.name) { jobs.append(spec.name) }
            } else if let index = baselines.firstIndex(where: { $0.name == spec.name }) {
                baselines[index].prepare(toSend: spec, in: store)
            } else {
                baselines.append(ServiceBaseline(before: spec, in: store, now: now))
            }
        }
    }
}

extension ServiceSpec {
    package var publishedPorts: [String] {
        (endpoint?.ports ?? []).filter { $0.publishedPort != 0 }.map {
            "port \($0.publishedPort)/\($0.transport.rawValue)"
        }
    }

    /// Whether the service gains a port or a local volume that it cannot share with another one.
    fileprivate func takesOver(from other: ServiceSpec, in store: Store) -> Bool {
        func resources(_ spec: ServiceSpec) -> Set<String> {
            Set(spec.publishedPorts + DataUse.exclusiveVolumes(of: spec))
        }
        let owned = store.service(named: name).map { resources($0.spec) } ?? []
        return !resources(withoutMarker).subtracting(owned).isDisjoint(with: resources(other))
    }
}
