package import Basics

/// The destination of simulated requests.
package enum RequestTarget: Hashable, Codable, Sendable {
    /// A published port on a node, reached from outside the swarm.
    case published(node: NodeID, port: UInt32)
    /// A name or address on a task's networks.
    ///
    /// The port defaults to the image's exposed port.
    case name(String, port: UInt32?, from: TaskID)
}

/// The route that connections take to a container.
package enum RequestRoute: String, Hashable, Codable, Sendable {
    /// The routing mesh: a published port on any node, load-balanced across the tasks.
    case ingress
    /// A port that a node publishes in host mode for one of its own tasks.
    case hostPort
    /// A service's virtual IP on a network that both sides share.
    case virtualIP
    /// A task's own address.
    case direct
}

/// The reason that a connection failed.
package enum RequestFailure: Error, Hashable, Codable, Sendable {
    /// No process is listening on the port.
    case refused(String)
    /// The machine is unreachable.
    case noRoute(String)
    /// The name does not resolve.
    case unknownName(String)
    /// Packets are lost on the overlay network.
    case timedOut(String)

    /// The error message that a client prints.
    package var message: String {
        switch self {
        case .refused: "connection refused"
        case .noRoute: "no route to host"
        case .timedOut: "connection timed out"
        case .unknownName: "could not resolve host"
        }
    }

    /// The underlying cause, for display.
    package var reason: String {
        switch self {
        case .refused(let reason), .noRoute(let reason), .unknownName(let reason),
            .timedOut(let reason):
            reason
        }
    }
}

/// The results of a batch of simulated requests.
package struct RequestReport: Hashable, Codable, Sendable {
    /// One request that reached a container.
    package struct Trace: Hashable, Codable, Sendable {
        package var task: TaskID
        package var node: NodeID
        /// The container's address on the network, without a prefix length.
        package var address: String
        /// The HTTP status that the application returned.
        package var status: Int
        /// The round-trip time between the entry node and the task's node.
        package var roundTrip: Duration

        package init(
            task: TaskID,
            node: NodeID,
            address: String,
            status: Int,
            roundTrip: Duration = .zero
        ) {
            self.roundTrip = roundTrip
            self.task = task
            self.node = node
            self.address = address
            self.status = status
        }
    }

    /// The requests that one task received.
    package struct Share: Hashable, Codable, Sendable {
        package var task: TaskID
        package var count: Int
        /// The number of responses with a status of 500 or higher.
        package var failed: Int

        package init(task: TaskID, count: Int = 0, failed: Int = 0) {
            self.task = task
            self.count = count
            self.failed = failed
        }
    }

    /// The maximum number of requests that are recorded individually in ``traces``.
    ///
    /// Further requests are only counted.
    package static let tracesMaximum = 200

    package var target: RequestTarget
    package var count: Int
    /// The node that received the requests, or the node of the requesting task.
    package var entry: NodeID
    package var way: RequestRoute?
    package var service: ServiceID?
    package var network: NetworkID?
    /// The first address that the connection reached: the node's load balancer or a virtual IP.
    package var entryAddress = ""
    package var port: UInt32 = 0
    package var path = "/"
    package var traces: [Trace] = []
    package var shares: [Share] = []
    /// Why the connections failed, or `nil` on success.
    ///
    /// All requests fail alike, because they are sent at the same instant.
    package var failure: RequestFailure?

    package init(_ target: RequestTarget, count: Int, entry: NodeID) {
        self.target = target
        self.count = count
        self.entry = entry
    }
}
