package import Basics
package import SwarmModel

/// A request for resource usage, which stays active while the data is displayed.
package struct UsageCall: Hashable, Sendable {
    /// The additional tasks to sample, to find the objects with the highest usage.
    package enum ExtraSamples: Hashable, Sendable {
        case nothing
        case tasks(of: ObjectReference)
        case everything
    }

    /// The maximum number of tasks per request.
    ///
    /// Larger sets are sampled one part at a time.
    package static let most = 1_000
    /// The number of running tasks up to which a cluster is sampled in the background.
    package static let mostInBackground = 200

    /// The tasks to measure.
    ///
    /// A service, stack or node stands for all of its running tasks.
    package var subjects: [ObjectReference]
    package var surroundings: ExtraSamples
    /// A counter that selects which part of `surroundings` to sample, if it is too large for one
    /// request.
    package var turn: Int
    /// Whether the user did not ask for the data, so that it is sampled slowly.
    package var isBackground = false

    package init(
        _ subjects: [ObjectReference],
        surroundings: ExtraSamples = .nothing,
        turn: Int = 0
    ) {
        self.subjects = subjects
        self.surroundings = surroundings
        self.turn = turn
    }
}

/// The containers' latest usage readings, and the nodes that returned errors.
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
    /// The errors of the nodes that could not be queried.
    ///
    /// These nodes are retried.
    package var rejections: [NodeID: EngineError]

    package init(measured: [Measured] = [], rejections: [NodeID: EngineError] = [:]) {
        self.measured = measured
        self.rejections = rejections
    }
}
