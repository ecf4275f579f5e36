import Basics
import Cells
import Localization
package import NodeCalls

/// Renders node connection tests: the connection that worked, or the errors and suggested fixes.
package struct AccessReport: Sendable {
    package typealias Response = Result<ReachedNode, UnreachedNode>

    /// A node and its test result, which is `nil` while the test is running.
    package struct Entry: Sendable {
        package let name: String
        package let response: Response?

        package init(name: String, result: Response?) {
            self.name = name
            self.response = result
        }
    }

    package let entries: [Entry]

    package init(_ entries: [Entry]) { self.entries = entries }

    /// Returns the test results as lines for a subcommand to print.
    package func page(width: Int) -> [PageLine] { lines(width: width).map { PageLine($0) } }

    package func lines(width: Int) -> [Line] {
        var text = Description()
        if let entry = entries.first, entries.count == 1 {
            describe(entry, into: &text)
        } else {
            list(into: &text, width: width)
        }
        return text.lines(width: width)
    }

    // MARK: - One node

    private func describe(_ entry: Entry, into text: inout Description) {
        let name = entry.name
        switch entry.response {
        case nil: text.line(Line("connecting to \(name) …", .dim))
        case .success(let node):
            text.respond("connected to \(name) in \(Age.milliseconds(node.took))", .ok)
            text.field("Connection", node.address)
            text.field("Engine", node.version)
            text.field("Response time", Age.milliseconds(node.responseTime))
            if let lead = node.clockLead {
                text.field("Clock", Self.text(forClock: lead), Self.role(ofClock: lead))
            }
            guard !node.tried.isEmpty else { return }
            text.section("Failed attempts")
            for attempt in node.tried { write(attempt, .dim, into: &text) }
        case .failure(let failure):
            text.respond("\(name) is unreachable", .bad)
            for attempt in failure.attempts { write(attempt, .text, into: &text) }
        }
    }

    private func write(_ attempt: FailedConnection, _ role: StyleRole, into text: inout Description)
    {
        text.line(Line())
        if !attempt.address.isEmpty { text.field("Connection", attempt.address, role) }
        text.field("Reason", attempt.reason, role)
        if !attempt.help.isEmpty { text.field("Fix", attempt.help, .accent) }
    }

    // MARK: - Several nodes

    private func list(into text: inout Description, width: Int) {
        let failed = entries.filter { if case .failure = $0.response { true } else { false } }
        let reached = entries.compactMap { entry -> (Entry, ReachedNode)? in
            guard case .success(let node) = entry.response else { return nil }
            return (entry, node)
        }
        let waiting = entries.count - failed.count - reached.count
        let counts = "\(reached.count)/\(entries.count)"
        if waiting > 0 {
            text.line(Line("connecting: \(counts) nodes reachable so far", .dim))
        } else if failed.isEmpty {
            text.respond("all nodes are reachable", .ok)
        } else {
            text.respond("\(counts) nodes are reachable", .warn)
        }
        for entry in failed {
            guard case .failure(let failure) = entry.response else { continue }
            text.line(Line())
            text.line([
                Span("✗ ".safe, .bad), Span(entry.name + "  ", .heading),
                Span(failure.description, .text),
            ])
            if let help = failure.attempts.lazy.map(\.help).first(where: { !$0.isEmpty }) {
                text.line([Span("    ".safe, .text), Span(help, .accent)])
            }
        }
        if reached.isEmpty { return }
        text.line(Line())
        let names = reached.map { $0.0.name.safe.width }.max() ?? 0
        let versions = reached.map { $0.1.version.safe.width }.max() ?? 0
        let longest = reached.map { $0.1.address.safe.width }.max() ?? 0
        let transportWidth = min(longest, max(20, width - names - versions - 16))
        for (entry, node) in reached {
            var line: Line = [
                Span("✓ ".safe, .ok), Span(entry.name.safe.padded(toWidth: names + 2), .text),
                Span(node.address.safe.padded(toWidth: transportWidth + 2), .dim),
                Span(node.version.safe.padded(toWidth: versions + 2), .text),
                Span(Age.milliseconds(node.took).safe, .dim),
            ]
            if let lead = node.clockLead, Self.isFar(lead) {
                line += Span("  ".safe + Self.text(forClock: lead).safe, .warn)
            }
            text.line(line)
        }
    }

    // MARK: - Clocks

    /// Returns whether the clock skew exceeds the one second that managers tolerate.
    private static func isFar(_ lead: Duration) -> Bool {
        lead > .seconds(1) || lead < .seconds(-1)
    }

    private static func role(ofClock lead: Duration) -> StyleRole { isFar(lead) ? .warn : .text }

    private static func text(forClock lead: Duration) -> LocalizedText {
        if lead < .zero { return "\(Age.milliseconds(.zero - lead)) behind the local clock" }
        return "\(Age.milliseconds(lead)) ahead of the local clock"
    }
}
