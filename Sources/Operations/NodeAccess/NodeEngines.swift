package import Basics
package import ClusterSession
package import EngineClient
package import NodeCalls
package import SwarmModel
import SwarmStore

/// Connects to the engines of a cluster's nodes on demand.
///
/// Only a node's own engine can report on its containers. Idle connections are closed. An
/// unreachable node fails immediately with the cached error until its backoff expires. The
/// ``LoginRecord`` keeps those retries from reaching a host that has rejected the login.
package actor NodeEngines {
    private enum Status {
        case opening(Task<Result<NodeLink, UnreachedNode>?, Never>, isNeeded: Int)
        case open(NodeLink)
        /// The node is not retried before `until`, unless its state in the swarm changes.
        case failed(UnreachedNode, until: ContinuousClock.Instant, times: Int, NodeStatus.State)
    }

    /// Timeouts and intervals, which tests shorten.
    package struct Limits: Sendable {
        package var timeout = Duration.seconds(5)
        package var idle = Duration.seconds(60)
        package var rest = Duration.seconds(2)
        package var longestRest = Duration.seconds(5)

        package init() {}
    }

    package typealias Settings = @Sendable (_ context: String) -> AccessSettings

    let session: any ClusterSession
    private let limits: Limits
    private let settings: Settings
    /// The Docker context name under which the user's settings for this cluster are stored.
    ///
    /// It is captured once, because the session's name changes after a failover.
    private let context: Task<String, Never>
    private let simulated: SimulatedEngines
    /// The published ports of a cluster that is simulated in this process.
    package nonisolated let sites: PublishedSites
    private let limiter = ConnectionLimiter(atOnce: 10)
    let leftovers = Leftovers()
    private var statuses: [NodeID: Status] = [:]
    /// Connections that had a failed request but are still in use, for example by a shell.
    private var retired: [EngineConnection] = []
    private var tunnels: [SSHPortForward] = []
    private var sweep: Task<Void, Never>?
    /// The transport that last reached a node, which is tried first for the next node.
    private var lastTransport: EngineAddress.Kind?

    /// - Parameters:
    ///   - session: the session of the cluster.
    ///   - version: the version that skep's simulated engines report.
    ///   - limits: the timeouts.
    ///   - settings: returns the current node settings for a context from the user's configuration.
    package init(
        session: any ClusterSession,
        version: String,
        limits: Limits = Limits(),
        settings: @escaping Settings = { _ in AccessSettings() }
    ) {
        self.session = session
        self.limits = limits
        self.settings = settings
        context = Task { await session.snapshot().source.name }
        simulated = SimulatedEngines(session: session, version: version)
        sites = PublishedSites(session: session)
    }

    /// Returns the connection to a node's engine.
    ///
    /// Call it for each use, because idle connections are closed.
    ///
    /// - Throws: an error with the reason why the node is unreachable and a suggested fix.
    package func engine(of node: NodeID) async throws(EngineError) -> EngineConnection {
        do throws(UnreachedNode) {
            return try await link(to: node).connection
        } catch {
            guard let name = await session.snapshot().store.node(node)?.displayName else {
                throw .notFound("node", "\(node)")
            }
            if error == .managerOnly { throw .managerOnly }
            throw EngineError(status: 503, message: "node \(name) is unreachable: \(error)")
        }
    }

    /// Whether the last connection to a node has failed because of its SSH login.
    func hasRejectedLogin(_ node: NodeID) -> Bool {
        guard case .failed(let failure, _, _, _)? = statuses[node] else { return false }
        return failure.attempts.contains { $0.sshProblem?.isRejection == true }
    }

    /// Returns the connection after checking that the engine responds, for use before slow
    /// requests.
    package func reachableEngine(of node: NodeID) async throws(EngineError) -> EngineConnection {
        let engine = try await engine(of: node)
        _ = try await engine.send(EngineRequest(.get, "/version"))
        return engine
    }

    /// Returns the engine and the container ID of a task.
    ///
    /// - Throws: an error if the task has no container or its node is unreachable.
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
        let all = statuses.values
        let retired = retired
        statuses = [:]
        self.retired = []
        await withDiscardingTaskGroup { group in
            for connection in retired { group.addTask { await connection.close() } }
            for status in all {
                switch status {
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

    /// Registers a tunnel to be closed at shutdown, in case its owner is still busy.
    func keep(_ tunnel: SSHPortForward) { tunnels.append(tunnel) }
}

// MARK: - Connecting

extension NodeEngines {
    /// Returns the connection to a node's engine, with details of how it was established.
    ///
    /// - Parameters:
    ///   - id: the node.
    ///   - isFresh: whether to retry even if the node failed recently.
    /// - Returns: the connection, which must be requested again for each use.
    /// - Throws: ``UnreachedNode`` with each transport that was tried and its error.
    func link(to id: NodeID, isFresh: Bool = false) async throws(UnreachedNode) -> NodeLink {
        var link = try await findLink(to: id, isFresh: isFresh)
        link.connection.writeGate = await session.writeGate
        // Verify the engine by its node ID, which is unique to a swarm and is available even
        // without a leader.
        link.connection.identityCheck = { connection throws(EngineError) in
            guard let reason = try await connection.mismatch(with: id) else { return }
            throw EngineError(status: 0, message: "\(connection.target.address): \(reason)")
        }
        return link
    }

    private func findLink(to id: NodeID, isFresh: Bool) async throws(UnreachedNode) -> NodeLink {
        guard let node = await session.snapshot().store.node(id) else {
            throw UnreachedNode([FailedConnection(address: "", reason: "node \(id) not found")])
        }
        if let own = await attached, own.node == id {
            return NodeLink(connection: own.connection.quick, isShared: true)
        }
        var times = 0
        switch statuses[id] {
        case .open(let link):
            if !link.connection.hasFailed {
                link.connection.keepOpen()
                return link
            }
            statuses[id] = nil
            if link.connection.idleSince == nil {
                retired.append(link.connection)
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
        if case .opening(let other, let desired) = statuses[node.id] {
            task = other
            statuses[node.id] = .opening(other, isNeeded: desired + 1)
        } else {
            task = Task { await limiter.take { await self.search(for: node) } }
            statuses[node.id] = .opening(task, isNeeded: 1)
            Task { settle(await task.value, of: node, times: times, task) }
        }
        let result = await withTaskCancellationHandler {
            await task.value
        } onCancel: {
            Task { await self.leave(node.id, task) }
        }
        guard let result else {
            throw UnreachedNode([FailedConnection(address: "", reason: "the request was canceled")])
        }
        return try result.get()
    }

    /// Cancels the connection attempt when its last caller stops waiting.
    private func leave(_ node: NodeID, _ task: Task<Result<NodeLink, UnreachedNode>?, Never>) {
        guard case .opening(task, let desired) = statuses[node] else { return }
        if desired > 1 {
            statuses[node] = .opening(task, isNeeded: desired - 1)
        } else {
            statuses[node] = nil
            task.cancel()
        }
    }

    private func settle(
        _ result: Result<NodeLink, UnreachedNode>?,
        of node: Node,
        times: Int,
        _ task: Task<Result<NodeLink, UnreachedNode>?, Never>
    ) {
        guard case .opening(task, _) = statuses[node.id] else {
            // All callers have stopped waiting.
            if case .success(let link)? = result { Task { await link.connection.close() } }
            return
        }
        switch result {
        case .success(let link):
            statuses[node.id] = .open(link)
            lastTransport = link.connection.target.address.kind
            if sweep == nil { sweep = Task { await closeIdle() } }
        case .failure(let failure):
            let rest = min(limits.rest * (1 << min(times, 10)), limits.longestRest)
            statuses[node.id] = .failed(
                failure,
                until: .now + rest,
                times: times + 1,
                node.status.state
            )
        case nil: statuses[node.id] = nil
        }
    }

    /// Closes idle connections periodically.
    private func closeIdle() async {
        while (try? await Task.sleep(for: limits.idle / 4)) != nil {
            let longest = await isManagerOnly ? .zero : limits.idle
            var idle: [EngineConnection] = []
            for (id, status) in statuses {
                guard case .open(let link) = status,
                    let since = link.connection.idleSince, .now - since > longest
                else { continue }
                statuses[id] = nil
                idle.append(link.connection)
            }
            retired.removeAll { connection in
                guard connection.idleSince != nil else { return false }
                idle.append(connection)
                return true
            }
            for connection in idle { await connection.close() }
        }
    }

    // MARK: - Transports

    /// Whether the user's configuration allows only the connection to the manager.
    package var isManagerOnly: Bool {
        get async {
            if await session.snapshot().source.isEmbedded { return false }
            return settings(await context.value).isManagerOnly
        }
    }

    var attached: (connection: EngineConnection, node: NodeID?)? {
        get async { await (session as? EngineSession)?.engine }
    }

    private func search(for node: Node) async -> Result<NodeLink, UnreachedNode> {
        if await isManagerOnly { return .failure(.managerOnly) }
        do throws(AttachError) {
            var transports = try await transports(to: node)
            // The transport that reached another node is likely to reach this node too.
            if let index = transports.firstIndex(where: { $0.address.kind == lastTransport }) {
                transports.insert(transports.remove(at: index), at: 0)
            }
            let search = TransportSearch(node: node, timeout: limits.timeout, leftovers: leftovers)
            switch await search.first(of: transports) {
            case .success(let link): return .success(link)
            case .failure(let failure):
                let hasJump = settings(await context.value).nodes.values.contains { $0.jump != nil }
                let manager =
                    hasJump || node.status.state != .ready
                    ? nil : await attached?.connection.target.address
                return .failure(await reported(failure.offeringJump(through: manager)))
            }
        } catch {
            return .failure(UnreachedNode([FailedConnection(address: "", reason: "\(error)")]))
        }
    }

    /// Removes the internal socket of simulated machines from a failure, because the user cannot
    /// fix it.
    func reported(_ failure: UnreachedNode) async -> UnreachedNode {
        guard await session.snapshot().source.isEmbedded else { return failure }
        return UnreachedNode(
            failure.attempts.map { FailedConnection(address: "", reason: $0.reason) }
        )
    }

    func transports(to node: Node) async throws(AttachError) -> [EngineTarget] {
        let source = await session.snapshot().source
        if source.isEmbedded { return [try await simulated.target(of: node.description.hostname)] }
        guard let attached = await attached else {
            throw .notSupported("access to node engines", "this cluster can only be viewed")
        }
        let settings = settings(await context.value).nodes
        if source.isSimulated, settings[node.description.hostname] == nil {
            // Simulated machines have fake addresses. The skep that runs them serves all of their
            // engines.
            var target = attached.connection.target
            target.machine = node.description.hostname
            return [target]
        }
        let target = attached.connection.target
        return try NodeTransports(attached: target, settings: settings, names: SSHNames())
            .transports(to: node)
    }
}
