package import SwarmStore

extension CommandPlan {
    /// Returns whether a command changes the cluster, and is therefore run through a
    /// ``CommandPlan``.
    ///
    /// Some commands are read-only unless `--rotate` is set.
    package static func isFor(_ line: Invocation) -> Bool {
        switch line.command {
        case ["swarm", "join-token"], ["swarm", "unlock-key"], ["swarm", "ca"]: line.isOn("rotate")
        default: commands.contains(line.command)
        }
    }

    private static let commands: Set<[String]> = [
        ["config", "create"], ["config", "rm"], ["container", "kill"], ["container", "rm"],
        ["container", "stop"], ["network", "create"], ["network", "prune"], ["network", "rm"],
        ["node", "demote"],
        ["node", "promote"], ["node", "rm"], ["node", "update"], ["secret", "create"],
        ["secret", "rm"], ["service", "create"], ["service", "rm"], ["service", "rollback"],
        ["service", "scale"], ["service", "update"], ["swarm", "init"], ["swarm", "join"],
        ["swarm", "leave"], ["swarm", "unlock"], ["swarm", "update"], ["volume", "create"],
        ["volume", "prune"], ["volume", "rm"],
    ]

    /// Returns the networks that a command refers to but the cluster does not list.
    ///
    /// The engine may still have these networks, such as `host`. The caller queries the engine and
    /// stores the results in ``CallerEnvironment/unlistedNetworks``.
    package static func unlistedNetworks(of line: Invocation, in store: Store) -> [String] {
        let typed = ["network", "network-add", "network-rm"].flatMap { line.values($0) }
        return typed.compactMap { try? NetworkFlag.read($0).name }.filter { name in
            !name.isEmpty && (try? StoreLookup(store: store).network(name)) == nil
        }
    }

    /// Builds the plan for a command.
    ///
    /// - Parameters:
    ///   - line: A command for which ``isFor(_:)`` returns true.
    ///   - caller: The environment that the command runs in.
    /// - Throws: The errors that the Docker CLI reports before it sends any request.
    package init(
        _ line: Invocation,
        in caller: CallerEnvironment
    ) throws(DockerCommandError) {
        switch line.command.first {
        case "service": self = try Self.service(line, caller)
        case "swarm": self = try Self.swarm(line, caller)
        default: self = try Self.object(line, caller)
        }
    }

    private static func object(
        _ line: Invocation,
        _ caller: CallerEnvironment
    ) throws(DockerCommandError) -> CommandPlan {
        switch line.command {
        case ["node", "update"]: return try NodePlans.update(line, caller)
        case ["node", "promote"]: return NodePlans.promote(line, caller)
        case ["node", "demote"]: return NodePlans.demote(line, caller)
        case ["node", "rm"]: return RemovalPlans.nodes(line, caller)
        case ["config", "create"]: return try DataPlans.config(line, caller)
        case ["config", "rm"]: return RemovalPlans.configs(line, caller)
        case ["secret", "create"]: return try DataPlans.secret(line, caller)
        case ["secret", "rm"]: return RemovalPlans.secrets(line, caller)
        case ["network", "create"]: return try NetworkCreation(line, caller).plan()
        case ["network", "rm"]: return RemovalPlans.networks(line, caller)
        case ["network", "prune"]: return try PrunePlans.networks(line, caller)
        case ["volume", "prune"]: return try PrunePlans.volumes(line, caller)
        case ["volume", "create"]: return try VolumePlans.create(line, caller)
        case ["volume", "rm"]: return VolumePlans.remove(line, caller)
        case ["container", "rm"]: return try ContainerPlans.remove(line, caller)
        case ["container", "stop"]: return try ContainerPlans.stop(line, caller)
        case ["container", "kill"]: return ContainerPlans.kill(line, caller)
        default: throw unknown(line)
        }
    }

    private static func service(
        _ line: Invocation,
        _ caller: CallerEnvironment
    ) throws(DockerCommandError) -> CommandPlan {
        switch line.command.last {
        case "create":
            var creation = ServiceCreation(line, caller)
            return try creation.plan()
        case "update":
            var update = try ServiceUpdate(line, caller)
            return try update.plan()
        case "scale": return try ServicePlans.scale(line, caller)
        case "rollback": return try ServicePlans.rollback(line, caller)
        case "rm": return RemovalPlans.services(line, caller)
        default: throw unknown(line)
        }
    }

    private static func swarm(
        _ line: Invocation,
        _ caller: CallerEnvironment
    ) throws(DockerCommandError) -> CommandPlan {
        switch line.command.last {
        case "update": return try SwarmPlans.update(line, caller)
        case "join-token": return try SwarmPlans.joinToken(line, caller)
        case "unlock-key": return try SwarmPlans.unlockKey(line, caller)
        case "ca": return try SwarmPlans.authority(line, caller)
        case "leave": return try SwarmPlans.leave(line, caller)
        // The queried engine is the leader, so it is already unlocked.
        case "unlock": throw DockerCommandError("Error: swarm is not locked")
        case "init": return try SwarmPlans.begin(line, caller)
        case "join": return try SwarmPlans.join(line, caller)
        default: throw unknown(line)
        }
    }

    private static func unknown(_ line: Invocation) -> DockerCommandError {
        DockerCommandError(
            "docker \(line.command.joined(separator: " ")) is not supported as a cluster change"
        )
    }
}
