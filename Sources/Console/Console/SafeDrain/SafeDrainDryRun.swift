import Basics
import ClusterSession
import Localization
import Operations
import SwarmModel
import SwarmStore

/// Runs a safe drain on a copy of the cluster to forecast its result.
struct SafeDrainDryRun: ForecastScript {
    private let node: NodeID
    private let parallelism: UInt64
    private let drainsAnyway: Bool
    private var drain: SafeDrain?
    private var hasBegun = false

    /// - Parameters:
    ///   - node: The node to drain.
    ///   - parallelism: The number of tasks per service to move at the same time.
    ///   - drainsAnyway: Whether the drain continues if services cannot move.
    init(_ node: NodeID, parallelism: UInt64, drainsAnyway: Bool = false) {
        self.drainsAnyway = drainsAnyway
        self.node = node
        self.parallelism = parallelism
    }

    mutating func next(_ store: Store, now: Moment) -> [ClusterCommand] {
        if !hasBegun, let node = store.node(node) {
            drain = SafeDrain(node, parallelism: parallelism, in: store)
        }
        hasBegun = true
        if drainsAnyway { drain?.drainAnyway() }
        return drain?.step(store, now: now) ?? []
    }

    mutating func receive(_ result: Result<CommandOutcome, EngineError>, now: Moment) {
        drain?.receive(result, now: now)
    }

    /// Whether the dry run has ended, which includes a drain that needs the user's decision.
    var isThrough: Bool {
        guard let drain else { return hasBegun }
        return drain.phase.isOver || drain.phase == .held && !drainsAnyway
    }

    /// The polling interval, which matches the console's.
    var pause: Duration? { .seconds(1) }

    var obstacles: [String] {
        guard let drain else { return [] }
        var message = drain.obstacles
        if case .failed(let reason) = drain.phase { message.append(reason.text.english) }
        return message
    }
}
