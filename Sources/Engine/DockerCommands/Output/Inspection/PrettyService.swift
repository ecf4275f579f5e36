import Basics
import SwarmModel
import SwarmStore

/// Implements `service inspect --pretty`.
///
/// Tabs, spaces and newlines match Docker's exactly, for scripts that parse the output.
struct PrettyService {
    private let service: Service
    private let spec: ServiceSpec
    private let engine: TargetEngineState

    init(_ service: Service, engine: TargetEngineState) {
        self.service = service
        self.engine = engine
        spec = service.spec.withDefaults
    }

    private var container: ContainerSpec { spec.task.container }

    var text: String {
        let parts = [
            names, mode, updateStatus, placement, updates, containerPart, kernel, mounts, files,
            logging, resources, endpoint, health,
        ]
        return parts.joined() + "\n"
    }

    /// Returns a section's title and lines, or an empty string if there are no lines.
    private func block(_ title: String, _ lines: [String]) -> String {
        lines.isEmpty ? "" : "\n\(title)" + lines.map { "\n\($0)" }.joined()
    }

    private func pairs(_ map: [String: String], _ gap: String) -> [String] {
        map.sorted { $0.key < $1.key }.map { key, value in
            value.isEmpty ? " \(key)" : " \(key)\(gap)\(value)"
        }
    }

    private var names: String {
        "\nID:\t\t\(service.id)\nName:\t\t\(spec.name)" + block("Labels:", pairs(spec.labels, "="))
    }

    private var mode: String {
        switch spec.mode {
        case .global: "\nService Mode:\tGlobal"
        case .replicated(let replicas): "\nService Mode:\tReplicated\n Replicas:\t\(replicas)"
        case .replicatedJob, .globalJob: "\nService Mode:"
        }
    }

    private var updateStatus: String {
        guard let status = service.updateStatus else { return "" }
        var lines = [" State:\t\t\(status.state.rawValue)"]
        if let start = status.startedAt { lines.append(" Started:\t\(engine.age(of: start))") }
        if status.state == .completed, let end = status.completedAt {
            lines.append(" Completed:\t\(engine.age(of: end))")
        }
        return block("UpdateStatus:", lines + [" Message:\t\(status.message)"])
    }

    private var placement: String {
        let placement = spec.task.placement
        var lines: [String] = []
        if !placement.constraints.isEmpty {
            lines.append(" Constraints:\t[\(placement.constraints.joined(separator: " "))]")
        }
        if !placement.preferences.isEmpty {
            let spreads = placement.preferences.map { "spread=\($0)" }.joined(separator: " ")
            lines.append(" Preferences:   [\(spreads)]")
        }
        if placement.maxReplicas > 0 {
            lines.append(" Max Replicas Per Node:   \(placement.maxReplicas)")
        }
        return "\nPlacement:" + lines.map { "\n\($0)" }.joined()
    }

    private var updates: String {
        let update = spec.update ?? .standard
        let rollback = spec.rollback ?? .standard
        return block(
            "UpdateConfig:",
            lines(of: update) + [" Update order:      \(update.order.rawValue)"]
        )
            + block(
                "RollbackConfig:",
                lines(of: rollback) + [" Rollback order:    \(rollback.order.rawValue)"]
            )
    }

    private func lines(of config: UpdateConfig) -> [String] {
        var lines = [" Parallelism:\t\(config.parallelism)"]
        if config.delay > .zero { lines.append(" Delay:\t\t\(GoDuration.format(config.delay))") }
        lines.append(" On failure:\t\(config.failureAction.rawValue)")
        if config.effectiveMonitor > .zero {
            lines.append(" Monitoring Period: \(GoDuration.format(config.effectiveMonitor))")
        }
        return lines + [
            " Max failure ratio: \(Self.number(Double("\(config.maxFailureRatio)") ?? 0))"
        ]
    }

    private var containerPart: String {
        var lines = [" Image:\t\t\(container.image)"]
        func add(_ title: String, _ fields: [String]) {
            if !fields.isEmpty { lines.append(title + fields.map { "\($0) " }.joined()) }
        }
        add(" Args:\t\t", container.args)
        add(" Env:\t\t", container.environment)
        if !container.directory.isEmpty { lines.append(" Dir:\t\t\(container.directory)") }
        if let initProcess = container.initProcess { lines.append(" Init:\t\t\(initProcess)") }
        if !container.user.isEmpty { lines.append(" User: \(container.user)") }
        return block("ContainerSpec:", lines)
    }

    private var kernel: String {
        let capabilities = [
            ("Add", container.capabilitiesAdded), ("Drop", container.capabilitiesDropped),
        ].filter { !$0.1.isEmpty }.map { " \($0.0): \($0.1.joined(separator: ", "))" }
        let ulimits = container.ulimits.sorted { $0.name < $1.name }
            .map { " \($0.name): \($0.soft):\($0.hard)" }
        return block("Capabilities:", capabilities)
            + block("SysCtls:", pairs(container.sysctls, ": ")) + block("Ulimits:", ulimits)
    }

    private var mounts: String {
        block(
            "Mounts:",
            container.mounts.map {
                " Target:\t\($0.target)\n  Source:\t\($0.source)\n  ReadOnly:\t\($0.readOnly)"
                    + "\n  Type:\t\t\($0.kind.rawValue)"
            }
        )
    }

    private var files: String {
        func line(_ file: FileTarget?, _ source: String) -> String {
            " Target:\t\(file?.name ?? "")\n  Source:\t\(source)"
        }
        return block("Configs:", container.configs.map { line($0.file, $0.name) })
            + block("Secrets:", container.secrets.map { line($0.file, $0.name) })
    }

    private var logging: String {
        guard let driver = spec.task.logDriver else { return "" }
        let name = driver.name.isEmpty ? "" : "\n Name:\t\t\(driver.name)"
        let options = pairs(driver.options, ":       ").map { " " + $0 }
        return "\nLog Driver:" + name + block(" LogOpts:", options) + "\n"
    }

    private var resources: String {
        let (reserved, limits) = (spec.task.resources.reservations, spec.task.resources.limits)
        func lines(_ nanoCPUs: Int64, _ memory: Int64) -> [String] {
            var lines: [String] = []
            if nanoCPUs > 0 { lines.append("  CPU:\t\t\(Self.number(Double(nanoCPUs) / 1e9))") }
            if memory > 0 { lines.append("  Memory:\t\(SizeText.binary(memory))") }
            return lines
        }
        var text = "\nResources:"
        text += block(" Reservations:", lines(reserved.nanoCPUs, reserved.memoryBytes))
        var limited = lines(limits.nanoCPUs, limits.memoryBytes)
        if limits.pids > 0 { limited.append("  PIDs:\t\t\(limits.pids)") }
        return text + block(" Limits:", limited)
    }

    private static func number(_ value: Double) -> String {
        Int64(exactly: value).map { "\($0)" } ?? "\(value)"
    }

    private var endpoint: String {
        var text = ""
        let networks = spec.task.networks.map { attachment in
            engine.store.network(attachment.target)?.name ?? attachment.target.description
        }
        if !networks.isEmpty {
            text += "\nNetworks:" + networks.map { " \($0)" }.joined() + " "
        }
        text += "\nEndpoint Mode:\t\(spec.endpoint?.mode.rawValue ?? "")"
        let ports = (service.endpoint?.ports ?? []).map {
            " PublishedPort = \($0.publishedPort)\n  Protocol = \($0.transport.rawValue)"
                + "\n  TargetPort = \($0.targetPort)\n  PublishMode = \($0.publishMode.rawValue)"
        }
        return text + (ports.isEmpty ? "" : block("Ports:", ports) + " ")
    }

    private var health: String {
        guard let check = container.healthCheck else { return "" }
        let text =
            "\n Healthcheck:\n  Interval = \(GoDuration.format(check.interval))"
            + "\n  Retries = \(check.retries)"
            + "\n  StartPeriod =\t\(GoDuration.format(check.startPeriod))"
            + "\n  Timeout =\t\(GoDuration.format(check.timeout))"
        if check.test.isEmpty { return text }
        return text + block("  Tests:", check.test.map { "\t Test = \($0)" }) + " "
    }
}
