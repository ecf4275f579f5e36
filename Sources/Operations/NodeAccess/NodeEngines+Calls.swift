import Stacks
package import Basics
import ClusterSession
import EngineClient
package import NodeCalls
import Operations
import SwarmModel
import SwarmStore
import Synchronization

extension NodeEngines {
    /// Runs a request, such as a port forward, on the nodes' engines and passes the replies to
    /// `report` until it ends.
    package func ask(
        _ call: NodeCall,
        report: @escaping @Sendable (NodeReply) -> Void
    ) async {
        switch call {
        case .access(let nodes):
            await withDiscardingTaskGroup { group in
                for node in nodes {
                    group.addTask {
                        let result = await self.test(node)
                        if !Task.isCancelled { report(.access(node, result)) }
                    }
                }
            }
            report(.activity(await activity))
        case .postMortem(let task): await followPostMortem(of: task) { report(.postMortem($0)) }
        case .forward(let forward):
            let work = leftovers.task(isAwaited: true) {
                await PortForwarder(engines: self, forward: forward) { report(.forward($0)) }.run()
            }
            await withTaskCancellationHandler {
                await work.value
            } onCancel: {
                work.cancel()
            }
        case .open(let port): await show(port) { report(.forward($0)) }
        case .storage(let call): await respond(call) { report(.storage($0)) }
        case .usage(let call): await watch(call, report: report)
        case .probe(let call):
            do throws(EngineError) {
                try await Prober(call, in: session).run { report(.probe(.success($0))) }
            } catch {
                report(.probe(.failure(error)))
            }
        case .network(let call):
            do throws(EngineError) {
                report(.network(.success(try await check(call))))
            } catch {
                report(.network(.failure(error)))
            }
        case .inventory(let nodes):
            await nodes.forEachAtOnce(atMost: 8) { node in
                let inventory = try? await self.reachableEngine(of: node).inventory(of: node)
                if !Task.isCancelled { report(.inventory(node, inventory)) }
            }
        case .disks(.watch): await watchDisks { report(.disk($0, $1)) }
        case .disks(.inspect(let nodes)): await inspectDisks(of: nodes) { report(.disk($0, $1)) }
        case .managers: report(.managers(await surveyManagers()))
        case .shell: break
        }
    }

    /// Opens a published port until the calling task is canceled.
    private func show(
        _ port: UInt32,
        report: @escaping @Sendable (Result<ForwardedPort, EngineError>) -> Void
    ) async {
        let snapshot = await session.snapshot()
        guard snapshot.source.isEmbedded else {
            let message = """
                only the skep process that runs the cluster can open its ports: use skep serve \
                --publish
                """
            return report(.failure(EngineError(status: 501, message: message)))
        }
        let transport = snapshot.hasRealReplicas ? "skep local" : "simulated"
        let shown = Mutex<ForwardEvent?>(nil)
        await sites.open(port) { site, event in
            switch event {
            case .open:
                let port = ForwardedPort(localPort: Int(site.local), transport: transport)
                let event = ForwardEvent(port, report)
                shown.withLock { $0 = event }
            case .refused(let message):
                shown.withLock { $0 = nil }
                report(.failure(EngineError(status: 409, message: message)))
            case .visit(let problem):
                shown.withLock { $0 }?.change {
                    $0.total += 1
                    $0.problem = problem
                }
            }
        }
    }

    /// The logins and commands of this process, the most recent first.
    private var activity: [NodeActivity] {
        get async {
            let tasks = await session.snapshot().store.allTasks
            var mask = CredentialMask()
            return ActivityLog.entries.reversed().map { entry in
                var activity = NodeActivity(
                    address: entry.address,
                    count: entry.count,
                    last: entry.last
                )
                activity.isRejected = entry.action == .rejectedLogin
                guard case .command(let words, let container) = entry.action else {
                    return activity
                }
                activity.command = mask.arguments(words).joined(separator: " ")
                let task = container.flatMap { id in
                    tasks.first { $0.status.container?.id.description == id }
                }
                activity.container = task?.serviceName ?? container.map { String($0.prefix(12)) }
                return activity
            }
        }
    }

    /// Tests the connection to a node's engine, even after a recent failure or a rejected login.
    package func test(_ node: NodeID) async -> Result<ReachedNode, UnreachedNode> {
        if let found = await session.snapshot().store.node(node) {
            for target in (try? await transports(to: found)) ?? [] {
                LoginRecord(of: target)?.clear()
            }
        }
        let start = ContinuousClock.now
        do throws(UnreachedNode) {
            var link = try await link(to: node, isFresh: true)
            var facts: EngineFacts
            do throws(EngineError) {
                facts = try await EngineFacts(of: link.connection)
            } catch {
                // The cached connection is stale because its engine has stopped, so reconnect.
                link = try await self.link(to: node, isFresh: true)
                facts = try await Self.facts(of: link)
            }
            let isSimulated = await session.snapshot().source.isSimulated
            return .success(
                ReachedNode(
                    address: isSimulated ? "simulated" : "\(link.connection.target.address)",
                    version: facts.version,
                    took: .now - start,
                    responseTime: facts.responseTime,
                    clockLead: isSimulated ? nil : facts.clockLead,
                    tried: link.tried
                )
            )
        } catch {
            return .failure(await reported(error))
        }
    }

    private static func facts(of link: NodeLink) async throws(UnreachedNode) -> EngineFacts {
        do throws(EngineError) {
            return try await EngineFacts(of: link.connection)
        } catch {
            let address = "\(link.connection.target.address)"
            throw UnreachedNode([FailedConnection(address: address, reason: error.message)])
        }
    }
}
