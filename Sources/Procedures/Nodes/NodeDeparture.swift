import Basics
import ClusterSession
import EngineClient
import NodeAccess
import Operations
import Sending
import SwarmModel
import SwarmStore

/// Demotes an empty node, makes its engine leave the swarm, and removes it.
struct NodeDeparture {
    private let node: Node
    /// The node's engine, or `nil` if the node is down or runs in this process.
    private var engine: EngineTarget?
    /// The manager that takes over, if skep is attached to the node itself.
    private var successor: (name: String, engine: EngineTarget)?

    init(of node: Node) { self.node = node }

    /// - Throws: An error if a connection that the departure needs is missing.
    mutating func findEngines(_ engines: NodeEngines, in session: any ClusterSession) async throws {
        guard let session = session as? EngineSession, node.status.state != .down else { return }
        engine = try await engines.reachableEngine(of: node.id).target
        guard await session.engine.node == node.id else { return }
        var failure = ""
        for other in await session.snapshot().store.nodes
        where other.id != node.id && other.manager?.reachability == .reachable && successor == nil {
            do throws(EngineError) {
                successor = (
                    other.displayName, try await engines.reachableEngine(of: other.id).target
                )
            } catch {
                failure = error.message
            }
        }
        if successor == nil {
            throw RunError(
                "skep is attached to \(node.displayName), and needs another manager to remove it: \(failure)"
            )
        }
    }

    func run(in context: RunContext) async throws -> Outcome {
        guard let successor else { return try await depart(in: context) }
        let session = try await EngineSession.attach(to: successor.engine)
        var context = context
        context.wait.session = await session.restricted(by: context.session.writeGate)
        await HistoryRecorder.current?.watch(context.session)
        let outcome: Outcome
        do { outcome = try await depart(in: context) } catch { outcome = Outcome(error) }
        // Only this session can still reach the swarm.
        await HistoryRecorder.current?.finish(outcome, context.progress)
        await session.close()
        context.progress.warn("From now on, attach to another manager, such as \(successor.name).")
        return outcome
    }

    private func depart(in context: RunContext) async throws -> Outcome {
        let (session, name) = (context.session, node.displayName)
        let requester = Requester(accepting: context.accepted)
        if node.spec.role == .manager || node.manager != nil {
            let demotion = try await ChangeRoles(of: [node.id.description], to: .worker).run(
                in: context
            )
            guard demotion.code == .done else { return demotion }
        }
        let snapshot = await session.snapshot()
        try ChangePlan([.removeNode(node.id, force: true)], by: requester, in: snapshot).checked()
        if let engine {
            try await leave(engine, in: context)
        } else if snapshot.source.isEmbedded, node.status.state != .down {
            try await session.submit(.leaveSwarm(node.id, force: false), by: requester)
        } else {
            context.progress.warn(
                "\(name) is down. If it starts again, run docker swarm leave --force on it."
            )
        }
        // Without force, Swarm would first wait for the missed heartbeats of a node that has left.
        try await session.submit(.removeNode(node.id, force: true), by: requester)
        context.progress.note("\(name) is retired")
        return .done
    }

    /// Tries again until the engine has noticed its demotion, because only force makes a manager leave.
    private func leave(_ target: EngineTarget, in context: RunContext) async throws {
        var clock = ProgressClock()
        await clock.noteProgress(at: context.session.snapshot().now)
        while true {
            do throws(EngineError) {
                return try await NodeEngines.leaveSwarm(as: node.id, at: target)
            } catch {
                guard error.message.contains("participating as a manager") else {
                    throw RunError("\(node.displayName) cannot leave the swarm: \(error.message)")
                }
            }
            context.progress.show("waiting until \(node.displayName) runs as a worker")
            try await context.wait.checkProgress(clock, now: context.session.snapshot().now)
            try await context.nodes.pause()
        }
    }
}
