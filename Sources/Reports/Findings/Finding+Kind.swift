import Basics
package import Localization

extension Finding {
    /// What all findings of one kind have in common.
    package struct Kind: Hashable, Sendable, CustomStringConvertible {
        /// The raw values appear in front of the subject's name.
        package enum Scope: String, Sendable {
            case swarm, engine, node, service, stack, network
        }

        /// The released name in JSON output and in alerts.
        package let name: String
        package let scope: Scope
        /// Whether nothing is broken yet, so that only `--checks` and the problems view list it.
        package var isRisk = false
        /// The lowest severity that starts an alert.
        package var alertsFrom = Severity.warning
        /// Whether an alert waits for `--after`, because the condition is normal for a short time.
        package var mustLast = false
        /// Whether the evidence is certain enough to fail `status --exit-code`.
        package var setsExitCode = true
        /// The text of the alert when the condition has ended.
        package var resolution = "resolved"
        /// The heading under which a page lists all findings of this kind together.
        package var title: LocalizedText?

        package var description: String { name }
        var checkName: String { self == .subnet ? "network-subnet" : name }

        package static func == (left: Self, right: Self) -> Bool { left.name == right.name }
        package func hash(into hasher: inout Hasher) { hasher.combine(name) }
    }
}

extension Finding.Kind {
    package static let all =
        [
            contact, quorum, managers, caution, node, heartbeat, clock, availability, drain,
            maintenance, replicas, stopped, rollout, errors, rebalance, marker, volume, socket,
            port,
            deployment, stoppedStack, disk,
            network, subnet, virtualIPs, ingressPorts, closedPorts, unchecked, unprobed,
        ] + SwarmCheck.all.map(\.kind).uniqued()

    /// Returns `nil` for the kind of a saved alert that only a newer skep has.
    package static func named(_ name: String) -> Self? { all.first { $0.name == name } }

    /// The cluster is unreachable.
    package static let contact = Self(
        name: "contact",
        scope: .swarm,
        resolution: "the cluster is reachable again"
    )
    package static let quorum = Self(
        name: "quorum",
        scope: .swarm,
        resolution: "the swarm has a quorum again"
    )
    /// The swarm has a quorum, but tolerates no further manager failure.
    package static let managers = Self(name: "managers", scope: .swarm, alertsFrom: .failure)
    /// A warning about the engine that skep is connected to.
    package static let caution = Self(name: "caution", scope: .engine, alertsFrom: .failure)

    /// A node is down or unreachable.
    package static let node = Self(
        name: "node",
        scope: .node,
        alertsFrom: .failure,
        resolution: "ready again"
    )
    /// A node keeps going down and returning.
    package static let heartbeat = Self(name: "heartbeat", scope: .node)
    package static let clock = Self(name: "clock", scope: .node)
    /// A node was deliberately paused or drained.
    package static let availability = Self(name: "availability", scope: .node)
    /// A safe drain or a rebalance has paused a node.
    package static let drain = Self(name: "drain", scope: .node)
    package static let maintenance = Self(
        name: "maintenance",
        scope: .node,
        resolution: "maintenance was resumed or canceled"
    )

    /// A service has fewer replicas than desired, or its tasks keep exiting.
    ///
    /// Replicas that are missing during an update also start an alert if the shortage lasts.
    package static let replicas = Self(
        name: "replicas",
        scope: .service,
        alertsFrom: .note,
        mustLast: true,
        resolution: "all replicas are running again"
    )
    /// A service is scaled to 0, and a service that uses it is failing.
    static let stopped = Self(name: "stopped", scope: .service)
    /// An update is paused or stalled, or was rolled back.
    package static let rollout = Self(
        name: "rollout",
        scope: .service,
        resolution: "update has resumed or completed"
    )
    /// A release of the last hour logs errors that the one before it did not.
    package static let errors = Self(
        name: "new-errors",
        scope: .service,
        setsExitCode: false,
        resolution: "no longer logs new errors"
    )
    package static let rebalance = Self(name: "rebalance", scope: .service, alertsFrom: .failure)
    /// A temporary change that skep made to a service's spec needs attention.
    package static let marker = Self(name: "marker", scope: .service, alertsFrom: .failure)
    /// A service runs away from its data, or a node has a partial copy.
    package static let volume = Self(name: "volume", scope: .service)
    /// A service uses the Docker socket of a worker, which does not serve the swarm.
    package static let socket = Self(name: "socket", scope: .service)
    /// A service publishes a port that Swarm or SSH uses.
    package static let port = Self(name: "port", scope: .service)
    /// A deployment with `--ordered` or `--atomic` is in progress, or has stopped.
    package static let deployment = Self(
        name: "deployment",
        scope: .stack,
        resolution: "the deployment was resumed or undone"
    )
    /// `skep stack stop` has scaled a stack's services to 0.
    static let stoppedStack = Self(name: "stack-stopped", scope: .stack)

    // Only the nodes' own engines show the following kinds.

    /// The disk with a node's Docker data is full or nearly full.
    package static let disk = Self(
        name: "disk",
        scope: .node,
        resolution: "the disk has free space again"
    )
    /// Tasks cannot communicate between a node and others.
    package static let network = Self(
        name: "network",
        scope: .node,
        resolution: "service discovery works again"
    )
    package static let subnet = Self(name: "subnet", scope: .network, title: "Overlapping subnets")
    static let virtualIPs = Self(
        name: "network-vip",
        scope: .node,
        title: "Virtual IPs accept no connections"
    )
    static let ingressPorts = Self(
        name: "network-ingress",
        scope: .node,
        title: "Ingress ports accept no connections"
    )
    static let closedPorts = Self(
        name: "network-port",
        scope: .service,
        title: "Ports that accept no connections"
    )
    static let unchecked = Self(
        name: "network-unchecked",
        scope: .node,
        title: "Service discovery was not checked on these nodes"
    )
    static let unprobed = Self(
        name: "network-unprobed",
        scope: .node,
        title: "The probe could not run on these nodes"
    )
}
