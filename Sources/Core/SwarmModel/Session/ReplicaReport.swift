package import Basics

/// An event of a replica that runs as a real process or container.
package struct ReplicaReport: Hashable, Codable, Sendable {
    package enum Event: Hashable, Codable, Sendable {
        /// An engine created the container.
        ///
        /// `isChecked` is whether the container has a health check, which the image may define.
        case created(ContainerID, isChecked: Bool)
        /// The replica is ready to start.
        case ready
        /// The replica cannot be created.
        ///
        /// The message is for the user, such as `No such image: web:2`.
        case refused(String)
        /// The process is running.
        ///
        /// `endpoints` maps its ports to addresses on this machine.
        case started(id: String, pid: Int32, endpoints: [Endpoint])
        /// The health status, which is `nil` while the replica is starting, and the recent probes.
        ///
        /// Reported after the first probe, and when the status or the failing streak changes.
        /// `record` is `nil` if the probes are no longer known.
        case health(isHealthy: Bool?, record: HealthRecord?)
        /// The process exited.
        ///
        /// `error` is empty if there is no detail beyond the exit code.
        case ended(code: Int32, error: String)

        private enum HealthCodingKeys: String, CodingKey {
            case isHealthy = "isWell"
            case record
        }
    }

    package struct Endpoint: Hashable, Codable, Sendable {
        /// The target port, as in `published:port`.
        package var port: UInt32
        package var address: String
        package var localPort: UInt32
        /// The port's protocol, or `nil` to match any protocol.
        package var transport: PortConfig.TransportProtocol?

        package init(
            port: UInt32,
            address: String,
            localPort: UInt32,
            transport: PortConfig.TransportProtocol? = nil
        ) {
            self.transport = transport
            self.port = port
            self.address = address
            self.localPort = localPort
        }
    }

    package var task: TaskID
    package var event: Event
    package var time: WallTime

    package init(task: TaskID, event: Event, time: WallTime) {
        self.task = task
        self.event = event
        self.time = time
    }
}
