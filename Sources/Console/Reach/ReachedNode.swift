/// How a node's engine was reached.
package struct ReachedNode: Hashable, Sendable {
    /// `unix:///var/run/docker.sock`, `ssh://node2`.
    package var address: String
    /// What the engine says of itself, such as `28.2.2`.
    package var version: String
    /// From the wish to the answer, connecting included.
    package var took: Duration
    /// How long the engine alone took for its answer.
    package var answeredIn: Duration
    /// How far its clock is ahead of this machine's, negative when behind; `nil` of a simulated node.
    package var clockLead: Duration?
    /// Ways that were tried before, in vain.
    package var tried: [FailedWay]

    package init(
        address: String,
        version: String,
        took: Duration = .zero,
        answeredIn: Duration = .zero,
        clockLead: Duration? = nil,
        tried: [FailedWay] = []
    ) {
        self.address = address
        self.version = version
        self.took = took
        self.answeredIn = answeredIn
        self.clockLead = clockLead
        self.tried = tried
    }
}

/// A way to a node that came to nothing.
package struct FailedWay: Error, Hashable, Sendable {
    package var address: String
    /// In the words of whoever refused.
    package var reason: String
    /// What would help, with the line to type; may be empty.
    package var help: LocalizedText

    package init(address: String, reason: String, help: LocalizedText = "") {
        self.address = address
        self.reason = reason
        self.help = help
    }
}

/// Why no way led to a node's engine.
package struct UnreachedNode: Error, Hashable, Sendable, CustomStringConvertible {
    /// In the order in which they were tried.
    package var ways: [FailedWay]

    package init(_ ways: [FailedWay]) { self.ways = ways }

    /// The way that says most, in one line: what refused tells more than what is not there.
    package var description: String {
        let silent = ["refused", "no answer", "no route", "unreachable", "timed out"]
        let telling = ways.first { way in
            !silent.contains { way.reason.lowercased().contains($0) }
        }
        guard let way = telling ?? ways.first else { return "there is no way to its engine" }
        return way.address.isEmpty ? way.reason : "\(way.address): \(way.reason)"
    }
}
