import Basics
import Cells
package import Localization
package import NodeCalls
package import Operations
package import SwarmModel
import SwarmStore

/// Explains why a node is down, or why it has no tasks.
package struct NodeWhy {
    package let answer: LocalizedText
    package private(set) var fixes: [Fix] = []
    private var isWell = false
    private let findings: [Finding]

    package static func needsContact(_ node: Node) -> Bool {
        node.status.state != .ready || node.manager?.reachability == .unreachable
    }

    /// `contact` is the result of a connection, if the node ``needsContact(_:)``.
    package init(_ node: Node, contact: NodeContact?, findings: [Finding], in cluster: ClusterState)
    {
        let name = node.displayName
        self.findings = findings
        if let contact {
            (answer, fixes) = Self.explain(contact, of: node, in: cluster.store)
            return
        }
        let running = cluster.servingTasks(on: node.id)
        guard node.acceptsNewTasks else {
            answer =
                "\(name) gets no new tasks, because its availability is \(node.spec.availability.rawValue)"
            fixes =
                node.marker == nil
                ? [Fix("activate it", .activate(node: cluster.store.argument(for: node.id)))] : []
            return
        }
        isWell = true
        let moves = RebalancePlan(cluster.store).moves.count { $0.to == node.id }
        if moves > 0 {
            answer =
                "\(name) is ready and runs \(Amount.count(running, "task")). Swarm does not move running tasks to a node that joins or returns"
            fixes = [Fix("move \(Amount.count(moves, "task")) to it", .rebalance)]
        } else if running == 0 {
            answer =
                "\(name) is ready and runs no tasks. A rebalance would move none to it; skep why SERVICE shows which nodes a service can use"
        } else {
            answer = "\(name) is ready and runs \(Amount.count(running, "task"))"
        }
    }

    private static func explain(_ contact: NodeContact, of node: Node, in store: Store) -> (
        LocalizedText, [Fix]
    ) {
        let name = node.displayName
        let log = Fix("read Docker's log on \(name)", .readDockerLog)
        switch contact {
        case .silent(let failure):
            return (
                "skep gets no answer from \(name) either (\(failure.description))",
                [Fix("turn the machine on, or restore its network")]
            )
        case .noLogin(let attempt):
            return (
                "SSH answers on \(name), but skep cannot reach Docker through it (\(attempt.reason))",
                [Fix(attempt.help), log]
            )
        case .noEngine:
            return (
                "SSH answers on \(name), but Docker does not",
                [log, Fix("start Docker on \(name)", .shell("systemctl start docker"))]
            )
        case .engine("locked", _, _, _):
            return (
                "Docker runs on \(name), but the swarm is locked there",
                [Fix("unlock it on \(name)", .shell("docker swarm unlock"))]
            )
        case .engine("inactive", _, _, _):
            let join = Fix(
                "to join it again, run the command that this prints on \(name)",
                .shell("docker swarm join-token \(node.spec.role.rawValue)")
            )
            return ("Docker runs on \(name), but is no longer in a swarm", [join])
        case .engine(_, let id, _, _) where !id.isEmpty && id != node.id.description:
            return (
                "Docker runs on \(name), but has joined a swarm as another node",
                [Fix("remove the old entry", .removing(node, in: store))]
            )
        case .engine(_, _, let error, _) where !error.isEmpty:
            return ("Docker runs on \(name), and reports an error of its swarm: \(error)", [log])
        case .engine(_, _, _, let managers):
            let check = Fix(
                "restore the connection from \(name) to the managers at \(Amount.list(managers, limit: 7))"
            )
            return (
                "Docker runs on \(name) and is in the swarm, but the managers do not hear from it",
                (managers.isEmpty ? [] : [check]) + [log]
            )
        }
    }

    package func page(width: Int) -> [PageLine] {
        var text = Description()
        for finding in findings {
            text.line(
                finding.line + Line(finding.cause.isEmpty ? "" : ": " + finding.cause.localized)
            )
            // The connection has shown a better fix than the cluster's state can.
            if finding.kind != .node { text.add(finding.fixes) }
        }
        text.respond(answer, isWell ? .ok : .warn)
        text.add(fixes)
        return PageLine.all { text.lines(width: width) }
    }
}

extension ClusterState {
    /// Returns the node that the argument of `why` names, unless a service or a task has that name.
    package func nodeToExplain(_ word: String) -> Node? {
        let resolver = NameResolver(cluster: self)
        guard (try? resolver.service(word)) == nil, (try? resolver.task(word)) == nil else {
            return nil
        }
        return try? resolver.node(word)
    }
}
