package import Basics
package import ClusterSession
package import SwarmModel
package import SwarmStore

/// Deploys a stack's services in waves, and can undo all of them if one fails.
///
/// Before each wave, it stores the specs to return to in a ``DeploymentRecord``. Running the same
/// deployment again resumes it, because unchanged services are only waited for.
package struct StagedDeployment: RolloutFollowing {
    /// A service of the stack.
    package struct Item: Sendable {
        package let name: String
        /// The spec to send, or `nil` if the service is unchanged.
        package let spec: ServiceSpec?

        package init(name: String, spec: ServiceSpec?) { (self.name, self.spec) = (name, spec) }
    }

    /// The process that runs the deployment.
    package struct Runner: Sendable {
        let owner: String
        let author: String
        let text: (any RolloutDescribing)?

        package init(owner: String, author: String, describedBy text: (any RolloutDescribing)?) {
            (self.owner, self.author, self.text) = (owner, author, text)
        }
    }

    private enum Stage {
        case starting
        case sending(WaveSender)
        case waiting, pruning
        case undoing(restored: Set<String>)
        case waitingForUndo
        /// The record is being removed or released.
        case ending(RolloutWatch.Outcome, keepsRecord: Bool)
    }

    /// The number of failed tasks in one slot that count as a crash loop, if Swarm would restart
    /// the task forever.
    private static let crashLoop = 3

    package let stack: String
    package private(set) var progress: DeploymentRecord.Progress
    package private(set) var outcome: RolloutWatch.Outcome?
    /// Why the deployment stopped, or `nil` if it has not.
    package private(set) var failure: String?
    /// Whether all services are back at their last good specs.
    package private(set) var isUndone = false
    /// Whether the latest commands carry specs from the stack file.
    package private(set) var sendsStackSpecs = false
    /// The watch of the current wave or of the undo.
    package var watch = RolloutWatch([])
    package var allowsNoEligibleNode = false

    private let waves: [[Item]]
    private let pruned: [ServiceID]
    private let options: RolloutOptions
    private let runner: Runner
    private var stage = Stage.starting
    /// The watches of the waves that have ended.
    private var ended: [ServiceWatch] = []
    private var events: [RolloutEvent] = []
    private var gate = CommandGate()
    private var progressText: String
    private var hasLock = false
    private var isWatchSending = false

    /// - Parameters:
    ///   - stack: The stack's name.
    ///   - waves: The services, in the order of their dependencies.
    ///   - pruned: The services to remove after the last wave has succeeded.
    ///   - options: Whether to undo a failure, and whether to take over from another deployment.
    ///   - runner: This process.
    ///   - snapshot: The cluster before the deployment.
    package init(
        of stack: String,
        waves: [[Item]],
        pruned: [ServiceID] = [],
        options: RolloutOptions,
        runner: Runner,
        in snapshot: ClusterSnapshot
    ) {
        (self.stack, self.waves, self.pruned, self.options, self.runner) = (
            stack, waves, pruned, options, runner
        )
        progress = .init(author: runner.author, startedAt: snapshot.wallTime(of: snapshot.now))
        progress.waves = waves.count
        progressText = progress.text
    }

    /// Undoes the recorded deployment of a stack, even if another skep is still running it.
    package init(undoing stack: String, runner: Runner, in snapshot: ClusterSnapshot) {
        var options = RolloutOptions()
        options.isForced = true
        self.init(of: stack, waves: [], options: options, runner: runner, in: snapshot)
        stage = .undoing(restored: [])
    }

    package var services: [ServiceWatch] {
        if case .waiting = stage {
            ended + watch.services
        } else {
            waves.isEmpty ? watch.services : ended
        }
    }

    package var line: String {
        switch stage {
        case .waiting: "wave \(progress.wave) of \(progress.waves): \(watch.line)"
        case .undoing, .waitingForUndo: "rolling back: \(watch.line)"
        default:
            gate.lastError.map { "retrying after an error: \($0)" }
                ?? "wave \(progress.wave) of \(progress.waves)"
        }
    }

    /// The command that unlocks the stack when this process is interrupted.
    package func release(in store: Store) -> ClusterCommand? {
        guard let record = DeploymentRecord(of: stack, in: store), record.owner == runner.owner
        else { return nil }
        return DeploymentRecord.write(record.text, owner: "", of: stack, in: store)
    }

    // MARK: - Steps

    package mutating func supervise(_ snapshot: ClusterSnapshot) -> [ClusterCommand] {
        let (store, now) = (snapshot.store, snapshot.now)
        guard outcome == nil, gate.isOpen(store, now: now) else { return [] }
        (sendsStackSpecs, isWatchSending) = (false, false)
        if let commands = recordCommands(snapshot) { return gate.send(commands, now: now) }
        switch stage {
        case .starting: startWave(snapshot)
        case .sending(var sender):
            let commands = sender.next(in: store)
            stage = .sending(sender)
            guard let commands else {
                wait(for: waves[progress.wave - 1].map(\.name), changed: sender.names, snapshot)
                stage = .waiting
                break
            }
            sendsStackSpecs = true
            return gate.send(commands, now: now)
        case .waiting, .waitingForUndo:
            isWatchSending = true
            return gate.send(watch.supervise(snapshot), now: now)
        case .pruning:
            let left = pruned.compactMap { store.service($0) }
            if left.isEmpty { stage = .ending(.done, keepsRecord: false) }
            events += left.map { .note("Removing service \($0.name)") }
            return gate.send(left.map { .removeService($0.id) }, now: now)
        case .undoing(let restored): return gate.send(undo(besides: restored, snapshot), now: now)
        case .ending: break
        }
        return []
    }

    /// Returns the commands that take, update or release the record, or `nil` if it is current.
    private mutating func recordCommands(_ snapshot: ClusterSnapshot) -> [ClusterCommand]? {
        let record = DeploymentRecord(of: stack, in: snapshot.store)
        let isOwn = record?.owner == runner.owner
        if case .ending(let result, let keepsRecord) = stage {
            guard let record, isOwn else {
                outcome = result
                return []
            }
            return [keepsRecord ? release(in: snapshot.store) : record.removal].compactMap(\.self)
        }
        if !isOwn, hasLock {
            failure = "another client has taken over, aborted or removed the deployment"
            end(.superseded, keepsRecord: true)
            return []
        }
        if !isOwn, let record {
            guard options.isForced || !record.isActive(at: snapshot.now) else {
                failure = record.conflict
                end(.failed, keepsRecord: true)
                return []
            }
            (progress.baselines, progress.jobs) = (record.progress.baselines, record.progress.jobs)
            progressText = progress.text
        }
        hasLock = isOwn
        if let record, isOwn, record.text == progressText,
            snapshot.now - record.config.meta.updatedAt < MaintenanceRecord.heartbeatInterval
        {
            return nil
        }
        return [
            DeploymentRecord.write(progressText, owner: runner.owner, of: stack, in: snapshot.store)
        ]
    }

    private mutating func startWave(_ snapshot: ClusterSnapshot) {
        guard progress.wave < waves.count else { return stage = .pruning }
        let (store, wave, before) = (snapshot.store, waves[progress.wave], progress)
        let specs = wave.compactMap { item in
            item.spec
                ?? store.service(named: item.name).flatMap {
                    Self.isFailedJob($0, snapshot) ? $0.spec : nil
                }
        }
        progress.wave += 1
        for spec in specs {
            if spec.mode.isJob {
                if !progress.jobs.contains(spec.name) { progress.jobs.append(spec.name) }
            } else if let index = progress.baselines.firstIndex(where: { $0.name == spec.name }) {
                progress.baselines[index].images.append(spec.task.container.image)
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
            events.append(
                .note(
                    "Wave \(progress.wave) of \(waves.count): \(wave.map(\.name).joined(separator: ", "))"
                )
            )
        }
        events += specs.map {
            .note(
                "\(store.service(named: $0.name) == nil ? "Creating" : "Updating") service \($0.name)"
            )
        }
        stage = .sending(WaveSender(specs))
    }

    /// A migration that failed runs again, even if its spec is unchanged.
    private static func isFailedJob(_ service: Service, _ snapshot: ClusterSnapshot) -> Bool {
        service.spec.mode.isJob
            && ServiceDiagnosis(of: service, in: snapshot).tasks == .notRestarted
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
                    describedBy: runner.text
                )
            }
        )
        if allowsNoEligibleNode { watch.allowNoEligibleNode() }
    }

    private mutating func undo(besides restored: Set<String>, _ snapshot: ClusterSnapshot)
        -> [ClusterCommand]
    {
        let store = snapshot.store
        let steps = progress.baselines.compactMap { baseline in
            let resumption = restored.contains(baseline.name) ? nil : baseline.resumption(in: store)
            return (baseline.undo(in: store) ?? resumption).map { (baseline, $0) }
        }
        guard steps.isEmpty else {
            for (baseline, _) in steps where !restored.contains(baseline.name) {
                events.append(
                    .note(
                        "\(baseline.spec == nil ? "Removing" : "Restoring") service \(baseline.name)"
                    )
                )
            }
            stage = .undoing(restored: restored.union(steps.map(\.0.name)))
            return steps.map(\.1)
        }
        let superseded = progress.baselines.filter { $0.isSuperseded(in: store) }.map(\.name)
        events += superseded.map {
            .note("Keeping service \($0): another client has deployed it since")
        }
        wait(
            for: progress.baselines.map(\.name).filter { !superseded.contains($0) },
            changed: Array(restored),
            snapshot
        )
        stage = .waitingForUndo
        return []
    }

    // MARK: - Results

    package mutating func receive(_ result: Result<CommandOutcome, EngineError>, now: Moment) {
        gate.receive(result, now: now)
        if isWatchSending { return watch.receive(result, now: now) }
        guard case .failure(let error) = result else { return }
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
        defer { events = [] }
        switch stage {
        case .waiting, .waitingForUndo: events += watch.look(at: snapshot)
        default: return events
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
        return events
    }

    private func crashingTask(in store: Store) -> TaskFailure? {
        for service in watch.services where !service.state.isOver && !service.isRollingBack {
            guard store.service(service.id)?.spec.task.restart?.maxAttempts ?? 0 == 0,
                let last = service.failures.last,
                service.failures.count(where: { $0.location == last.location }) >= Self.crashLoop
            else { continue }
            return last
        }
        return nil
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
            guard options.isAtomic, hasLock else { return end(.failed, keepsRecord: true) }
            (ended, stage) = (services, .undoing(restored: []))
            events.append(.note("Rolling back stack \(stack): \(reason)"))
        }
    }

    private mutating func end(_ result: RolloutWatch.Outcome, keepsRecord: Bool) {
        if case .waiting = stage { ended = services }
        stage = .ending(result, keepsRecord: keepsRecord)
    }
}
