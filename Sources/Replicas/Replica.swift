package import Basics
package import SwarmModel

/// One replica as a runtime makes it: a task's container with its templates expanded.
package struct Replica: Hashable, Sendable {
    package var task: TaskID
    /// As a container's name: `web.1.` and the task's id.
    package var name: String
    /// Host name of the simulated node that it belongs to; named volumes are that node's own.
    package var node: String
    package var container: ContainerSpec
    package var resources: ResourceRequirements
    /// Secrets and configs, open: never written to a disk, a log or a message.
    package var files: [ReplicaFile]
    /// What it listens on inside, as the service publishes it or its image says.
    package var ports: [UInt32]
    /// Those of them that take datagrams.
    package var datagramPorts: Set<UInt32> = []
    /// Replicas on no network in common do not see each other.
    package var networks: [ReplicaNetwork]
    /// `nil` = the runtime's own way to keep a log.
    package var logDriver: DriverSpec?

    package init(
        task: TaskID,
        name: String,
        node: String,
        container: ContainerSpec,
        resources: ResourceRequirements = ResourceRequirements(),
        files: [ReplicaFile] = [],
        ports: [UInt32] = [],
        networks: [ReplicaNetwork] = []
    ) {
        self.task = task
        self.name = name
        self.node = node
        self.container = container
        self.resources = resources
        self.files = files
        self.ports = ports
        self.networks = networks
    }
}

/// A network that a replica is on.
package struct ReplicaNetwork: Hashable, Sendable {
    package var id: NetworkID
    package var spec: NetworkSpec
    /// By which others find the replica there.
    package var names: [String]

    package init(id: NetworkID, spec: NetworkSpec, names: [String]) {
        self.id = id
        self.spec = spec
        self.names = names
    }
}

/// A secret's or config's content, where the replica finds it.
package struct ReplicaFile: Hashable, Sendable {
    /// Absolute inside the replica, such as `/run/secrets/db`.
    package var path: String
    package var target: FileTarget
    package var isSecret: Bool
    package var data: [UInt8]

    package init(path: String, target: FileTarget, isSecret: Bool, data: [UInt8]) {
        self.path = path
        self.target = target
        self.isSecret = isSecret
        self.data = data
    }
}

/// What a replica is to be now.
///
/// Said anew it changes nothing.
package enum ReplicaGoal: Hashable, Sendable {
    /// Created, not started: the image is there, and so are its files.
    case ready
    case running
    /// The stop signal first, a kill when the grace period is over; `nil` = its image's signal.
    case stopped(signal: UInt8?, grace: Duration)
}
