package import Basics
package import ClusterSession
package import SwarmModel
import SwarmStore

/// Changes a stack: writes its entry, creates its objects, sends its waves, and labels the entry.
///
/// A plain deployment is one wave with no lock and no wait. An undo is a deployment whose specs come
/// from the ``StackLog``, and a failed atomic deployment continues as its own undo.
package struct StackDeployment: RolloutFollowing {
    enum Stage: Equatable {
        case planning
        case checkingImages([ServiceSpec])
        case recording, creatingObjects, startingWave, sendingWave, pruning
        /// A failed atomic deployment labels its entry, and turns into an undo.
        case turningBack
        case restoring, waiting
        case ending(RolloutWatch.Outcome)
    }

    /// The part of the deployment that receives the responses to the latest commands.
    enum Sender { case lock, entry, steps, rollback, watch, housekeeping }

    package struct Message: Hashable, Sendable {
        package let text: String
        package var isWarning = false
    }

    package let stack: String
    /// Whether the front end performs ``OperationEffect/checkImages(_:)`` before a rollback.
    package var checksImages = false
    /// Whether the change gets an entry in the stack's log.
    package var isRecorded = true
    /// A forecast does not wait for a wave, because it cannot know when a real job ends.
    package var isForecast = false
    package var plan: DeploymentPlan
    /// The watch of the current wave.
    package var watch = RolloutWatch([])
    package var events: [RolloutEvent] = []

    /// All progress lines and warnings so far.
    package internal(set) var messages: [Message] = []
    package internal(set) var rollback: RollbackSender?
    /// The number of the change in the stack's log.
    package internal(set) var number: Int?
    package private(set) var outcome: RolloutWatch.Outcome?

    let owner: OperationOwner
    let text: (any RolloutDescribing)?
    var setup: DeploymentSetup
    var stage = Stage.planning
    var sender = Sender.lock
    var lock: DeploymentLock?
    var entry: EntryWriter?
    var steps = StepSender()
    /// The cluster when this process began or resumed the deployment.
    var start: ClusterSnapshot?
    /// The waves that were started, with the specs that run their failed jobs again.
    var startedWaves: [[DeploymentPlan.Item]] = []
    /// The watches of the waves that have ended.
    var ended: [ServiceWatch] = []
    /// The maintenance that the next wave waits for.
    var blocker: Claim?
    /// The commands that keep other records current, and whose errors do not matter.
    var housekeeping: [ClusterCommand] = []
    /// Whether the engine has accepted every change of the entry.
    var hasSentAll = false
    private var stopReason: String?

    /// - Parameters:
    ///   - stack: The stack's name.
    ///   - plan: The services and the options.
    ///   - setup: The objects that the services need.
    ///   - planned: The cluster that the plan is for. The default is that of the first step.
    ///   - owner: This process.
    ///   - text: Describes why a service does not converge.
    package init(
        of stack: String,
        _ plan: DeploymentPlan,
        setup: DeploymentSetup = DeploymentSetup(),
        in planned: ClusterSnapshot? = nil,
        owner: OperationOwner,
        describedBy text: (any RolloutDescribing)?
    ) {
        self.stack = stack
        self.plan = plan
        self.setup = setup
        self.owner = owner
        self.text = text
        start = planned
        messages = setup.warnings.map { Message(text: $0, isWarning: true) }
        steps.waitsForOperations = setup.isStaged
        guard setup.isStaged else { return }
        lock = DeploymentLock(of: stack, waves: plan.waves.count, owner: owner)
        // Another skep cannot resume a plan that has placeholder IDs.
        if setup.finalWaves == nil, !plan.waves.isEmpty { lock?.store(plan) }
    }

    // MARK: - Progress

    package var claim: Claim.Kind? { .deployment }
    package var isOver: Bool { outcome != nil }
    package var isUndo: Bool { rollback?.target.isAutomatic == false }
    /// Why the deployment leaves out some services of its files.
    package var skippedServices: [String] { setup.skipped }
    /// Whether the deployment locks the stack and waits for its services.
    package var isStaged: Bool { setup.isStaged }
    /// The number of waves that were started.
    package var wave: Int { startedWaves.count }
    package var sendsStackSpecs: Bool { sender == .steps }
    package var isAboutToSucceed: Bool { stage == .startingWave && wave == plan.waves.count }
    /// Without a lock, no other skep can resume the deployment, so it does not wait for long.
    package var stallTimeout: Duration? { isStaged ? nil : .seconds(120) }
    package var obstacles: [Obstacle] { failure.map { [Obstacle($0)] } ?? [] }

    /// Why the deployment or its undo stopped, or `nil` if neither has.
    package var failure: String? {
        let reasons = [stopReason, rollback?.failure].compactMap(\.self)
        return reasons.isEmpty ? nil : reasons.joined(separator: "; ")
    }

    package var effects: [OperationEffect] {
        if case .checkingImages(let specs) = stage { return [.checkImages(specs)] }
        return stage == .waiting && rollback == nil ? watch.effects : []
    }

    /// The services to report, which for an atomic deployment are those from before its undo.
    package var services: [ServiceWatch] {
        stage == .waiting && stopReason == nil ? ended + watch.services : ended
    }

    package var status: String {
        if let blocker, rollback == nil { return "waiting for \(blocker.description)" }
        guard isStaged else {
            return "\(rollback?.sent.count ?? steps.accepted.count) changes sent"
        }
        let phase = rollback == nil ? "wave \(wave) of \(plan.waves.count)" : "rolling back"
        return stage == .waiting ? "\(phase): \(watch.status)" : phase
    }

    // MARK: - Steps

    package mutating func step(_ snapshot: ClusterSnapshot) -> [ClusterCommand] {
        let start = start ?? snapshot
        self.start = start
        while outcome == nil {
            if let command = lockRenewal(snapshot) { return send([command], by: .lock) }
            if !housekeeping.isEmpty {
                return send(exchange(&housekeeping, with: []), by: .housekeeping)
            }
            if let commands = advance(snapshot, since: start) { return commands }
        }
        return []
    }

    /// Returns the commands of the current stage, or `nil` if the next stage has begun.
    private mutating func advance(_ snapshot: ClusterSnapshot, since start: ClusterSnapshot)
        -> [ClusterCommand]?
    {
        switch stage {
        case .planning where rollback != nil: planUndo(snapshot)
        case .planning: planDeployment(snapshot)
        case .checkingImages: return []
        case .recording:
            if let commands = entry?.write(in: snapshot.store) { return send(commands, by: .entry) }
            finishRecording()
        case .creatingObjects:
            if let commands = sendSteps(snapshot, since: start) { return commands }
            finishObjects(snapshot.store)
        case .startingWave: return startWave(snapshot, since: start)
        case .sendingWave:
            if let commands = sendSteps(snapshot, since: start) { return commands }
            watchWave(snapshot, since: start)
        case .pruning:
            if let commands = sendSteps(snapshot, since: start) { return commands }
            finishSending(snapshot)
            end(.done)
        case .turningBack:
            if let commands = closeEntry(snapshot) { return commands }
            turnBack(snapshot)
        case .restoring: return restore(snapshot)
        case .waiting:
            if hasSentAll, let commands = closeEntry(snapshot) { return commands }
            return send(watch.step(snapshot), by: .watch)
        case .ending(let result):
            if let command = lockRelease(after: result, in: snapshot.store) {
                return send([command], by: .lock)
            }
            if let commands = closeEntry(snapshot) { return commands }
            outcome = result
        }
        return nil
    }

    mutating func send(_ commands: [ClusterCommand], by sender: Sender) -> [ClusterCommand] {
        self.sender = sender
        return commands
    }

    mutating func note(_ lines: [String]) { messages += lines.map { Message(text: $0) } }

    mutating func warn(_ text: String) { messages.append(Message(text: text, isWarning: true)) }

    // MARK: - Results

    package mutating func receive(
        _ result: Result<CommandOutcome, EngineError>,
        of command: ClusterCommand
    ) -> NextStep {
        if isForecast, case .failure(let error) = result {
            // The forecast reports the errors of the cluster itself.
            if error.status == 403 { stopReason = error.message }
            outcome = .failed
            return .now
        }
        switch sender {
        case .entry: return entry?.receive(result, of: command) ?? .now
        case .steps: return receiveStep(result, of: command)
        case .housekeeping:
            if case .success = result, stage == .recording { return .later }
            return .now
        case .lock, .rollback, .watch:
            if sender == .rollback, case .failure = result { rollback?.noteFailure(of: command) }
            guard case .failure(let error) = result,
                sender == .watch ? error.isPermanent : error.endsDeployment
            else { return .later }
            if case .ending(let result) = stage, sender == .lock {
                outcome = result
            } else {
                fail(error.message)
            }
            return .now
        }
    }

    package mutating func finish(
        _ effect: OperationEffect,
        _ result: OperationEffect.Result,
        now: Moment
    ) {
        guard case .checkImages = effect else { return watch.finish(effect, result, now: now) }
        guard effects.contains(effect) else { return }
        if case .failed(let reason) = result { fail(reason) } else { stage = .planning }
    }

    package mutating func look(at snapshot: ClusterSnapshot) -> [RolloutEvent] {
        guard stage == .waiting else { return [] }
        let events = watch.look(at: snapshot)
        if watch.outcome == .done {
            finishWaiting()
        } else if let reason = watch.failureReason {
            // Do not undo the change of another client.
            if watch.outcome == .superseded {
                end(.superseded, because: reason)
            } else {
                fail(reason)
            }
        }
        return events
    }

    /// Waits for services if the deployment is staged, and otherwise leaves that to the front end.
    mutating func wait(for services: [ServiceWatch]) {
        watch = RolloutWatch(services)
        if plan.allowsNoEligibleNode { watch.allowNoEligibleNode() }
        stage = .waiting
        if !isStaged || isForecast { finishWaiting() }
    }

    private mutating func finishWaiting() {
        guard let undo = rollback else {
            ended = services
            stage = .startingWave
            return
        }
        rollback?.isComplete = true
        end(undo.isSuperseded ? .superseded : .done)
    }

    /// An interruption only unlocks the stack, so that the user can resume or undo the deployment.
    package mutating func stop(_ reason: StopReason) {
        guard reason == .interrupted, rollback == nil else { return fail(reason.description) }
        end(.failed)
    }

    /// Stops the deployment, and undoes it if it is atomic.
    package mutating func fail(_ reason: String) {
        if case .ending = stage { return }
        if stage == .turningBack { return }
        // All waves have succeeded when the pruning begins.
        let turnsBack =
            plan.isAtomic && lock?.isHeld == true && rollback == nil && stage != .pruning
        end(.failed, because: reason)
        guard turnsBack else { return }
        stage = .turningBack
        lock?.progress.isUndoing = true
        note(["Rolling back stack \(stack): \(reason)"])
    }

    mutating func end(_ result: RolloutWatch.Outcome, because reason: String? = nil) {
        if case .ending = stage { return }
        ended = services
        // An atomic deployment has failed, however its undo ends.
        stage = .ending(stopReason == nil ? result : .failed)
        guard let reason else { return }
        if rollback == nil {
            stopReason = reason
        } else {
            rollback?.failure = "the rollback failed: \(reason)"
        }
    }
}
