import Operations
import Basics
import ClusterSession
import DockerCommands
import SwarmModel
import SwarmStore

/// Builds the `docker service create` command for a service, with every option that the simulation
/// supports.
struct ServiceLine {
    private var arguments = ["docker service create --detach"]

    var text: String { arguments.joined(separator: " ") }

    init(_ spec: ServiceSpec, in snapshot: ClusterSnapshot) {
        let container = spec.task.container
        add("name", spec.name)
        add(spec.mode)
        add("label", pairs: spec.labels.withoutInternalLabels)
        for variable in container.environment {
            // Redact values from a real swarm, because they can contain passwords and lessons are
            // shared.
            let separator = snapshot.describesRealData ? variable.firstIndex(of: "=") : nil
            add("env", separator.map { variable[...$0] + "changed" } ?? variable)
        }
        addNetworks(of: spec, snapshot.store)
        addFiles(of: container)
        addProcess(of: container)
        if let check = container.healthCheck { add(check) }
        addRules(of: spec.task)
        if let update = spec.update { add(update, as: "update") }
        if let rollback = spec.rollback { add(rollback, as: "rollback") }
        arguments.append(Self.joined([container.image] + container.args))
    }

    private mutating func add(_ mode: ServiceMode) {
        if mode.replicas == nil { add("mode", mode.name) }
        switch mode {
        case .replicated(let count): add("replicas", "\(count)")
        case .replicatedJob(let atOnce, let count):
            add("replicas", "\(count)")
            add("max-concurrent", count: atOnce)
        case .global, .globalJob: break
        }
    }

    private mutating func addNetworks(of spec: ServiceSpec, _ store: Store) {
        if spec.endpoint?.mode == .dnsrr { add("endpoint-mode", "dnsrr") }
        for port in spec.endpoint?.ports ?? [] {
            let options = "protocol=\(port.transport.rawValue),mode=\(port.publishMode.rawValue)"
            add("publish", "published=\(port.publishedPort),target=\(port.targetPort),\(options)")
        }
        for network in spec.task.networks {
            guard let name = store.network(network.target)?.name else { continue }
            add("network", "name=" + ([name] + network.aliases).joined(separator: ",alias="))
        }
        for host in spec.task.container.hosts.map({ $0.split(separator: " ") }) {
            for name in host.dropFirst() { add("host", "\(name):\(host[0])") }
        }
    }

    private mutating func addFiles(of container: ContainerSpec) {
        for mount in container.mounts {
            let source =
                mount.source.isEmpty ? "" : "," + CommaFields.quoted("source=\(mount.source)")
            let end = mount.readOnly ? ",readonly" : ""
            add(
                "mount",
                "type=\(mount.kind.rawValue)\(source),\(CommaFields.quoted("target=" + mount.target))\(end)"
            )
        }
        let files =
            container.configs.map { ("config", $0.name, $0.file) }
            + container.secrets.map { ("secret", $0.name, $0.file) }
        for case (let flag, let name, let file?) in files {
            let rights = ",uid=\(file.uid),gid=\(file.gid),mode=0\(String(file.mode, radix: 8))"
            add(
                flag,
                "source=\(name),\(CommaFields.quoted("target=" + file.name))"
                    + (file == FileTarget(name: file.name) ? "" : rights)
            )
        }
    }

    private mutating func addProcess(of container: ContainerSpec) {
        add("entrypoint", Self.joined(container.command))
        add("container-label", pairs: container.labels)
        add("hostname", container.hostname)
        add("user", container.user)
        add("workdir", container.directory)
        add("stop-signal", container.stopSignal)
        add("stop-grace-period", time: container.stopGracePeriod)
        if container.readOnly { arguments.append("--read-only") }
        if container.tty { arguments.append("--tty") }
        if container.initProcess == true { arguments.append("--init") }
    }

    private mutating func add(_ check: HealthConfig) {
        if check.isDisabled { return arguments.append("--no-healthcheck") }
        let command = Array(check.test.dropFirst())
        add(
            "health-cmd",
            check.test.first == "CMD" ? Self.joined(command) : command.joined(separator: " ")
        )
        add("health-retries", count: check.retries)
        let times = [
            ("interval", check.interval), ("timeout", check.timeout),
            ("start-period", check.startPeriod),
            ("start-interval", check.startInterval),
        ]
        for (name, time) in times where time != .zero { add("health-\(name)", time: time) }
    }

    private mutating func addRules(of task: TaskSpec) {
        for constraint in task.placement.constraints { add("constraint", constraint) }
        for label in task.placement.preferences { add("placement-pref", "spread=\(label)") }
        add("replicas-max-per-node", count: task.placement.maxReplicas)
        let limits = task.resources.limits
        let reserved = task.resources.reservations
        if limits.nanoCPUs > 0 { add("limit-cpu", "\(Double(limits.nanoCPUs) / 1e9)") }
        add("limit-memory", count: limits.memoryBytes)
        add("limit-pids", count: limits.pids)
        if reserved.nanoCPUs > 0 { add("reserve-cpu", "\(Double(reserved.nanoCPUs) / 1e9)") }
        add("reserve-memory", count: reserved.memoryBytes)
        for case .discrete(let kind, let count) in reserved.generic {
            add("generic-resource", "\(kind)=\(count)")
        }
        guard let restart = task.restart else { return }
        add("restart-condition", restart.condition.rawValue)
        add("restart-delay", time: restart.delay)
        add("restart-max-attempts", count: restart.maxAttempts)
        add("restart-window", time: restart.window)
    }

    private mutating func add(_ update: UpdateConfig, as kind: String) {
        add("\(kind)-parallelism", "\(update.parallelism)")
        add("\(kind)-order", update.order.rawValue)
        add("\(kind)-failure-action", update.failureAction.rawValue)
        add("\(kind)-monitor", time: update.monitor)
        if update.delay != .zero { add("\(kind)-delay", time: update.delay) }
        if update.maxFailureRatio != 0 {
            add("\(kind)-max-failure-ratio", "\(update.maxFailureRatio)")
        }
    }

    // MARK: - Flags, omitted when empty

    private mutating func add(_ flag: String, _ value: String) {
        if !value.isEmpty { arguments += ["--" + flag, ShellQuoting.quoted(value)] }
    }

    private mutating func add(_ flag: String, count: some BinaryInteger) {
        if count != 0 { add(flag, "\(count)") }
    }

    private mutating func add(_ flag: String, time: Duration?) {
        if let time { add(flag, GoDuration.format(time)) }
    }

    private mutating func add(_ flag: String, pairs: [String: String]) {
        for (key, value) in pairs.sorted(by: { $0.key < $1.key }) { add(flag, "\(key)=\(value)") }
    }

    private static func joined(_ arguments: [String]) -> String {
        arguments.map { ShellQuoting.quoted($0) }.joined(separator: " ")
    }
}
