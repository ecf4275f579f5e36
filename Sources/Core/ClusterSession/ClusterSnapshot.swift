package import Basics
import SwarmModel
package import SwarmStore

/// An immutable view of a cluster at one point in time.
package struct ClusterSnapshot: Sendable {
    package var store: Store
    /// The cluster's time when the snapshot was taken.
    package var now: Moment
    /// When the services and tasks were read from an engine, or `nil` for an embedded cluster.
    ///
    /// That can be long before ``now`` on a large swarm, or after the process was suspended.
    package var readAt: Moment?
    /// The wall-clock time of ``Moment/zero``.
    package var epoch: WallTime
    package var source: ClusterSource
    package var clock: ClockState
    package var managers: ManagersSummary
    /// The nodes' load balancers (ALC-24).
    ///
    /// Empty if the cluster does not report them.
    package var loadBalancers = LoadBalancers()
    /// The machines' zones and the links between them.
    ///
    /// Empty for a real cluster.
    package var topology: NetworkTopology
    /// The reason why the cluster is read-only, or `nil` if changes are allowed.
    ///
    /// This text is shown to the user.
    package var readOnlyReason: String?
    /// A number that distinguishes snapshots taken before and after a rewind of a simulated
    /// cluster.
    ///
    /// The number changes with each rewind.
    package var era: UInt64 = 0
    /// The earliest time that the cluster can be rewound to, or `nil` if it cannot be rewound.
    package var earliest: Moment?
    /// How exact this cluster's forecasts are, or `nil` if it does not support forecasts.
    package var forecasts: Forecast.Basis?
    /// When and why the cluster became unreachable, or `nil` while it is reachable.
    package var lostContact: LostContact?
    /// The playback position in a recording, or `nil` for a running cluster.
    package var replay: ReplayStatus?
    /// The objects that could not be decoded and are therefore missing from ``store``.
    package var unreadable: [UnreadableObject] = []
    /// The kinds of object, such as `secret`, that a socket proxy does not let skep list.
    package var deniedKinds: [String] = []
    /// How many requests a client should send at once, which is more than one over a slow link.
    package var concurrentRequests = 1
    /// The standalone containers on the nodes whose engines are reachable.
    package var singleContainers: [StandaloneContainerInfo] = []
    /// The node of the attached engine, which cannot access other nodes' containers.
    package var attachedNode: NodeID?
    /// A warning about the attached engine, shown to the user.
    package var caution: String?
    /// Why skep cannot write this cluster's state directory and how to fix it, or `nil` if it can.
    package var storageFailure: String?
    /// Whether the nodes are simulated but their replicas really run, as with `skep local`.
    package var hasRealReplicas = false
    /// The cluster of which this is a simulated copy, or `nil` if it is not a copy.
    package var origin: CopyOrigin?

    package init(
        store: Store,
        now: Moment,
        epoch: WallTime,
        source: ClusterSource,
        clock: ClockState = ClockState(),
        managers: ManagersSummary,
        topology: NetworkTopology = NetworkTopology(),
        readOnlyReason: String? = nil
    ) {
        self.store = store
        // A mirrored store has no clock of its own.
        self.store.now = now
        self.now = now
        self.epoch = epoch
        self.source = source
        self.clock = clock
        self.managers = managers
        self.topology = topology
        self.readOnlyReason = readOnlyReason
    }

    /// Converts a cluster time to wall-clock time.
    package func wallTime(of moment: Moment) -> WallTime { epoch + (moment - .zero) }

    /// The warning that skep's simulated engine shows in `docker info`.
    package var simulationWarning: String {
        hasRealReplicas
            ? "WARNING: this is skep: its nodes are simulated, and their replicas run for real"
            : "WARNING: this is skep: its nodes and containers are simulated, without Docker"
    }

    /// The platform name that skep's engine reports.
    package var simulationPlatform: String {
        hasRealReplicas
            ? "skep (simulated nodes, real replicas)"
            : "skep (simulated nodes and containers, no Docker)"
    }

    /// The default runtime that an engine with real replicas reports in its info.
    ///
    /// Another skep detects such an engine by this name.
    package static let localRuntime = "skep-local"

    /// The `DriverStatus` row of an engine's info that contains ``storageFailure``.
    package static let storageFailureRow = "Storage Failure"
}

/// Describes when and why a cluster became unreachable.
package struct LostContact: Hashable, Codable, Sendable {
    /// The wall-clock time of the last response.
    package var since: WallTime
    /// The reason, shown to the user.
    package var reason: String

    package init(since: WallTime, reason: String) {
        self.since = since
        self.reason = reason
    }
}

/// Where a cluster runs, and whether its machines are real.
package enum ClusterSource: Hashable, Codable, Sendable {
    /// A simulated cluster in this process.
    case simulated(name: String)
    /// A simulated cluster served by another skep, identified by its context name or address.
    case served(context: String)
    /// A real engine, identified by its context name or address.
    case live(context: String)

    /// Whether the nodes and containers are simulated, by this process or by another skep.
    package var isSimulated: Bool {
        switch self {
        case .simulated, .served: true
        case .live: false
        }
    }

    /// Whether the cluster runs in this process, which allows operations that the Engine API does
    /// not offer.
    package var isEmbedded: Bool {
        if case .simulated = self { return true }
        return false
    }

    /// The name of a simulated cluster, or the context name or address of an attached engine.
    package var name: String {
        switch self {
        case .simulated(let name), .served(let name), .live(let name): name
        }
    }
}

/// How far to advance a paused clock.
package enum ClockStep: Hashable, Sendable {
    /// Until the next visible change in the cluster.
    case event
    case time(Duration)
}

/// The speed of the cluster's clock relative to real time.
///
/// A live cluster always runs at speed 1.
package struct ClockState: Hashable, Codable, Sendable {
    package var isPaused: Bool
    /// Cluster seconds per second of real time.
    package var speed: Double
    package init(isPaused: Bool = false, speed: Double = 1) {
        self.isPaused = isPaused
        self.speed = speed
    }
}
