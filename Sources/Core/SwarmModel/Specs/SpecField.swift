package import Basics

/// A field of a service spec, with its name and a way to format its value.
///
/// All code that compares or displays specs uses ``all``. A test fails if a spec property is
/// missing from that list.
struct SpecField: Sendable {
    /// The value of a field, or one entry if the field is a map.
    struct Part: Hashable, Sendable {
        /// The key of the entry, or empty for a single-valued field.
        var key = ""
        var text: String
        /// Extra details, which a diff shows only if the texts are equal.
        var detail = ""
        /// The full value for a detail page, or empty if `text` and `detail` are complete.
        var whole = ""
    }

    /// The name in a Compose file, or Docker's term if Compose has no such field.
    let name: String
    /// The effect of a change on the tasks.
    let effect: TaskEffect
    /// Whether the field only records that a JSON object, such as `Placement`, is present.
    ///
    /// A diff omits this field if a field inside that object differs.
    private(set) var isBlock = false
    /// Extracts the field from a spec, given a function that names networks.
    let parts: @Sendable (ServiceSpec, (NetworkID) -> String) -> [Part]

    private init(
        _ name: String,
        naming parts: @escaping @Sendable (ServiceSpec, (NetworkID) -> String) -> [Part]
    ) {
        self.name = name
        effect = .replaced
        self.parts = parts
    }

    init(
        _ name: String,
        _ effect: TaskEffect = .replaced,
        parts: @escaping @Sendable (ServiceSpec) -> [Part]
    ) {
        self.name = name
        self.effect = effect
        self.parts = { spec, _ in parts(spec) }
    }

    /// Creates a single-valued field.
    ///
    /// An empty value counts as unset.
    init(
        _ name: String,
        _ effect: TaskEffect = .replaced,
        _ text: @escaping @Sendable (ServiceSpec) -> String?
    ) {
        self.init(name, effect) { spec in
            text(spec).flatMap { $0.isEmpty ? nil : [Part(text: $0)] } ?? []
        }
    }

    init(
        block name: String,
        _ effect: TaskEffect,
        _ isThere: @escaping @Sendable (TaskSpec) -> Bool
    ) {
        self.init(name, effect) { isThere($0.task) ? "{}" : nil }
        isBlock = true
    }

    fileprivate init(
        container name: String,
        _ text: @escaping @Sendable (ContainerSpec) -> String?
    ) {
        self.init(name) { text($0.task.container) }
    }

    fileprivate init(
        container name: String,
        parts: @escaping @Sendable (ContainerSpec) -> [Part]
    ) {
        self.init(name) { parts($0.task.container) }
    }

    /// All fields, in Compose file order.
    static let all = container + task + restart + placement + service + endpoint
}

/// The values of one spec field, for a service's detail page.
package struct SpecEntry: Hashable, Sendable {
    /// The name in a Compose file, or Docker's term if Compose has no such field.
    package let field: String
    /// The formatted values, such as `LOG: debug` for a map entry.
    package let texts: [SpecText]
}

extension ServiceSpec {
    /// Lists the container, resource and placement fields.
    ///
    /// The restart policy, update config and endpoint are described separately.
    package func taskEntries(network: (NetworkID) -> String) -> [SpecEntry] {
        (SpecField.container + SpecField.task + SpecField.placement).compactMap { field in
            let values = field.isBlock ? [] : field.parts(self, network).map(\.message)
            let texts = values.map {
                SpecText(unmasked: $0, environment: task.container.environment)
            }
            return texts.isEmpty ? nil : SpecEntry(field: field.name, texts: texts)
        }
    }
}

extension SpecField.Part {
    fileprivate var message: String {
        let value = !whole.isEmpty ? whole : detail.isEmpty ? text : "\(text) (\(detail))"
        return key.isEmpty ? value : "\(key): \(value)"
    }
}

// MARK: - Fields

extension SpecField {
    fileprivate static let container: [SpecField] =
        process + [
            SpecField(container: "read_only") { flag($0.readOnly) },
            SpecField(container: "init") { $0.initProcess.map { "\($0)" } },
            SpecField(container: "volumes", parts: { $0.mounts.map(part(of:)) }),
            SpecField(container: "extra_hosts") { list($0.hosts) },
            SpecField(container: "dns") { list($0.dns.nameservers) },
            SpecField(container: "dns_search") { list($0.dns.search) },
            SpecField(container: "dns_opt") { list($0.dns.options) },
            SpecField(container: "secrets") { container in
                container.secrets.map { file($0.name, "\($0.id)", $0.file) }
            },
            SpecField(container: "configs") { container in
                container.configs.map { file($0.name, "\($0.id)", $0.file) }
            },
            SpecField(container: "sysctls", parts: { map($0.sysctls) }),
            SpecField(container: "cap_add") { list($0.capabilitiesAdded) },
            SpecField(container: "cap_drop") { list($0.capabilitiesDropped) },
            SpecField(container: "ulimits") { container in
                container.ulimits.map { Part(key: $0.name, text: "\($0.soft):\($0.hard)") }
            },
            SpecField(container: "isolation") { container in
                let isolation = container.effectiveIsolation
                return isolation == "default" ? nil : isolation
            },
            SpecField(container: "oom_score_adj") { number($0.oomScoreAdjustment) },
            SpecField(container: "credential_spec") { $0.privileges?.credentials.map(text(of:)) },
            SpecField(container: "no-new-privileges") {
                flag($0.privileges?.noNewPrivileges ?? false)
            },
            SpecField(container: "selinux") { $0.privileges?.seLinux.map(text(of:)) },
            SpecField(
                container: "seccomp",
                parts: { $0.privileges?.seccomp.map { [part(of: $0)] } ?? [] }
            ),
            SpecField(container: "apparmor") { $0.privileges?.appArmor?.rawValue },
            SpecField(block: "privileges", .replaced) { $0.container.privileges != nil },
        ]

    /// The process to run and its user.
    private static let process: [SpecField] = [
        SpecField(container: "image", parts: { $0.image.isEmpty ? [] : [part(ofImage: $0.image)] }),
        SpecField(container: "entrypoint") { text($0.command) },
        SpecField(container: "command") { text($0.args) },
        SpecField(container: "environment", parts: { $0.environment.map(variable) }),
        SpecField(container: "labels", parts: { map($0.labels) }),
        SpecField(container: "hostname") { $0.hostname },
        SpecField(container: "user") { $0.user },
        SpecField(container: "group_add") { list($0.groups) },
        SpecField(container: "working_dir") { $0.directory },
        SpecField(container: "stop_signal") { $0.stopSignal },
        SpecField(container: "stop_grace_period") { $0.stopGracePeriod.map(GoDuration.format) },
        SpecField(container: "tty") { flag($0.tty) },
        SpecField(container: "stdin_open") { flag($0.openStdin) },
        SpecField(container: "healthcheck.test") { $0.healthCheck.flatMap { text($0.test) } },
        SpecField(container: "healthcheck.interval") { time($0.healthCheck?.interval) },
        SpecField(container: "healthcheck.timeout") { time($0.healthCheck?.timeout) },
        SpecField(container: "healthcheck.retries") { number($0.healthCheck?.retries) },
        SpecField(container: "healthcheck.start_period") { time($0.healthCheck?.startPeriod) },
        SpecField(container: "healthcheck.start_interval") { time($0.healthCheck?.startInterval) },
        SpecField(block: "healthcheck", .replaced) { $0.container.healthCheck != nil },
    ]

    fileprivate static let task: [SpecField] = [
        SpecField(
            "networks",
            naming: { spec, name in
                spec.task.networks.map { part(of: $0, called: name($0.target)) }
            }
        ),
        SpecField("logging.driver") { $0.task.logDriver?.name },
        SpecField("logging.options", parts: { map($0.task.logDriver?.options ?? [:]) }),
        SpecField(block: "logging", .replaced) { $0.logDriver != nil },
        SpecField("resources.limits.cpus") { cores($0.task.resources.limits.nanoCPUs) },
        SpecField("resources.limits.memory") { size($0.task.resources.limits.memoryBytes) },
        SpecField("resources.limits.pids") { number($0.task.resources.limits.pids) },
        SpecField("memswap_limit") { $0.task.resources.swapBytes.map { "\($0)" } },
        SpecField("mem_swappiness") { $0.task.resources.memorySwappiness.map { "\($0)" } },
        SpecField("resources.reservations.cpus") { cores($0.task.resources.reservations.nanoCPUs) },
        SpecField("resources.reservations.memory") {
            size($0.task.resources.reservations.memoryBytes)
        },
        SpecField("resources.reservations.generic_resources") { spec in
            spec.task.resources.reservations.generic.map(part(of:))
        },
        SpecField(block: "resources.limits", .replaced) { $0.blocks.contains(.limits) },
        SpecField(block: "resources.reservations", .replaced) { $0.blocks.contains(.reservations) },
        SpecField(block: "resources", .replaced) { $0.blocks.contains(.resources) },
        SpecField(block: "dns", .replaced) { $0.blocks.contains(.dns) },
        SpecField("force update") { number($0.task.forceUpdate) },
        SpecField("runtime") { spec in
            spec.task.runtime == .container
                ? [] : [Part(text: spec.task.runtime.word, detail: "\(spec.task.runtime)")]
        },
    ]

    private static let restart: [SpecField] = [
        SpecField("restart_policy.condition") { $0.task.restart?.condition.rawValue },
        SpecField("restart_policy.delay") { $0.task.restart?.delay.map(GoDuration.format) },
        SpecField("restart_policy.max_attempts") { number($0.task.restart?.maxAttempts) },
        SpecField("restart_policy.window") { $0.task.restart?.window.map(GoDuration.format) },
    ]

    /// A change to these fields replaces only the tasks whose nodes no longer match.
    fileprivate static let placement: [SpecField] = [
        SpecField("placement.constraints", .misplaced) { list($0.task.placement.constraints) },
        SpecField("placement.preferences", .misplaced) { list($0.task.placement.preferences) },
        SpecField("placement.max_replicas_per_node", .misplaced) {
            number($0.task.placement.maxReplicas)
        },
        SpecField("platforms", .misplaced) { spec in
            list(spec.task.placement.platforms.map { "\($0.os)/\($0.architecture)" })
        },
        SpecField(block: "placement", .misplaced) { $0.blocks.contains(.placement) },
    ]

    private static let service: [SpecField] =
        [
            SpecField("name", .none) { $0.name },
            SpecField("deploy.labels", .none, parts: { map($0.labels) }),
            SpecField("mode", .none) { $0.mode.name },
            SpecField("replicas", .none) { $0.mode.replicas.map { "\($0)" } },
            SpecField("max_concurrent", .none) { spec in
                guard case .replicatedJob(let concurrent, _) = spec.mode else { return nil }
                return "\(concurrent)"
            },
            SpecField("total_completions", .none) { spec in
                guard case .replicatedJob(_, let total) = spec.mode else { return nil }
                return "\(total)"
            },
        ] + pace("update_config") { $0.update } + pace("rollback_config") { $0.rollback }

    /// The fields of an update or rollback config.
    ///
    /// An absent config equals the default config.
    private static func pace(
        _ name: String,
        _ config: @escaping @Sendable (ServiceSpec) -> UpdateConfig?
    ) -> [SpecField] {
        func field(
            _ part: String,
            _ text: @escaping @Sendable (UpdateConfig) -> String
        ) -> SpecField {
            SpecField("\(name).\(part)", .none) { text(config($0) ?? .standard) }
        }
        return [
            field("parallelism") { "\($0.parallelism)" },
            field("delay") { GoDuration.format($0.delay) },
            field("failure_action") { $0.failureAction.rawValue },
            field("monitor") { config in
                // The engine treats zero as unset.
                let monitor = config.effectiveMonitor
                return GoDuration.format(monitor == .zero ? UpdateConfig.standardMonitor : monitor)
            },
            field("max_failure_ratio") { "\($0.maxFailureRatio)" },
            field("order") { $0.order.rawValue },
        ]
    }

    private static let endpoint: [SpecField] = [
        SpecField("endpoint_mode") { $0.endpoint?.mode.rawValue },
        SpecField("ports") { spec in
            list(
                (spec.endpoint?.ports ?? []).map { port in
                    let mode = port.publishMode == .host ? " (host)" : ""
                    let name = port.name.isEmpty ? "" : " \(port.name)"
                    return "\(port.publishedPort):\(port.targetPort)/\(port.transport.rawValue)"
                        + mode + name
                }
            )
        },
    ]
}

// MARK: - Untranslated value formatting

extension SpecField {
    private static func flag(_ value: Bool) -> String? { value ? "true" : nil }
    private static func list(_ values: [String]) -> String? { values.joined(separator: ", ") }

    private static func number(_ value: (some BinaryInteger)?) -> String? {
        value.flatMap { $0 == 0 ? nil : "\($0)" }
    }

    private static func time(_ value: Duration?) -> String? {
        value.flatMap { $0 == .zero ? nil : GoDuration.format($0) }
    }

    private static func map(_ values: [String: String]) -> [Part] {
        values.sorted { $0.key < $1.key }.map { Part(key: $0.key, text: $0.value) }
    }

    /// Joins command arguments, quoting those that are empty or contain whitespace or quotes.
    private static func text(_ values: [String]) -> String? {
        values.map { word in
            let isPlain = !word.isEmpty && !word.contains { $0.isWhitespace || $0 == "\"" }
            return isPlain ? word : "\"\(word.replacing("\"", with: "\\\""))\""
        }.joined(separator: " ")
    }

    /// Formats a size as in a Compose file, such as `64M`, or in bytes if no unit divides it.
    private static func size(_ bytes: Int64) -> String? {
        if bytes == 0 { return nil }
        for (unit, shift) in [("G", 30), ("M", 20), ("K", 10)] where bytes % (1 << shift) == 0 {
            return "\(bytes >> shift)\(unit)"
        }
        return "\(bytes)"
    }

    /// Formats nano-CPUs as cores, such as `0.5`.
    private static func cores(_ billionths: Int64) -> String? {
        if billionths == 0 { return nil }
        var text = "\(Double(billionths) / 1e9)"
        if text.hasSuffix(".0") { text.removeLast(2) }
        return text
    }

    /// Formats an image by name.
    ///
    /// The digest distinguishes images that have the same name.
    private static func part(ofImage image: String) -> Part {
        guard let at = image.firstIndex(of: "@") else { return Part(text: image) }
        let digest = image[image.index(after: at)...].drop { $0 != ":" }.dropFirst()
        return Part(
            text: String(image[..<at]),
            detail: String(digest.prefix(12)),
            whole: image
        )
    }

    private static func variable(_ entry: String) -> Part {
        guard let equals = entry.firstIndex(of: "=") else {
            return Part(key: entry, text: "", detail: "not set")
        }
        let value = entry[entry.index(after: equals)...]
        return Part(key: String(entry[..<equals]), text: String(value))
    }

    private static func part(of mount: Mount) -> Part {
        let source = mount.source.isEmpty ? "" : " \(mount.source)"
        var details = map(mount.volumeLabels).map { "\($0.key)=\($0.text)" }
        if let driver = mount.volumeDriver {
            details.append("driver \(driver.name)")
            details += map(driver.options).map { "\($0.key)=\($0.text)" }
        }
        if mount.volumeNoCopy { details.append("nocopy") }
        if !mount.volumeSubpath.isEmpty { details.append("subpath \(mount.volumeSubpath)") }
        if !mount.bindPropagation.isEmpty { details.append(mount.bindPropagation) }
        if mount.bindNonRecursive { details.append("not recursive") }
        if let size = size(mount.tmpfsSizeBytes) { details.append("size \(size)") }
        if mount.tmpfsMode != 0 { details.append("mode 0\(String(mount.tmpfsMode, radix: 8))") }
        details += mount.tmpfsOptions.map { $0.joined(separator: "=") }
        // Managers treat a mount with an empty options block as a different mount.
        if details.isEmpty, !mount.blocks.isEmpty { details.append("empty options") }
        return Part(
            key: mount.target,
            text: mount.kind.rawValue + source + (mount.readOnly ? " (read only)" : ""),
            detail: details.joined(separator: ", ")
        )
    }

    /// Formats a secret or config, keyed by its target file in the container.
    private static func file(_ name: String, _ id: String, _ file: FileTarget?) -> Part {
        guard let file else { return Part(key: "", text: name, detail: id) }
        let mode = String(file.mode, radix: 8)
        return Part(
            key: file.name,
            text: name,
            detail: "uid \(file.uid), gid \(file.gid), mode 0\(mode), id \(id.prefix(12))"
        )
    }

    private static func part(of network: NetworkAttachmentSpec, called name: String) -> Part {
        let options = map(network.driverOptions).map { "\($0.key)=\($0.text)" }
        return Part(text: name, detail: (network.aliases + options).joined(separator: ", "))
    }

    private static func part(of resource: GenericResource) -> Part {
        switch resource {
        case .discrete(let kind, let value): Part(key: kind, text: "\(value)")
        case .named(let kind, let value): Part(key: kind, text: value, detail: "by name")
        }
    }

    private static func text(of context: Privileges.SELinuxContext) -> String {
        let parts = [context.user, context.role, context.type, context.level]
        return (context.isDisabled ? "disabled " : "") + parts.joined(separator: ":")
    }

    private static func part(of seccomp: Privileges.Seccomp) -> Part {
        Part(
            text: seccomp.mode.rawValue,
            detail: String(decoding: seccomp.profile, as: UTF8.self)
        )
    }

    private static func text(of source: Privileges.CredentialSpec) -> String {
        switch source {
        case .config(let id): "config \(id)"
        case .file(let name): "file \(name)"
        case .registry(let name): "registry \(name)"
        }
    }
}
