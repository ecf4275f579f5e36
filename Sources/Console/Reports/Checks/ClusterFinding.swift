import Cells
package import Operations
package import Basics
package import Localization

/// A problem or notable condition in a cluster, and its cause.
package struct ClusterFinding: Hashable, Sendable {
    package enum Kind: String, Hashable, Sendable, CaseIterable {
        /// The cluster is unreachable.
        case contact
        /// The swarm has no quorum.
        case quorum
        /// The swarm has a quorum, but tolerates no further manager failure.
        case managers
        /// A node is down or unreachable.
        case node
        /// A node keeps going down and returning.
        case heartbeat
        /// A node's clock differs from the leader's.
        case clock
        /// A service publishes a port that Swarm or SSH uses.
        case port
        /// A node was deliberately paused or drained.
        case availability
        /// A service has fewer replicas than desired, or its tasks keep exiting.
        case replicas
        /// An update is paused or stalled, or was rolled back.
        case rollout
        /// A safe drain, which moves a node's tasks before draining it, is in progress or was
        /// interrupted.
        case drain
        /// A rebalance of a service is unfinished.
        case rebalance
        /// A temporary change that skep made to a service's spec (``ServiceMarker``) needs
        /// attention.
        case marker
        /// A run of `skep maintenance` is in progress or was interrupted.
        case maintenance
        /// A deployment with `--ordered` or `--atomic` is in progress, or has stopped.
        case deployment
        /// A service runs away from a volume that skep has moved, or a node has a partial copy.
        case volume
        /// A service uses the Docker socket of a worker, which does not serve the swarm.
        case socket
        /// Service discovery is broken between a node and others.
        case network
        /// An overlay network's subnet overlaps other addresses.
        case subnet
        /// A warning about the engine that skep is connected to.
        case caution
    }

    package enum Severity: String, Hashable, Comparable, Sendable {
        /// The condition is intentional or resolves without intervention.
        case note
        case warning, failure

        private var rank: Int {
            switch self {
            case .note: 0
            case .warning: 1
            case .failure: 2
            }
        }

        package static func < (left: Self, right: Self) -> Bool { left.rank < right.rank }
    }

    package let kind: Kind
    package private(set) var severity: Severity
    /// Whether a running `skep maintenance` causes the condition on purpose.
    package private(set) var isPlanned = false
    /// The object's ID, or an empty string for a finding about the whole cluster.
    package var id = ""
    /// The object's name, or an empty string for a finding about the whole cluster.
    package var name = ""
    /// The message in English, such as `1/3 running, 2 missing`.
    package var message: String { text.english }
    /// The translatable message.
    package let text: LocalizedText
    /// The cause as far as the cluster reports it.
    ///
    /// May be empty.
    package var reason = ""
    /// What to do about it, or empty if no specific fix is known.
    package var fix: LocalizedText = ""
    /// The docker or skep command that carries out the fix, if it needs no choice.
    var command: QuotedCommand?
    /// The start time of the update that Swarm rolled back, which identifies the rollback.
    package var rolledBackUpdate: WallTime?
    /// The status in a table row, for a finding that the service's tasks do not show.
    var rowStatus = ""
    /// The unfinished operation that explains the finding.
    package internal(set) var operation: Claim?

    /// The message, followed by the operation and its owner.
    package var explanation: LocalizedText { operation.map { "\(text) (\($0.signature))" } ?? text }

    /// The finding on one line, without its reason.
    package var line: Line {
        Line(
            "\(severity.symbol) \(name.isEmpty ? "" : name + ": ")".safe + explanation.safe,
            severity.role
        )
    }

    package init(
        _ kind: Kind,
        _ severity: Severity,
        id: String = "",
        name: String = "",
        message: LocalizedText,
        reason: String = ""
    ) {
        self.kind = kind
        self.severity = severity
        self.id = id
        self.name = name
        text = message
        self.reason = reason.withoutKeys
    }

    func offering(_ command: QuotedCommand?) -> ClusterFinding {
        var finding = self
        finding.command = command
        return finding
    }

    mutating func markAsPlanned() { (isPlanned, severity) = (true, .note) }

    /// Creates a finding from a message that is not translated.
    @_disfavoredOverload
    package init(
        _ kind: Kind,
        _ severity: Severity,
        id: String = "",
        name: String = "",
        message: String,
        reason: String = ""
    ) {
        let text = LocalizedText(named: message)
        self.init(kind, severity, id: id, name: name, message: text, reason: reason)
    }
}
