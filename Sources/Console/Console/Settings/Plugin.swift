import Basics
package import Cells
import ClusterSession
import Localization
import Reports
import SwarmModel
import SwarmStore

/// A user-defined shell command that is bound to a key in some tables.
package struct Plugin: Hashable, Sendable {
    package var name: String
    package var title: String
    package var keys: [Key]
    /// The tables in which the plugin is available, such as `nodes`.
    package var locations: [String]
    /// The command passed to `/bin/sh -c`.
    ///
    /// The object's fields are in environment variables such as `SKEP_NAME`.
    package var command: String
    /// Whether the plugin takes over the terminal.
    ///
    /// Otherwise its output is streamed to a page.
    package var takesTerminal: Bool
    /// Whether the plugin may change the cluster.
    ///
    /// A read-only console rejects such plugins.
    package var changesCluster: Bool

    package init(
        name: String,
        title: String = "",
        keys: [Key],
        locations: [String],
        command: String,
        takesTerminal: Bool = false,
        changesCluster: Bool = false
    ) {
        self.name = name
        self.title = title.isEmpty ? name : title
        self.keys = keys
        self.locations = locations
        self.command = command
        self.takesTerminal = takesTerminal
        self.changesCluster = changesCluster
    }

    static let idPrefix = "plugin."

    static let scopes: [KeyGroup] = [
        .nodes, .services, .tasks, .stacks, .networks, .configs, .secrets, .volumes, .images,
    ]

    /// The ``Action`` that represents the plugin in key bindings, the bar of keys and the menu.
    var action: Action {
        Action(
            Self.idPrefix + name,
            LocalizedText(named: title),
            hint: LocalizedText(named: name),
            keys: keys,
            in: Self.scopes.filter { locations.contains($0.rawValue) },
            risk: changesCluster ? .change : .none,
            docker: command
        ) { $0.run(self) }
    }
}

/// A request to run a plugin on an object.
package struct PluginCall: Hashable, Sendable {
    package var name: String
    package var command: String
    package var takesTerminal: Bool
    /// The environment variables to set, in order.
    package var fields: [PluginField]
}

/// An environment variable passed to a plugin.
package struct PluginField: Hashable, Sendable {
    package var name: String
    package var value: String
}

/// The output and status of a running or finished plugin.
struct PluginRun: Sendable {
    static let lineLimit = 10_000

    let title: SafeText
    var lines: [SafeText] = []
    /// Whether output was dropped because it exceeded the line limit.
    var isCut = false
    var isStopped = false
    /// The exit code, or `nil` while the plugin is running.
    var status: Int32?

    mutating func add(_ more: [SafeText]) {
        let room = max(0, Self.lineLimit - lines.count)
        lines += more.prefix(room)
        if more.count > room { isCut = true }
    }

    var text: [Line] {
        var text = lines.map { Line($0) }
        if isCut {
            text.append(Line("output truncated to the first \(lines.count) lines", .warn))
        }
        switch status {
        case nil where isStopped: text.append(Line("stopping …", .progress))
        case nil: text.append(Line("running …", .progress))
        case _? where isStopped: text.append(Line("stopped", .warn))
        case 0: text.append(Line("finished successfully", .ok))
        case let status?: text.append(Line("failed with exit code \(status)", .bad))
        }
        return text
    }
}

extension ClusterState {
    /// Returns the environment variables that describe an object to a plugin.
    ///
    /// The values are the cluster's raw values.
    func pluginFields(of reference: ObjectReference) -> [PluginField] {
        var fields = [
            PluginField(name: "SKEP_KIND", value: Self.kindWord(of: reference)),
            PluginField(name: "SKEP_ID", value: reference.fullID),
            PluginField(name: "SKEP_NAME", value: name(of: reference).string),
        ]
        func add(_ name: String, _ value: String?) {
            if let value, !value.isEmpty { fields.append(PluginField(name: name, value: value)) }
        }
        switch subject(reference) {
        case .node(let node):
            add("SKEP_ADDRESS", node.status.address)
            add("SKEP_ROLE", node.role.rawValue)
        case .service(let service):
            add("SKEP_IMAGE", service.spec.task.container.image)
            add("SKEP_STACK", service.stack)
        case .task(let task):
            add("SKEP_SERVICE", task.serviceName)
            add("SKEP_IMAGE", task.image)
            add("SKEP_CONTAINER", task.status.container?.id.description)
            add("SKEP_STATE", task.state.word)
            if let id = task.nodeID {
                add("SKEP_NODE", nodeName(id).string)
                add("SKEP_ADDRESS", store.node(id)?.status.address)
            }
        case .volume(let volume): add("SKEP_NODE", nodeName(volume.node).string)
        case .network(let network): add("SKEP_STACK", network.stack)
        case .config(let config): add("SKEP_STACK", config.stack)
        case .secret(let secret): add("SKEP_STACK", secret.stack)
        case .container(let container):
            add("SKEP_IMAGE", container.image)
            add("SKEP_CONTAINER", container.id.description)
            add("SKEP_STATE", container.state)
            add("SKEP_NODE", nodeName(container.node).string)
        case .stack, .image, nil: break
        }
        return fields
    }
}
