package import Basics
package import SwarmModel

/// Whose use is wanted, for as long as somebody looks at it.
package struct UsageCall: Hashable, Sendable {
    /// Among which tasks those are that use most.
    package enum Surroundings: Hashable, Sendable {
        case nothing
        case tasks(of: ObjectReference)
        case everything
    }

    /// How many tasks are asked for at once; more take turns.
    package static let most = 1_000

    /// Tasks, and services, stacks and nodes for all that they run.
    package var subjects: [ObjectReference]
    package var surroundings: Surroundings
    /// Which part of its surroundings is looked at, where they are too many for once.
    package var turn: Int

    package init(
        _ subjects: [ObjectReference],
        surroundings: Surroundings = .nothing,
        turn: Int = 0
    ) {
        self.subjects = subjects
        self.surroundings = surroundings
        self.turn = turn
    }
}

/// What containers have used by now, and which nodes do not tell.
package struct UsageReply: Sendable {
    package struct Measured: Sendable {
        package let task: TaskID
        package let service: ServiceID
        package let node: NodeID
        package let reading: UsageReading

        package init(task: SwarmTask, node: NodeID, reading: UsageReading) {
            self.task = task.id
            service = task.serviceID
            self.node = node
            self.reading = reading
        }
    }

    package var measured: [Measured]
    /// Why nodes cannot be asked; they are tried again.
    package var refusals: [NodeID: EngineError]

    package init(measured: [Measured] = [], refusals: [NodeID: EngineError] = [:]) {
        self.measured = measured
        self.refusals = refusals
    }
}
