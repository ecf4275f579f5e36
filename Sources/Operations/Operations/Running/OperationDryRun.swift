package import Basics
package import ClusterSession
package import SwarmModel
package import SwarmStore

/// Runs an operation on a copy of the cluster to forecast its result.
package struct OperationDryRun<Operation: ClusterOperation>: ForecastScript {
    private let accepted: [RiskAcceptance]
    private let makeOperation: @Sendable (Store) throws -> Operation?
    private var runner: OperationRunner<Operation>?
    private var rejections: [Obstacle] = []
    private var hasBegun = false
    /// For each command without a response, whether the operation does not know of it.
    private var isPreparation: [Bool] = []

    /// - Parameters:
    ///   - accepted: The risks that the user has accepted.
    ///   - makeOperation: Creates the operation for the copy, or returns `nil` if its object is gone.
    package init(
        accepted: [RiskAcceptance] = [],
        _ makeOperation: @escaping @Sendable (Store) throws -> Operation?
    ) {
        self.accepted = accepted
        self.makeOperation = makeOperation
    }

    package mutating func next(_ store: Store, now: Moment) -> [ClusterCommand] {
        if !hasBegun {
            do {
                runner = try makeOperation(store).map { OperationRunner($0, accepted: accepted) }
            } catch {
                rejections = [Obstacle("\(error)")]
            }
            hasBegun = true
        }
        let steps = (runner?.step(ClusterSnapshot(of: store, now: now)) ?? []).map(
            \.simulatedWrites
        )
        isPreparation = steps.flatMap { writes in writes.indices.map { $0 < writes.count - 1 } }
        return steps.flatMap(\.self)
    }

    package mutating func receive(_ result: Result<CommandOutcome, EngineError>, now: Moment) {
        if !isPreparation.isEmpty, isPreparation.removeFirst() { return }
        runner?.receive(result, now: now)
    }

    package var isFinished: Bool { runner.map { $0.isOver || $0.needsDecision } ?? hasBegun }
    /// The polling interval, which matches the console's.
    package var pause: Duration? { .seconds(1) }
    package var obstacles: [Obstacle] { runner?.obstacles ?? rejections }
}

/// Runs several dry runs on the same copy.
package struct JointDryRun: ForecastScript {
    private var scripts: [any ForecastScript]
    /// The script of each command without a response.
    private var senders: [Int] = []

    package init(_ scripts: [any ForecastScript]) { self.scripts = scripts }

    package mutating func next(_ store: Store, now: Moment) -> [ClusterCommand] {
        scripts.indices.flatMap { index in
            let commands = scripts[index].isFinished ? [] : scripts[index].next(store, now: now)
            senders += commands.map { _ in index }
            return commands
        }
    }

    package mutating func receive(_ result: Result<CommandOutcome, EngineError>, now: Moment) {
        if !senders.isEmpty { scripts[senders.removeFirst()].receive(result, now: now) }
    }

    package var isFinished: Bool { scripts.allSatisfy(\.isFinished) }
    package var pause: Duration? { scripts.compactMap(\.pause).min() }
    package var obstacles: [Obstacle] { scripts.flatMap(\.obstacles) }
}

extension ClusterSnapshot {
    /// Wraps a store that belongs to no session.
    package init(of store: Store, now: Moment) {
        self.init(
            store: store,
            now: now,
            epoch: WallTime(nanoseconds: 0),
            source: .simulated(name: "dry run"),
            managers: ManagersSummary(nodes: store.nodes)
        )
    }
}

extension OperationOwner {
    package static let dryRun = OperationOwner(
        author: "dry run",
        startedAt: WallTime(nanoseconds: 0)
    )
}
