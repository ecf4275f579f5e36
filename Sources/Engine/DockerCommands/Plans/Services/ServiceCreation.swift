import Basics
import ClusterSession
import SwarmModel
import SwarmStore

/// Plans `docker service create`.
///
/// - Source: docker/cli `cli/command/service/create.go` and `opts.go`: `ToService`.
struct ServiceCreation {
    private var editor: ServiceEditor
    private var flags: LineFlags { editor.flags }

    init(_ line: Invocation, _ caller: CallerEnvironment) {
        editor = ServiceEditor(
            flags: LineFlags(line),
            caller: caller,
            spec: ServiceSpec(name: line.value("name") ?? "")
        )
    }

    mutating func plan() throws(DockerCommandError) -> CommandPlan {
        try ServiceFlagChecks(flags: flags, caller: editor.caller).run()
        let spec = try spec()
        var step = CommandStep(.createService(spec), reply: .created)
        step.options = RequestOptions(
            sendsRegistryAuth: flags.isOn("with-registry-auth"),
            resolvesImage: !flags.isOn("no-resolve-image")
        )
        return CommandPlan(
            [step],
            changes: [
                PlannedChange(.create, "service", spec.name, differences: fields(of: spec))
            ],
            awaitsServices: !flags.isOn("detach")
        )
    }

    /// Returns the fields of the new service that differ from the defaults.
    private func fields(of spec: ServiceSpec) -> [SpecDifference] {
        SpecDifference.between(spec.withoutContents, spec) {
            editor.caller.store.network($0)?.name ?? $0.short
        }
        .filter { !$0.after.unmasked.isEmpty }
        .map(\.withoutOldValue)
    }

    private mutating func spec() throws(DockerCommandError) -> ServiceSpec {
        editor.spec.task.container.environment = try environment()
        editor.spec.task.container.healthCheck = try healthCheck()
        editor.spec.mode = try mode()
        try editor.applyCommon()
        if editor.spec.mode.isJob, editor.spec.update != nil || editor.spec.rollback != nil {
            throw DockerCommandError("update and rollback configuration is not supported for jobs")
        }
        editor.spec.task.networks = try flags.all("network", NetworkFlag.read)
            .map { network throws(DockerCommandError) in try editor.attachment(network) }
            .sorted { $0.target < $1.target }
        editor.spec.task.resources.reservations.generic = try GenericResourceFlag.counts(
            flags.texts("generic-resource")
        )
        try fillLists()
        try fillFiles()
        // Docker sends these sections of the spec as empty objects even when no flag sets them.
        editor.spec.task.emptyBlocks = EmptyBlocks([
            .resources, .limits, .reservations, .placement,
        ])
        editor.spec.task.container.emptyBlocks = EmptyBlocks(.dns)
        return try editor.finished()
    }

    private mutating func fillLists() throws(DockerCommandError) {
        var container = editor.spec.task.container
        container.image = flags.line.arguments.first ?? ""
        container.args = Array(flags.line.arguments.dropFirst())
        container.labels = FilterRules.labels(flags.texts("container-label"))
        container.groups = flags.texts("group")
        container.initProcess = flags.isOn("init")
        container.mounts = editor.take(try flags.mounts("mount", in: editor.caller))
        container.hosts = try flags.all("host", AddressFlag.host)
        container.dns.nameservers = try flags.all("dns", AddressFlag.address)
        container.dns.search = try flags.all("dns-search", AddressFlag.domain)
        container.dns.options = flags.texts("dns-option")
        container.sysctls = FilterRules.labels(flags.texts("sysctl"))
        container.ulimits = LimitFlag.merged(try flags.all("ulimit", LimitFlag.read))
        let capabilities = CapabilityNames(
            adding: flags.texts("cap-add"),
            dropping: flags.texts("cap-drop")
        )
        container.capabilitiesAdded = capabilities.addedList
        container.capabilitiesDropped = capabilities.droppedList
        // The engine sets an empty isolation to `default` and returns that value to clients.
        let isolation = flags.text("isolation") ?? ""
        container.isolation = isolation.isEmpty ? "default" : isolation
        editor.spec.task.container = container
        editor.spec.labels = FilterRules.labels(flags.texts("label"))
        editor.spec.task.placement.constraints = flags.texts("constraint")
        editor.spec.task.placement.preferences = try flags.all(
            "placement-pref",
            PreferenceFlag.read
        )
        var endpoint = editor.spec.endpoint ?? EndpointSpec()
        endpoint.ports = try flags.all("publish", PortFlag.read).flatMap { $0 }
        editor.spec.endpoint = endpoint
    }

    /// Fills in secrets, configs and the credential spec, which may refer to a config.
    private mutating func fillFiles() throws(DockerCommandError) {
        editor.spec.task.container.secrets = try editor.secrets("secret")
        var configs = try editor.configs("config")
        let credentials = try flags.last("credential-spec", CredentialFlag.read)
        switch credentials {
        case .config(let name):
            let config = try editor.config(name)
            configs.append(ConfigReference(id: config.id, name: name, file: nil))
            editor.spec.task.container.privileges = Privileges(credentials: .config(config.id))
        case .file(let name):
            editor.spec.task.container.privileges = Privileges(credentials: .file(name))
        case .registry(let name):
            editor.spec.task.container.privileges = Privileges(credentials: .registry(name))
        case TypedCredentials.none?, nil: break
        }
        editor.spec.task.container.configs = configs
    }

    /// Returns the variables from files followed by those from flags.
    ///
    /// The last value for a name takes precedence.
    private func environment() throws(DockerCommandError) -> [String] {
        var variables: [String] = []
        for path in flags.texts("env-file") {
            variables += try VariablesFile.read(path, in: editor.caller)
        }
        variables += try flags.variables("env", in: editor.caller)
        var kept: [String] = []
        for variable in variables where !kept.contains(variable) {
            let name = CommaFields.pair(variable).key
            kept.removeAll { $0.hasPrefix("\(name)=") }
            kept.append(variable)
        }
        return kept
    }

    private func healthCheck() throws(DockerCommandError) -> HealthConfig? {
        let command = flags.text("health-cmd") ?? ""
        let retries = try flags.last("health-retries", NumberFlag.signed) ?? 0
        let hasSettings =
            !command.isEmpty || retries != 0
            || flags.hasAny(
                "health-interval",
                "health-timeout",
                "health-start-period",
                "health-start-interval"
            )
        if flags.isOn("no-healthcheck") {
            if hasSettings {
                throw DockerCommandError("--no-healthcheck conflicts with --health-* options")
            }
            return HealthConfig(test: ["NONE"])
        }
        guard hasSettings else { return nil }
        return HealthConfig(
            test: command.isEmpty ? [] : ["CMD-SHELL", command],
            interval: try flags.last("health-interval", DurationFlag.positive) ?? .zero,
            timeout: try flags.last("health-timeout", DurationFlag.positive) ?? .zero,
            retries: Int(clamping: retries),
            startPeriod: try flags.last("health-start-period", DurationFlag.positive) ?? .zero,
            startInterval: try flags.last("health-start-interval", DurationFlag.positive) ?? .zero
        )
    }

    private func mode() throws(DockerCommandError) -> ServiceMode {
        let replicas = try flags.last("replicas", NumberFlag.unsigned)
        let concurrent = try flags.last("max-concurrent", NumberFlag.unsigned)
        let perNode = try flags.last("replicas-max-per-node", NumberFlag.unsigned) ?? 0
        let mode = flags.text("mode") ?? "replicated"
        let needsReplicas = "can only be used with replicated or replicated-job mode"
        // The two global modes check the flags in different orders.
        let complaints = [
            (replicas != nil, "replicas \(needsReplicas)"),
            (perNode > 0, "replicas-max-per-node \(needsReplicas)"),
            (concurrent != nil, "max-concurrent can only be used with replicated-job mode"),
        ]
        switch mode {
        case "global", "global-job":
            let order = mode == "global" ? [0, 1, 2] : [1, 2, 0]
            if let found = order.first(where: { complaints[$0].0 }) {
                throw DockerCommandError(complaints[found].1)
            }
            return mode == "global" ? .global : .globalJob
        case "replicated":
            if concurrent != nil { throw DockerCommandError(complaints[2].1) }
            return .replicated(replicas: replicas ?? 1)
        case "replicated-job":
            let atOnce = concurrent ?? replicas ?? 1
            return .replicatedJob(maxConcurrent: atOnce, totalCompletions: replicas ?? atOnce)
        default:
            throw DockerCommandError("Unknown mode: \(mode), only replicated and global supported")
        }
    }
}

extension ServiceSpec {
    /// A spec with no settings, which a new service is compared with to list its fields.
    fileprivate var withoutContents: ServiceSpec {
        var bare = ServiceSpec(
            name: "",
            mode: .replicated(replicas: 0),
            endpoint: EndpointSpec()
        )
        bare.task.emptyBlocks = task.emptyBlocks
        bare.task.container.emptyBlocks = task.container.emptyBlocks
        bare.task.container.initProcess = false
        return bare
    }
}
