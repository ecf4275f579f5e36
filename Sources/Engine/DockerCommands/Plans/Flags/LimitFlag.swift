import SwarmModel

/// Parses a ulimit such as `nofile=1024:2048`.
///
/// - Source: docker/go-units `ulimit.go`.
enum LimitFlag {
    private static let names: Set<String> = [
        "core", "cpu", "data", "fsize", "locks", "memlock", "msgqueue", "nice", "nofile", "nproc",
        "rss", "rtprio", "rttime", "sigpending", "stack",
    ]

    static func read(_ text: String) throws(InvalidValue) -> Ulimit {
        let (name, value) = CommaFields.pair(text)
        guard let value else { throw InvalidValue("invalid ulimit argument: \(text)") }
        if !names.contains(name) { throw InvalidValue("invalid ulimit type: \(name)") }
        let parts = value.split(separator: ":", omittingEmptySubsequences: false).map(String.init)
        if parts.count > 2 {
            throw InvalidValue(
                "too many limit value arguments - \(value), can only have up to two, `soft[:hard]`"
            )
        }
        let second = parts.count == 2 ? try NumberFlag.signedDecimal(parts[1]) : nil
        let soft = try NumberFlag.signedDecimal(parts[0])
        let hard = second ?? soft
        if hard != -1 {
            let rule = "ulimit soft limit must be less than or equal to hard limit:"
            if soft == -1 { throw InvalidValue("\(rule) soft: -1 (unlimited), hard: \(hard)") }
            if soft > hard { throw InvalidValue("\(rule) \(soft) > \(hard)") }
        }
        return Ulimit(name: name, soft: soft, hard: hard)
    }

    /// Returns the last limit for each name, sorted by name.
    static func merged(_ limits: [Ulimit]) -> [Ulimit] {
        Dictionary(limits.map { ($0.name, $0) }) { $1 }.values.sorted { $0.name < $1.name }
    }
}
