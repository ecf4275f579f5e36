package import Basics
package import GoTemplate

/// A single run of one slot of a service.
///
/// A spec change always creates a new task (OBJ-24).
///
/// The fields are copy-on-write, because tasks are passed around by the hundred thousand.
package struct SwarmTask: Hashable, Sendable, Identifiable {
    /// Always exactly one element.
    ///
    /// The array provides the copy-on-write storage.
    private var fields: [TaskFields]

    package init(
        id: TaskID,
        service: Service,
        slot: Int,
        nodeID: NodeID? = nil,
        desiredState: TaskState = .running,
        defaultLogDriver: Shared<DriverSpec>? = nil,
        now: Moment
    ) {
        self.init(
            TaskFields(
                id: id,
                serviceID: service.id,
                serviceName: service.name,
                serviceAnnotations: service.sharedAnnotations,
                slot: slot,
                spec: service.taskSpec,
                specVersion: service.specVersion,
                nodeID: nodeID,
                status: TaskStatus(state: .new, timestamp: now, message: "created"),
                desiredState: desiredState,
                milestones: TaskMilestones(created: now),
                extras: TaskExtras(
                    defaultLogDriver: defaultLogDriver,
                    endpoint: service.spec.endpoint.map { Endpoint(spec: $0) },
                    jobIteration: service.jobStatus?.iteration
                )
            )
        )
    }

    /// Creates a network attachment task for a standalone container.
    ///
    /// It belongs to no service.
    ///
    /// - Source: ALC-26.
    package init(attachment id: TaskID, spec: Shared<TaskSpec>, node: NodeID, now: Moment) {
        self.init(
            id: id,
            meta: ObjectMeta(),
            serviceID: .none,
            serviceName: "",
            slot: 0,
            nodeID: node,
            spec: spec,
            specVersion: nil,
            status: TaskStatus(state: .new, timestamp: now, message: "created"),
            desiredState: .running,
            milestones: TaskMilestones(created: now)
        )
    }

    /// Creates a task from all of its fields, as loaded from a snapshot or an engine.
    package init(
        id: TaskID,
        meta: ObjectMeta,
        serviceID: ServiceID,
        serviceName: String,
        serviceAnnotations: Shared<Annotations>? = nil,
        slot: Int,
        nodeID: NodeID?,
        spec: Shared<TaskSpec>,
        specVersion: UInt64?,
        status: TaskStatus,
        desiredState: TaskState,
        networks: [NetworkAttachment] = [],
        endpoint: Endpoint? = nil,
        assignedGenericResources: [GenericResource] = [],
        jobIteration: UInt64? = nil,
        milestones: TaskMilestones
    ) {
        self.init(
            TaskFields(
                id: id,
                serviceID: serviceID,
                serviceName: serviceName,
                serviceAnnotations: serviceAnnotations,
                slot: slot,
                spec: spec,
                specVersion: specVersion,
                meta: meta,
                nodeID: nodeID,
                status: status,
                desiredState: desiredState,
                milestones: milestones,
                extras: TaskExtras(
                    networks: networks,
                    endpoint: endpoint,
                    assignedGenericResources: assignedGenericResources,
                    jobIteration: jobIteration
                )
            )
        )
    }

    init(_ fields: TaskFields) { self.fields = [fields] }

    package var state: TaskState { fields[0].status.state }
    /// Whether the observed state is past `running`, so the task will never run again.
    package var isDead: Bool { state > .running }
    /// Whether the observed state is `running` or earlier.
    package var isLive: Bool { state <= .running }
    /// Whether the desired state is `running` or earlier.
    ///
    /// A job's task, whose desired state is `complete`, counts until it ends.
    package var isDesired: Bool { desiredState <= .running || desiredState == .complete && isLive }
    /// Whether the task is running and is meant to keep running.
    package var isServing: Bool { state == .running && isDesired }
    package var image: String { spec.value.container.image }
    /// Whether the task belongs to no service (ALC-26).
    package var isServiceless: Bool { serviceID == .none }

    /// Returns the container spec with its templates expanded for this task and node.
    ///
    /// - Throws: The template error, which makes the node reject the task.
    /// - Source: LIF-52.
    package func container(
        on node: NodeDescription?
    ) throws(TemplateError) -> ContainerSpec {
        let container = spec.value.container
        guard container.hasTemplates else { return container }
        return try container.expanded(TaskContext(self, on: node))
    }

    /// The task's slot: a number, or its node in global modes (OBJ-23).
    package var slotKey: TaskSlot {
        if slot == 0, jobIteration == nil, let nodeID { return .node(nodeID) }
        return .slot(slot)
    }

    /// `SERVICE.SLOT`, as `docker service ps` names rows.
    ///
    /// The node ID replaces slot 0 (LIF-60).
    package var rowName: String { "\(serviceName).\(slotText)" }

    /// `SERVICE.SLOT.TASKID`, which is the container name and the name that list filters match.
    ///
    /// The node ID replaces slot 0, which also applies to the first task of a replicated job.
    ///
    /// - Source: LIF-50, LIF-51.
    package var name: String { "\(rowName).\(id)" }

    /// The slot number.
    ///
    /// For slot 0, the node ID, or empty if the task is unassigned.
    package var slotText: String { slot == 0 ? nodeID?.description ?? "" : "\(slot)" }

    /// The time by which tasks are sorted: when a manager last applied a status, or else the
    /// timestamp of the status.
    package var orderingMoment: Moment { status.appliedAt ?? status.timestamp }

    /// Applies a status report, unless its state is earlier than the current state.
    ///
    /// - Returns: Whether anything changed.
    /// - Source: LIF-2, LIF-10.
    package mutating func observe(_ report: TaskStatus) -> Bool {
        guard report.state >= state, report != fields[0].status else { return false }
        if report.state != state {
            fields[0].milestones.record(report.state, at: report.timestamp)
        }
        fields[0].status = report
        return true
    }

    /// Stores the task's index in the store's table inside its ID, so that lookups by ID need no
    /// search.
    package mutating func notePosition(_ position: Int) {
        fields[0].id = TaskID(digits: id.digits, hint: Int32(truncatingIfNeeded: position))
    }

    /// Advances the desired state, which never moves backward (LIF-3).
    ///
    /// - Returns: Whether anything changed.
    package mutating func raiseDesired(to state: TaskState) -> Bool {
        guard state > desiredState else { return false }
        desiredState = state
        return true
    }
}

// MARK: - Fields

extension SwarmTask {
    package var id: TaskID { fields[0].id }
    package var serviceID: ServiceID { fields[0].serviceID }
    /// The service's name when the task was created.
    package var serviceName: String { fields[0].serviceName }
    /// The service's labels when the task was created (OBJ-20).
    package var serviceLabels: [String: String] {
        fields[0].serviceAnnotations?.value.labels ?? [:]
    }
    /// Starts at 1 for replicated services and at 0 for replicated jobs.
    ///
    /// Always 0 in global modes (OBJ-22).
    package var slot: Int { Int(fields[0].slot) }
    package var spec: Shared<TaskSpec> { fields[0].spec }
    /// The version of the task's service spec.
    ///
    /// The scheduler does not group a task that has no version with other tasks (SCH-15).
    package var specVersion: UInt64? { fields[0].specVersion }
    package var meta: ObjectMeta {
        get { fields[0].meta }
        set { fields[0].meta = newValue }
    }
    package var nodeID: NodeID? {
        get { fields[0].nodeID }
        set { fields[0].nodeID = newValue }
    }
    package var status: TaskStatus {
        get { fields[0].status }
        set { fields[0].status = newValue }
    }
    package var desiredState: TaskState {
        get { fields[0].desiredState }
        set { fields[0].desiredState = newValue }
    }
    package var networks: [NetworkAttachment] {
        get { fields[0].extras.networks }
        set { fields[0].extras.networks = newValue }
    }
    /// The service's endpoint when the task was allocated.
    package var endpoint: Endpoint? {
        get { fields[0].extras.endpoint }
        set { fields[0].extras.endpoint = newValue }
    }
    /// The service's log driver, or else the cluster's default when the task was created.
    ///
    /// `nil` means the default of the node's engine (OBJ-21).
    package var logDriver: DriverSpec? {
        spec.value.logDriver ?? fields[0].extras.defaultLogDriver?.value
    }
    package var assignedGenericResources: [GenericResource] {
        get { fields[0].extras.assignedGenericResources }
        set { fields[0].extras.assignedGenericResources = newValue }
    }
    package var jobIteration: UInt64? {
        get { fields[0].extras.jobIteration }
        set { fields[0].extras.jobIteration = newValue }
    }
    package var milestones: TaskMilestones {
        get { fields[0].milestones }
        set { fields[0].milestones = newValue }
    }
}

/// Encoded as its fields.
extension SwarmTask: Codable {
    package init(from decoder: any Decoder) throws { self.init(try TaskFields(from: decoder)) }

    package func encode(to encoder: any Encoder) throws { try fields[0].encode(to: encoder) }
}

/// Identifies a slot by number, or by node for global services.
package enum TaskSlot: Hashable, Comparable, Sendable {
    case slot(Int)
    case node(NodeID)
}

/// A task's attachment to a network, with its addresses in CIDR notation.
package struct NetworkAttachment: Hashable, Codable, Sendable {
    package var network: NetworkID
    package var addresses: [String]
    package init(network: NetworkID, addresses: [String]) {
        self.network = network
        self.addresses = addresses
    }
}

extension SwarmTask {
    /// Whether the task is pending because no node is suitable, or because a global task does not
    /// fit on its node.
    package var isRefused: Bool { state == .pending && !status.error.isEmpty }
}
