import Basics
import ClusterSession
import DockerCommands
import FoundationEssentials
import SwarmModel
import SwarmStore

/// Writes the cluster that is open as the start of a lesson.
struct LessonWriter {
    private let snapshot: ClusterSnapshot
    private var store: Store { snapshot.store }

    init(_ snapshot: ClusterSnapshot) { self.snapshot = snapshot }

    func write(to path: String) throws {
        guard !FileManager.default.fileExists(atPath: path) else {
            throw Failure("\(path) exists and was left as it is: say lesson from here OTHER.yml")
        }
        try text.write(toFile: path, atomically: true, encoding: .utf8)
    }

    /// The whole file, with a first step to be written.
    var text: String {
        var lines = [
            "# The cluster \(snapshot.source.name) as the start of a lesson; docs/lessons.md has the rest.",
            "title: {en: A title}", "about: {en: One sentence about it.}", "start:", "  nodes:",
        ]
        lines += store.nodes.map { "    - {\(fields(of: $0).joined(separator: ", "))}" }
        lines.append("  do:")
        let deeds = networks + data + services
        lines += deeds.isEmpty ? ["    - wait 10s"] : deeds.map { "    - \(Self.quoted($0))" }
        lines += [
            "steps:", "  - name: first", "    text: {en: What is to be reached}",
            "    goal: [{nodes: \(store.nodeCount + 1)}]",
            "    hints: [{en: One}, {en: Two}, {en: Three}]",
            "    solution: {docker: [], keys: []}", "    explanation: {en: What has happened}", "",
        ]
        return lines.joined(separator: "\n")
    }

    /// In single quotes, the end of a line would become a space.
    private static func quoted(_ text: String) -> String {
        if text.contains(where: \.isNewline), let json = try? OrderedJSON.compact(text) {
            return json
        }
        return "'" + text.replacing("'", with: "''") + "'"
    }

    private func fields(of node: Node) -> [String] {
        var fields = ["name: \(Self.quoted(node.displayName))", "role: \(node.role.rawValue)"]
        if let zone = snapshot.topology.zone(of: node.id) {
            fields.append("zone: \(Self.quoted(zone))")
        }
        if node.spec.availability != .active {
            fields.append("availability: \(node.spec.availability.rawValue)")
        }
        let labels = node.spec.labels.sorted { $0.key < $1.key }.map {
            "\(Self.quoted($0.key)): \(Self.quoted($0.value))"
        }
        if !labels.isEmpty { fields.append("labels: {\(labels.joined(separator: ", "))}") }
        return fields
    }

    private var networks: [String] {
        store.networks.filter { !$0.spec.ingress && !$0.spec.isNodeLocal }.map { network in
            let flags = network.spec.attachable ? " --attachable" : ""
            return
                "docker network create --driver overlay\(flags)\(labels(network.spec.labels)) \(network.name)"
        }
    }

    /// Secrets cannot be read back: they get a value that says so.
    private var data: [String] {
        store.configs.map { config in
            let text = ShellQuoting.quoted(String(decoding: config.spec.data, as: UTF8.self))
            return
                "printf %s \(text) | docker config create\(labels(config.spec.labels)) \(config.name) -"
        }
            + store.secrets.map { secret in
                "echo secret | docker secret create\(labels(secret.spec.labels)) \(secret.name) -"
            }
    }

    private func labels(_ labels: [String: String]) -> String {
        labels.sorted { $0.key < $1.key }
            .map { " --label \(ShellQuoting.quoted("\($0.key)=\($0.value)"))" }.joined()
    }

    /// What services of a real swarm are told may be passwords: a lesson goes to other people.
    private func shown(_ variable: String) -> String {
        guard !snapshot.source.isSimulated, let sign = variable.firstIndex(of: "=") else {
            return variable
        }
        return variable[...sign] + "changed"
    }

    private var services: [String] {
        store.services.map { service in
            let spec = service.spec
            let container = spec.task.container
            var words = ["docker service create --detach --name", service.name]
            func add(_ flag: String, _ value: String) {
                words += [flag, ShellQuoting.quoted(value)]
            }
            if let replicas = spec.mode.replicas {
                add("--replicas", "\(replicas)")
            } else {
                add("--mode", spec.mode.name)
            }
            for (key, value) in spec.labels.sorted(by: { $0.key < $1.key }) {
                add("--label", "\(key)=\(value)")
            }
            for variable in container.environment { add("--env", shown(variable)) }
            for port in spec.endpoint?.ports ?? [] {
                add(
                    "--publish",
                    "published=\(port.publishedPort),target=\(port.targetPort),"
                        + "protocol=\(port.transport.rawValue),mode=\(port.publishMode.rawValue)"
                )
            }
            for network in spec.task.networks {
                if let name = store.network(network.target)?.name { add("--network", name) }
            }
            for mount in container.mounts {
                let source = mount.source.isEmpty ? "" : ",source=\(mount.source)"
                let end = mount.readOnly ? ",readonly" : ""
                add("--mount", "type=\(mount.kind.rawValue)\(source),target=\(mount.target)\(end)")
            }
            for config in container.configs {
                add("--config", "source=\(config.name),target=\(config.file?.name ?? config.name)")
            }
            for secret in container.secrets {
                add("--secret", "source=\(secret.name),target=\(secret.file?.name ?? secret.name)")
            }
            spec.task.placement.constraints.forEach { add("--constraint", $0) }
            let limits = spec.task.resources.limits
            if limits.nanoCPUs > 0 { add("--limit-cpu", "\(Double(limits.nanoCPUs) / 1e9)") }
            if limits.memoryBytes > 0 { add("--limit-memory", "\(limits.memoryBytes)") }
            if let update = spec.update {
                add("--update-parallelism", "\(update.parallelism)")
                add("--update-order", update.order.rawValue)
                add("--update-failure-action", update.failureAction.rawValue)
            }
            words.append(container.image)
            words += container.args.map { ShellQuoting.quoted($0) }
            return words.joined(separator: " ")
        }
    }
}
