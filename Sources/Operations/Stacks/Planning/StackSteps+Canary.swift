import Basics
import ClusterSession
import Compose
import Localization
import Operations
import SwarmModel
import SwarmStore

// How a deployment starts its canaries, and which of its changes wait for them.
extension StackSteps {
    /// An update of a service that is not a job.
    private struct Update {
        let index: Int
        let spec: ServiceSpec
        let stored: Service
        /// The plan that the flags or the service's labels declare.
        let plan: CanaryPlan?
        let replacesTasks: Bool

        var startsCanary: Bool { plan != nil && (replacesTasks || stored.spec.canary != nil) }
        /// Whether the update replaces the release of a running canary.
        var isFix: Bool { replacesTasks && stored.spec.canary != nil }
        var role: CanaryState.Role? { spec.canaryRole(replacing: stored) }

        /// Whether the service can follow another service's canary without disturbing its own work.
        var canJoin: Bool {
            stored.spec.marker == nil && stored.updateStatus?.state.isActive != true
                && !UpdatePause.isPaused(stored)
                && ((spec.task.restart?.condition ?? .any) == .any || !replacesTasks)
        }
    }

    /// Makes the changes of each wave that has a canary succeed or fail together.
    ///
    /// The canaries come last, so that no skep sees them before the jobs that they wait for.
    func startingCanaries(_ steps: [Step]) -> [Step] {
        var steps = steps
        for wave in (try? request.waves()) ?? [] { startCanaries(in: Set(wave), &steps) }
        releaseWaitingSettings(&steps)
        return steps.filter { $0.command?.spec?.canary == nil }
            + steps.filter { $0.command?.spec?.canary != nil }
    }

    private func startCanaries(in wave: Set<String>, _ steps: inout [Step]) {
        let indices = steps.indices.filter { wave.contains(steps[$0].item.name) }
        let updates = indices.compactMap { update(steps[$0], at: $0) }
        let starts = updates.filter(\.startsCanary)
        // The services that stay in a running canary succeed or fail together with its fix.
        let restarted = Set(starts.map(\.index))
        let held = indices.filter { !restarted.contains($0) }.compactMap {
            resultingSpec(of: steps[$0])
        }
        .filter { $0.canary != nil }
        let running = held.compactMap(\.canary).first {
            $0.role != .settings && $0.plan != .immediate
        }
        let declared = (starts.first { $0.role == nil } ?? starts.first)?.plan
        guard let lead = declared ?? (updates.contains(where: \.isFix) ? running?.plan : nil) else {
            return
        }
        let members = updates.filter { $0.startsCanary || $0.isFix || $0.canJoin }.map {
            update -> (update: Update, plan: CanaryPlan) in
            if update.plan == nil, update.replacesTasks { return (update, .immediate) }
            return (update, update.role == nil ? update.plan ?? lead : lead)
        }
        let groups = Dictionary(grouping: members, by: \.plan).mapValues {
            $0.map(\.update.spec.name)
        }
        var deployment = sharedParts(of: indices.map { steps[$0] })
        if groups.count > 1 || !held.isEmpty {
            deployment.services = members.map(\.update.spec.name) + held.map(\.name)
        }
        for (update, plan) in members {
            steps[update.index].command = update.stored.updating(
                to: update.spec.startingCanary(
                    plan,
                    with: groups[plan] ?? [],
                    partOf: deployment == CanaryDeployment() ? nil : deployment,
                    replacing: update.stored,
                    by: request.rollout.owner,
                    in: store,
                    now: now
                )
            )
        }
        var holders: [String: String] = [:]
        for service in deployment.pruned.compactMap({ store.service(named: $0) }) {
            for resource in service.spec.publishedPorts + service.spec.writableVolumes {
                holders[resource] = service.name
            }
        }
        for spec in members.compactMap({ steps[$0.update.index].command?.spec }) {
            for port in spec.publishedPorts { holders[port] = spec.name }
        }
        for index in indices {
            guard let reason = canaryRejection(of: steps[index], holders: holders) else { continue }
            steps[index].command = nil
            steps[index].item.change = .refused(.invalid(reason))
        }
    }

    private func update(_ step: Step, at index: Int) -> Update? {
        guard !step.item.isJob, case .change(_, let effect) = step.item.change,
            case .updateService(let id, _, let marked) = step.command,
            let stored = store.service(id), !Workload(of: marked, in: store, now: now).exits
        else { return nil }
        let spec = marked.withoutMarker
        return Update(
            index: index,
            spec: spec,
            stored: stored,
            plan: try? request.canaryPlan(for: spec),
            replacesTasks: effect == .replaced && !spec.isSameRelease(as: stored.userSpec)
        )
    }

    private func sharedParts(of steps: [Step]) -> CanaryDeployment {
        var deployment = CanaryDeployment()
        let jobs = steps.filter { $0.item.isJob && ($0.command != nil || isUnfinishedJob($0)) }
        deployment.jobs = jobs.map(\.item.name)
        // A canary that replaces another one still has to remove the services that the first one added.
        let earlier = steps.flatMap {
            store.service(named: $0.item.name)?.spec.canary?.deployment?.created ?? []
        }
        let created = steps.filter { $0.item.change == .add && !$0.item.isJob }.map(\.item.name)
        deployment.created = (earlier + created).uniqued()
        if options.prune, !request.rollout.isStaged { deployment.pruned = prunable.map(\.name) }
        return deployment
    }

    /// Whether the job is unchanged, and an earlier deployment has left it running or failed.
    private func isUnfinishedJob(_ step: Step) -> Bool {
        guard step.item.isJob, step.command == nil, let job = store.service(named: step.item.name)
        else { return false }
        return [.jobRunning, .jobFailing, .restarting, .notRestarted].contains(state(ofJob: job))
    }

    private func state(ofJob job: Service) -> ServiceDiagnosis.ReplicaState {
        ServiceDiagnosis(ofJob: job, in: store, now: now).tasks
    }

    /// Returns why a step cannot be part of a deployment that has a canary.
    ///
    /// `holders` has the services that keep a port or a volume until the last step.
    private func canaryRejection(of step: Step, holders: [String: String]) -> String? {
        let name = step.item.name
        if !request.rollout.isStaged, step.item.isJob, step.item.change == .unchanged,
            store.service(named: name).map(state) == .notRestarted
        {
            return "cannot start a canary, because the last run of job \(name) failed. "
                + "Add --ordered to run the job again, or --steps 100% to deploy without a canary."
        }
        guard let spec = step.command?.spec?.withoutMarker else { return nil }
        let current = store.service(named: name)?.spec
        let owned = (current?.publishedPorts ?? []) + (current?.writableVolumes ?? [])
        for resource in spec.publishedPorts + spec.writableVolumes where !owned.contains(resource) {
            guard let holder = holders[resource], holder != name else { continue }
            return
                "\(name) needs \(resource), which \(holder) keeps until the last step of the canary. "
                + "Change or remove \(holder) first, or add --steps 100% to deploy without a canary."
        }
        return nil
    }

    /// Applies the settings that were waiting for a canary, if the deployment ends that canary.
    private func releaseWaitingSettings(_ steps: inout [Step]) {
        guard
            !steps.contains(where: {
                resultingSpec(of: $0)?.canary.map { $0.role != .settings } ?? false
            })
        else { return }
        for (index, step) in steps.enumerated() {
            guard let spec = resultingSpec(of: step), spec.canary != nil,
                let stored = store.service(named: spec.name),
                step.command != nil || step.item.change == .unchanged
            else { continue }
            let desired = spec.withoutMarker
            steps[index].item.change = .change(
                SpecDifference.between(stored.spec.withoutDeferredChanges, desired),
                .none
            )
            steps[index].command = stored.updating(to: desired)
            steps[index].note = nil
        }
    }

    private func resultingSpec(of step: Step) -> ServiceSpec? {
        step.command?.spec ?? store.service(named: step.item.name)?.spec
    }

    /// Whether `--prune` applies now, instead of after a canary, because an abort cannot undo it.
    var prunesAtOnce: Bool { prunes(before: services(resolver: nil)) }

    func prunes(before steps: @autoclosure () -> [Step]) -> Bool {
        guard options.prune, !request.rollout.isStaged, !prunable.isEmpty
        else { return options.prune }
        return !hasCanary(after: steps())
    }

    private func hasCanary(after steps: [Step]) -> Bool {
        steps.contains { resultingSpec(of: $0)?.canary != nil }
    }

    // MARK: - Notes

    func canaryNotes(for spec: ServiceSpec) -> [StackNote] {
        guard let canary = spec.canary, canary.plan != .immediate else { return [] }
        guard canary.hasNewTasks(at: 0) else {
            return [
                .lastStep(
                    service: spec.name,
                    isGlobal: canary.role == .late && spec.mode.isSameKind(as: .global)
                )
            ]
        }
        var notes = [StackNote.canary(service: spec.name, steps: canary.plan.stepsText)]
        guard let total = spec.mode.replicas.map({ Int(clamping: $0) }) else { return notes }
        if let count = canary.plan.oversizedStep(for: total) {
            notes.append(
                .risk(
                    Risk(
                        .update,
                        "\(spec.name): the step \(count) is a number of replicas, and updates all \(total) of them. For a percentage, write \(count)%."
                    )
                )
            )
        }
        let deferred = SpecDifference.between(spec.withoutDeferredChanges, spec.withoutMarker).map(
            \.field
        )
        if !deferred.isEmpty {
            notes.append(
                .risk(
                    Risk(
                        .update,
                        "\(spec.name): these changes wait for the last step of the canary: \(Amount.list(deferred))"
                    )
                )
            )
        }
        return notes
    }

    func canaryWarnings(for steps: [Step]) -> [StackNote] {
        var warnings: [LocalizedText] = []
        let started = steps.compactMap { $0.command?.spec?.canary }
        if started.contains(where: { $0.role == .late }),
            !started.contains(where: { $0.hasNewTasks(at: 0) })
        {
            warnings.append(
                "No task gets the new release before the last step, so the earlier steps and their gates do not test it."
            )
        }
        if options.prune, !request.rollout.isStaged, hasCanary(after: steps) {
            warnings += prunable.map {
                "\($0.name) is not removed before the last step of the canary."
            }
        }
        return warnings.map { .risk(Risk(.update, $0)) }
    }
}

extension ServiceSpec {
    fileprivate var writableVolumes: [String] {
        dataMounts().protected.filter(\.isWritable).names(of: .named, .remote).map {
            "volume \($0)"
        }
    }
}
