import Basics
import ClusterSession
import Operations
import SwarmModel
import SwarmStore

/// Runs a safe drain on a copy of the cluster to forecast its result.
struct SafeDrainDryRun: ForecastScript {
    private let node: NodeID
    private let parallelism: UInt64
    private var drain: SafeDrain?
    private var hasBegun = false

    init(_ node: NodeID, parallelism: UInt64) {
        self.node = node
        self.parallelism = parallelism
    }

    mutating func next(_ store: Store, now: Moment) -> [ClusterCommand] {
        if !hasBegun, let node = store.node(node) {
            drain = SafeDrain(node, parallelism: parallelism, in: store)
        }
        hasBegun = true
        return drain?.step(store, now: now) ?? []
    }

    mutating func receive(_ answer: Result<CommandOutcome, EngineError>, now: Moment) {
        drain?.receive(answer, now: now)
    }

    /// Whether the dry run has ended, which includes a drain that needs the user's decision.
    var isThrough: Bool {
        guard let drain else { return hasBegun }
        return drain.phase.isOver || drain.phase == .held
    }

    /// The polling interval, which matches the console's.
    var pause: Duration? { .seconds(1) }

    var obstacles: [String] {
        guard let drain else { return [] }
        var words = drain.obstacles
        if case .failed(let reason) = drain.phase { words.append(reason.words.english) }
        return words
    }
}
