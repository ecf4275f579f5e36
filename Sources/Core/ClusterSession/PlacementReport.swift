package import Basics

/// The filters that the scheduler applies to a node, in order.
///
/// - Source: SCH-30.
package enum PlacementFilter: UInt8, Hashable, Sendable, CaseIterable {
    case ready, resources, plugins, constraints, platform, hostPorts, maxReplicas
}

/// The subject of a request to explain the scheduler's placement decision.
package enum PlacementQuestion: Hashable, Sendable {
    /// Why a task is pending, or why it was placed on its node.
    case task(TaskID)
    /// Where the next replica of a service would go.
    case next(ServiceID)
}

/// The filter results and ranking criteria of every node for one task.
package struct PlacementReport: Hashable, Sendable {
    package struct Row: Hashable, Sendable {
        package var node: NodeID
        /// The first filter that rejects the node, or `nil` if the node can run the task.
        package var rejection: PlacementFilter?
        /// A description of the unmet requirement.
        package var reason: String
        /// The maximum time until the requirement is met, if the tasks that block it are stopping.
        package var freeWithin: Duration?
        /// The node's label value for each `--placement-pref spread=…` option, in preference order.
        package var branch: [String]
        /// The failures of this service version on the node in the last five minutes (RNK-2).
        package var recentFailures: Int
        /// The service's active tasks on the node, excluding the task itself.
        package var serviceTasks: Int
        /// All active tasks on the node, excluding the task itself.
        package var activeTasks: Int

        package init(
            node: NodeID,
            rejection: PlacementFilter?,
            reason: String = "",
            branch: [String] = [],
            recentFailures: Int = 0,
            serviceTasks: Int = 0,
            activeTasks: Int = 0
        ) {
            self.node = node
            self.rejection = rejection
            self.reason = reason
            self.branch = branch
            self.recentFailures = recentFailures
            self.serviceTasks = serviceTasks
            self.activeTasks = activeTasks
        }
    }

    package var question: PlacementQuestion
    /// The service in question, or the task's service.
    package var service: ServiceID
    /// The task's node, or `nil` if the task is pending or does not exist yet.
    package var node: NodeID?
    /// One row per node, in node order.
    package var rows: [Row]
    /// The spread preferences from the service's placement.
    package var preferences: [String]
    /// Whether the report was estimated for an external cluster.
    package var isEstimate: Bool
    /// Whether the scheduler skips the task because it belongs to an older spec (NSN-3).
    package var isPassedOver = false

    package init(
        question: PlacementQuestion,
        service: ServiceID,
        node: NodeID?,
        rows: [Row],
        preferences: [String] = [],
        isEstimate: Bool = false
    ) {
        self.question = question
        self.service = service
        self.node = node
        self.rows = rows
        self.preferences = preferences
        self.isEstimate = isEstimate
    }

    /// The number of recent failures on a node from which the failure count outranks every other
    /// ranking criterion (RNK-2).
    package static let countedFailures = 5
}
