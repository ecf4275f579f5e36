import Basics
import SwarmModel
import SwarmStore

/// The requirements that a node must meet to run a task, read once for a group of identical tasks
/// (SCH-16).
struct TaskNeeds: Sendable {
    let nanoCPUs: Int64
    let memoryBytes: Int64
    let generic: [GenericResource]
    let hostPorts: [UInt32]
    /// The maximum replicas per node, or 0 for no limit.
    let maxReplicas: Int32
    let fixed: FixedNeeds

    init(of task: SwarmTask, in store: Store) {
        let spec = task.spec.value
        let reserved = spec.resources.reservations
        nanoCPUs = reserved.nanoCPUs
        memoryBytes = reserved.memoryBytes
        generic = reserved.generic
        hostPorts = HostPorts.keys(of: task)
        let limit = spec.placement.maxReplicas
        maxReplicas = Int32(clamping: limit)
        fixed = FixedNeeds(of: task, in: store)
    }

    /// Whether the task reserves any CPU, memory or generic resources (SCH-30).
    var reservesResources: Bool { nanoCPUs != 0 || memoryBytes != 0 || !generic.isEmpty }

    /// Whether other tasks on a node can leave no room for this task.
    var isLimitedPerNode: Bool { reservesResources || !hostPorts.isEmpty || maxReplicas > 0 }
}

/// A task's requirements that other tasks on the node cannot affect: constraints, platforms and
/// plugins.
///
/// Whether a node meets them changes only when the node changes.
struct FixedNeeds: Hashable, Sendable {
    private let constraints: [Constraint]
    private let platforms: [Platform]
    private let plugins: [EnginePlugin]

    init(of task: SwarmTask, in store: Store) {
        let spec = task.spec.value
        // An invalid constraint list disables the filter (SCH-22).
        let expressions = spec.placement.constraints
        constraints = (try? Constraint.parse(expressions)) ?? []
        platforms = spec.placement.platforms
        let volumeDrivers = spec.container.mounts.compactMap(Self.pluginDriver)
        let networkDrivers = task.networks.compactMap { attachment in
            store.network(attachment.network)?.spec.driverName
        }
        let logDriver = spec.logDriver?.name ?? ""
        plugins =
            volumeDrivers.map { EnginePlugin(type: "Volume", name: $0) }
            + networkDrivers.map { EnginePlugin(type: "Network", name: $0) }
            + (logDriver.isEmpty || logDriver == "none"
                ? [] : [EnginePlugin(type: "Log", name: logDriver)])
    }

    /// Whether there are no requirements, so that every node qualifies.
    var isEmpty: Bool { constraints.isEmpty && platforms.isEmpty && plugins.isEmpty }

    /// Returns the first rejection from the Plugin, Constraint and Platform filters.
    func rejection(by node: Node) -> FilterRejection? {
        if !missingPlugins(on: node).isEmpty { return .missingPlugin }
        if !constraints.allMatch(node) { return .unmetConstraints }
        if !platforms.isEmpty, !platforms.contains(where: { Self.runs($0, on: node) }) {
            return .unsupportedPlatform
        }
        return nil
    }
}

// MARK: - Plugins (SCH-21)

extension FixedNeeds {
    private static func pluginDriver(of mount: Mount) -> String? {
        guard mount.kind == .volume, let name = mount.volumeDriver?.name, !name.isEmpty,
            name != "local"
        else { return nil }
        return name
    }

    /// Returns the required plugins that a node lacks.
    ///
    /// An engine that lists no log plugins is assumed not to report them, and passes.
    func missingPlugins(on node: Node) -> [EnginePlugin] {
        let installed = node.description.plugins
        if installed.isEmpty { return [] }
        return plugins.uniqued().filter { plugin in
            !Self.has(plugin.type, plugin.name, in: installed)
                && (plugin.type != "Log" || installed.contains { $0.type == "Log" })
        }
    }

    private static func has(_ type: String, _ name: String, in plugins: [EnginePlugin]) -> Bool {
        plugins.contains { $0.type == type && ($0.name == name || $0.name == name + ":latest") }
    }
}

// MARK: - Platforms (SCH-23)

extension FixedNeeds {
    private static func runs(_ desired: Platform, on node: Node) -> Bool {
        let platform = node.description.platform
        guard platform != Platform() else { return false }
        let isArchitecture =
            desired.architecture.isEmpty
            || normalized(desired.architecture) == normalized(platform.architecture)
        return isArchitecture && (desired.os.isEmpty || desired.os == platform.os)
    }

    private static func normalized(_ architecture: String) -> String {
        switch architecture {
        case "x86_64": "amd64"
        case "aarch64": "arm64"
        default: architecture
        }
    }
}
