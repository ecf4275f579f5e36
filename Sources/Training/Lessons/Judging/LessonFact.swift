import Basics
import PureCalls
import SwarmModel

/// The current value of one property of a cluster object, for comparison with a lesson's goal.
enum LessonFact {
    /// A count, and the total that the count must reach when the goal is `all`.
    case number(Int, of: Int)
    case text(String)
    /// A list of items, each with its alternative spellings.
    case texts([[String]])
    case pairs([String: String])
    case flag(Bool)
    case time(Duration)

    static func number(_ number: Int) -> LessonFact { .number(number, of: number) }
    static func texts(_ texts: [String]) -> LessonFact { .texts(texts.map { [$0] }) }

    func fits(_ desired: LessonProperty.Desired) -> Bool {
        switch (self, desired) {
        case (.number(let number, let whole), .number(let desired)):
            desired.holds(for: number, of: whole)
        case (.text(let text), .text(let pattern)): Glob.matches(text, stars: pattern)
        case (.texts(let texts), .texts(let patterns)):
            patterns.allSatisfy { pattern in
                texts.contains { $0.contains { Glob.matches($0, stars: pattern) } }
            }
        case (.pairs(let pairs), .pairs(let desired)):
            desired.allSatisfy { key, value in
                pairs[key].map { value.isEmpty || Glob.matches($0, stars: value) } ?? false
            }
        case (.flag(let flag), .flag(let desired)): flag == desired
        case (.time(let time), .lasting(let desired)): time >= desired
        default: false
        }
    }

    /// The value in the form of a goal, so that the same phrases can describe both.
    var value: LessonProperty.Desired {
        switch self {
        case .number(let number, _): .number(.within(number...number))
        case .text(let text): .text(text)
        case .texts(let texts): .texts(texts.map { $0[0] })
        case .pairs(let pairs): .pairs(pairs)
        case .flag(let flag): .flag(flag)
        case .time(let time): .lasting(.seconds(time.components.seconds))
        }
    }
}

extension LessonProperty.Desired {
    var message: String {
        switch self {
        case .number(let number): "\(number)"
        case .text(let text): text
        case .texts(let texts): texts.joined(separator: ", ")
        case .pairs(let pairs):
            pairs.isEmpty
                ? "-"
                : pairs.sorted { $0.key < $1.key }
                    .map { $0.value.isEmpty ? $0.key : "\($0.key)=\($0.value)" }
                    .joined(separator: ", ")
        case .flag(let flag): flag ? "yes" : "no"
        case .lasting(let time): GoDuration.format(time)
        }
    }
}

/// Formats resource amounts canonically, so that they can be compared as strings.
package enum LessonAmount {
    /// Formats a number of CPUs, such as `0.5`.
    package static func cpus(_ nano: Int64) -> String {
        let cores = Double(nano) / 1e9
        return cores == cores.rounded() ? "\(Int64(cores))" : "\(cores)"
    }

    /// Formats an amount of memory, such as `100M`.
    package static func memory(_ bytes: Int64) -> String {
        for (unit, size) in [("G", Int64(1) << 30), ("M", 1 << 20), ("K", 1 << 10)]
        where bytes >= size && bytes % size == 0 {
            return "\(bytes / size)\(unit)"
        }
        return "\(bytes)"
    }
}
