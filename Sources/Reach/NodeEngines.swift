package import Basics
package import ClusterSession
package import Console
package import EngineClient
package import SwarmModel
import SwarmStore

/// The engines of a cluster's nodes, each connected to when somebody needs it.
///
/// A manager tells nothing of what runs on other nodes: their engines do. A connection that nobody uses is
/// closed. Of a node that cannot be reached the reason is told at once, until it is worth another try.
package actor NodeEngines {
    private enum Standing {
        case opening(Task<Result<NodeLink, UnreachedNode>?, Never>, wanted: Int)
        case open(NodeLink)
        /// It is left alone until then, unless the swarm has seen it come or go since.
        case failed(UnreachedNode, until: ContinuousClock.Instant, times: Int, NodeStatus.State)
    }

    /// Times that tests make short.
    package struct Limits: Sendable {
        package var patience = Duration.seconds(5)
        package var idle = Duration.seconds(60)
        package var rest = Duration.seconds(2)
        package var longestRest = Duration.seconds(60)

        package init() {}
    }

    package typealias Settings = @Sendable (_ context: String) -> [String: NodeSettings]

    let session: any ClusterSession
    private let limits: Limits
    private let settings: Settings
    /// By what the user's settings know the cluster: it has another name once another manager is asked.
    private let context: Task<String, Never>
    private let simulated: SimulatedEngines
    /// Published ports, where the cluster is simulated here.
    package nonisolated let sites: PublishedSites
    private let turns = OpeningTurns(atOnce: 10)
    let leftovers = Leftovers()
    private var standings: [NodeID: Standing] = [:]
    /// Ways on which a call has failed while others go on there, such as somebody's shell.
    private var outworn: [EngineConnection] = []
    private var tunnels: [SSHTunnel] = []
    private var sweep: Task<Void, Never>?
    /// The kind of way that has led to a node last: it is the first one for the next.
    private var lastWay: EngineAddress.Kind?

    /// - Parameters:
    ///   - session: whose nodes are meant.
    ///   - version: what skep's own engines say they are.
    ///   - limits: how long what may take.
    ///   - settings: what the user's configuration says of a context's nodes now.
    package init(
        session: any ClusterSession,
        version: String,
        limits: Limits = Limits(),
        settings: @escaping Settings = { _ in [:] }
    ) {
        self.session = session
        self.limits = limits
        self.settings = settings
        context = Task { await session.snapshot().source.name }
        simulated = SimulatedEngines(session: session, version: version)
        sites = PublishedSites(session: session)
    }

    /// The way to a node's engine; to be asked for at each use, since idle ones are closed.
    ///
    /// - Throws: why it cannot be reached, and what would help.
    package func engine(of node: NodeID) async throws(EngineError) -> EngineConnection {
        do throws(UnreachedNode) {
            return try await link(to: node).connection
        } catch {
            guard let name = await session.snapshot().store.node(node)?.displayName else {
                throw .notFound("node", "\(node)")
            }
            throw EngineError(status: 503, message: "node \(name) cannot be reached: \(error)")
        }
    }

    /// The same, once it has shown that it answers: for calls whose own answer takes its time.
    package func answeringEngine(of node: NodeID) async throws(EngineError) -> EngineConnection {
        let engine = try await engine(of: node)
        _ = try await engine.send(EngineRequest(.get, "/version"))
        return engine
    }

    /// The engine and the container of a task.
    ///
    /// - Throws: that there is none, or why its node cannot be reached.
    package func container(
        of id: TaskID
    ) async throws(EngineError) -> (engine: EngineConnection, id: String) {
        guard let task = await session.snapshot().store.task(id) else {
            throw .notFound("task", "\(id)")
        }
        guard let node = task.nodeID, let container = task.status.container?.id else {
            throw EngineError(status: 409, message: "the task has no container yet")
        }
        return (try await engine(of: node), "\(container)")
    }

    /// Closes all connections.
    package func close() async {
        sweep?.cancel()
        let (all, outworn) = (standings.values, outworn)
        (standings, self.outworn) = ([:], [])
        await withDiscardingTaskGroup { group in
            for connection in outworn { group.addTask { await connection.close() } }
            for standing in all {
                switch standing {
                case .open(let link): group.addTask { await link.connection.close() }
                case .opening(let task, _):
                    task.cancel()
                    group.addTask {
                        if case .success(let link)? = await task.value {
                            await link.connection.close()
                        }
                    }
                case .failed: break
                }
            }
        }
        for tunnel in tunnels { tunnel.close() }
        tunnels = []
        await leftovers.end()
        await sites.close()
        await simulated.stop()
    }

    /// Has a tunnel closed at the end, should whoever made it still be busy then.
    func keep(_ tunnel: SSHTunnel) { tunnels.append(tunnel) }
}

// MARK: - Opening

extension NodeEngines {
    /// The way to a node's engine, with what is known of it.
    ///
    /// - Parameters:
    ///   - id: the node.
    ///   - isFresh: whether it is tried although it has just failed.
    /// - Returns: the way, to be asked for anew at each use.
    /// - Throws: ``UnreachedNode``: each way that was tried, with the reason.
    func link(to id: NodeID, isFresh: Bool = false) async throws(UnreachedNode) -> NodeLink {
        var link = try await findLink(to: id, isFresh: isFresh)
        link.connection.writeGate = await session.writeGate
        // Node IDs are unique to a swarm, and can be verified while it has no leader.
        link.connection.identityCheck = { connection throws(EngineError) in
            guard let reason = try await connection.mismatch(with: id) else { return }
            throw EngineError(status: 0, message: "\(connection.target.address): \(reason)")
        }
        return link
    }

    private func findLink(to id: NodeID, isFresh: Bool) async throws(UnreachedNode) -> NodeLink {
        guard let node = await session.snapshot().store.node(id) else {
            throw UnreachedNode([FailedWay(address: "", reason: "node \(id) not found")])
        }
        if let own = await attached, own.node == id {
            return NodeLink(connection: own.connection.quick, isShared: true)
        }
        var times = 0
        switch standings[id] {
        case .open(let link):
            if !link.connection.hasFailed {
                link.connection.keepOpen()
                return link
            }
            standings[id] = nil
            if link.connection.idleSince == nil {
                outworn.append(link.connection)
            } else {
                Task { await link.connection.close() }
            }
        case .failed(let failure, let until, let count, let state):
            if !isFresh, .now < until, node.status.state == state { throw failure }
            times = node.status.state == state ? count : 0
        case .opening, nil: break
        }
        return try await opened(node, times: times)
    }

    private func opened(_ node: Node, times: Int) async throws(UnreachedNode) -> NodeLink {
        let task: Task<Result<NodeLink, UnreachedNode>?, Never>
        if case .opening(let other, let wanted) = standings[node.id] {
            task = other
            standings[node.id] = .opening(other, wanted: wanted + 1)
        } else {
            task = Task { await turns.take { await self.search(for: node) } }
            standings[node.id] = .opening(task, wanted: 1)
            Task { settle(await task.value, of: node, times: times, task) }
        }
        let result = await withTaskCancellationHandler {
            await task.value
        } onCancel: {
            Task { await self.leave(node.id, task) }
        }
        guard let result else {
            throw UnreachedNode([FailedWay(address: "", reason: "it was called off")])
        }
        return try result.get()
    }

    /// Nobody connects for who has gone on to another screen.
    private func leave(_ node: NodeID, _ task: Task<Result<NodeLink, UnreachedNode>?, Never>) {
        guard case .opening(task, let wanted) = standings[node] else { return }
        if wanted > 1 {
            standings[node] = .opening(task, wanted: wanted - 1)
        } else {
            standings[node] = nil
            task.cancel()
        }
    }

    private func settle(
        _ result: Result<NodeLink, UnreachedNode>?,
        of node: Node,
        times: Int,
        _ task: Task<Result<NodeLink, UnreachedNode>?, Never>
    ) {
        guard case .opening(task, _) = standings[node.id] else {
            // Whoever wanted it has left.
            if case .success(let link)? = result { Task { await link.connection.close() } }
            return
        }
        switch result {
        case .success(let link):
            standings[node.id] = .open(link)
            lastWay = link.connection.target.address.kind
            if sweep == nil { sweep = Task { await closeIdle() } }
        case .failure(let failure):
            let rest = min(limits.rest * (1 << min(times, 10)), limits.longestRest)
            standings[node.id] = .failed(
                failure,
                until: .now + rest,
                times: times + 1,
                node.status.state
            )
        case nil: standings[node.id] = nil
        }
    }

    /// Gives connections back that nobody uses.
    private func closeIdle() async {
        while (try? await Task.sleep(for: limits.idle / 4)) != nil {
            var idle: [EngineConnection] = []
            for (id, standing) in standings {
                guard case .open(let link) = standing,
                    let since = link.connection.idleSince, .now - since > limits.idle
                else { continue }
                standings[id] = nil
                idle.append(link.connection)
            }
            outworn.removeAll { connection in
                guard connection.idleSince != nil else { return false }
                idle.append(connection)
                return true
            }
            for connection in idle { await connection.close() }
        }
    }

    // MARK: - Ways

    /// The engine that the session is attached to, if it is attached to any.
    private var attached: (connection: EngineConnection, node: NodeID?)? {
        get async { await (session as? EngineSession)?.engine }
    }

    private func search(for node: Node) async -> Result<NodeLink, UnreachedNode> {
        do throws(AttachFailure) {
            var ways = try await ways(to: node)
            // What has led to another node probably leads to this one.
            if let index = ways.firstIndex(where: { $0.address.kind == lastWay }) {
                ways.insert(ways.remove(at: index), at: 0)
            }
            let search = WaySearch(node: node, patience: limits.patience, leftovers: leftovers)
            switch await search.first(of: ways) {
            case .success(let link): return .success(link)
            case .failure(let failure): return .failure(await told(failure))
            }
        } catch {
            return .failure(UnreachedNode([FailedWay(address: "", reason: "\(error)")]))
        }
    }

    /// Without the socket to simulated machines, which no user has named, or could mend.
    func told(_ failure: UnreachedNode) async -> UnreachedNode {
        guard await session.snapshot().source.isEmbedded else { return failure }
        return UnreachedNode(failure.ways.map { FailedWay(address: "", reason: $0.reason) })
    }

    private func ways(to node: Node) async throws(AttachFailure) -> [EngineTarget] {
        let source = await session.snapshot().source
        if source.isEmbedded { return [try await simulated.target(of: node.description.hostname)] }
        guard let attached = await attached else {
            throw .notSupported("the engines of nodes", "this cluster is only shown")
        }
        let settings = settings(await context.value)
        if source.isSimulated, settings[node.description.hostname] == nil {
            // The addresses of simulated machines are no machine's: the skep that runs them has all.
            var target = attached.connection.target
            target.machine = node.description.hostname
            return [target]
        }
        let target = attached.connection.target
        return try NodeWays(attached: target, settings: settings, names: SSHNames())
            .ways(to: node)
    }
}
