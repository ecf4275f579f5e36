package import Basics
package import ClusterSession
import Localization
package import SwarmModel
package import SwarmStore

/// Deploys a stack's services in waves, and can undo all of them if one fails.
///
/// Before each wave, it stores the specs to return to in a ``DeploymentRecord``. Running the same
/// deployment again resumes it, because unchanged services are only waited for.
package struct StagedDeployment: RolloutFollowing {
    private enum Stage {
        case starting
        case sending(WaveSender)
        case waiting, pruning
        /// The record is being removed or released.
        case ending(RolloutWatch.Outcome, keepsRecord: Bool)
    }

    /// The rollback of a failed atomic deployment, which takes all further steps.
    package private(set) var rollback: StackRollback?
    /// Whether the front end performs ``OperationEffect/checkImages(_:)`` before a rollback.
    package var checksImages = false
    /// Whether the latest commands carry specs from the stack file.
    package private(set) var sendsStackSpecs = false
    /// The watch of the current wave.
    package var watch = RolloutWatch([])
    package var events: [RolloutEvent] = []
    private let plan: DeploymentPlan
    private let isForced: Bool
    private let text: (any RolloutDescribing)?
    private var lock: DeploymentLock
    private var stage = Stage.starting
    private var result: RolloutWatch.Outcome?
    private var stopReason: String?
    /// The watches of the waves that have ended.
    private var ended: [ServiceWatch] = []
    /// The events that the next ``look(at:)`` returns.
    private var notes: [RolloutEvent] = []
    /// The spec that each service must have when its wave begins to wait.
    private var requested: [String: ServiceSpec] = [:]
    /// The cluster when this process began or resumed the deployment.
    private var start: ClusterSnapshot?
    private var isWatchSending = false
    /// The maintenance that the next wave waits for.
    private var blocker: Claim?

    /// - Parameters:
    ///   - stack: The stack's name.
    ///   - plan: The services and the options.
    ///   - isForced: Whether to take over from another deployment that is still running.
    ///   - owner: This process.
    ///   - text: Describes why a service does not converge.
    package init(
        of stack: String,
        _ plan: DeploymentPlan,
        isForced: Bool = false,
        owner: OperationOwner,
        describedBy text: (any RolloutDescribing)?
    ) {
        self.plan = plan
        self.isForced = isForced
        self.text = text
        lock = DeploymentLock(of: stack, plan, owner: owner)
    }

    package var stack: String { lock.stack }
    package var progress: DeploymentRecord.Progress { lock.progress }
    package var outcome: RolloutWatch.Outcome? { rollback?.isOver == true ? .failed : result }
    package var effects: [OperationEffect] { rollback?.effects ?? watch.effects }
    private var waves: [[DeploymentPlan.Item]] { plan.waves }

    /// Why the deployment stopped, or `nil` if it has not.
    package var failure: String? {
        guard let stopReason, let second = rollback?.failure else { return stopReason }
        return "\(stopReason); \(second)"
    }

    package var claim: Claim.Kind? { .deployment }
    package var isOver: Bool { outcome != nil }

    package var isAboutToSucceed: Bool {
        if case .starting = stage { progress.wave == waves.count } else { false }
    }

    package var services: [ServiceWatch] {
        if case .waiting = stage { ended + watch.services } else { ended }
    }

    package var status: String {
        if let blocker, rollback == nil { return "waiting for \(blocker.description)" }
        let wave = "wave \(progress.wave) of \(progress.waves)"
        if case .waiting = stage { return "\(wave): \(watch.status)" }
        return rollback?.status ?? wave
    }

    /// What the finished deployment has changed, for the stack's history.
    package func deltas(in store: Store) -> [ServiceDelta] {
        guard let before = start?.store else { return [] }
        let others = progress.jobs + plan.pruned.compactMap { before.service($0)?.name }
        return progress.baselines.compactMap { $0.delta(in: store) }
            + others.compactMap {
                ServiceDelta(
                    before: before.service(named: $0)?.userSpec,
                    after: store.service(named: $0)?.userSpec
                )
            }
    }

    // MARK: - Steps

    package mutating func step(_ snapshot: ClusterSnapshot) -> [ClusterCommand] {
        let store = snapshot.store
        guard outcome == nil else { return [] }
        (sendsStackSpecs, isWatchSending) = (false, false)
        if let commands = rollback?.step(snapshot) { return commands }
        let start = start ?? snapshot
        self.start = start
        if let commands = recordCommands(snapshot) { return commands }
        switch stage {
        case .starting: startWave(snapshot, since: start)
        case .sending(var sender):
            if stopsForLaterRelease(of: sender.unsent, in: store, since: start.store) { break }
            let commands = sender.next(in: store)
            stage = .sending(sender)
            guard let commands else {
                wait(for: waves[progress.wave - 1].map(\.name), changed: sender.names, snapshot)
                stage = .waiting
                break
            }
            sendsStackSpecs = true
            return commands
        case .waiting:
            isWatchSending = true
            return watch.step(snapshot)
        case .pruning:
            let left = plan.pruned.compactMap { store.service($0) }
            if stopsForLaterRelease(of: left.map(\.name), in: store, since: start.store) { break }
            if left.isEmpty { stage = .ending(.done, keepsRecord: false) }
            notes += left.map { .note("Removing service \($0.name)") }
            return left.map { .removeService($0.id) }
        case .ending: break
        }
        return []
    }

    /// Returns the commands that take, update or release the record, or `nil` if it is current.
    private mutating func recordCommands(_ snapshot: ClusterSnapshot) -> [ClusterCommand]? {
        let store = snapshot.store
        if case .ending(let outcome, let keepsRecord) = stage {
            if let command = lock.release(keepsRecord: keepsRecord, in: store) { return [command] }
            result = outcome
            return []
        }
        if lock.isLost(in: store) {
            end(.superseded, because: DeploymentLock.lossMessage)
            return []
        }
        if let record = lock.foreignRecord(in: store) {
            if !isForced,
                let refusal = ChangePlan(using: [.stack(stack)], in: snapshot).refusals.first
            {
                end(.failed, because: refusal.message)
                return []
            }
            let earlier = UnfinishedDeployment(record, in: store, now: snapshot.now)
            lock.progress.jobs = earlier?.record.progress.jobs ?? []
            lock.progress.baselines = earlier?.baselines(for: plan) ?? []
        }
        return lock.renewal(in: snapshot).map { [$0] }
    }

    /// Ends the deployment if it would overwrite a release or a removal by another client.
    private mutating func stopsForLaterRelease(
        of names: [String],
        in store: Store,
        since start: Store
    ) -> Bool {
        let changed = names.first { name in
            let found = start.service(named: name)
            guard let service = store.service(named: name) else { return found != nil }
            let expected = [found?.userSpec, requested[name]?.withoutMarker].compactMap(\.self)
            return !service.isRolledBackBySwarm
                && !expected.contains(where: service.userSpec.hasRelease)
        }
        guard let changed else { return false }
        end(.superseded, because: "another client has changed \(changed) during the deployment")
        return true
    }

    private mutating func startWave(_ snapshot: ClusterSnapshot, since start: ClusterSnapshot) {
        guard progress.wave < waves.count else { return stage = .pruning }
        let store = snapshot.store
        var wave = waves[progress.wave]
        for (index, item) in wave.enumerated() {
            let found = start.store.service(named: item.name)
            // A run that fails later is this deployment's result, and is not repeated.
            wave[index].spec = item.spec ?? found.flatMap { Self.retry(of: $0, start) }
            requested[item.name] = wave[index].spec ?? found?.spec
        }
        let specs = wave.compactMap { $0.spec(in: store) }
        if stopsForLaterRelease(of: specs.map(\.name), in: store, since: start.store) { return }
        if !specs.isEmpty, waitsForMaintenance(snapshot) { return }
        let next = progress(startingWaveOf: specs, snapshot)
        guard next.text.utf8.count <= DeploymentRecord.maximumBytes else {
            return fail(
                "the specs of the changed services exceed 1 MB. Deploy without --ordered and --atomic."
            )
        }
        lock.progress = next
        if waves.count > 1 {
            notes.append(
                .note(
                    "Wave \(progress.wave) of \(waves.count): \(wave.map(\.name).joined(separator: ", "))"
                )
            )
        }
        notes += specs.map {
            .note(
                "\(store.service(named: $0.name) == nil ? "Creating" : "Updating") service \($0.name)"
            )
        }
        stage = .sending(WaveSender(wave))
    }

    private mutating func waitsForMaintenance(_ snapshot: ClusterSnapshot) -> Bool {
        let requester = Requester(claim, accepting: plan.accepted.compactMap { RiskAcceptance($0) })
        let refusal = ChangePlan(using: [.tasks(ofStack: stack)], by: requester, in: snapshot)
            .refusals.first
        if let refusal, blocker == nil {
            notes.append(
                .note(
                    "\(refusal.reason) The deployment waits, unless you add --accept \(refusal.override)."
                )
            )
        }
        blocker = refusal?.claim
        return blocker != nil
    }

    private func progress(startingWaveOf specs: [ServiceSpec], _ snapshot: ClusterSnapshot)
        -> DeploymentRecord.Progress
    {
        let store = snapshot.store
        var progress = progress
        progress.wave += 1
        for spec in specs {
            let workload = Workload(of: spec, in: store, now: snapshot.now)
            // Replacing a running task can show that the service is a server, which needs a baseline.
            let running = store.service(named: spec.name).map { store.counts(of: $0.id).running }
            let mayBeServer = workload.isGuess && running ?? 0 > 0
            if workload.isAwaited, spec.mode.replicas != 0, !mayBeServer {
                if !progress.jobs.contains(spec.name) { progress.jobs.append(spec.name) }
            } else if let index = progress.baselines.firstIndex(where: { $0.name == spec.name }) {
                progress.baselines[index].prepare(toSend: spec, in: store)
            } else {
                progress.baselines.append(.init(before: spec, in: store, now: snapshot.now))
            }
        }
        return progress
    }

    /// Returns the spec that runs a failed migration again, although the file has not changed.
    private static func retry(of service: Service, _ snapshot: ClusterSnapshot) -> ServiceSpec? {
        let diagnosis = ServiceDiagnosis(ofJob: service, in: snapshot.store, now: snapshot.now)
        guard diagnosis.workload.isAwaited, diagnosis.tasks == .notRestarted else { return nil }
        var spec = service.spec
        if !spec.mode.isJob { spec.task.forceUpdate &+= 1 }
        return spec
    }

    private mutating func wait(for names: [String], changed: [String], _ snapshot: ClusterSnapshot)
    {
        let services = names.compactMap { snapshot.store.service(named: $0) }
        watch = RolloutWatch(
            services.map {
                ServiceWatch(
                    $0,
                    after: changed.contains($0.name) ? .change : .presence,
                    now: snapshot.now,
                    describedBy: text
                )
                .expecting(requested[$0.name], of: $0)
            }
        )
        if plan.allowsNoEligibleNode { watch.allowNoEligibleNode() }
    }

    // MARK: - Results

    package mutating func receive(_ result: Result<CommandOutcome, EngineError>) {
        rollback?.receive(result)
        guard rollback == nil, case .failure(let error) = result else { return }
        if case .sending(var sender) = stage {
            sender.noteFailure()
            stage = .sending(sender)
        }
        guard isWatchSending ? error.isPermanent : error.endsDeployment else { return }
        if case .ending(let outcome, _) = stage {
            self.result = outcome
        } else {
            fail(error.message)
        }
    }

    package mutating func finish(
        _ effect: OperationEffect,
        _ result: OperationEffect.Result,
        now: Moment
    ) {
        rollback?.finish(effect, result, now: now)
        watch.finish(effect, result, now: now)
    }

    package mutating func look(at snapshot: ClusterSnapshot) -> [RolloutEvent] {
        defer { notes = [] }
        guard case .waiting = stage else { return notes + (rollback?.look(at: snapshot) ?? []) }
        notes += watch.look(at: snapshot)
        if watch.outcome == .done {
            (ended, stage) = (services, .starting)
        } else if let reason = watch.failureReason(in: snapshot.store) {
            // Do not undo the change of another client.
            if watch.outcome == .superseded {
                end(.superseded, because: reason)
            } else {
                fail(reason)
            }
        }
        return notes
    }

    /// An interruption only unlocks the stack, so that the user can resume or undo the deployment.
    package mutating func stop(_ reason: StopReason) {
        guard reason == .interrupted else { return fail(reason.description) }
        rollback?.stop(reason)
        end(.failed, because: nil)
    }

    /// Stops the deployment, and undoes it if it is atomic.
    package mutating func fail(_ reason: String) {
        switch stage {
        case .ending: return
        // All waves have succeeded by then.
        case .pruning: return end(.failed, because: reason)
        case .starting, .sending, .waiting: end(.failed, because: reason)
        }
        guard plan.isAtomic, lock.isHeld else { return }
        var undo = StackRollback(holding: lock, describedBy: text)
        undo.allowsNoEligibleNode = plan.allowsNoEligibleNode
        undo.checksImages = checksImages
        rollback = undo
        notes.append(.note("Rolling back stack \(stack): \(reason)"))
    }

    private mutating func end(_ outcome: RolloutWatch.Outcome, because reason: String?) {
        if case .ending = stage { return }
        ended = services
        stopReason = reason
        stage = .ending(outcome, keepsRecord: true)
    }
}
