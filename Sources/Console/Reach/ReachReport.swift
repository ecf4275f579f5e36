import Basics
import Cells

/// The ways to nodes' engines as a page: which one led there, or why none does and what helps.
package struct ReachReport: Sendable {
    package typealias Answer = Result<ReachedNode, UnreachedNode>

    /// A node, and what came of asking it; `nil` while it is asked.
    package struct Entry: Sendable {
        package let name: String
        package let answer: Answer?

        package init(name: String, answer: Answer?) {
            self.name = name
            self.answer = answer
        }
    }

    let entries: [Entry]

    package init(_ entries: [Entry]) { self.entries = entries }

    /// The page for programs without a screen.
    package func page(width: Int) -> [PageLine] { lines(width: width).map { PageLine($0) } }

    func lines(width: Int) -> [Line] {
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
        switch entry.answer {
        case nil: text.line(Line("asking \(name) …", .dim))
        case .success(let node):
            text.answer("\(name) was reached in \(Age.milliseconds(node.took))", .ok)
            text.field("Way", node.address)
            text.field("Engine", node.version)
            text.field("Answers in", Age.milliseconds(node.answeredIn))
            if let lead = node.clockLead {
                text.field("Clock", Self.words(forClock: lead), Self.role(ofClock: lead))
            }
            guard !node.tried.isEmpty else { return }
            text.section("Tried before")
            for way in node.tried { write(way, .dim, into: &text) }
        case .failure(let failure):
            text.answer("\(name) cannot be reached", .bad)
            for way in failure.ways { write(way, .text, into: &text) }
        }
    }

    private func write(_ way: FailedWay, _ role: StyleRole, into text: inout Description) {
        text.line(Line())
        if !way.address.isEmpty { text.field("Way", way.address, role) }
        text.field("Why", way.reason, role)
        if !way.help.isEmpty { text.field("Way out", way.help, .accent) }
    }

    // MARK: - Several

    private func list(into text: inout Description, width: Int) {
        let failed = entries.filter { if case .failure = $0.answer { true } else { false } }
        let reached = entries.compactMap { entry -> (Entry, ReachedNode)? in
            guard case .success(let node) = entry.answer else { return nil }
            return (entry, node)
        }
        let waiting = entries.count - failed.count - reached.count
        let counts = "\(reached.count)/\(entries.count)"
        if waiting > 0 {
            text.line(Line("asking: \(counts) nodes were reached so far", .dim))
        } else if failed.isEmpty {
            text.answer("every node was reached", .ok)
        } else {
            text.answer("\(counts) nodes were reached", .warn)
        }
        for entry in failed {
            guard case .failure(let failure) = entry.answer else { continue }
            text.line(Line())
            text.line([
                Span("✗ ".safe, .bad), Span(entry.name + "  ", .heading),
                Span(failure.description, .text),
            ])
            if let help = failure.ways.lazy.map(\.help).first(where: { !$0.isEmpty }) {
                text.line([Span("    ".safe, .text), Span(help, .accent)])
            }
        }
        if reached.isEmpty { return }
        text.line(Line())
        let names = reached.map { $0.0.name.safe.width }.max() ?? 0
        let versions = reached.map { $0.1.version.safe.width }.max() ?? 0
        let longest = reached.map { $0.1.address.safe.width }.max() ?? 0
        let ways = min(longest, max(20, width - names - versions - 16))
        for (entry, node) in reached {
            var line: Line = [
                Span("✓ ".safe, .ok), Span(entry.name.safe.padded(toWidth: names + 2), .text),
                Span(node.address.safe.padded(toWidth: ways + 2), .dim),
                Span(node.version.safe.padded(toWidth: versions + 2), .text),
                Span(Age.milliseconds(node.took).safe, .dim),
            ]
            if let lead = node.clockLead, Self.isFar(lead) {
                line += Span("  ".safe + Self.words(forClock: lead).safe, .warn)
            }
            text.line(line)
        }
    }

    // MARK: - Clocks

    /// Managers count on it that clocks differ by less.
    private static func isFar(_ lead: Duration) -> Bool {
        lead > .seconds(1) || lead < .seconds(-1)
    }

    private static func role(ofClock lead: Duration) -> StyleRole { isFar(lead) ? .warn : .text }

    private static func words(forClock lead: Duration) -> LocalizedText {
        if lead < .zero { return "\(Age.milliseconds(.zero - lead)) behind this machine's" }
        return "\(Age.milliseconds(lead)) ahead of this machine's"
    }
}
