package import Basics
package import SwarmModel

/// The expected result of commands, computed by running them on a copy of the cluster.
///
/// It leaves out whatever would also happen without the commands.
package struct Forecast: Hashable, Sendable {
    /// The data that a forecast is based on.
    package enum Basis: String, Hashable, Sendable {
        /// The forecast ran on an exact copy of the simulated cluster, including its random
        /// generator.
        ///
        /// The forecast is exact if the commands run immediately and no other change intervenes.
        case exact
        /// The forecast ran on an exact copy of the simulated cluster, but skep sends the commands
        /// one after another.
        ///
        /// The real commands may be sent at different times, so the result can differ.
        case rehearsal
        /// The forecast applied Swarm's rules to the last known state of an external cluster.
        case estimate
    }

    /// The outcome for one slot of a service, or for one node in the global modes.
    package struct Replica: Hashable, Sendable {
        package enum Outcome: Hashable, Sendable {
            case running
            /// The slot is removed.
            case stopped
            /// The task cannot be scheduled or started.
            ///
            /// The value is its error or status message.
            case waiting(String)
            /// The task had not failed, but had not reached its desired state when the forecast
            /// ended.
            case underWay(TaskState)
            /// The task keeps exiting.
            ///
            /// The value is its last error.
            case failing(String)
            /// The task failed with this error, and its restart policy allows no more restarts.
            case failed(String)
            /// The task completed successfully.
            case complete

            /// The outcome of a task that stays in the `new` state because no address or port was
            /// allocated.
            ///
            /// The allocator handles a task immediately or not at all, and records no reason.
            package static let unallocated = Outcome.waiting("no address or port is available")
        }

        package var service: ServiceID
        package var slot: TaskSlot
        /// The replica's display name, such as `web.3`, or `agent on node2` for a global service.
        package var name: String
        /// The node that the replica ran on before the commands, or `nil` if it was not running.
        package var from: NodeID?
        /// The node that the replica ends up on, or `nil` if it has none.
        package var to: NodeID?
        package var outcome: Outcome
        /// The time from the commands until the replica's last task was running, or `nil` if no
        /// task ran.
        package var after: Duration?

        package init(
            service: ServiceID,
            slot: TaskSlot,
            name: String,
            from: NodeID?,
            to: NodeID?,
            outcome: Outcome,
            after: Duration?
        ) {
            self.service = service
            self.slot = slot
            self.name = name
            self.from = from
            self.to = to
            self.outcome = outcome
            self.after = after
        }
    }

    /// The outcome for a whole service.
    package struct ServiceOutcome: Hashable, Sendable {
        package var service: ServiceID
        package var name: String
        /// The number of running replicas before the commands, at the lowest point, and at the end.
        ///
        /// A task in a crash loop that the commands did not cause does not count.
        package var before: Int
        package var lowest: Int
        package var after: Int
        /// How long the number of running replicas was below both `before` and `after`.
        package var below: Duration
        /// The final state of the service's update, which may still be in progress, or `nil` if no
        /// update is involved.
        package var update: UpdateStatus.State?
        /// Whether the service should have running replicas before the commands, but has none.
        package var wasDown = false
        /// Whether Swarm rolls the update back because it fails, and not on request.
        package var isRolledBackBySwarm = false
        /// Whether the update is waiting for its delay or monitor period when the forecast ends.
        package var isDelayed = false
        /// The final spec, or `nil` if the service is removed.
        package var spec: ServiceSpec?
        /// The nodes that would accept another task at the end, listed only for services that mount
        /// volumes.
        ///
        /// The scheduler's choice among them depends on timing, so it can differ from the forecast.
        package var candidates: [NodeID] = []

        package init(
            service: ServiceID,
            name: String,
            before: Int,
            lowest: Int,
            after: Int,
            below: Duration,
            update: UpdateStatus.State? = nil
        ) {
            self.service = service
            self.name = name
            self.before = before
            self.lowest = lowest
            self.after = after
            self.below = below
            self.update = update
        }
    }

    /// A node whose state, availability or role differs at the end.
    package struct NodeChange: Hashable, Sendable {
        package var before: Node
        /// The final node, or `nil` if it is removed.
        package var after: Node?
        /// The time from the commands to the last change of the node's state.
        package var time: Duration

        package init(before: Node, after: Node?, time: Duration) {
            self.before = before
            self.after = after
            self.time = time
        }
    }

    /// Pending tasks that the scheduler no longer retries, because their service has changed since
    /// they were created (NSN-3).
    package struct SkippedTasks: Hashable, Sendable {
        package var service: String
        package var count: Int

        package init(service: String, count: Int) {
            self.service = service
            self.count = count
        }
    }

    /// The final state of a task, for comparing the forecast with the actual result.
    package struct FinalTaskState: Hashable, Sendable {
        package var id: TaskID
        package var service: ServiceID
        package var slot: TaskSlot
        package var node: NodeID?
        package var state: TaskState
        package var desired: TaskState
        /// When the task's status last changed.
        package var moment: Moment

        package init(_ task: SwarmTask) {
            id = task.id
            service = task.serviceID
            slot = task.slotKey
            node = task.nodeID
            state = task.state
            desired = task.desiredState
            moment = task.status.timestamp
        }
    }

    package var basis: Basis
    /// When the commands were issued.
    package var start: Moment
    /// The time that the forecast describes.
    package var end: Moment
    /// The time from the commands to the last change that they caused.
    package var duration: Duration
    /// The time from the commands to the last change of an affected task.
    package var lastMove: Duration
    /// The engine's errors for the commands that it rejected.
    package var rejections: [String]
    /// The steps that a multi-step operation could not complete and would prompt the user about.
    package var obstacles: [Obstacle]
    /// Whether every affected object converged.
    ///
    /// Also `false` if the forecast took too long to compute.
    package var isSettled: Bool
    /// Whether the forecast was stopped early because it took too much work.
    package var isCut: Bool
    /// Whether the cluster stopped changing before every affected object converged.
    package var isStuck: Bool
    /// The slots that differ at the end, sorted by service and slot.
    package var replicas: [Replica]
    /// The affected services, sorted by name.
    package var services: [ServiceOutcome]
    /// The final tasks of the affected services, sorted by ID.
    package var tasks: [FinalTaskState]
    /// The nodes that differ at the end, sorted by name.
    package var nodes: [NodeChange] = []
    /// The networks that the commands create.
    package var networks: [Network] = []
    /// The tasks that the commands cause the scheduler to skip, or that it skips although the
    /// commands make room for them.
    package var skipped: [SkippedTasks] = []
    package var managersBefore: ManagersSummary
    package var managersAfter: ManagersSummary
    /// The longest period without a leader.
    package var leaderless: Duration

    package init(basis: Basis, start: Moment, managers: ManagersSummary) {
        self.basis = basis
        self.start = start
        end = start
        duration = .zero
        lastMove = .zero
        rejections = []
        obstacles = []
        isSettled = true
        isCut = false
        isStuck = false
        replicas = []
        services = []
        tasks = []
        managersBefore = managers
        managersAfter = managers
        leaderless = .zero
    }
}

/// The input to a forecast.
package struct ForecastRequest: Hashable, Sendable {
    /// The commands, issued in order at the same cluster time.
    package var commands: [ClusterCommand]
    /// The maximum time to simulate.
    package var horizon: Duration
    /// Whether the forecast includes the writes with which skep updates a service's release
    /// history.
    ///
    /// This is `false` for docker CLI commands, which do not update that history.
    package var recordsReleases = true

    /// The default limit for a cluster that never converges.
    package static let usualHorizon = Duration.seconds(1_800)

    package init(_ commands: [ClusterCommand], horizon: Duration = usualHorizon) {
        self.commands = commands
        self.horizon = horizon
    }
}
