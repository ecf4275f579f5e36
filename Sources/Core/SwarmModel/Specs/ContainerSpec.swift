package import Basics

/// The container of a task.
package struct ContainerSpec: Hashable, Sendable {
    package var image: String
    package var labels: [String: String] = [:]
    package var command: [String] = []
    package var args: [String] = []
    package var hostname = ""
    /// `KEY=value`, in order.
    package var environment: [String] = []
    package var directory = ""
    package var user = ""
    package var groups: [String] = []
    package var stopSignal = ""
    /// Defaults to 10 seconds.
    package var stopGracePeriod: Duration?
    package var tty = false
    package var openStdin = false
    package var readOnly = false
    /// `nil` uses the engine's default.
    package var initProcess: Bool?
    package var mounts: [Mount] = []
    /// `nil` uses the image's health check.
    package var healthCheck: HealthConfig?
    /// Entries in the API's format, `address name [alias…]`.
    package var hosts: [String] = []
    package var dns = DNSConfig()
    package var secrets: [SecretReference] = []
    package var configs: [ConfigReference] = []
    package var sysctls: [String: String] = [:]
    package var capabilitiesAdded: [String] = []
    package var capabilitiesDropped: [String] = []
    package var ulimits: [Ulimit] = []
    package var isolation = ""
    /// The OOM score adjustment, from -1000 to 1000.
    package var oomScoreAdjustment: Int64 = 0
    /// `nil` uses the engine's defaults.
    package var privileges: Privileges?
    package var emptyBlocks = EmptyBlocks()

    package init(image: String = "") { self.image = image }

    package static let standardStopGracePeriod = Duration.seconds(10)

    /// The isolation as managers interpret it: anything but `hyperv` or `process` means `default`.
    ///
    /// - Source: moby: daemon/cluster/convert/container.go, `isolationToGRPC`.
    package var effectiveIsolation: String {
        let word = isolation.lowercased()
        return ["hyperv", "process"].contains(word) ? word : "default"
    }

    /// Returns the value of an environment variable.
    ///
    /// The last definition wins.
    package func environmentValue(_ name: String) -> String? {
        for entry in environment.reversed() where entry.hasPrefix(name + "=") {
            return String(entry.dropFirst(name.count + 1))
        }
        return nil
    }
}

package struct Ulimit: Hashable, Sendable {
    package var name: String
    package var soft: Int64
    package var hard: Int64
    package init(name: String, soft: Int64, hard: Int64) {
        self.name = name
        self.soft = soft
        self.hard = hard
    }
}

package struct DNSConfig: Hashable, Sendable {
    package var nameservers: [String] = []
    package var search: [String] = []
    package var options: [String] = []
    package init() {}
}

/// A mount of a volume, a host directory or a tmpfs.
package struct Mount: Hashable, Sendable {
    package enum Kind: String, Hashable, Codable, Sendable, CaseIterable {
        case bind, volume, tmpfs, npipe, cluster
    }

    package var kind: Kind
    package var source: String
    package var target: String
    package var readOnly: Bool
    package var volumeLabels: [String: String] = [:]
    package var volumeDriver: DriverSpec?
    package var volumeNoCopy = false
    /// The subdirectory of the volume to mount, or empty for the whole volume.
    package var volumeSubpath = ""
    package var bindPropagation = ""
    package var bindNonRecursive = false
    package var tmpfsSizeBytes: Int64 = 0
    /// Unix permission bits.
    ///
    /// 0 uses the engine's default.
    package var tmpfsMode: UInt32 = 0
    /// Each option is a flag or a key-value pair.
    package var tmpfsOptions: [[String]] = []
    package var emptyBlocks = EmptyBlocks()

    package init(kind: Kind = .volume, source: String = "", target: String, readOnly: Bool = false)
    {
        self.kind = kind
        self.source = source
        self.target = target
        self.readOnly = readOnly
    }

    package var isNamedVolume: Bool { kind == .volume && !source.isEmpty }
}

/// The health check of a container.
///
/// A duration or retry count of zero inherits the image's value.
package struct HealthConfig: Hashable, Sendable {
    /// Empty to inherit, `["NONE"]` to disable, or `CMD` or `CMD-SHELL` followed by the command.
    package var test: [String]
    package var interval: Duration
    package var timeout: Duration
    package var retries: Int
    package var startPeriod: Duration
    package var startInterval: Duration

    package init(
        test: [String] = [],
        interval: Duration = .zero,
        timeout: Duration = .zero,
        retries: Int = 0,
        startPeriod: Duration = .zero,
        startInterval: Duration = .zero
    ) {
        self.test = test
        self.interval = interval
        self.timeout = timeout
        self.retries = retries
        self.startPeriod = startPeriod
        self.startInterval = startInterval
    }

    package var isDisabled: Bool { test.first == "NONE" }

    // Docker's defaults (moby: daemon/health.go).
    package static let defaultInterval = Duration.seconds(30)
    package static let defaultTimeout = Duration.seconds(30)
    package static let defaultRetries = 3
}

extension ContainerSpec {
    /// Whether the spec defines a health check, apart from one in the image.
    package var hasHealthCheck: Bool { healthCheck?.isDisabled == false }
}

/// Where a secret or config appears inside the container.
package struct FileTarget: Hashable, Sendable {
    package var name: String
    package var uid: String
    package var gid: String
    /// Unix permission bits.
    package var mode: UInt32

    package init(name: String, uid: String = "0", gid: String = "0", mode: UInt32 = 0o444) {
        self.name = name
        self.uid = uid
        self.gid = gid
        self.mode = mode
    }
}

package struct SecretReference: Hashable, Sendable {
    package var id: SecretID
    package var name: String
    package var file: FileTarget?
    package init(id: SecretID, name: String, file: FileTarget?) {
        self.id = id
        self.name = name
        self.file = file
    }
}

package struct ConfigReference: Hashable, Sendable {
    package var id: ConfigID
    package var name: String
    /// The file to mount, or `nil` if only the runtime uses the config, as for a credential spec
    /// (VAL-26).
    package var file: FileTarget?
    package init(id: ConfigID, name: String, file: FileTarget?) {
        self.id = id
        self.name = name
        self.file = file
    }
}
