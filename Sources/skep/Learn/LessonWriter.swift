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
        if snapshot.clock.speed != 1 { lines.append("  speed: \(snapshot.clock.speed)") }
        lines.append("  do:")
        let deeds = networks + data + store.services.map { ServiceLine($0.spec, in: snapshot).text }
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
}
