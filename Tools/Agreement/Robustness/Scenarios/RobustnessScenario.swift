import Basics
import ProgramKit

/// Two actions on the same service and node, and the way in which they meet.
struct ScenarioRound: Sendable {
    enum Overlap: String, Sendable {
        /// The second action starts when the first has ended and the cluster is idle.
        case after
        /// The first action is suspended after one of its writes, until the second has ended.
        case during
        /// Both start at the same time.
        case race
        /// The first action gets SIGTERM or SIGKILL after one of its writes.
        case term, kill

        var pauses: Bool { self != .after && self != .race }
    }

    /// What the user does about a first action that was interrupted or has failed.
    enum Recovery: String, Sendable { case resume, cancel }

    var subject: ShopService
    var first: RobustnessAction
    var overlap: Overlap
    /// The write of the first action, counted from 1, at which the overlap happens.
    var write: Int
    var second: RobustnessAction?
    var disturbance: Disturbance
    var recovery: Recovery

    var pair: OperationPair? {
        second.map { OperationPair(first: first.operation, second: $0.operation) }
    }
}

/// Two operations in the order in which they start.
package struct OperationPair: Hashable, Sendable {
    let first: UserAction
    let second: UserAction

    /// Every pair that involves skep, in a fixed random order.
    package static let all: [OperationPair] = {
        let operations = RobustnessAction.operations
        var pairs = operations.flatMap { first in operations.map { Self(first: first, second: $0) }
        }
        pairs.removeAll { $0.first.isDocker && $0.second.isDocker }
        var random = SeededGenerator(seed: 1)
        return pairs.map { (random.next(), $0) }.sorted { $0.0 < $1.0 }.map(\.1)
    }()
}

/// A stack, a swarm and either a sequence of rounds or a long history.
package struct RobustnessScenario: Sendable {
    private static let roundCount = 4
    /// Every eighth seed has a swarm of one node.
    private static let singleNodePeriod: UInt64 = 8

    package var isReal: Bool
    var nodeCount: Int
    var stackSeed: UInt64
    var rounds: [ScenarioRound] = []
    var history: [UserAction] = []

    /// Generates a scenario.
    ///
    /// The seeds with five nodes take the pairs in turn, so consecutive seeds cover all of them.
    package init(seed: UInt64, isReal: Bool, isHistory: Bool = false) {
        self.isReal = isReal
        nodeCount = seed.isMultiple(of: Self.singleNodePeriod) ? 1 : 5
        stackSeed = seed
        var random = SeededGenerator(seed: seed)
        if isHistory {
            history = UserAction.history(using: &random)
            return
        }
        let pairs = OperationPair.all
        let turn = Int((seed - seed / Self.singleNodePeriod) % UInt64(pairs.count))
        for index in 0..<Self.roundCount {
            let pair =
                nodeCount == 1
                ? random.pick(pairs.filter { $0.first != .move && $0.second != .move })
                : pairs[(turn * Self.roundCount + index) % pairs.count]
            rounds.append(round(of: pair, using: &random))
        }
    }

    private func round(of pair: OperationPair, using random: inout SeededGenerator) -> ScenarioRound
    {
        func actions(_ operation: UserAction, on subject: ShopService) -> [RobustnessAction] {
            RobustnessAction.all.filter {
                $0.operation == operation && $0.subjects.contains(subject)
            }
        }
        let subjects = [ShopService.web, .web, .db, .cache].filter {
            !actions(pair.first, on: $0).isEmpty && !actions(pair.second, on: $0).isEmpty
        }
        let subject = random.pick(subjects)
        var overlaps: [ScenarioRound.Overlap] = [.after, .during, .during, .term, .kill]
        if pair.first.isDocker {
            overlaps = [.after, .during]
        } else if !pair.second.isDocker {
            // In a race with docker, the test could not decide which client caused a change.
            overlaps = pair.first == .timer ? [.race] : overlaps + [.race]
        }
        let disturbances = Disturbance.allCases.filter { nodeCount > 1 || !$0.needsSeveralNodes }
        return ScenarioRound(
            subject: subject,
            first: random.pick(actions(pair.first, on: subject)),
            overlap: random.pick(overlaps),
            write: random.pick([1, 1, 1, 2, 2, 3]),
            second: random.pick(actions(pair.second, on: subject)),
            disturbance: random.pick(
                disturbances + [.backup, .backup, .cronRun] + Array(repeating: .none, count: 10)
            ),
            recovery: random.pick([.resume, .cancel])
        )
    }

    /// The simplifications to try, in turn, on a scenario whose last round fails.
    static let simplifications: [@Sendable (inout RobustnessScenario) -> Void] = [
        { $0.rounds = $0.rounds.suffix(1) },
        { $0.rounds[$0.rounds.count - 1].disturbance = .none },
        { $0.rounds[$0.rounds.count - 1].second = nil },
        { $0.rounds[$0.rounds.count - 1].overlap = .after },
    ]
}

// The text form is `simulated 5 17; db move.away during@2 deploy.unchanged slow-link cancel; …`:
// the kind of engine, the number of nodes and the seed of the stack, followed by the rounds.
extension RobustnessScenario: CustomStringConvertible {
    package var description: String {
        let texts = rounds.map { round in
            let overlap = round.overlap.rawValue + (round.overlap.pauses ? "@\(round.write)" : "")
            return [
                round.subject.rawValue, round.first.name, overlap, round.second?.name ?? "none",
                round.disturbance.rawValue, round.recovery.rawValue,
            ].joined(separator: " ")
        }
        let header = "\(isReal ? "real" : "simulated") \(nodeCount) \(stackSeed)"
        if !history.isEmpty {
            return "\(header); history " + history.map(\.rawValue).joined(separator: " ")
        }
        return ([header] + texts).joined(separator: "; ")
    }

    package init(_ text: String) throws {
        let parts = text.split(separator: ";").map { $0.trimmingPrefix(" ") }
        guard let header = parts.first?.wholeMatch(of: #/(real|simulated) ([15]) (\d+)/#),
            let seed = UInt64(header.3)
        else { throw ProgramError("a scenario must start like \"simulated 5 17\": \(text)") }
        (isReal, nodeCount, stackSeed) = (header.1 == "real", header.2 == "1" ? 1 : 5, seed)
        if parts.count == 2, parts[1].hasPrefix("history ") {
            history = try parts[1].split(separator: " ").dropFirst().map { name in
                if let action = UserAction(rawValue: String(name)) { return action }
                throw ProgramError("invalid action \"\(name)\". See docs/dev/robustness.md.")
            }
            return
        }
        rounds = try parts.dropFirst().map { part in
            func action(_ name: Substring) -> RobustnessAction? {
                RobustnessAction.all.first { $0.name == name }
            }
            guard
                let words = part.wholeMatch(of: #/(\S+) (\S+) ([a-z]+)@?(\d*) (\S+) (\S+) (\S+)/#),
                let subject = ShopService(rawValue: String(words.1)),
                let first = action(words.2),
                let overlap = ScenarioRound.Overlap(rawValue: String(words.3)),
                words.5 == "none" || action(words.5) != nil,
                let disturbance = Disturbance(rawValue: String(words.6)),
                let recovery = ScenarioRound.Recovery(rawValue: String(words.7))
            else { throw ProgramError("invalid round \"\(part)\". See docs/dev/robustness.md.") }
            return ScenarioRound(
                subject: subject,
                first: first,
                overlap: overlap,
                write: Int(words.4) ?? 1,
                second: action(words.5),
                disturbance: disturbance,
                recovery: recovery
            )
        }
    }
}
