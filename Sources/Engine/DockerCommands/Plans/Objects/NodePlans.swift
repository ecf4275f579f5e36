import Basics
import ClusterSession
import SwarmModel
import SwarmStore

/// Plans `docker node update`, `promote` and `demote`.
///
/// - Source: docker/cli `cli/command/node`.
enum NodePlans {
    static func update(
        _ line: Invocation,
        _ caller: CallerEnvironment
    ) throws(DockerCommandError) -> CommandPlan {
        let name = line.arguments.first ?? ""
        let node = try looked(up: "node", name, caller.lookup.node)
        var spec = node.spec
        let role = line.value("role") ?? spec.role.rawValue
        let availability = line.value("availability") ?? spec.availability.rawValue
        spec.labels.merge(FilterRules.labels(line.values("label-add"))) { $1 }
        for key in line.values("label-rm") where spec.labels.removeValue(forKey: key) == nil {
            throw DockerCommandError("key \(key) doesn't exist in node's labels")
        }
        spec.role = try word(role, "Role")
        spec.availability = try word(availability, "Availability")
        return CommandPlan(
            [step(node, spec, .line(name))],
            changes: [change(node, spec)]
        )
    }

    /// Parses an enum value, throwing the engine's error if it is unknown.
    private static func word<Word: RawRepresentable<String>>(
        _ text: String,
        _ kind: String
    ) throws(DockerCommandError) -> Word {
        if let word = Word(rawValue: text.lowercased()) { return word }
        throw DockerCommandError(
            fromDaemon: EngineError(status: 400, message: "invalid \(kind): \(goQuoted(text))")
        )
    }

    static func promote(_ line: Invocation, _ caller: CallerEnvironment) -> CommandPlan {
        turn(line, caller, to: .manager) { "Node \($0) promoted to a manager in the swarm." }
    }

    static func demote(_ line: Invocation, _ caller: CallerEnvironment) -> CommandPlan {
        turn(line, caller, to: .worker) { "Manager \($0) demoted in the swarm." }
    }

    /// Changes the role of each node in turn, stopping at the first node that is not found.
    private static func turn(
        _ line: Invocation,
        _ caller: CallerEnvironment,
        to role: NodeRole,
        _ message: (String) -> String
    ) -> CommandPlan {
        var plan = CommandPlan()
        var turned: Set<NodeID> = []
        for name in line.arguments {
            do throws(DockerCommandError) {
                let node = try looked(up: "node", name, caller.lookup.node)
                if node.spec.role == role || !turned.insert(node.id).inserted {
                    let message = "Node \(node.id) is already a \(role.rawValue)."
                    plan.steps.append(CommandStep(reply: .line(message)))
                    continue
                }
                var spec = node.spec
                spec.role = role
                plan.steps.append(step(node, spec, .line(message(name))))
                plan.changes.append(change(node, spec))
            } catch {
                plan.steps.append(.refused(error.message))
                break
            }
        }
        return plan
    }

    private static func step(
        _ node: Node,
        _ spec: NodeSpec,
        _ reply: CommandReply
    ) -> CommandStep {
        CommandStep(
            .updateNode(node.id, version: node.meta.version, spec: spec),
            reply: reply
        )
    }

    private static func change(_ node: Node, _ spec: NodeSpec) -> PlannedChange {
        PlannedChange(
            .update,
            "node",
            node.displayName,
            differences: SpecDifference.between(node.spec, spec)
        )
    }
}
