package import ClusterSession
package import Localization

/// A successful connection to a node's engine.
package struct ReachedNode: Hashable, Sendable {
    /// The engine address, such as `unix:///var/run/docker.sock` or `ssh://node2`.
    package var address: String
    /// The engine version, such as `28.2.2`.
    package var version: String
    /// The total time until the response, including the time to connect.
    package var took: Duration
    /// The engine's response time, excluding the time to connect.
    package var responseTime: Duration
    /// The node's clock offset from the local clock (positive if ahead), or `nil` for a simulated
    /// node.
    package var clockLead: Duration?
    /// The connection attempts that failed before this one.
    package var tried: [FailedConnection]

    package init(
        address: String,
        version: String,
        took: Duration = .zero,
        responseTime: Duration = .zero,
        clockLead: Duration? = nil,
        tried: [FailedConnection] = []
    ) {
        self.address = address
        self.version = version
        self.took = took
        self.responseTime = responseTime
        self.clockLead = clockLead
        self.tried = tried
    }
}

/// A failed attempt to connect to a node.
package struct FailedConnection: Error, Hashable, Sendable {
    package var address: String
    /// The original error message.
    package var reason: String
    /// The suggested fix, including the command to run.
    ///
    /// Can be empty.
    package var help: LocalizedText

    /// The cause, if the connection used `ssh`.
    package var sshProblem: SSHProblem?

    package init(address: String, reason: String, help: LocalizedText = "") {
        self.address = address
        self.reason = reason
        self.help = help
    }

    /// Whether no server has responded.
    package var isSilent: Bool {
        if let sshProblem { return sshProblem == .noRoute }
        let phrases = ["refused", "no answer", "no route", "unreachable", "timed out"]
        return phrases.contains { reason.lowercased().contains($0) }
    }
}

/// The error for a node whose engine is unreachable over every transport.
package struct UnreachedNode: Error, Hashable, Sendable, CustomStringConvertible {
    /// The failed attempts, in order.
    package var attempts: [FailedConnection]

    package init(_ attempts: [FailedConnection]) { self.attempts = attempts }

    /// The most informative error on one line.
    ///
    /// A specific rejection is preferred to a network error.
    package var description: String {
        let informative = attempts.first { !$0.isSilent }
        guard let attempt = informative ?? attempts.first else {
            return "no connection to the node's engine is available"
        }
        return attempt.address.isEmpty ? attempt.reason : "\(attempt.address): \(attempt.reason)"
    }
}
