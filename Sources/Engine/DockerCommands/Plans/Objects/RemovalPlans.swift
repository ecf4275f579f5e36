import Basics
import ClusterSession
import SwarmModel
import SwarmStore

/// Plans `rm` for swarm objects.
///
/// Each name is handled separately, so one failure does not stop the others.
enum RemovalPlans {
    static func services(_ line: Invocation, _ caller: CallerEnvironment) -> CommandPlan {
        plan(line, "service") { name throws(EngineError) in
            let service = try caller.lookup.service(name)
            return (.removeService(service.id), service.name)
        }
    }

    static func nodes(_ line: Invocation, _ caller: CallerEnvironment) -> CommandPlan {
        let isForced = line.isOn("force")
        return plan(line, "node") { name throws(EngineError) in
            let node = try caller.lookup.node(name)
            return (.removeNode(node.id, force: isForced), node.displayName)
        }
    }

    static func configs(_ line: Invocation, _ caller: CallerEnvironment) -> CommandPlan {
        plan(line, "config") { name throws(EngineError) in
            let config = try caller.lookup.config(name)
            return (.removeConfig(config.id), config.name)
        }
    }

    static func secrets(_ line: Invocation, _ caller: CallerEnvironment) -> CommandPlan {
        plan(line, "secret") { name throws(EngineError) in
            let secret = try caller.lookup.secret(name)
            return (.removeSecret(secret.id), secret.name)
        }
    }

    /// Plans `network rm`, which reports each result immediately.
    ///
    /// Removing the ingress network needs confirmation, which is requested through
    /// ``CommandPlan/changes``.
    ///
    /// - Source: docker/cli `cli/command/network/remove.go`.
    static func networks(_ line: Invocation, _ caller: CallerEnvironment) -> CommandPlan {
        var plan = plan(line, "network") { name throws(EngineError) in
            if PredefinedNetwork.names.contains(name) {
                throw EngineError(
                    status: 403,
                    message: "\(name) is a pre-defined network and cannot be removed"
                )
            }
            let network = try caller.lookup.network(name)
            return (.removeNetwork(network.id), network.name)
        }
        plan.persistence = .continuesAndReports
        if line.isOn("force") {
            // With `--force`, a missing network is silently ignored.
            plan.steps.removeAll { $0.rejection?.hasSuffix(" not found") ?? false }
        }
        return plan
    }

    private static func plan(
        _ line: Invocation,
        _ kind: String,
        _ find: (String) throws(EngineError) -> (ClusterCommand, name: String)
    ) -> CommandPlan {
        var plan = CommandPlan(persistence: .continues, isDestructive: true)
        for typed in line.arguments {
            do throws(DockerCommandError) {
                let (command, name) = try looked(up: kind, typed, find)
                plan.steps.append(CommandStep(command, reply: .line(typed)))
                plan.changes.append(PlannedChange(.remove, kind, name))
            } catch {
                plan.steps.append(.refused(error.message))
            }
        }
        plan.isDestructive = !plan.changes.isEmpty
        return plan
    }
}
