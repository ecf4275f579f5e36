package import Basics

/// What became of a replica, as its runtime saw it.
package struct ReplicaReport: Hashable, Codable, Sendable {
    package enum Event: Hashable, Codable, Sendable {
        /// An engine has made a container for it, whose image may bring a health check along.
        case created(ContainerID, isChecked: Bool)
        /// It can be started at once.
        case ready
        /// It cannot be made, in words for the user, such as docker's `No such image: web:2`.
        case refused(String)
        /// Its process runs. `endpoints` says where connections to its ports go on this machine.
        case started(id: String, pid: Int32, endpoints: [Endpoint])
        /// How its health check stands, with the last probe's output; told on a change only.
        case health(isWell: Bool, output: String)
        /// Its process is over. `error` is empty if the exit code says it all.
        case ended(code: Int32, error: String)
    }

    package struct Endpoint: Hashable, Codable, Sendable {
        /// The port inside, as in `published:port`.
        package var port: UInt32
        package var address: String
        package var localPort: UInt32
        /// `nil` = any.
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
