import Basics
import SwarmModel

/// Converts one service to stack file syntax, as the inverse of ``ServiceConversion``.
struct ServiceExport {
    private let spec: ServiceSpec
    private let stack: StackSpecs
    private let volumeKeys: [String: String]
    private var container: ContainerSpec { spec.task.container }

    init(_ spec: ServiceSpec, in export: StackExport) {
        self.spec = spec
        stack = export.stack
        volumeKeys = export.volumeKeys
    }

    var key: String { String(spec.name.trimmingPrefix(stack.name + "_")) }

    /// The service's settings that have no key in a `docker stack deploy` file.
    var unwritten: [String] {
        let resources = spec.task.resources
        var isStaggered = false
        if case .replicatedJob(let atOnce, let total) = spec.mode { isStaggered = atOnce != total }
        let all: [(String, Bool)] = [
            ("--group", !container.groups.isEmpty),
            ("--dns-option", !container.dns.options.isEmpty),
            ("--oom-score-adj", container.oomScoreAdjustment != 0),
            ("--memory-swap", resources.swapBytes != nil),
            ("--memory-swappiness", resources.memorySwappiness != nil),
            ("--max-concurrent", isStaggered),
            ("privileges", container.privileges ?? Privileges() != Privileges()),
            (
                "tmpfs-mode",
                container.mounts.contains { $0.tmpfsMode != 0 || !$0.tmpfsOptions.isEmpty }
            ),
            ("bind-recursive", container.mounts.contains(where: \.bindNonRecursive)),
        ]
        return all.filter(\.1).map(\.0)
    }

    var json: JSONValue {
        .fields { fields in
            process(&fields)
            surroundings(&fields)
            fields.put("ports", (spec.endpoint?.ports ?? []).map(Self.port))
            fields.put("volumes", container.mounts.map(mount))
            fields.put("secrets", container.secrets.compactMap { Self.file($0.name, $0.file) })
            fields.put("configs", container.configs.compactMap { Self.file($0.name, $0.file) })
            fields.section("networks", networks)
            fields.section("healthcheck", healthcheck)
            fields.section("deploy", deploy)
        }
    }

    // MARK: - Container spec

    private func process(_ fields: inout JSONFields) {
        // Use the image from the original stack file, unless the service's image has changed since.
        let written = spec.labels[StackLabel.image].flatMap {
            ImageReference.tagged($0) == container.image ? $0 : nil
        }
        fields.put("image", written ?? container.image)
        fields.put("entrypoint", container.command)
        fields.put("command", container.args)
        fields.put("environment", container.environment)
        fields.put("working_dir", container.directory)
        fields.put("user", container.user)
        fields.put("labels", StackExport.own(container.labels))
        fields.put("init", container.initProcess.map { JSONValue.bool($0) })
        fields.put("tty", container.tty)
        fields.put("stdin_open", container.openStdin)
        fields.put("stop_signal", container.stopSignal)
        fields.put("stop_grace_period", Self.text(container.stopGracePeriod))
    }

    private func surroundings(_ fields: inout JSONFields) {
        fields.put("hostname", container.hostname)
        fields.put("read_only", container.readOnly)
        let hosts = container.hosts.map { $0.split(separator: " ") }
        fields.put(
            "extra_hosts",
            hosts.flatMap { tokens in tokens.dropFirst().map { "\($0):\(tokens[0])" } }
        )
        fields.put("dns", container.dns.nameservers)
        fields.put("dns_search", container.dns.search)
        fields.put("sysctls", container.sysctls)
        fields.put("cap_add", container.capabilitiesAdded)
        fields.put("cap_drop", container.capabilitiesDropped)
        if container.effectiveIsolation != "default" {
            fields.put("isolation", container.isolation)
        }
        fields.section("ulimits") { limits in
            for limit in container.ulimits {
                limits.write(
                    limit.name,
                    ["soft": JSONValue(limit.soft), "hard": JSONValue(limit.hard)]
                )
            }
        }
        fields.section("logging") { logging in
            logging.put("driver", spec.task.logDriver?.name ?? "")
            logging.put("options", spec.task.logDriver?.options ?? [:])
        }
    }

    private func healthcheck(_ fields: inout JSONFields) {
        guard let check = container.healthCheck else { return }
        fields.put("test", check.test)
        fields.put("retries", check.retries)
        let times = [
            "interval": check.interval, "timeout": check.timeout, "start_period": check.startPeriod,
            "start_interval": check.startInterval,
        ]
        for (key, time) in times where time != .zero { fields.put(key, Self.text(time)) }
    }

    private func networks(_ fields: inout JSONFields) {
        for attachment in spec.task.networks {
            guard let name = stack.networks[attachment.target]?.name else { continue }
            let aliases = attachment.aliases
            let value = JSONValue.fields { network in
                network.put("aliases", aliases.last == key ? Array(aliases.dropLast()) : aliases)
                network.put("driver_opts", attachment.driverOptions)
            }
            fields.write(name, value)
        }
    }

    private static func port(_ port: PortConfig) -> JSONValue {
        .fields { fields in
            fields.put("target", port.targetPort)
            fields.put("published", port.publishedPort)
            fields.put("protocol", port.transport.rawValue)
            fields.put("mode", port.publishMode.rawValue)
        }
    }

    private func mount(_ mount: Mount) -> JSONValue {
        let volumeKey = mount.isNamedVolume ? volumeKeys[mount.source] : nil
        return .fields { fields in
            fields.put("type", mount.kind.rawValue)
            fields.put("source", volumeKey ?? mount.source)
            fields.put("target", mount.target)
            fields.put("read_only", mount.readOnly)
            fields.section("bind") { $0.put("propagation", mount.bindPropagation) }
            fields.section("tmpfs") { $0.put("size", mount.tmpfsSizeBytes) }
            fields.section("volume") { volume in
                volume.put("nocopy", mount.volumeNoCopy)
                volume.put("subpath", mount.volumeSubpath)
            }
        }
    }

    private static func file(_ name: String, _ target: FileTarget?) -> JSONValue? {
        guard let target else { return nil }
        return .fields { fields in
            fields.put("source", name)
            fields.put("target", target.name)
            if target.uid != "0" { fields.put("uid", target.uid) }
            if target.gid != "0" { fields.put("gid", target.gid) }
            if target.mode != 0o444 { fields.write("mode", JSONValue(target.mode)) }
        }
    }

    // MARK: - Service spec

    private func deploy(_ fields: inout JSONFields) {
        if spec.mode.replicas == nil { fields.put("mode", spec.mode.name) }
        switch spec.mode {
        case .replicated(let count), .replicatedJob(_, let count):
            fields.write("replicas", JSONValue(count))
        case .global, .globalJob: break
        }
        if spec.endpoint?.mode == .dnsrr { fields.put("endpoint_mode", "dnsrr") }
        fields.put("labels", StackExport.own(spec.labels))
        fields.put("update_config", spec.update.map(Self.update))
        fields.put("rollback_config", spec.rollback.map(Self.update))
        fields.section("resources", resources)
        fields.section("restart_policy") { policy in
            guard let restart = spec.task.restart else { return }
            policy.put("condition", restart.condition.rawValue)
            policy.put("delay", Self.text(restart.delay))
            policy.put("max_attempts", restart.maxAttempts)
            policy.put("window", Self.text(restart.window))
        }
        fields.section("placement") { section in
            let placement = spec.task.placement
            section.put("constraints", placement.constraints)
            section.put(
                "preferences",
                placement.preferences.map { ["spread": .string($0)] as JSONValue }
            )
            section.put("max_replicas_per_node", placement.maxReplicas)
        }
    }

    private func resources(_ fields: inout JSONFields) {
        let (limits, reservations) = (spec.task.resources.limits, spec.task.resources.reservations)
        fields.section("limits") { section in
            Self.share(limits.nanoCPUs, limits.memoryBytes, &section)
            section.put("pids", limits.pids)
        }
        fields.section("reservations") { section in
            Self.share(reservations.nanoCPUs, reservations.memoryBytes, &section)
            let generic = reservations.generic.compactMap { resource -> JSONValue? in
                guard case .discrete(let kind, let value) = resource else { return nil }
                return [
                    "discrete_resource_spec": ["kind": .string(kind), "value": JSONValue(value)]
                ]
            }
            section.put("generic_resources", generic)
        }
    }

    private static func share(_ nanoCPUs: Int64, _ memory: Int64, _ fields: inout JSONFields) {
        if nanoCPUs > 0 { fields.put("cpus", "\(Double(nanoCPUs) / 1e9)") }
        if memory > 0 {
            fields.put("memory", memory.isMultiple(of: 1 << 20) ? "\(memory >> 20)M" : "\(memory)")
        }
    }

    private static func update(_ update: UpdateConfig) -> JSONValue {
        .fields { fields in
            fields.write("parallelism", JSONValue(update.parallelism))
            if update.delay != .zero { fields.put("delay", text(update.delay)) }
            fields.put("failure_action", update.failureAction.rawValue)
            fields.put("monitor", text(update.monitor))
            if update.maxFailureRatio != 0 {
                fields.write("max_failure_ratio", .number("\(update.maxFailureRatio)"))
            }
            fields.put("order", update.order.rawValue)
        }
    }

    private static func text(_ time: Duration?) -> String { time.map(GoDuration.format) ?? "" }
}
