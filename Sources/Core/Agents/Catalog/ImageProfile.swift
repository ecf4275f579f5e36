import SwarmModel

/// The complete behavior of an image's simulated containers.
package struct ImageProfile: Hashable, Codable, Sendable {
    /// The tag that was looked up, which log lines can include.
    package var tag = "latest"
    package var sizeBytes: Int64 = 80_000_000
    /// How long the first pull takes on a node.
    package var pull = DurationRange(.milliseconds(800), .seconds(2))
    /// How long a node takes to create a container.
    package var create = DurationRange(.milliseconds(60), .milliseconds(250))
    /// The time from starting the container until its process is running.
    package var start = DurationRange(.milliseconds(200), .milliseconds(450))
    /// The time from the stop signal until the process exits.
    ///
    /// A process that exceeds the grace period is killed.
    package var stop = DurationRange(.milliseconds(100), .milliseconds(300))
    /// The exit code after the stop signal.
    package var stopExitCode: Int32 = 143
    /// The image's environment variables, as `KEY=value`.
    ///
    /// The service's variables take precedence.
    package var environment: [String] = []
    package var logs: [LogRule] = []
    package var healthCheck: ImageHealthCheck?
    package var health = HealthBehavior()
    /// Rules for when the process exits on its own.
    ///
    /// The first matching rule applies. If no rule matches, the process keeps running.
    package var exits: [ExitRule] = []
    /// The simulated client traffic that each container receives, in requests per second.
    package var requestsPerSecond = 0.0
    package var answers: [HTTPResponse] = []
    /// The `os/architecture` of a single-platform image, or empty if the image runs on any
    /// platform.
    package var defaultPlatform = ""
    /// The ports that the image exposes, such as `80/tcp`.
    package var exposedPorts: [String] = []
    /// The paths that the image declares as volumes.
    package var volumes: [String] = []

    package init() {}

    /// Returns the value of an environment variable from the service, or else from the image.
    func environmentValue(_ name: String, in spec: ContainerSpec) -> String? {
        if let value = spec.environmentValue(name) { return value }
        for entry in environment.reversed() where entry.hasPrefix(name + "=") {
            return String(entry.dropFirst(name.count + 1))
        }
        return nil
    }

    /// Returns the exit rule that applies to a container's command and environment.
    func exit(of spec: ContainerSpec) -> ExitRule? {
        if let sketch = SimulatedCommand(spec.command + spec.args) { return sketch.exit }
        return exits.first { rule in
            if rule.onlyWithoutCommand, !(spec.command + spec.args).isEmpty { return false }
            return rule.conditions.allSatisfy { $0.holds(for: self, in: spec) }
        }
    }
}

/// A required value for an environment variable, compared case-insensitively.
package struct EnvironmentCondition: Hashable, Codable, Sendable {
    package var name: String
    package var value: String

    package init(name: String, value: String) {
        self.name = name
        self.value = value
    }

    func holds(for profile: ImageProfile, in spec: ContainerSpec) -> Bool {
        profile.environmentValue(name, in: spec)?.lowercased() == value.lowercased()
    }
}

/// Describes when and how a process exits on its own.
package struct ExitRule: Hashable, Codable, Sendable {
    /// The time until the exit, measured from the start of the process.
    package var after: DurationRange
    package var code: Int32
    /// The conditions that must all be true for the rule to apply.
    package var conditions: [EnvironmentCondition]
    /// Whether the rule applies only if the service does not set a command.
    package var onlyWithoutCommand: Bool

    package init(
        after: DurationRange,
        code: Int32,
        conditions: [EnvironmentCondition] = [],
        onlyWithoutCommand: Bool = false
    ) {
        self.after = after
        self.code = code
        self.conditions = conditions
        self.onlyWithoutCommand = onlyWithoutCommand
    }
}

/// The `HEALTHCHECK` of an image.
///
/// The service's settings override it field by field.
package struct ImageHealthCheck: Hashable, Codable, Sendable {
    /// `CMD` or `CMD-SHELL`, followed by the arguments.
    package var test: [String]
    package var interval = Duration.seconds(30)
    package var timeout = Duration.seconds(30)
    package var retries = 3
    package var startPeriod = Duration.zero

    package init(test: [String]) { self.test = test }
}

/// How the health of a container's application changes over time.
package struct HealthBehavior: Hashable, Codable, Sendable {
    package enum Failure: Hashable, Codable, Sendable {
        /// The application fails permanently after more than this many requests, including health
        /// probes.
        case afterRequests(Int64)
        /// The application fails permanently this long after the process starts.
        case afterTime(Duration)
    }

    package var isNeverHealthy = false
    /// Probes fail until this long after the process starts.
    package var healthyAfter = Duration.zero
    package var failure: Failure?
    /// Conditions that prevent the failure if any of them is true.
    package var failsUnless: [EnvironmentCondition] = []
    /// The response time for a probe.
    ///
    /// A probe that exceeds the timeout fails.
    package var probeTime = DurationRange(.milliseconds(60), .milliseconds(140))

    package init() {}
}

/// A container's HTTP response for a path.
package struct HTTPResponse: Hashable, Codable, Sendable {
    package var path: String
    package var status: Int
    package var body: LogTemplate
    /// The status once the application is unhealthy, or `nil` to keep the normal status.
    package var failingStatus: Int?
}
