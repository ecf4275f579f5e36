import ClusterSession
@testable import Agreement
import Basics
import Foundation
import Hosting
import ProgramKit
import SwarmModel
import SwarmStore
import UndoKit

struct SequenceViolation: Error, Sendable {
    /// The kind of violation, by which a run groups its findings.
    let signature: String
    let sequence: ActionSequence
    let detail: String
    let trace: [String]
}

/// Plays actions on a swarm, and judges each of them.
///
/// A copy continues the same sequence in another way.
struct SequencePlayer: Sendable {
    /// The time in which a user looks at a failure, or waits for a command that has not waited.
    static let pause = Duration.seconds(45)

    var sequence: ActionSequence
    var swarm: SequenceSwarm
    var releases = UndoModel()
    /// The releases that have worked, but that Swarm has judged to have failed, each with the reason.
    private(set) var failedBySwarm: [String: String] = [:]
    /// The releases, as `SERVICE:TAG`, that were stopped before their updates had finished.
    var unfinished: Set<String> = []
    /// The releases that Swarm had paused, and that did not work when they were stopped.
    var stoppedWhileFailing: Set<String> = []
    /// The releases that had replaced every old task and served, but were last seen with a replica starting.
    private(set) var almostWorking: Set<String> = []
    /// The constraints in the user's stack file.
    private(set) var constraints: [String]
    /// Whether an excused harm has lost data, after which nothing is left to judge.
    private(set) var hasLostData = false
    private(set) var trace: [String] = []
    /// A wrong exit code or report of the last action, which does not end the sequence.
    private(set) var wrongReport: SequenceViolation?
    /// The last step that changed the swarm, which is responsible for the containers that start.
    var cause: SequenceStep?
    /// The main service as it was first deployed.
    var original: ServiceSpec?
    let directory: String
    let engines: HostSession

    var stack: SequenceStack { sequence.stack }

    init(
        _ stack: SequenceStack,
        _ start: ActionSequence.Start,
        directory: String,
        engines: HostSession
    ) throws {
        sequence = ActionSequence(stack: stack, start: start)
        swarm = try SequenceSwarm(nodeCount: stack.nodeCount)
        constraints = stack.constraints
        (self.directory, self.engines) = (directory, engines)
        try prepare()
    }

    func violation(_ check: GuaranteeViolation.Check, by culprit: String, _ detail: String)
        -> SequenceViolation
    {
        SequenceViolation(
            signature: "\(check.guarantee) \(check.rawValue) by \(culprit) in \(stack)",
            sequence: sequence,
            detail: detail,
            trace: trace
        )
    }

    /// Plays an action, and returns whether it has changed the swarm.
    @discardableResult
    mutating func play(_ action: UserAction) async throws -> Bool {
        let before = swarm
        let step = try begin(action)
        let moves = swarm.writers?.destinations.isEmpty == false
        let result = try await run(step)
        swarm.writers?.destinations = []
        // skep tells the user to put the new constraint into the stack file.
        if moves, result.code == 0 {
            constraints = swarm.main?.spec.task.placement.constraints ?? []
        }
        try checkData()
        if hasLostData { return true }
        do {
            if !step.isDocker {
                try checkExit(of: action, step, result, since: before)
                try checkHistory(after: step, result, since: before)
            }
        } catch let violation as SequenceViolation {
            wrongReport = violation
        }
        if action.isUndo { try checkUndo(action, result, since: before) }
        guard swarm.writeCount != before.writeCount else { return false }

        // A script continues as soon as a wait has succeeded.
        let hasWaited =
            step.waits
            || [.rotate, .quickStop, .quickCrash, .quickRelease, .pause].contains(action)
        try pass(hasWaited && result.code == 0 ? .zero : Self.pause)
        noteVerdictsOfSwarm(on: action, since: before)
        try checkSettings(by: step.name)
        if !action.changesRelease { try checkSideEffects(by: action, since: before) }
        return true
    }

    /// Adds an action to the sequence, and returns its step.
    mutating func begin(_ action: UserAction) throws -> SequenceStep {
        sequence.actions.append(action)
        wrongReport = nil
        let destinations = destinations(of: action)
        swarm.writers?.destinations = destinations
        return try step(for: action)
    }

    mutating func run(_ step: SequenceStep, meeting interference: Interference? = nil) async throws
        -> InProcessCommand.Result
    {
        let before = swarm
        var result = InProcessCommand.Result()
        if step.isDocker {
            try swarm.docker(step.words)
        } else {
            let session = SequenceSession(swarm, engines: engines, meeting: interference)
            result = try await MaintenanceFile.reserved(if: step.words.contains("maintenance")) {
                try await InProcessCommand.run(step, in: session)
            }
            swarm = session.remains
        }
        if swarm.writeCount != before.writeCount { cause = step }
        trace.append("$ " + (step.keys?.description ?? step.words.joined(separator: " ")))
        trace += (result.output + ["exit code \(result.code) after \(swarm.now - before.now)"]).map
        { "    \($0)" }
        if result.code == 64 { throw ProgramError("invalid command: \(trace.suffix(4))") }
        return result
    }

    mutating func pass(_ time: Duration) throws {
        swarm.run(time)
        // A canary that waits for its promotion has not passed its gate, however many tasks it has (G3).
        let good = swarm.services.filter {
            swarm.works($0) && ($0.spec.update?.delay ?? .zero) < .seconds(3_600)
        }
        releases.observe(swarm.tags, working: good.map(\.name))
        for service in swarm.services {
            almostWorking.remove("\(service.name):\(service.tag)")
            if swarm.almostWorks(service) { almostWorking.insert("\(service.name):\(service.tag)") }
        }
        let states = swarm.services.map { service in
            let tasks = swarm.store.tasks(of: service.id).filter(\.isLive).map { task in
                "\(task.slot):\(task.tag)@\(task.nodeID.flatMap { swarm.store.node($0) }?.displayName ?? "none")"
            }
            return "\(service.name):\(service.tag) [\(tasks.sorted().joined(separator: " "))]"
        }
        trace.append("# after \(time): \(states.joined(separator: ", "))")
        try checkData()
        try checkRollbackBySwarm()
    }

    private mutating func noteVerdictsOfSwarm(
        on action: UserAction,
        since before: SequenceSwarm
    ) {
        for old in before.services where swarm.tags[old.name] != old.tag {
            if action == .deployCrash, swarm.main?.isRolledBackBySwarm == true {
                failedBySwarm["\(old.name):\(newTag)"] = "Swarm rolled back its deployment"
            }
            let monitor = (old.spec.update ?? .standard).effectiveMonitor
            if old.updateStatus?.state == .paused, !before.works(old, for: monitor) {
                failedBySwarm["\(old.name):\(old.tag)"] = "paused, and failing at its end"
            }
        }
    }

    // MARK: - Data

    private mutating func checkData() throws {
        guard !hasLostData, let (check, detail) = swarm.writers?.harm, let cause else { return }
        guard let excuse = cause.excuse(for: check, in: swarm) else {
            throw violation(check, by: cause.name, detail)
        }
        CheckTally.excuse(check, excuse)
        trace.append("# excused (\(excuse)): \(detail)")
        hasLostData = true
    }

    // MARK: - Command lines

    /// The image tag that the current action releases.
    private var newTag: String { "\(sequence.actions.count + 1)" }

    /// A safe drain of the only manager would always be refused.
    private var usedWorker: Node? {
        let tasks = swarm.main.map { swarm.serving($0) } ?? []
        return swarm.store.nodes.filter { node in
            node.spec.role == .worker && tasks.contains { $0.nodeID == node.id }
        }
        .min { $0.displayName < $1.displayName }
    }

    /// The node that has no copy of the volume, even after a past.
    private var spareNode: Node? { swarm.store.nodes.first { $0.displayName == "node3" } }

    /// The nodes to which an action may move the volume.
    private func destinations(of action: UserAction) -> [NodeID] {
        switch action {
        case .move: [spareNode?.id].compactMap(\.self)
        case .retire where stack.hasData: swarm.store.nodes.map(\.id)
        default: []
        }
    }

    private func step(for action: UserAction) throws -> SequenceStep {
        let tag = action.crashes ? "crash" : newTag
        let drained = swarm.store.nodes.first { $0.spec.availability == .drain }
        let target = ActionTarget(
            service: SequenceStack.main,
            image: "\(stack.repository):\(tag)",
            replicas: stack.replicas + (stack.hasData ? 0 : 1),
            variable: "STEP=\(newTag)",
            node: (action == .activate ? drained : usedWorker)?.displayName ?? stack.home
        )
        var step = SequenceStep(
            action.rawValue,
            try action.command(for: target) ?? command(for: action, tag: tag)
        )
        if sequence.start == .keys { step.keys = action.keys(for: target) }
        return step
    }

    private func command(for action: UserAction, tag: String) throws -> String {
        switch action {
        case .deploy, .deployCrash:
            let file = try write(stack.file(main: tag, other: newTag, constraints: constraints))
            return "skep deploy -c \(file) shop"
        case .rotate: return ":rotate key \(try write("new"))"
        case .volumeBackup: return "skep volume backup shop_data -o \(directory)/backup.tar"
        case .move: return "skep volume move shop_data --to node3 --yes"
        default: throw ProgramError("a sequence has no action \(action.rawValue)")
        }
    }

    private func write(_ text: String) throws -> String {
        let path = "\(directory)/\(sequence.actions.count).yml"
        try Data(text.utf8).write(to: URL(filePath: path))
        return path
    }
}
