import Sending
import Basics
import ClusterSession
import EngineServer
import PortBalancing
import Stacks
import SwarmModel
import SwarmStore
import Synchronization

/// Produces the responses of simulated services to external requests for a published port.
///
/// Each request goes through the simulated cluster, so it is counted, affects health and is
/// balanced by the routing mesh.
final class PublishedPages: Sendable {
    private let session: any ClusterSession
    /// The round-robin position for ports that are published in host mode.
    private let turn = Mutex(0)

    init(session: any ClusterSession) { self.session = session }

    /// Returns the response, and an error message if no replica responded.
    func response(_ path: String, at port: UInt32) async -> (page: SimulatedPage, problem: String) {
        // Answer favicon requests here. Browsers send one with every page, so round-robin balancing
        // would skip every other replica.
        if path == "/favicon.ico" { return (SimulatedPage(status: 404, body: "", by: nil), "") }
        let store = await session.snapshot().store
        var problem = "no node is running"
        var status = 502
        for node in nodes(publishing: port, in: store) {
            let target = RequestTarget.published(node: node, port: port)
            do throws(EngineError) {
                guard let report = try await session.submit(.request(target, count: 1)).requests
                else { continue }
                guard let failure = report.failure else {
                    return (await page(of: report, path, store), "")
                }
                problem = failure.reason
                if case .timedOut = failure { status = 504 }
                guard case .noRoute = failure else { break }
            } catch {
                problem = error.message
                break
            }
        }
        return (SimulatedPage(status: status, body: "(simulated) \(problem)\n", by: nil), problem)
    }

    private func page(of report: RequestReport, _ path: String, _ store: Store) async
        -> SimulatedPage
    {
        // The task may be newer than the earlier snapshot.
        let now = await session.snapshot().store
        guard let trace = report.traces.first, let task = now.task(trace.task) else {
            return SimulatedPage(status: 502, body: "(simulated) no replica responded\n", by: nil)
        }
        let body = await session.page(of: report, path: path, now)
        return SimulatedPage(
            status: trace.status,
            body: (body ?? "(simulated) \(trace.status) from \(trace.address)") + "\n",
            by: task.rowName
        )
    }

    /// Returns the nodes to try in order: the next node with a host-mode task, or else all ready
    /// nodes.
    private func nodes(publishing port: UInt32, in store: Store) -> [NodeID] {
        let own = store.hostPortTasks(port).compactMap(\.nodeID).filter {
            store.node($0)?.status.state != .down
        }
        guard !own.isEmpty else {
            return store.nodes.filter { $0.status.state == .ready }.map(\.id)
        }
        let first = turn.withLock { turn in
            turn += 1
            return (turn - 1) % own.count
        }
        return [own[first]]
    }
}

extension Store {
    /// Returns the running tasks that publish a port in host mode.
    fileprivate func hostPortTasks(_ port: UInt32) -> [SwarmTask] {
        services.filter { $0.endpoint?.ports.contains { $0.publishMode == .host } ?? false }
            .flatMap { tasks(of: $0.id) }
            .filter { task in
                task.state == .running
                    && task.hostPorts.contains { $0.publishedPort == port && $0.transport == .tcp }
            }
    }
}
