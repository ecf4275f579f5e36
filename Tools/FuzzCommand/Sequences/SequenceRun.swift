import Agreement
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
    /// The shortest sequence for each kind of violation that skep is known to have.
    let expected: [String: ActionSequence]

    /// Reads lines such as `G1 second-writer by start in database: SEQUENCE`, and skips comments.
    static func expectedFailures(in text: String) throws -> [String: ActionSequence] {
        var list: [String: ActionSequence] = [:]
        for line in text.split(whereSeparator: \.isNewline) where !line.hasPrefix("#") {
            let parts = line.split(separator: ": ").map(String.init)
            guard parts.count == 2 else {
                throw ProgramError("expected \"SIGNATURE: SEQUENCE\": \(line)")
            }
            list[parts[0]] = try ActionSequence(parts[1])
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
        return violations.allSatisfy { expected[$0.signature] != nil }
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
        let kinds = Dictionary(grouping: violations, by: \.signature).sorted { $0.key < $1.key }
        for (_, found) in kinds {
            guard let shortest = found.min(by: { $0.sequence.rank < $1.sequence.rank }) else {
                continue
            }
            print("\(summary(of: shortest)) (\(found.count) sequences)")
        }
        var staleCount = 0
        for (signature, sequence) in expected.sorted(by: { $0.key < $1.key }) {
            if try await replay(sequence).violations.contains(where: { $0.signature == signature })
            {
                continue
            }
            print(
                "FAILED: \"\(signature): \(sequence)\" no longer fails. Remove it from the expected failures."
            )
            staleCount += 1
        }
        let unexpected = kinds.count { expected[$0.key] == nil }
        print(
            "Sequences: \(count) of up to \(length) actions. Kinds of violation: \(kinds.count), unexpected: \(unexpected)."
        )
        return unexpected == 0 && staleCount == 0
    }

    private func summary(of violation: SequenceViolation) -> String {
        let verdict = expected[violation.signature] == nil ? "FAILED" : "Expected failure"
        return "\(verdict) \(violation.signature): \(violation.sequence)\n    \(violation.detail)"
    }

    private func replay(_ sequence: ActionSequence) async throws -> (
        trace: [String], violations: [SequenceViolation]
    ) {
        try await withPlayer(for: sequence) { player in
            do {
                for action in sequence.actions { try await player.play(action) }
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
        next: ArraySlice<SequenceAction>,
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
            let isLast = actions.count >= length
            outcome.violations += try await copy.violationsAtRest(
                undoes: isLast && actions.contains(where: \.changesRelease)
            )
            if !isLast { try await explore(copy, next: next.dropFirst(), into: &outcome) }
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
            hasPast: sequence.hasPast,
            directory: directory.path,
            engines: engines
        )
        let value = try await body(&player)
        await engines.close()
        return value
    }
}

extension ActionSequence {
    /// Orders the simplest sequence first.
    fileprivate var rank: (Int, String) { (actions.count, description) }
}
