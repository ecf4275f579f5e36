import Basics
import ClusterSession
import Operations
import Procedures
import SwarmModel
import SwarmStore

@testable import Console

/// Feeds the pages of drains and rebalances, because a driver cannot await their procedures.
///
/// It runs only their operations. `ConsoleMoveTests` in `CLITests` runs the procedures themselves.
struct MoveStandIn {
    typealias Send = (AdmittedCommand) -> Result<CommandOutcome, EngineError>

    private var drains: [OperationID: OperationRunner<SafeDrain>] = [:]
    private var rebalances: [OperationID: OperationRunner<Rebalance>] = [:]

    mutating func take(_ effect: ConsoleEffect, in store: Store) {
        switch effect {
        case .run(let call, let id):
            if let drain = call.base as? DrainNode,
                let node = store.nodes.first(where: { store.argument(for: $0.id) == drain.name })
            {
                let options = drain.options(for: node, accepting: call.accepted)
                drains[id] = OperationRunner(
                    SafeDrain(node, options, in: store),
                    accepted: call.accepted
                )
            } else if let rebalance = call.base as? RebalanceTasks {
                let plan = RebalancePlan(store, only: rebalance.service.flatMap { ServiceID($0) })
                rebalances[id] = OperationRunner(Rebalance(plan))
            }
        case .input(.choice(let choice), let id):
            drains[id]?.apply(choice)
            rebalances[id]?.stop(.canceled)
        default: break
        }
    }

    /// Runs one step of each operation, and returns the messages for the console.
    mutating func step(_ snapshot: ClusterSnapshot, send: Send) -> [ConsoleMessage] {
        Self.step(&drains, snapshot, send, RunEvent.drain, Outcome.init(of:))
            + Self.step(&rebalances, snapshot, send, RunEvent.rebalance, Outcome.init(of:))
    }

    private static func step<Work>(
        _ runners: inout [OperationID: OperationRunner<Work>],
        _ snapshot: ClusterSnapshot,
        _ send: Send,
        _ event: (OperationStep<Work>) -> RunEvent,
        _ outcome: (Work) -> Outcome
    ) -> [ConsoleMessage] {
        var messages: [ConsoleMessage] = []
        for (id, var runner) in runners.sorted(by: { $0.key.number < $1.key.number }) {
            let writes = runner.step(snapshot).map { (command: $0.command, result: send($0)) }
            for write in writes { runner.receive(write.result, now: snapshot.now) }
            messages.append(
                .run(id, event(OperationStep(runner, in: snapshot.store, writes: writes)))
            )
            runners[id] = runner.isOver ? nil : runner
            if runner.isOver { messages.append(.run(id, .ended(outcome(runner.operation)))) }
        }
        return messages
    }
}

extension ConsoleDriver {
    /// Runs the drains and rebalances on the cluster, and shows the result a second later.
    mutating func stepMoves(on builder: inout ClusterBuilder) {
        for effect in takeEffects() { moves.take(effect, in: builder.store) }
        // A procedure takes its next step as soon as it has seen its writes.
        for _ in 0..<2 {
            let messages = moves.step(builder.snapshot) { admitted in
                builder.apply(admitted.command)
                return .success(CommandOutcome())
            }
            for message in messages { send(message) }
        }
        builder.pass(.seconds(1))
        show(builder)
    }

    /// Returns the procedures started since the last call.
    mutating func takeProcedures() -> [(call: AnyProcedure, id: OperationID)] {
        takeEffects().compactMap { if case .run(let call, let id) = $0 { (call, id) } else { nil } }
    }
}
