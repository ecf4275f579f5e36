package import Basics

/// A service, with its current spec, previous spec and update status.
///
/// - Source: OBJ-10.
package struct Service: Hashable, Codable, Sendable {
    package let id: ServiceID
    package var meta = ObjectMeta()
    package var spec: ServiceSpec {
        didSet {
            if spec.task != oldValue.task { taskSpec = Shared(spec.task) }
            if spec.labels != oldValue.labels || spec.name != oldValue.name {
                sharedAnnotations = Self.share(spec)
            }
        }
    }
    /// A single copy of `spec.task` that all tasks created from it reference, to save memory.
    package private(set) var taskSpec: Shared<TaskSpec>
    /// A single copy of the service's name and labels that its tasks reference, or `nil` if there
    /// are no labels.
    package private(set) var sharedAnnotations: Shared<Annotations>?
    /// Identifies the current spec: the service version that the client sent with the last update.
    ///
    /// Each task records the version of the spec that it was created from.
    package var specVersion: UInt64?
    package var previousSpec: ServiceSpec?
    package var previousSpecVersion: UInt64?
    /// The allocated ports and addresses.
    ///
    /// Only the allocator writes this.
    package var endpoint: Endpoint?
    package var updateStatus: UpdateStatus?
    package var jobStatus: JobStatus?
    /// Identifies the service's registry credentials, in a simulated cluster only.
    ///
    /// The Engine API does not return registry credentials.
    package var registryAuth: RegistryAuthRevision?
    package var previousRegistryAuth: RegistryAuthRevision?

    package init(id: ServiceID, spec: ServiceSpec, specVersion: UInt64? = 0) {
        self.id = id
        self.spec = spec
        self.taskSpec = Shared(spec.task)
        self.sharedAnnotations = Self.share(spec)
        self.specVersion = specVersion
    }

    private static func share(_ spec: ServiceSpec) -> Shared<Annotations>? {
        spec.labels.isEmpty ? nil : Shared(Annotations(name: spec.name, labels: spec.labels))
    }

    package var name: String { spec.name }
    package var isReplicated: Bool { spec.mode.replicas != nil }
    package var isGlobal: Bool { spec.mode == .global }

    /// The stack that owns the service, from the label that `docker stack deploy` sets.
    package var stack: String? { spec.labels[StackLabel.namespace] }
}

/// Labels that tie objects to a stack.
package enum StackLabel {
    package static let namespace = "com.docker.stack.namespace"
    package static let image = "com.docker.stack.image"
}

/// The ports and virtual IPs of a service, or of a task at the time of its allocation.
package struct Endpoint: Hashable, Sendable {
    package struct VirtualIP: Hashable, Sendable {
        package var network: NetworkID
        /// In CIDR notation, such as `10.0.1.2/24`.
        package var address: String
        package init(network: NetworkID, address: String) {
            self.network = network
            self.address = address
        }
    }

    package var spec: EndpointSpec
    /// Whether the service has an endpoint spec, even an empty one.
    package var hasSpec: Bool
    package var ports: [PortConfig]
    package var virtualIPs: [VirtualIP]

    package init(
        spec: EndpointSpec? = EndpointSpec(),
        ports: [PortConfig] = [],
        virtualIPs: [VirtualIP] = []
    ) {
        self.spec = spec ?? EndpointSpec()
        hasSpec = spec != nil
        self.ports = ports
        self.virtualIPs = virtualIPs
    }
}

/// The status of the last update or rollback.
///
/// - Source: OBJ-11.
package struct UpdateStatus: Hashable, Codable, Sendable {
    package enum State: String, Hashable, Codable, Sendable, CaseIterable {
        case updating, paused, completed
        case rollbackStarted = "rollback_started"
        case rollbackPaused = "rollback_paused"
        case rollbackCompleted = "rollback_completed"
    }

    package var state: State
    package var startedAt: Moment?
    package var completedAt: Moment?
    package var message: String

    package init(
        state: State,
        startedAt: Moment? = nil,
        completedAt: Moment? = nil,
        message: String
    ) {
        self.state = state
        self.startedAt = startedAt
        self.completedAt = completedAt
        self.message = message
    }
}

package struct JobStatus: Hashable, Codable, Sendable {
    package var iteration: UInt64
    package var lastExecution: Moment
    package init(iteration: UInt64, lastExecution: Moment) {
        self.iteration = iteration
        self.lastExecution = lastExecution
    }
}

extension UpdateStatus.State {
    /// Whether an update or rollback is in progress.
    package var isActive: Bool { self == .updating || self == .rollbackStarted }
    package var isRollback: Bool {
        switch self {
        case .rollbackStarted, .rollbackPaused, .rollbackCompleted: true
        case .updating, .paused, .completed: false
        }
    }
    package var isPaused: Bool { self == .paused || self == .rollbackPaused }
}
