import Basics
package import ClusterSession
import Localization
package import SwarmModel
import SwarmStore

/// Deploys a stack's services in waves, and can undo all of them if one fails.
///
/// Before each wave, it stores the specs to return to in a ``DeploymentRecord``. Running the same
/// deployment again resumes it, because unchanged services are only waited for.
package struct StagedDeployment: RolloutFollowing {
    private enum Stage {
        case starting
        case sending(WaveSender)
        case waiting, pruning
        case undoing(restored: Set<String>)
        case waitingForUndo
        /// The record is being removed or released.
        case ending(RolloutWatch.Outcome, keepsRecord: Bool)
    }

    package let stack: String
    package private(set) var progress: DeploymentRecord.Progress
    package private(set) var outcome: RolloutWatch.Outcome?
    /// Why the deployment stopped, or `nil` if it has not.
    package private(set) var failure: String?
    /// Whether all services are back at their last good specs.
    package private(set) var isUndone = false
    /// The services that the undo left alone because of a later release.
    package private(set) var keptServices: [String] = []
    /// Whether the latest commands carry specs from the stack file.
    package private(set) var sendsStackSpecs = false
    /// The watch of the current wave or of the undo.
    package var watch = RolloutWatch([])
    package var events: [RolloutEvent] = []

    private let plan: DeploymentPlan
    private let planText: String?
    private let isForced: Bool
    private let owner: OperationOwner
    private let text: (any RolloutDescribing)?
    private var stage = Stage.starting
    /// The watches of the waves that have ended.
    private var ended: [ServiceWatch] = []
    /// The events that the next ``look(at:)`` returns.
    private var notes: [RolloutEvent] = []
    private var progressText: String
    /// The spec that each service must have when its wave begins to wait.
    private var requested: [String: ServiceSpec] = [:]
    /// The specs that rerun the migrations that had failed before this deployment began.
    private var retries: [String: ServiceSpec]?
    private var hasLock = false
    private var isWatchSending = false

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
        self.stack = stack
        self.plan = plan
        self.isForced = isForced
        self.owner = owner
        self.text = text
        planText = plan.waves.isEmpty ? nil : try? OrderedJSON.compact(plan)
        progress = .init(author: owner.author, startedAt: owner.startedAt)
        progress.waves = plan.waves.count
        progressText = progress.text
    }

    /// Undoes the recorded deployment of a stack, even if another skep is still running it.
    package init(
        undoing stack: String,
        allowsNoEligibleNode: Bool = false,
        owner: OperationOwner,
        describedBy text: (any RolloutDescribing)?
    ) {
        var plan = DeploymentPlan(waves: [])
        plan.allowsNoEligibleNode = allowsNoEligibleNode
        self.init(of: stack, plan, isForced: true, owner: owner, describedBy: text)
        beginUndo()
    }

    private var waves: [[DeploymentPlan.Item]] { plan.waves }

    package var claim: Claim.Kind? { .deployment }
    package var isOver: Bool { outcome != nil }

    package var isAboutToSucceed: Bool {
        if case .starting = stage { progress.wave == waves.count } else { false }
    }

    package var services: [ServiceWatch] {
        if case .waiting = stage {
            ended + watch.services
        } else {
            waves.isEmpty ? watch.services : ended
        }
    }

    package var status: String {
        switch stage {
        case .waiting: "wave \(progress.wave) of \(progress.waves): \(watch.status)"
        case .undoing, .waitingForUndo: "rolling back: \(watch.status)"
        default: "wave \(progress.wave) of \(progress.waves)"
        }
    }

    // MARK: - Steps

    package mutating func step(_ snapshot: ClusterSnapshot) -> [ClusterCommand] {
        let store = snapshot.store
        guard outcome == nil else { return [] }
        (sendsStackSpecs, isWatchSending) = (false, false)
        if retries == nil { recordUnchangedServices(snapshot) }
        if let commands = recordCommands(snapshot) { return commands }
        switch stage {
        case .starting: startWave(snapshot)
        case .sending(var sender):
            let commands = sender.next(in: store)
            stage = .sending(sender)
            guard let commands else {
                for spec in sender.specs { requested[spec.name] = spec }
                wait(
                    for: waves[progress.wave - 1].map(\.name),
                    changed: sender.specs.map(\.name),
                    snapshot
                )
                stage = .waiting
                break
            }
            sendsStackSpecs = true
            return commands
        case .waiting, .waitingForUndo:
            isWatchSending = true
            return watch.step(snapshot)
        case .pruning:
            let left = plan.pruned.compactMap { store.service($0) }
            if left.isEmpty { stage = .ending(.done, keepsRecord: false) }
            notes += left.map { .note("Removing service \($0.name)") }
            return left.map { .removeService($0.id) }
        case .undoing(let restored): return undo(besides: restored, snapshot)
        case .ending: break
        }
        return []
    }

    /// Returns the commands that take, update or release the record, or `nil` if it is current.
    private mutating func recordCommands(_ snapshot: ClusterSnapshot) -> [ClusterCommand]? {
        let record = DeploymentRecord(of: stack, in: snapshot.store)
        let isOwn = record?.lease.owner == owner.id
        if case .ending(let result, let keepsRecord) = stage {
            guard let record, isOwn else {
                outcome = result
                return []
            }
            return [
                keepsRecord ? write(record.text, owner: "", in: snapshot.store) : record.removal
            ]
        }
        if !isOwn, hasLock {
            failure = "another client has taken over, aborted or removed the deployment"
            end(.superseded, keepsRecord: true)
            return []
        }
        if !isOwn, let record {
            if !isForced, let refusal = Admission(snapshot).refusal(ofDeploying: stack) {
                failure = refusal.message
                end(.failed, keepsRecord: true)
                return []
            }
            takeOver(record, snapshot)
        }
        hasLock = isOwn
        if let record, isOwn, record.text == progressText,
            !record.lease.needsRenewal(at: snapshot.now)
        {
            return nil
        }
        return [write(progressText, owner: owner.id, in: snapshot.store)]
    }

    private mutating func takeOver(_ record: DeploymentRecord, _ snapshot: ClusterSnapshot) {
        let earlier = UnfinishedDeployment(record, in: snapshot.store, now: snapshot.now)
        let isUndo = progress.isUndoing == true
        let baselines = (isUndo ? earlier?.baselines : earlier?.baselines(for: plan)) ?? []
        progress.jobs = earlier?.record.progress.jobs ?? []
        progress.baselines = baselines.map { baseline in
            var baseline = baseline
            if let service = snapshot.store.service(named: baseline.name) {
                baseline.add(service.userSpec)
            }
            return baseline
        }
        progressText = progress.text
        if isUndo {
            let undone = Set(baselines.map(\.name))
            keptServices = record.progress.baselines.map(\.name).filter { !undone.contains($0) }
        }
    }

    private func write(_ text: String, owner: String, in store: Store) -> ClusterCommand {
        DeploymentRecord.write(text, plan: planText, owner: owner, of: stack, in: store)
    }

    private mutating func startWave(_ snapshot: ClusterSnapshot) {
        guard progress.wave < waves.count else { return stage = .pruning }
        let (store, wave, before) = (snapshot.store, waves[progress.wave], progress)
        let specs = wave.compactMap { item in
            item.spec ?? retries?[item.name]
        }
        progress.wave += 1
        for spec in specs {
            let workload = Workload(of: spec, in: store, now: snapshot.now)
            // Replacing a running task can show that the service is a server, which needs a baseline.
            let running = store.service(named: spec.name).map { store.counts(of: $0.id).running }
            let mayBeServer = workload.isGuess && running ?? 0 > 0
            if workload.isAwaited, spec.mode.replicas != 0, !mayBeServer {
                if !progress.jobs.contains(spec.name) { progress.jobs.append(spec.name) }
            } else if let index = progress.baselines.firstIndex(where: { $0.name == spec.name }) {
                progress.baselines[index].add(spec)
            } else {
                progress.baselines.append(.init(before: spec, in: store, now: snapshot.now))
            }
        }
        guard progress.text.utf8.count <= DeploymentRecord.maximumBytes else {
            progress = before
            return fail(
                "the specs of the changed services exceed 1 MB. Deploy without --ordered and --atomic."
            )
        }
        progressText = progress.text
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
        stage = .sending(WaveSender(specs))
    }

    /// A run that fails later is this deployment's result, and is not repeated.
    private mutating func recordUnchangedServices(_ snapshot: ClusterSnapshot) {
        retries = [:]
        for item in waves.joined() where item.spec == nil {
            guard let service = snapshot.store.service(named: item.name) else { continue }
            requested[item.name] = service.spec
            retries?[item.name] = Self.retry(of: service, snapshot)
        }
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

    private mutating func undo(besides restored: Set<String>, _ snapshot: ClusterSnapshot)
        -> [ClusterCommand]
    {
        let store = snapshot.store
        keepJobs(in: snapshot)
        for baseline in progress.baselines {
            guard let obstacle = baseline.obstacle(in: store) else { continue }
            // A port can be free again once the other services are restored.
            if case .portInUse = obstacle { continue }
            fail("\(baseline.name): \(obstacle.text.english)")
            return []
        }
        let steps = progress.baselines.compactMap { baseline in
            let resumption = restored.contains(baseline.name) ? nil : baseline.resumption(in: store)
            return (baseline.undo(in: store) ?? resumption).map { (baseline, $0) }
        }
        guard steps.isEmpty else {
            for (baseline, _) in steps where !restored.contains(baseline.name) {
                notes.append(
                    .note(
                        "\(baseline.spec == nil ? "Removing" : "Restoring") service \(baseline.name)"
                    )
                )
            }
            stage = .undoing(restored: restored.union(steps.map(\.0.name)))
            return steps.map(\.1)
        }
        let superseded = progress.baselines.filter { $0.isSuperseded(in: store) }.map(\.name)
        keptServices += superseded
        wait(
            for: progress.baselines.map(\.name).filter { !superseded.contains($0) },
            changed: Array(restored),
            snapshot
        )
        stage = .waitingForUndo
        return []
    }

    /// Changes the baselines so that the undo starts and stops no run.
    ///
    /// A service can turn out to be a one-shot service only after its baseline was recorded.
    private mutating func keepJobs(in snapshot: ClusterSnapshot) {
        var kept: [String] = []
        progress.baselines = progress.baselines.compactMap { baseline in
            guard let spec = baseline.spec else { return baseline }
            let service = snapshot.store.service(named: baseline.name)
            var baseline = baseline
            baseline.spec = spec.withoutRerun(
                replacing: service,
                in: snapshot.store,
                now: snapshot.now
            )
            if baseline.spec == nil { kept.append(baseline.name) }
            return baseline.spec == nil ? nil : baseline
        }
        progress.jobs = (progress.jobs + kept).uniqued()
    }

    // MARK: - Results

    package mutating func receive(_ result: Result<CommandOutcome, EngineError>) {
        guard case .failure(let error) = result else { return }
        if isWatchSending, !error.isPermanent { return }
        if case .sending(var sender) = stage {
            sender.noteFailure()
            stage = .sending(sender)
        }
        // A conflict or a missing object can result from an earlier attempt whose response was lost.
        guard !error.isTransient, error != .outOfSequence, ![404, 409].contains(error.status) else {
            return
        }
        if case .ending(let result, _) = stage { outcome = result } else { fail(error.message) }
    }

    package mutating func look(at snapshot: ClusterSnapshot) -> [RolloutEvent] {
        defer { notes = [] }
        switch stage {
        case .waiting, .waitingForUndo: notes += watch.look(at: snapshot)
        default: return notes
        }
        let stopped = watch.services.first { $0.state.isOver && $0.state != .done }
        switch watch.outcome {
        case .done?:
            if case .waiting = stage {
                (ended, stage) = (services, .starting)
            } else {
                isUndone = true
                end(waves.isEmpty ? .done : .failed, keepsRecord: false)
            }
        case .failed?: fail(stopped.map { "\($0.name): \($0.state.message)" } ?? "")
        case .superseded?:
            // Do not undo the change of another client.
            failure = stopped.map { "\($0.name): \($0.state.message)" }
            end(.superseded, keepsRecord: true)
        case .canary?, nil:
            if let task = crashingTask(in: snapshot.store) {
                fail("a task keeps failing: \(task.message)")
            }
        }
        return notes
    }

    private func crashingTask(in store: Store) -> TaskFailure? {
        for service in watch.services where !service.state.isOver && !service.isRollingBack {
            guard store.service(service.id)?.spec.task.restart?.maxAttempts ?? 0 == 0,
                let last = service.failures.last,
                service.failures.count(where: { $0.location == last.location })
                    >= TaskFailure.crashLoop
            else { continue }
            return last
        }
        return nil
    }

    /// An interruption only unlocks the stack, so that the user can resume or undo the deployment.
    package mutating func stop(_ reason: StopReason) {
        if case .ending = stage { return }
        if reason == .interrupted { return end(.failed, keepsRecord: true) }
        if failure == nil { fail(reason.description) }
    }

    /// Stops the deployment, and undoes it if it is atomic.
    package mutating func fail(_ reason: String) {
        switch stage {
        case .ending: return
        case .undoing, .waitingForUndo:
            failure = (failure.map { "\($0); " } ?? "") + "the rollback failed: \(reason)"
            end(.failed, keepsRecord: true)
        case .starting, .sending, .waiting, .pruning:
            failure = reason
            // A pruned service cannot be restored, and all waves have succeeded by then.
            if case .pruning = stage { return end(.failed, keepsRecord: true) }
            guard plan.isAtomic, hasLock else { return end(.failed, keepsRecord: true) }
            ended = services
            beginUndo()
            notes.append(.note("Rolling back stack \(stack): \(reason)"))
        }
    }

    private mutating func beginUndo() {
        stage = .undoing(restored: [])
        requested = [:]
        progress.isUndoing = true
        progressText = progress.text
    }

    private mutating func end(_ result: RolloutWatch.Outcome, keepsRecord: Bool) {
        if case .waiting = stage { ended = services }
        stage = .ending(result, keepsRecord: keepsRecord)
    }
}
