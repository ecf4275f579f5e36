import Basics
import SwarmModel
import SwarmStore

/// Applies a command's flags to a service spec; `service create` starts with an empty spec.
///
/// - Source: docker/cli `cli/command/service/opts.go` and `update.go`.
struct ServiceEditor {
    let flags: LineFlags
    let caller: CallerEnvironment
    var spec: ServiceSpec
    /// The error that the engine would return for an unknown enum value.
    var rejection: EngineError?

    /// Parses a flag as an enum value that managers accept.
    ///
    /// An empty value selects `fallback`.
    mutating func word<Word: RawRepresentable<String>>(
        _ flag: String,
        or fallback: Word,
        rejection complaint: (String) -> String
    ) -> Word {
        let text = flags.text(flag) ?? ""
        if text.isEmpty { return fallback }
        if let word = Word(rawValue: text.lowercased()) { return word }
        rejection = rejection ?? EngineError(status: 400, message: complaint(text))
        return fallback
    }

    /// Applies the flags that are the same for `service create` and `service update`.
    mutating func applyCommon() throws(DockerCommandError) {
        try applyPace()
        try applyRestart()
        applyEndpointMode()
        if let user = flags.text("user") { spec.task.container.user = user }
        if let directory = flags.text("workdir") { spec.task.container.directory = directory }
        if let name = flags.text("hostname") { spec.task.container.hostname = name }
        if let signal = flags.text("stop-signal") { spec.task.container.stopSignal = signal }
        if flags.has("tty") { spec.task.container.tty = flags.isOn("tty") }
        if flags.has("read-only") { spec.task.container.readOnly = flags.isOn("read-only") }
        if flags.has("init") { spec.task.container.initProcess = flags.isOn("init") }
        if let command = try flags.last("entrypoint", CommandLineSplitter.split) {
            spec.task.container.command = command
        }
        if let grace = try flags.last("stop-grace-period", DurationFlag.read) {
            spec.task.container.stopGracePeriod = grace
        }
        if let score = try flags.last("oom-score-adj", NumberFlag.signed) {
            spec.task.container.oomScoreAdjustment = score
        }
        if let limit = try flags.last("replicas-max-per-node", NumberFlag.unsigned) {
            spec.task.placement.maxReplicas = limit
        }
        if let driver = flags.text("log-driver"), !driver.isEmpty {
            let options = FilterRules.labels(try flags.variables("log-opt", in: caller))
            spec.task.logDriver = DriverSpec(name: driver, options: options)
        }
        try applyResources()
    }

    private mutating func applyResources() throws(DockerCommandError) {
        var resources = spec.task.resources
        if let cores = try flags.last("limit-cpu", CPUShare.nanoCPUs) {
            resources.limits.nanoCPUs = cores
        }
        if let bytes = try flags.last("limit-memory", ByteSize.parse) {
            resources.limits.memoryBytes = bytes
        }
        if let processes = try flags.last("limit-pids", NumberFlag.signed) {
            resources.limits.pids = processes
        }
        if let cores = try flags.last("reserve-cpu", CPUShare.nanoCPUs) {
            resources.reservations.nanoCPUs = cores
        }
        if let bytes = try flags.last("reserve-memory", ByteSize.parse) {
            resources.reservations.memoryBytes = bytes
        }
        spec.task.resources = resources
    }

    // MARK: - Updates, restarts and the endpoint

    private mutating func applyPace() throws(DockerCommandError) {
        spec.update = try pace("update", spec.update)
        spec.rollback = try pace("rollback", spec.rollback)
    }

    /// Returns the update or rollback config with its flags applied.
    ///
    /// Docker fills in all defaults if any of those flags is set.
    private mutating func pace(
        _ kind: String,
        _ present: UpdateConfig?
    ) throws(DockerCommandError) -> UpdateConfig? {
        let names = [
            "parallelism", "delay", "monitor", "failure-action", "max-failure-ratio", "order",
        ]
        guard names.contains(where: { flags.has("\(kind)-\($0)") }) else { return present }
        var pace = present ?? UpdateConfig(monitor: UpdateConfig.standardMonitor)
        if flags.has("\(kind)-order") {
            pace.order = word("\(kind)-order", or: .stopFirst) { "unrecognized update order \($0)" }
        }
        if flags.has("\(kind)-failure-action") {
            pace.failureAction = word("\(kind)-failure-action", or: .pause) {
                "unrecognized update failure action \($0)"
            }
        }
        if let count = try flags.last("\(kind)-parallelism", NumberFlag.unsigned) {
            pace.parallelism = count
        }
        if let delay = try flags.last("\(kind)-delay", DurationFlag.read) { pace.delay = delay }
        if let monitor = try flags.last("\(kind)-monitor", DurationFlag.read) {
            pace.monitor = monitor
        }
        if let ratio = try flags.last("\(kind)-max-failure-ratio", NumberFlag.float) {
            pace.maxFailureRatio = ratio
        }
        return pace
    }

    private mutating func applyRestart() throws(DockerCommandError) {
        guard
            flags.hasAny(
                "restart-condition",
                "restart-delay",
                "restart-max-attempts",
                "restart-window"
            )
        else { return }
        var policy = spec.task.restart ?? RestartPolicy(delay: RestartPolicy.standardDelay)
        if flags.has("restart-condition") {
            policy.condition = word("restart-condition", or: .any) {
                "invalid RestartCondition: \"\($0)\""
            }
        }
        if let delay = try flags.last("restart-delay", DurationFlag.read) { policy.delay = delay }
        if let attempts = try flags.last("restart-max-attempts", NumberFlag.unsigned) {
            policy.maxAttempts = attempts
        }
        if let window = try flags.last("restart-window", DurationFlag.read) {
            policy.window = window
        }
        spec.task.restart = policy
    }

    private mutating func applyEndpointMode() {
        guard flags.has("endpoint-mode") else { return }
        var endpoint = spec.endpoint ?? EndpointSpec()
        endpoint.mode = word("endpoint-mode", or: .vip) { "invalid resolution mode: \"\($0)\"" }
        spec.endpoint = endpoint
    }

    // MARK: - References by name

    /// Returns the network's ID, which Docker requests from the engine.
    func network(_ name: String) throws(DockerCommandError) -> NetworkID {
        if let id = caller.unlistedNetworks[name] { return id }
        return try looked(up: "network", name, caller.lookup.network).id
    }

    func attachment(
        _ network: TypedNetwork
    ) throws(DockerCommandError) -> NetworkAttachmentSpec {
        NetworkAttachmentSpec(
            target: try self.network(network.name),
            aliases: network.aliases,
            driverOptions: network.driverOptions
        )
    }

    /// Resolves secrets by exact name.
    ///
    /// Two secrets cannot have the same target file.
    func secrets(_ flag: String) throws(DockerCommandError) -> [SecretReference] {
        let typed = try flags.all(flag, FileFlag.secret)
        try Self.check(typed, "secret")
        return try typed.map { file throws(DockerCommandError) in
            guard let secret = caller.store.secret(named: file.name), secret.name == file.name
            else { throw DockerCommandError("secret not found: \(file.name)") }
            return SecretReference(id: secret.id, name: secret.name, file: file.target)
        }
    }

    func configs(_ flag: String) throws(DockerCommandError) -> [ConfigReference] {
        let typed = try flags.all(flag, FileFlag.config)
        try Self.check(typed, "config")
        return try typed.map { file throws(DockerCommandError) in
            ConfigReference(id: try config(file.name).id, name: file.name, file: file.target)
        }
    }

    func config(_ name: String) throws(DockerCommandError) -> Config {
        guard let config = caller.store.config(named: name), config.name == name else {
            throw DockerCommandError("config not found: \(name)")
        }
        return config
    }

    private static func check(_ files: [TypedFile], _ kind: String) throws(DockerCommandError) {
        var targets: Set<String> = []
        for file in files where !targets.insert(file.target.name).inserted {
            throw DockerCommandError("duplicate \(kind) target for \(file.name) not allowed")
        }
    }

    // MARK: - Mounts and the final spec

    mutating func take(_ typed: [TypedMount]) -> [Mount] {
        for mount in typed {
            guard let type = mount.unknownType else { continue }
            rejection =
                rejection ?? EngineError(status: 400, message: "invalid MountType: \"\(type)\"")
        }
        return typed.map(\.mount)
    }

    /// Returns the spec as the Docker client sends it, with a tagged image.
    ///
    /// - Throws: The engine's error for an unknown enum value.
    func finished() throws(DockerCommandError) -> ServiceSpec {
        if let rejection { throw DockerCommandError(fromDaemon: rejection) }
        var spec = spec
        spec.task.container.image = ImageReference.tagged(spec.task.container.image)
        return spec
    }
}
