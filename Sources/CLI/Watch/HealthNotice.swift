import Basics
import Localization
import Reports
import SwarmModel

/// A notification that lists a cluster's new problems and resolved problems.
struct HealthNotice: Hashable, Codable, Sendable {
    struct Evidence: Hashable, Codable, Sendable {
        var likelyCause: String?
        var change: String?
        var log: String?

        init?(of finding: Finding) {
            // A symptom is of little use without the change that has broken its cause.
            let root = finding.origin?.root
            likelyCause = finding.origin?.text.english
            change = (finding.change ?? root?.change)?.text.english
            log = finding.logLine
            if [likelyCause, change, log] == [nil, nil, nil] { return nil }
            if finding.change == nil, let root { change = change.map { "\(root.name), \($0)" } }
        }

        var text: String {
            [("Likely cause", likelyCause), ("Changed", change), ("Log", log)]
                .compactMap { label, value in value.map { ". \(label): \($0)" } }.joined()
        }
    }

    struct Item: Hashable, Codable, Sendable {
        var kind: String
        var id: String
        var name: String
        var words: String
        var reason: String
        var since: WallTime
        /// The resolution message, or an empty string for a new problem.
        var end: String
        var fix: String?
        var evidence: Evidence?

        init(_ problem: AlertTracker.Problem) {
            kind = problem.kind
            id = problem.id
            name = problem.name
            words = problem.words
            reason = problem.reason
            fix = problem.fix
            evidence = problem.evidence
            since = problem.since
            end = problem.resolvedAt == nil ? "" : problem.end
        }
    }

    var time: WallTime
    var begun: [Item]
    var ended: [Item]
    /// The number of reported problems that are still unresolved.
    var open: Int
    /// The number of problems that ``shortened`` has left out.
    var omitted: Int?

    /// The length of a shortened text, which leaves room for a template within 1,000 characters.
    private static let shortLength = 800

    /// The notice with only its first problems, or `nil` if it is already short.
    var shortened: HealthNotice? {
        var short = self
        short.begun = begun.map(\.shortened)
        short.ended = ended.map(\.shortened)
        var count = begun.count + ended.count
        while count > 1, short.lines.joined(separator: "\n").count > Self.shortLength {
            // Each pass renders all lines, so remove many at once from a long list.
            count -= max(1, count / 10)
            short.begun = Array(short.begun.prefix(count))
            short.ended = Array(short.ended.prefix(count - short.begun.count))
            short.omitted = begun.count + ended.count - count
        }
        return short == self ? nil : short
    }

    /// `trouble` while any reported problem is unresolved, and otherwise `well`.
    var status: String { open > 0 ? "trouble" : "well" }

    /// One line for each new or resolved problem.
    var lines: [String] {
        let rest = omitted.map { ["… and \($0) more (run skep status)"] } ?? []
        return begun.map { item in
            let reason = item.reason.isEmpty ? "" : ": \(item.reason)"
            let fix = item.fix.map { ". Fix: \($0)" } ?? ""
            return "\(item.subject)\(item.words)\(reason)\(item.evidence?.text ?? "")\(fix)"
        }.map(escaped) + ended.map { escaped("\($0.subject)\($0.end)") } + rest
    }

    /// Returns the JSON payload for webhooks and commands.
    ///
    /// - Parameter cluster: The cluster's name.
    /// - Returns: A JSON object. Removing a key or changing its meaning requires a new schema
    ///   version.
    func json(cluster: String) -> JSONValue {
        [
            "Schema": "skep.watch/1", "Time": .string(time.rfc3339), "Cluster": .string(cluster),
            "Status": .string(status), "Open": .number("\(open)"),
            "Text": .string(lines.joined(separator: "\n")),
            "Begun": .array(begun.map(\.json)), "Ended": .array(ended.map(\.json)),
        ]
    }
}

extension HealthNotice.Item {
    fileprivate var subject: String {
        guard !name.isEmpty, let scope = Finding.Kind.named(kind)?.scope, scope != .engine else {
            return ""
        }
        return "\(scope.rawValue) \(name): "
    }

    fileprivate var shortened: Self {
        let limit = 400
        var item = self
        item.fix = nil
        item.evidence = nil
        if reason.count > limit { item.reason = reason.prefix(limit) + "…" }
        return item
    }

    fileprivate var json: JSONValue {
        [
            "Kind": .string(kind), "ID": .string(id), "Name": .string(escaped(name)),
            "Message": .string(escaped(words)),
            "Reason": .string(escaped(reason.isEmpty ? fix ?? "" : reason)),
            "Since": .string(since.rfc3339),
            "End": .string(escaped(end)), "Fix": .string(escaped(fix ?? "")),
            "LikelyCause": .string(escaped(evidence?.likelyCause ?? "")),
            "Change": .string(escaped(evidence?.change ?? "")),
            "Log": .string(escaped(evidence?.log ?? "")),
        ]
    }
}

/// Receivers print this text, and a container or a node can have written it.
///
/// Chat services read `<!channel>`, `<@USER>`, `<URL|label>` and `@everyone` as markup, and each has
/// other escapes. Similar characters are text in all of them.
private func escaped(_ text: String) -> String {
    TerminalText(text).string.replacing("\n", with: " ")
        .replacing(#/<(?=[!@#]|[a-zA-Z]+:)/#.matchingSemantics(.unicodeScalar), with: "‹")
        .replacing(#/(?i)@(?=(?:everyone|here|channel|all|room)(?![a-z0-9]))/#, with: "＠")
}
