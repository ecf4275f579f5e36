import Basics
import SwarmModel

/// What an object is like in one respect.
enum LessonFact {
    /// A number, and how many there should be.
    case number(Int, of: Int)
    case text(String)
    /// Several, each of which may be written in other ways, too.
    case texts([[String]])
    case pairs([String: String])
    case flag(Bool)
    case time(Duration)

    static func number(_ number: Int) -> LessonFact { .number(number, of: number) }
    static func texts(_ texts: [String]) -> LessonFact { .texts(texts.map { [$0] }) }

    func fits(_ wanted: LessonProperty.Wanted) -> Bool {
        switch (self, wanted) {
        case (.number(let number, let whole), .number(let wanted)):
            wanted.holds(for: number, of: whole)
        case (.text(let text), .text(let pattern)): LessonName.matches(text, pattern)
        case (.texts(let texts), .texts(let patterns)):
            patterns.allSatisfy { pattern in
                texts.contains { $0.contains { LessonName.matches($0, pattern) } }
            }
        case (.pairs(let pairs), .pairs(let wanted)):
            wanted.allSatisfy { key, value in
                pairs[key].map { value.isEmpty || LessonName.matches($0, value) } ?? false
            }
        case (.flag(let flag), .flag(let wanted)): flag == wanted
        case (.time(let time), .lasting(let wanted)): time >= wanted
        default: false
        }
    }

    var words: String {
        switch self {
        case .number(let number, _): "\(number)"
        case .text(let text): text.isEmpty ? "-" : text
        case .texts(let texts): texts.isEmpty ? "-" : texts.map { $0[0] }.joined(separator: ", ")
        case .pairs(let pairs): LessonProperty.Wanted.pairs(pairs).words
        case .flag(let flag): flag ? "yes" : "no"
        case .time(let time): GoDuration.format(.seconds(time.components.seconds))
        }
    }
}

extension LessonProperty.Wanted {
    var words: String {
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

/// Names with `*` for any letters.
package enum LessonName {
    package static func matches(_ name: String, _ pattern: String) -> Bool {
        guard pattern.utf8.contains(UInt8(ascii: "*")) else { return name == pattern }
        let parts = pattern.split(separator: "*", omittingEmptySubsequences: false)
        guard let first = parts.first, let last = parts.last, name.hasPrefix(first) else {
            return false
        }
        var rest = name.dropFirst(first.count)
        for part in parts.dropFirst().dropLast() where !part.isEmpty {
            guard let found = rest.firstRange(of: part) else { return false }
            rest = rest[found.upperBound...]
        }
        return rest.hasSuffix(last)
    }
}

/// Amounts as lessons write them, so that equal ones read the same.
package enum LessonAmount {
    /// Cores: `0.5`.
    package static func cpus(_ nano: Int64) -> String {
        let cores = Double(nano) / 1e9
        return cores == cores.rounded() ? "\(Int64(cores))" : "\(cores)"
    }

    /// Bytes: `100M`.
    package static func memory(_ bytes: Int64) -> String {
        for (unit, size) in [("G", Int64(1) << 30), ("M", 1 << 20), ("K", 1 << 10)]
        where bytes >= size && bytes % size == 0 {
            return "\(bytes / size)\(unit)"
        }
        return "\(bytes)"
    }
}
