@testable import Agreement
import Foundation
import Hosting
import ProgramKit

/// Plays all sequences up to a length, and compares their violations with the expected failures.
struct SequenceRun: Sendable {
    private struct Outcome {
        var count = 0
        var violations: [SequenceViolation] = []
    }

    let length: Int
    var flaw: OperationFlaw?
    /// The sequence of each known violation, by its entry.
    let expected: [String: ActionSequence]

    /// Reads lines such as `G1 second-writer by start in database: SEQUENCE`, and skips comments.
    static func expectedFailures(in text: String) throws -> [String: ActionSequence] {
        var list: [String: ActionSequence] = [:]
        for line in text.split(whereSeparator: \.isNewline) where !line.hasPrefix("#") {
            let parts = line.split(separator: ": ").map(String.init)
            guard parts.count == 2 else {
                throw ProgramError("expected \"SIGNATURE: SEQUENCE\": \(line)")
            }
            list[String(line)] = try ActionSequence(parts[1])
        }
        return list
    }

    /// Prints everything that one sequence does, and returns whether it passed.
    func trace(_ sequence: ActionSequence) async throws -> Bool {
        let (trace, violations) = try await replay(sequence)
        for line in trace { print(line) }
        for violation in violations {
            for line in violation.trace.dropFirst(trace.count) { print(line) }
            print(summary(of: violation))
        }
        print(CheckTally.report)
        return violations.allSatisfy(isExpected)
    }

    /// Plays every continuation of the beginnings, and returns whether they passed.
    func run(_ beginnings: [ActionSequence]) async throws -> Bool {
        let outcomes = try await withThrowingTaskGroup(of: Outcome.self) { group in
            var outcomes: [Outcome] = []
            for (index, beginning) in beginnings.enumerated() {
                // A volume move also waits in real time.
                if index >= 2 * ProcessInfo.processInfo.activeProcessorCount,
                    let outcome = try await group.next()
                {
                    outcomes.append(outcome)
                }
                group.addTask { try await explore(from: beginning) }
            }
            for try await outcome in group { outcomes.append(outcome) }
            return outcomes
        }
        print(CheckTally.report)

        let count = outcomes.map(\.count).reduce(0, +)
        let violations = outcomes.flatMap(\.violations)
        for violation in violations where isExpected(violation) { print(summary(of: violation)) }
        let kinds = Dictionary(grouping: violations.filter { !isExpected($0) }, by: \.signature)
        for (_, found) in kinds.sorted(by: { $0.key < $1.key }) {
            guard let shortest = found.min(by: { $0.sequence.rank < $1.sequence.rank }) else {
                continue
            }
            print("\(summary(of: shortest)) (\(found.count) sequences)")
        }
        var staleCount = 0
        for (entry, sequence) in expected.sorted(by: { $0.key < $1.key }) {
            if try await replay(sequence).violations.contains(where: { $0.entry == entry }) {
                continue
            }
            print("FAILED: \"\(entry)\" no longer fails. Remove it from the expected failures.")
            staleCount += 1
        }
        print(
            "Sequences: \(count) of up to \(length) actions. Kinds of unexpected violation: \(kinds.count)."
        )
        return kinds.isEmpty && staleCount == 0
    }

    /// Plants each bug, and returns whether its sequence fails with it and passes without it.
    func findFlaws() async throws -> Bool {
        var hasPassed = true
        for flaw in OperationFlaw.allCases {
            let sequence = try ActionSequence(flaw.witness)
            var flawed = self
            flawed.flaw = flaw
            let found = try await flawed.replay(sequence).violations.first?.signature
            let isClean = try await replay(sequence).violations.isEmpty
            let verdict = isClean ? found ?? "FAILED, not found" : "FAILED without the bug"
            print("\(flaw.rawValue): \(verdict) (\(sequence))")
            hasPassed = hasPassed && isClean && found != nil
        }
        return hasPassed
    }

    /// An entry excuses only its own sequence, so that it cannot hide other bugs of its kind.
    private func isExpected(_ violation: SequenceViolation) -> Bool {
        expected[violation.entry] != nil
    }

    private func summary(of violation: SequenceViolation) -> String {
        let verdict = isExpected(violation) ? "Expected failure" : "FAILED"
        return "\(verdict) \(violation.entry)\n    \(violation.detail)"
    }

    private func replay(_ sequence: ActionSequence) async throws -> (
        trace: [String], violations: [SequenceViolation]
    ) {
        try await withPlayer(for: sequence) { player in
            do {
                let undisturbed = sequence.actions.dropLast(sequence.interference == nil ? 0 : 1)
                for action in undisturbed { try await player.play(action) }
                if let interference = sequence.interference, let last = sequence.actions.last {
                    try await player.play(last, meeting: interference)
                    return (player.trace, [])
                }
            } catch let violation as SequenceViolation {
                return (violation.trace, [violation])
            }
            let atRest = try await player.violationsAtRest(undoes: false)
            return (player.trace, [player.wrongReport].compactMap(\.self) + atRest)
        }
    }

    private func explore(from beginning: ActionSequence) async throws -> Outcome {
        try await withPlayer(for: beginning) { player in
            var outcome = Outcome()
            try await explore(player, next: beginning.actions[...], into: &outcome)
            return outcome
        }
    }

    /// Plays the `next` actions, and then each action in turn.
    ///
    /// A sequence ends at an action that changes nothing, because a shorter one covers the rest.
    private func explore(
        _ player: SequencePlayer,
        next: ArraySlice<UserAction>,
        into outcome: inout Outcome
    ) async throws {
        for action in next.isEmpty ? player.stack.actions : Array(next.prefix(1)) {
            var copy = player
            outcome.count += 1
            do {
                let hasChanged = try await copy.play(action)
                if let report = copy.wrongReport { outcome.violations.append(report) }
                guard hasChanged, !copy.hasLostData else { continue }
            } catch let violation as SequenceViolation {
                outcome.violations.append(violation)
                continue
            }
            let actions = copy.sequence.actions
            // A key costs several times as much as its command.
            let isLast = actions.count >= min(length, copy.sequence.start == .keys ? 2 : .max)
            outcome.violations += try await copy.violationsAtRest(
                undoes: isLast && actions.contains(where: \.changesRelease)
            )
            if isLast { continue }
            let writes = Int(copy.swarm.requests - player.swarm.requests)
            try await disturb(action, of: player, writes: writes, into: &outcome)
            try await explore(copy, next: next.dropFirst(), into: &outcome)
        }
    }

    /// Plays an action again with each interference after each of its writes.
    ///
    /// After another action, there are too many of those, so it takes one in turn.
    private func disturb(
        _ action: UserAction,
        of player: SequencePlayer,
        writes: Int,
        into outcome: inout Outcome
    ) async throws {
        guard player.sequence.start == .past, !action.isDocker else { return }
        var interferences = (1...writes).flatMap { write in
            Interference.Kind.allCases.map { Interference(kind: $0, write: write) }
        }
        if !player.sequence.actions.isEmpty {
            interferences = [interferences[outcome.count % interferences.count]]
        }
        for interference in interferences {
            var copy = player
            outcome.count += 1
            do {
                try await copy.play(action, meeting: interference)
            } catch let violation as SequenceViolation {
                outcome.violations.append(violation)
            }
        }
    }

    private func withPlayer<Value>(
        for sequence: ActionSequence,
        _ body: (inout SequencePlayer) async throws -> Value
    ) async throws -> Value {
        let directory = try ScratchDirectory("sequence")
        defer { withExtendedLifetime(directory) {} }
        let configuration = HostConfiguration(
            storage: .memory,
            name: "engines",
            seed: 1,
            catalog: SequenceStack.catalog
        )
        let engines = HostSession(try await ClusterHost.open(configuration))
        var player = try SequencePlayer(
            sequence.stack,
            sequence.start,
            directory: directory.path,
            engines: engines
        )
        player.swarm.flaw = flaw
        let value = try await body(&player)
        await engines.close()
        return value
    }
}

extension SequenceViolation {
    /// The line that lists this violation as an expected failure.
    fileprivate var entry: String { "\(signature): \(sequence)" }
}

extension ActionSequence {
    /// Orders the simplest sequence first.
    fileprivate var rank: (Int, String) { (actions.count, description) }
}
