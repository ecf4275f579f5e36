package import Basics
package import SwarmModel
package import SwarmStore

/// A deed of skep's own that is driven by looks at the cluster: a safe drain, a rebalance.
package protocol GradualWork: Sendable {
    /// What it is about, in a word.
    var name: String { get }
    /// How far it is.
    var words: String { get }
    var isOver: Bool { get }
    /// Why the cluster refused the last command, which is tried again.
    var refusal: String? { get }

    /// What to tell the cluster now; nothing while an answer is outstanding.
    mutating func step(_ store: Store, now: Moment) -> [ClusterCommand]
    mutating func receive(_ answer: Result<CommandOutcome, EngineError>, now: Moment)
}
