import Basics
import ClusterSession
import EngineServer
import PortBalancing
import SwarmModel
import SwarmStore
import Synchronization

/// What simulated services answer to who asks for a published port from outside of the swarm.
///
/// Each request is one of the cluster's: it counts, health follows, and the turns are those of the
/// routing mesh.
final class PublishedPages: Sendable {
    private let session: any ClusterSession
    /// Ports that nodes publish for tasks of their own are asked for node by node.
    private let turn = Mutex(0)

    init(session: any ClusterSession) { self.session = session }

    /// The answer, and what went wrong if nobody gave one.
    func answer(_ path: String, at port: UInt32) async -> (page: SimulatedPage, trouble: String) {
        // Browsers ask for it beside every page, and would take every other replica's turn.
        if path == "/favicon.ico" { return (SimulatedPage(status: 404, body: "", by: nil), "") }
        let store = await session.snapshot().store
        var trouble = "no node runs"
        for node in nodes(publishing: port, in: store) {
            let target = RequestTarget.published(node: node, port: port)
            do throws(EngineError) {
                guard let report = try await session.perform(.request(target, count: 1)).requests
                else { continue }
                guard let failure = report.failure else {
                    return (await page(of: report, path, store), "")
                }
                trouble = failure.reason
                guard case .noRoute = failure else { break }
            } catch {
                trouble = error.message
                break
            }
        }
        return (SimulatedPage(status: 502, body: "(simulated) \(trouble)\n", by: nil), trouble)
    }

    private func page(of report: RequestReport, _ path: String, _ store: Store) async
        -> SimulatedPage
    {
        // It may be younger than what we have looked at.
        let now = await session.snapshot().store
        guard let trace = report.traces.first, let task = now.task(trace.task) else {
            return SimulatedPage(status: 502, body: "(simulated) nobody answered\n", by: nil)
        }
        let body = await session.page(of: report, path: path, now)
        return SimulatedPage(
            status: trace.status,
            body: (body ?? "(simulated) \(trace.status) from \(trace.address)") + "\n",
            by: task.rowName
        )
    }

    /// Whom to ask, in this order: the next task's own node, or any that is up.
    private func nodes(publishing port: UInt32, in store: Store) -> [NodeID] {
        let own = store.hostPortTasks(port).compactMap(\.nodeID)
        guard !own.isEmpty else {
            return store.nodes.filter { $0.status.state == .ready }.map(\.id)
        }
        let first = turn.withLock { turn in
            turn += 1
            return (turn - 1) % own.count
        }
        return Array(own[first...] + own[..<first])
    }
}

extension Store {
    /// Tasks that run and whose nodes publish a port for them alone.
    fileprivate func hostPortTasks(_ port: UInt32) -> [SwarmTask] {
        services.filter { $0.endpoint?.ports.contains { $0.publishMode == .host } ?? false }
            .flatMap { tasks(of: $0.id) }
            .filter { task in
                task.state == .running
                    && task.hostPorts.contains { $0.publishedPort == port && $0.transport == .tcp }
            }
    }
}
