import SwarmModel

/// The contents of one stack file or several merged files, modeled on the types of Docker's loader.
///
/// Values are optional wherever Docker distinguishes empty from unset.
///
/// - Source: docker/cli `cli/compose/types/types.go`.
struct StackFile: Hashable, Sendable {
    var services: [String: StackService] = [:]
    var networks: [String: StackNetwork] = [:]
    var volumes: [String: StackVolume] = [:]
    var secrets: [String: StackObject] = [:]
    var configs: [String: StackObject] = [:]
}

struct StackService: Hashable, Sendable {
    var image = ""
    var entrypoint: [String] = []
    var command: [String] = []
    var hostname = ""
    /// The names in `depends_on`, which Swarm ignores.
    var dependencies: [String] = []
    /// Extra hosts as `host:address`.
    var hosts: [String] = []
    var dns: [String]?
    var dnsSearch: [String]?
    var healthcheck: StackHealthcheck?
    /// The environment variables.
    ///
    /// `nil` is a name without a value, which is sent without `=`.
    var environment: [String: String?] = [:]
    var labels: [String: String] = [:]
    var directory = ""
    var user = ""
    var mounts: [StackMount]?
    var stopGracePeriod: Int64?
    var stopSignal = ""
    var tty = false
    var openStdin = false
    var secrets: [StackReference]?
    var configs: [StackReference]?
    var readOnly = false
    var isolation = ""
    var initProcess: Bool?
    var sysctls: [String: String] = [:]
    var capabilitiesAdded: [String] = []
    var capabilitiesDropped: [String] = []
    var ulimits: [String: StackUlimit] = [:]
    var credentials = StackCredentials()
    var logging: StackLogging?
    var networks: [String: StackAttachment?] = [:]
    var ports: [StackPort]?
    var restart = ""
    var deploy = DeployValues()
    /// Keys that start with `x-`.
    ///
    /// These keys have no effect, but merging fails if their types differ between files.
    var extensions = YAMLMapping()
    var location: FileLocation
    /// The source locations of the service's keys and network attachments.
    var locations: [String: FileLocation] = [:]
}

struct StackHealthcheck: Hashable, Sendable {
    var test: [String] = []
    var timeout: Int64?
    var interval: Int64?
    var startPeriod: Int64?
    var startInterval: Int64?
    var retries: UInt64?
    var isDisabled = false
}

struct StackUlimit: Hashable, Sendable {
    var soft: Int64 = 0
    var hard: Int64 = 0
}

struct StackCredentials: Hashable, Sendable {
    var config = ""
    var file = ""
    var registry = ""
}

struct StackLogging: Hashable, Sendable {
    var driver = ""
    var options: [String: String]?
}

struct StackAttachment: Hashable, Sendable {
    var aliases: [String] = []
    var driverOptions: [String: String] = [:]
}

struct StackPort: Hashable, Sendable {
    var mode = ""
    var target: UInt32 = 0
    var published: UInt32 = 0
    var transport = ""
}

struct StackMount: Hashable, Sendable {
    struct VolumeOptions: Hashable, Sendable {
        var noCopy = false
        var subpath = ""
    }

    var kind = ""
    var source = ""
    var target = ""
    var readOnly = false
    var consistency = ""
    /// The bind propagation mode; `nil` if there are no bind options.
    var propagation: String?
    var volume: VolumeOptions?
    /// The size of a tmpfs mount; `nil` if there are no tmpfs options.
    var tmpfsSize: Int64?
    var location: FileLocation?
}

/// A service's reference to a secret or config, with its target file.
struct StackReference: Hashable, Sendable {
    var source = ""
    var target = ""
    var uid = ""
    var gid = ""
    var mode: UInt32?
    var location: FileLocation?
}

struct StackNetwork: Hashable, Sendable {
    var name = ""
    var driver = ""
    var driverOptions: [String: String]?
    var ipamDriver = ""
    var subnets: [String] = []
    var isExternal = false
    var isInternal = false
    var attachable = false
    var labels: [String: String] = [:]
}

struct StackVolume: Hashable, Sendable {
    var name = ""
    var driver = ""
    var driverOptions: [String: String]?
    var isExternal = false
    var labels: [String: String] = [:]
}

/// A top-level secret or config definition.
struct StackObject: Hashable, Sendable {
    var name = ""
    var file = ""
    /// Whether the definition specifies no source for the data.
    var isWithoutFile = false
    var isExternal = false
    var labels: [String: String] = [:]
    var driver = ""
    var driverOptions: [String: String] = [:]
    var templateDriver = ""
    var location: FileLocation
    /// The contents of the file, after it has been read.
    var data: [UInt8] = []
}
