import Basics
import SwarmModel

/// Implements `node inspect --pretty`.
struct PrettyNode {
    private let node: Node
    private let engine: TargetEngineState
    /// The node's TLS trust information, which is only available from its JSON.
    private let trust: JSONValue?

    init(_ node: Node, engine: TargetEngineState, json: JSONValue?) {
        self.node = node
        self.engine = engine
        trust = json?["Description"]?["TLSInfo"]
    }

    var text: String {
        let description = node.description
        var lines = ["ID:\t\t\t\(node.id)"]
        if !node.spec.name.isEmpty { lines.append("Name:\t\t\t\(node.spec.name)") }
        lines += PrettyData.labels(node.spec.labels, title: "Labels:")
        lines += [
            "Hostname:              \t\(description.hostname)",
            "Joined at:             \t\(engine.timeText(node.meta.createdAt).lowercased())",
            "Status:",
            " State:\t\t\t\(node.status.state.rawValue.asDockerWord)",
        ]
        if !node.status.message.isEmpty {
            lines.append(" Message:              \t\(node.status.message.asDockerWord)")
        }
        lines.append(" Availability:         \t\(node.spec.availability.rawValue.asDockerWord)")
        if !node.status.address.isEmpty { lines.append(" Address:\t\t\(node.status.address)") }
        if let manager = node.manager {
            lines += [
                "Manager Status:",
                " Address:\t\t\(manager.address)",
                " Raft Status:\t\t\(manager.reachability.rawValue.asDockerWord)",
                " Leader:\t\t\(manager.isLeader ? "Yes" : "No")",
            ]
        }
        let memory = description.resources.memoryBytes
        lines += [
            "Platform:",
            " Operating System:\t\(description.platform.os)",
            " Architecture:\t\t\(description.platform.architecture)",
            "Resources:",
            " CPUs:\t\t\t\(description.resources.nanoCPUs / 1_000_000_000)",
            " Memory:\t\t\(memory == 0 ? "" : SizeText.binary(memory))",
        ]
        lines += plugins
        lines.append("Engine Version:\t\t\(description.engineVersion)")
        lines += PrettyData.labels(description.engineLabels, title: "Engine Labels:")
        return (lines + certificates).joined(separator: "\n")
    }

    private var plugins: [String] {
        let types = Dictionary(grouping: node.description.plugins, by: \.type)
        if types.isEmpty { return [] }
        return ["Plugins:"]
            + types.sorted { $0.key < $1.key }.map { type, plugins in
                " \(type):\t\t\(plugins.map(\.name).joined(separator: ", "))"
            }
    }

    private var certificates: [String] {
        guard let root = trust?["TrustRoot"]?.text else { return [] }
        return [
            "TLS Info:", " TrustRoot:", root,
            " Issuer Subject:\t\(trust?["CertIssuerSubject"]?.text ?? "")",
            " Issuer Public Key:\t\(trust?["CertIssuerPublicKey"]?.text ?? "")",
        ]
    }
}
