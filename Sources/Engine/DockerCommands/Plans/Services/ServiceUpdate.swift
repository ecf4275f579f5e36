import SwarmStore
import Basics
import ClusterSession
import SwarmModel

/// Plans `docker service update` by applying the flags to the service's current spec.
///
/// - Source: docker/cli `cli/command/service/update.go`.
struct ServiceUpdate {
    private let service: Service
    private let name: String
    private var editor: ServiceEditor
    private var flags: LineFlags { editor.flags }

    /// - Throws: An error if a flag value is invalid or the service does not exist.
    init(_ line: Invocation, _ caller: CallerEnvironment) throws(DockerCommandError) {
        let flags = LineFlags(line)
        try ServiceFlagChecks(flags: flags, caller: caller).run()
        name = line.arguments.first ?? ""
        service = try looked(up: "service", name, caller.lookup.service)
        editor = ServiceEditor(flags: flags, caller: caller, spec: service.spec)
    }

    mutating func plan() throws(DockerCommandError) -> CommandPlan {
        let isDetached = flags.isOn("detach")
        if flags.isOn("rollback") {
            let others = flags.line.flags.keys.filter {
                !["rollback", "detach", "quiet"].contains($0)
            }
            if !others.isEmpty {
                throw DockerCommandError("other flags may not be combined with --rollback")
            }
            return ServicePlans.rollback(service, called: name, isDetached, in: editor.caller)
        }
        let spec = try spec()
        var step = CommandStep(
            .updateService(service.id, version: service.meta.version, spec: spec),
            reply: .line(name)
        )
        step.options = RequestOptions(
            sendsRegistryAuth: flags.isOn("with-registry-auth"),
            resolvesImage: flags.has("image") && !flags.isOn("no-resolve-image")
        )
        return CommandPlan(
            [step],
            changes: [ServicePlans.change(of: service, to: spec, in: editor.caller)],
            awaitsServices: !isDetached
        )
    }

    private mutating func spec() throws(DockerCommandError) -> ServiceSpec {
        if let image = flags.text("image") { editor.spec.task.container.image = image }
        if let args = try flags.last("args", CommandLineSplitter.split) {
            editor.spec.task.container.args = args
        }
        changeMaps()
        try changeEnvironment()
        // The engine keeps the current isolation if the value is empty.
        if let isolation = flags.text("isolation"), !isolation.isEmpty {
            editor.spec.task.container.isolation = isolation
        }
        try changeMounts()
        try changeGenericResources()
        try editor.applyCommon()
        noteBlocks()
        changePlacement()
        if flags.hasAny("network-add", "network-rm") { try changeNetworks() }
        if let replicas = try flags.last("replicas", NumberFlag.unsigned) {
            guard case .replicated = editor.spec.mode else {
                throw DockerCommandError("replicas can only be used with replicated mode")
            }
            editor.spec.mode = .replicated(replicas: replicas)
        }
        if flags.hasAny("publish-add", "publish-rm") { try changePorts() }
        try changeContainerLists()
        if flags.isOn("force") { editor.spec.task.forceUpdate += 1 }
        try changeHealthCheck()
        try changeFiles()
        return try editor.finished()
    }

    /// Marks the spec sections that Docker sends, even if they are empty, when any of their flags
    /// is set.
    private mutating func noteBlocks() {
        if flags.hasAny(
            "limit-cpu",
            "limit-memory",
            "limit-pids",
            "reserve-cpu",
            "reserve-memory"
        ) {
            editor.spec.task.emptyBlocks.shown.formUnion([.resources, .limits, .reservations])
        }
        if flags.hasAny("generic-resource-add", "generic-resource-rm") {
            editor.spec.task.emptyBlocks.shown.formUnion([.resources, .reservations])
        }
        if flags.hasAny(
            "constraint-add",
            "constraint-rm",
            "placement-pref-add",
            "placement-pref-rm",
            "replicas-max-per-node"
        ) {
            editor.spec.task.emptyBlocks.shown.insert(.placement)
        }
    }

    // MARK: - Maps and lists

    private mutating func changeMaps() {
        changed(&editor.spec.labels, "label")
        changed(&editor.spec.task.container.labels, "container-label")
        changed(&editor.spec.task.container.sysctls, "sysctl")
    }

    private func changed(_ map: inout [String: String], _ flag: String) {
        for text in flags.texts("\(flag)-rm") {
            // Only `--sysctl-rm` accepts a key together with its value.
            map[flag == "sysctl" ? CommaFields.pair(text).key : text] = nil
        }
        map.merge(FilterRules.labels(flags.texts("\(flag)-add"))) { $1 }
    }

    /// Updates the environment.
    ///
    /// Docker's order is unspecified; here, new variables are appended and changed variables keep
    /// their position.
    private mutating func changeEnvironment() throws(DockerCommandError) {
        let removed = Set(flags.texts("env-rm"))
        var variables = editor.spec.task.container.environment
        variables.removeAll { removed.contains(CommaFields.pair($0).key) }
        for added in try flags.variables("env-add", in: editor.caller) {
            let name = CommaFields.pair(added).key
            if let index = variables.firstIndex(where: { CommaFields.pair($0).key == name }) {
                variables[index] = added
            } else {
                variables.append(added)
            }
        }
        editor.spec.task.container.environment = variables
    }

    private mutating func changeMounts() throws(DockerCommandError) {
        let added = editor.take(try flags.mounts("mount-add", in: editor.caller))
        var targets: Set<String> = []
        for mount in added where !targets.insert(mount.target).inserted {
            throw DockerCommandError("duplicate mount target")
        }
        let removed = Set(flags.texts("mount-rm"))
        let kept = editor.spec.task.container.mounts.filter {
            targets.insert($0.target).inserted
        }
        editor.spec.task.container.mounts = (added + kept)
            .filter { !removed.contains($0.target) }
            .sorted { ($0.source, $0.target) < ($1.source, $1.target) }
    }

    private mutating func changeGenericResources() throws(DockerCommandError) {
        var resources = editor.spec.task.resources.reservations.generic
        for added in try GenericResourceFlag.counts(flags.texts("generic-resource-add")) {
            if let index = resources.firstIndex(where: { $0.kind == added.kind }) {
                resources[index] = added
            } else {
                resources.append(added)
            }
        }
        for kind in flags.texts("generic-resource-rm") {
            guard let index = resources.firstIndex(where: { $0.kind == kind }) else {
                throw DockerCommandError("could not find generic-resource `\(kind)` to remove it")
            }
            resources.remove(at: index)
        }
        editor.spec.task.resources.reservations.generic = resources
    }

    private mutating func changePlacement() {
        var placement = editor.spec.task.placement
        if flags.hasAny("constraint-add", "constraint-rm") {
            placement.constraints = merged(placement.constraints, "constraint").sorted()
        }
        let removed = flags.texts("placement-pref-rm").map { CommaFields.pair($0).value ?? "" }
        placement.preferences.removeAll { removed.contains($0) }
        placement.preferences += flags.texts("placement-pref-add")
            .map { CommaFields.pair($0).value ?? "" }
        editor.spec.task.placement = placement
    }

    /// Returns the current values plus the added values, minus the removed values.
    private func merged(_ present: [String], _ flag: String, adding: [String]? = nil) -> [String] {
        let removed = Set(flags.texts("\(flag)-rm"))
        return (present + (adding ?? flags.texts("\(flag)-add"))).filter { !removed.contains($0) }
    }

    private mutating func changeContainerLists() throws(DockerCommandError) {
        var container = editor.spec.task.container
        if flags.hasAny("group-add", "group-rm") {
            container.groups = merged(container.groups, "group").sorted()
        }
        if flags.hasAny(
            "dns-add",
            "dns-rm",
            "dns-option-add",
            "dns-option-rm",
            "dns-search-add",
            "dns-search-rm"
        ) {
            let servers = try flags.all("dns-add", AddressFlag.address)
            let domains = try flags.all("dns-search-add", AddressFlag.domain)
            container.dns.nameservers = Set(
                merged(container.dns.nameservers, "dns", adding: servers)
            ).sorted()
            container.dns.search = Set(merged(container.dns.search, "dns-search", adding: domains))
                .sorted()
            container.dns.options = Set(merged(container.dns.options, "dns-option")).sorted()
            container.emptyBlocks.shown.insert(.dns)
        }
        if flags.hasAny("host-add", "host-rm") {
            container.hosts = ExtraHosts.without(flags.texts("host-rm"), in: container.hosts)
            for host in try flags.all("host-add", AddressFlag.host)
            where !container.hosts.contains(host) {
                container.hosts.append(host)
            }
        }
        let removed = Set(flags.texts("ulimit-rm").map { CommaFields.pair($0).key })
        container.ulimits = LimitFlag.merged(
            container.ulimits.filter { !removed.contains($0.name) }
                + (try flags.all("ulimit-add", LimitFlag.read))
        )
        if flags.hasAny("cap-add", "cap-drop") {
            var capabilities = CapabilityNames(
                adding: container.capabilitiesAdded,
                dropping: container.capabilitiesDropped
            )
            capabilities.change(adding: flags.texts("cap-add"), dropping: flags.texts("cap-drop"))
            container.capabilitiesAdded = capabilities.addedList
            container.capabilitiesDropped = capabilities.droppedList
        }
        editor.spec.task.container = container
    }

    // MARK: - Networks and ports

    private mutating func changeNetworks() throws(DockerCommandError) {
        var removed: Set<NetworkID> = []
        for name in flags.texts("network-rm") { removed.insert(try editor.network(name)) }
        var networks = editor.spec.task.networks.filter { !removed.contains($0.target) }
        for typed in try flags.all("network-add", NetworkFlag.read) {
            let added = try editor.attachment(typed)
            if networks.contains(where: { $0.target == added.target }) {
                throw DockerCommandError("service is already attached to network \(typed.name)")
            }
            networks.append(added)
        }
        editor.spec.task.networks = networks.sorted { $0.target < $1.target }
    }

    private mutating func changePorts() throws(DockerCommandError) {
        var endpoint = editor.spec.endpoint ?? EndpointSpec()
        let removed = try flags.all("publish-rm", PortFlag.read).flatMap { $0 }
        let added = try flags.all("publish-add", PortFlag.read).flatMap { $0 }
        // A port is identified by its port numbers, protocol and mode, but not by its name.
        var seen: Set<String> = []
        let present = endpoint.ports.filter { seen.insert($0.key).inserted }
        let kept = present.filter { port in
            !removed.contains {
                $0.transport == port.transport && $0.targetPort == port.targetPort
                    && $0.publishMode == port.publishMode
            }
        }
        endpoint.ports = (kept + added.filter { !seen.contains($0.key) })
            .sorted { $0.key < $1.key }
        editor.spec.endpoint = endpoint
    }

    // MARK: - Health checks, secrets and configs

    private mutating func changeHealthCheck() throws(DockerCommandError) {
        let hasSettings = flags.hasAny(
            "health-cmd",
            "health-interval",
            "health-retries",
            "health-timeout",
            "health-start-period"
        )
        guard hasSettings || flags.has("no-healthcheck") else { return }
        if flags.isOn("no-healthcheck") {
            if hasSettings {
                throw DockerCommandError("--no-healthcheck conflicts with --health-* options")
            }
            editor.spec.task.container.healthCheck = HealthConfig(test: ["NONE"])
            return
        }
        var check = editor.spec.task.container.healthCheck ?? HealthConfig()
        if check.isDisabled { check.test = [] }
        if let interval = try flags.last("health-interval", DurationFlag.positive) {
            check.interval = interval
        }
        if let timeout = try flags.last("health-timeout", DurationFlag.positive) {
            check.timeout = timeout
        }
        if let period = try flags.last("health-start-period", DurationFlag.positive) {
            check.startPeriod = period
        }
        if let retries = try flags.last("health-retries", NumberFlag.signed) {
            check.retries = Int(clamping: retries)
        }
        if let command = flags.text("health-cmd") {
            check.test = command.isEmpty ? [] : ["CMD-SHELL", command]
        }
        editor.spec.task.container.healthCheck = check
    }

    private mutating func changeFiles() throws(DockerCommandError) {
        var container = editor.spec.task.container
        let gone = Set(flags.texts("secret-rm"))
        container.secrets = container.secrets.filter { !gone.contains($0.name) }
        container.secrets += try editor.secrets("secret-add")

        let credentials = try flags.last("credential-spec", CredentialFlag.read)
        container.configs = keptConfigs(of: container, credentials)
        container.configs += try editor.configs("config-add")
        guard let credentials else { return editor.spec.task.container = container }
        var privileges = container.privileges
        switch credentials {
        case .none: privileges?.credentials = nil
        case .file(let name): privileges = privileges.with(.file(name))
        case .registry(let name): privileges = privileges.with(.registry(name))
        case .config(let name):
            let config = try editor.config(name)
            if !container.configs.contains(where: { $0.file == nil && $0.name == name }) {
                container.configs.append(
                    ConfigReference(id: config.id, name: name, file: nil)
                )
            }
            privileges = privileges.with(.config(config.id))
        }
        container.privileges = privileges
        editor.spec.task.container = container
    }

    /// Returns the configs to keep.
    ///
    /// A config without a target file is kept only while the credential spec uses it.
    private func keptConfigs(
        of container: ContainerSpec,
        _ credentials: TypedCredentials?
    ) -> [ConfigReference] {
        let gone = Set(flags.texts("config-rm"))
        return container.configs.filter { config in
            if config.file != nil { return !gone.contains(config.name) }
            switch credentials {
            case nil: return container.privileges?.credentialConfig == config.id
            case .config(config.name)?: return true
            default: return false
            }
        }
    }
}

extension PortConfig {
    /// The key that Docker uses to identify and sort ports.
    fileprivate var key: String {
        "\(publishedPort):\(targetPort)/\(transport.rawValue)/\(publishMode.rawValue)"
    }
}

extension Privileges? {
    fileprivate func with(_ credentials: Privileges.CredentialSpec) -> Privileges {
        var privileges = self ?? Privileges()
        privileges.credentials = credentials
        return privileges
    }
}

/// Extra hosts in the spec's format: `ADDRESS NAME [NAME…]`.
enum ExtraHosts {
    /// Returns the hosts without the given names.
    ///
    /// `NAME` is removed from every address, and `NAME:ADDRESS` from one address.
    static func without(_ typed: [String], in hosts: [String]) -> [String] {
        let removed = typed.map { text in
            let parts = text.split(separator: ":", maxSplits: 1, omittingEmptySubsequences: false)
            return (name: parts[0], address: parts.count > 1 ? parts[1] : "")
        }
        var kept: [String] = []
        for host in hosts {
            let fields = host.split(whereSeparator: \.isWhitespace)
            guard let address = fields.first else { continue }
            let names = fields.dropFirst().filter { name in
                !removed.contains {
                    $0.name == name && ($0.address.isEmpty || $0.address == address)
                }
            }
            let left = ([address] + names).joined(separator: " ")
            if !names.isEmpty, !kept.contains(left) { kept.append(left) }
        }
        return kept
    }
}
