import Basics
import ClusterSession
import DockerCommands
import FoundationEssentials
import SwarmModel
import SwarmStore

/// Exports the open cluster as the starting state of a new lesson.
struct LessonWriter {
    private let snapshot: ClusterSnapshot
    private var store: Store { snapshot.store }

    init(_ snapshot: ClusterSnapshot) { self.snapshot = snapshot }

    func write(to path: String) throws {
        guard !FileManager.default.fileExists(atPath: path) else {
            throw CLIError(
                "\(path) already exists: choose another name with :lesson from here OTHER.yml"
            )
        }
        try PrivateFile.write(Array(text.utf8), to: path)
    }

    /// The lesson file, with a placeholder for the first step.
    var text: String {
        var lines = [
            """
            # A lesson that starts from the cluster \(snapshot.source.name). See \
            docs/lesson-files.md for the format.
            """,
            "title: {en: A title}", "about: {en: One sentence about it.}", "start:", "  nodes:",
        ]
        lines += store.nodes.map { "    - {\(fields(of: $0).joined(separator: ", "))}" }
        if snapshot.clock.speed != 1 { lines.append("  speed: \(snapshot.clock.speed)") }
        lines.append("  do:")
        let deeds = networks + data + store.services.map { ServiceLine($0.spec, in: snapshot).text }
        lines += deeds.isEmpty ? ["    - wait 10s"] : deeds.map { "    - \(Self.quoted($0))" }
        lines += [
            "steps:", "  - name: first", "    text: {en: Describe the goal}",
            "    goal: [{nodes: \(store.nodeCount + 1)}]",
            "    hints: [{en: One}, {en: Two}, {en: Three}]",
            "    solution: {docker: [], keys: []}", "    explanation: {en: Explain the result}", "",
        ]
        return lines.joined(separator: "\n")
    }

    /// Quotes a YAML string.
    ///
    /// Multiline text is written as JSON, because single quotes fold newlines into spaces.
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

    /// The commands that create the configs and secrets.
    ///
    /// Secrets cannot be read back, so they get a placeholder value.
    private var data: [String] {
        store.configs.map { config in
            let text = ShellQuoting.quoted(String(decoding: config.spec.data, as: UTF8.self))
            let driver = config.spec.templating.map {
                " --template-driver " + ShellQuoting.quoted($0.name)
            }
            let flags = labels(config.spec.labels) + (driver ?? "")
            return "printf %s \(text) | docker config create\(flags) \(config.name) -"
        }
            + store.secrets.map { secret in
                "echo secret | docker secret create\(labels(secret.spec.labels)) \(secret.name) -"
            }
    }

    private func labels(_ labels: [String: String]) -> String {
        labels.sorted { $0.key < $1.key }
            .map { " --label \(ShellQuoting.quoted("\($0.key)=\($0.value)"))" }.joined()
    }
}
