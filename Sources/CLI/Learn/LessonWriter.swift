import Basics
import ClusterSession
import DockerCommands
import FoundationEssentials
import Operations
import Procedures
import SwarmModel
import SwarmStore

/// Exports the open cluster as the starting state of a new lesson.
///
/// Lessons are shared, so the file has no credentials and none of skep's records.
struct LessonWriter {
    private let snapshot: ClusterSnapshot
    private let store: Store

    init(_ snapshot: ClusterSnapshot) {
        self.snapshot = snapshot
        var mask = StoreMask()
        store = mask.apply(to: snapshot.store)
    }

    func write(to path: String) throws {
        guard !FileManager.default.fileExists(atPath: path) else {
            throw RunError(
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
            docs/reference/lesson-files.md for the format.
            """,
            "title: {en: A title}", "about: {en: One sentence about it.}", "start:", "  nodes:",
        ]
        lines += store.nodes.map { "    - {\(fields(of: $0).joined(separator: ", "))}" }
        if snapshot.clock.speed != 1 { lines.append("  speed: \(snapshot.clock.speed)") }
        lines.append("  do:")
        let services = store.services.map { ServiceLine($0.userSpec, in: snapshot).text }
        let deeds = networks + data + services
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
    /// Single quotes are easier to edit, but have no escapes for newlines and control characters.
    private static func quoted(_ text: String) -> String {
        if SafeText(sanitizing: text).string != text, let json = try? OrderedJSON.compact(text) {
            return json
        }
        return "'" + text.replacing(scalar: "'", with: "''") + "'"
    }

    private func fields(of node: Node) -> [String] {
        var fields = ["name: \(Self.quoted(node.displayName))", "role: \(node.role.rawValue)"]
        if let zone = snapshot.topology.zone(of: node.id) {
            fields.append("zone: \(Self.quoted(zone))")
        }
        if node.userAvailability != .active {
            fields.append("availability: \(node.userAvailability.rawValue)")
        }
        let labels = Self.shared(node.spec.labels).map {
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
    /// Secrets cannot be read back, and no rule finds every credential in a real swarm's config, so
    /// they get a placeholder value.
    private var data: [String] {
        var mask = CredentialMask()
        return snapshot.store.configs.filter { !$0.isInternal }.map { config in
            let contents = String(decoding: config.spec.data, as: UTF8.self)
            let text = ShellQuoting.quoted(
                snapshot.describesRealData ? "changed" : mask.text(contents)
            )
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
        Self.shared(labels).map { " --label \(ShellQuoting.quoted("\($0.key)=\($0.value)"))" }
            .joined()
    }

    private static func shared(_ labels: [String: String]) -> [(key: String, value: String)] {
        labels.withoutInternalLabels.sorted { $0.key < $1.key }.map {
            ($0.key, MaskedText($0.value, named: $0.key[...]).string)
        }
    }
}
