import Basics
import Reports
import SwarmModel

/// A notification that lists a cluster's new problems and resolved problems.
struct HealthNotice: Hashable, Codable, Sendable {
    struct Item: Hashable, Codable, Sendable {
        var kind: String
        var id: String
        var name: String
        var words: String
        var reason: String
        var since: WallTime
        /// The resolution message, or an empty string for a new problem.
        var end: String

        init(_ problem: HealthMemory.Problem) {
            kind = problem.kind
            id = problem.id
            name = problem.name
            words = problem.words
            reason = problem.reason
            since = problem.since
            end = problem.goneSince == nil ? "" : problem.end
        }
    }

    var time: WallTime
    var begun: [Item]
    var ended: [Item]
    /// The number of reported problems that are still unresolved.
    var open: Int

    /// `trouble` while any reported problem is unresolved, and otherwise `well`.
    var status: String { open > 0 ? "trouble" : "well" }

    /// One line for each new or resolved problem.
    var lines: [String] {
        begun.map { item in
            let reason = item.reason.isEmpty ? "" : ": \(item.reason)"
            return "\(item.subject)\(item.words)\(reason)"
        }.map(escaped) + ended.map { escaped("\($0.subject)\($0.end)") }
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
        guard !name.isEmpty, kind != ClusterFinding.Kind.caution.rawValue else { return "" }
        let nodeKinds: [ClusterFinding.Kind] = [.node, .availability, .drain, .maintenance]
        return (nodeKinds.contains { $0.rawValue == kind } ? "node" : "service") + " \(name): "
    }

    fileprivate var json: JSONValue {
        [
            "Kind": .string(kind), "ID": .string(id), "Name": .string(escaped(name)),
            "Message": .string(escaped(words)), "Reason": .string(escaped(reason)),
            "Since": .string(since.rfc3339),
            "End": .string(escaped(end)),
        ]
    }
}

/// Receivers print this text, and a container or a node can have written it.
private func escaped(_ text: String) -> String {
    TerminalText(text).string.replacing("\n", with: " ")
}
