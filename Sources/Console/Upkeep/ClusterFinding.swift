/// Something in a cluster that is not as it should be, and why.
package struct ClusterFinding: Hashable, Sendable {
    package enum Kind: String, Hashable, Sendable, CaseIterable {
        /// The cluster does not answer.
        case contact
        /// The managers cannot decide anything.
        case quorum
        /// They can, but not without one more of them.
        case managers
        /// A node is lost.
        case node
        /// A node takes no tasks, as somebody wants it.
        case availability
        /// A service has fewer replicas than it is to have, or they end again and again.
        case replicas
        /// An update stopped, or went back.
        case rollout
        /// A safe drain was left half done.
        case drain
        /// A rebalance of a service was left half done.
        case rebalance
        /// A service has a temporary change that needs attention.
        case marker
        /// A maintenance run is in progress or was interrupted.
        case maintenance
        /// What to be wary of with the engine attached to.
        case caution
    }

    package enum Severity: String, Hashable, Comparable, Sendable {
        /// It is so because somebody wants it, or it heals by itself.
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
    /// Whether an active maintenance run causes it on purpose.
    package private(set) var isPlanned = false
    /// The object's id; empty for what is about the cluster as a whole.
    package var id = ""
    /// What people call the object.
    package var name = ""
    /// `1/3 running, 2 missing`.
    package var words: String { text.english }
    /// The same in the user's language.
    package let text: LocalizedText
    /// Why, as far as the cluster tells; may be empty.
    package var reason = ""

    package init(
        _ kind: Kind,
        _ severity: Severity,
        id: String = "",
        name: String = "",
        words: LocalizedText,
        reason: String = ""
    ) {
        self.kind = kind
        self.severity = severity
        self.id = id
        self.name = name
        text = words
        self.reason = reason.withoutKeys
    }

    mutating func markAsPlanned() { (isPlanned, severity) = (true, .note) }

    /// A finding in words that somebody else has chosen.
    @_disfavoredOverload
    package init(
        _ kind: Kind,
        _ severity: Severity,
        id: String = "",
        name: String = "",
        words: String,
        reason: String = ""
    ) {
        let text = LocalizedText(named: words)
        self.init(kind, severity, id: id, name: name, words: text, reason: reason)
    }
}
