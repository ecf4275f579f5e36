import Machines
import Basics
import ClusterSession
import SwarmModel
import SwarmStore

/// Plans `docker volume create` and `rm`, which run on a single engine.
///
/// - Source: docker/cli `cli/command/volume`.
enum VolumePlans {
    /// The label that an engine sets on anonymous volumes.
    static let anonymousLabel = "com.docker.volume.anonymous"

    /// The flags that apply only to cluster volumes.
    private static let clusterFlags = [
        "group", "scope", "sharing", "availability", "type", "secret", "limit-bytes",
        "required-bytes", "topology-required", "topology-preferred",
    ]

    static func create(
        _ line: Invocation,
        _ caller: CallerEnvironment
    ) throws(DockerCommandError) -> CommandPlan {
        var labels = FilterRules.labels(try LineFlags(line).all("label", KeyValueFlag.label))
        var name = line.value("name") ?? ""
        if let typed = line.arguments.first {
            if !name.isEmpty {
                throw DockerCommandError(
                    "conflicting options: cannot specify a volume-name through both --name and as "
                        + "a positional arg"
                )
            }
            name = typed
        }
        for flag in clusterFlags where line.has(flag) {
            throw DockerCommandError(
                "--\(flag) applies to cluster volumes, which skep does not support"
            )
        }
        let driver = line.value("driver") ?? "local"
        if !["", "local"].contains(driver) {
            throw refused(
                404,
                "create \(name): error looking up volume plugin \(driver): plugin "
                    + "\(goQuoted(driver)) not found"
            )
        }
        let isAnonymous = name.isEmpty
        if isAnonymous { name = freeName(in: caller.store) }
        try check(name)
        if isAnonymous { labels[anonymousLabel] = "" }
        guard let node = caller.engine else { throw DockerCommandError(fromDaemon: .noLeader) }
        let volume = NewVolume(
            name: name,
            node: node,
            labels: labels,
            options: FilterRules.labels(line.values("opt"))
        )
        let options = volume.options.sorted { $0.key < $1.key }
            .map { SpecDifference("option \($0.key)", "", $0.value) }
        let host = caller.store.node(node)?.displayName ?? node.short
        let fields =
            [SpecDifference("node", "", host)] + options + SpecDifference.labels(labels)
        return CommandPlan(
            [CommandStep(.createVolume(volume), reply: .line(name))],
            changes: [PlannedChange(.create, "volume", name, differences: fields)]
        )
    }

    static func remove(_ line: Invocation, _ caller: CallerEnvironment) -> CommandPlan {
        let isForced = line.isOn("force")
        var plan = CommandPlan(persistence: .continues)
        for name in line.arguments {
            if name.withoutOuterSpaces.isEmpty {
                plan.steps.append(.refused("invalid volume name or ID: value is empty"))
            } else if let volume = volume(name, caller) {
                let command = ClusterCommand.removeVolume(
                    name: name,
                    node: volume.node,
                    force: isForced
                )
                plan.steps.append(CommandStep(command, reply: .line(name)))
                plan.changes.append(PlannedChange(.remove, "volume", name))
            } else if isForced {
                plan.steps.append(CommandStep(reply: .line(name)))
            } else {
                plan.steps.append(.refused(EngineError.noVolume(name).asPrinted))
            }
        }
        plan.isDestructive = !plan.changes.isEmpty
        return plan
    }

    /// Returns the engine's own volume, or else the only volume with that name on another node.
    private static func volume(_ name: String, _ caller: CallerEnvironment) -> Volume? {
        let own = (caller.volumeNode ?? caller.engine).flatMap {
            caller.store.volume(named: name, on: $0)
        }
        if own != nil { return own }
        let others = caller.store.volumes.filter { $0.name == name }
        return others.count == 1 ? others[0] : nil
    }

    private static func refused(_ status: Int, _ message: String) -> DockerCommandError {
        DockerCommandError(fromDaemon: EngineError(status: status, message: message))
    }

    /// Returns an unused volume name of 64 hexadecimal digits.
    private static func freeName(in store: Store) -> String {
        var random = SeededGenerator(seed: store.version)
        let taken = Set(store.volumes.map(\.name))
        while true {
            let name = ContainerID(using: &random).description
            if !taken.contains(name) { return name }
        }
    }

    /// Validates a name with the engine's rule for local volumes, whose names become directories.
    private static func check(_ name: String) throws(DockerCommandError) {
        do { try VolumeRules.check(name: name) } catch {
            throw DockerCommandError(fromDaemon: error)
        }
    }
}
