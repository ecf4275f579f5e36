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
    /// Names of the networks that it is on; replicas on none in common do not see each other.
    package var networks: [String]

    package init(
        task: TaskID,
        name: String,
        node: String,
        container: ContainerSpec,
        resources: ResourceRequirements = ResourceRequirements(),
        files: [ReplicaFile] = [],
        ports: [UInt32] = [],
        networks: [String] = []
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
    /// The stop signal first, a kill when the grace period is over.
    case stopped(signal: String, grace: Duration)
}
