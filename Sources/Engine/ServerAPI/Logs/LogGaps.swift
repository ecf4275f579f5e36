package import Basics
package import ClusterSession
import SwarmModel
import SwarmStore

/// The tasks and nodes whose logs are unavailable, and the error with which Docker ends such
/// incomplete logs.
///
/// A manager requests logs from the nodes of the tasks that exist at the time of the request. It
/// gets no logs from disconnected nodes or for tasks that were never assigned. Clients that follow
/// the logs never see the error, because their stream does not end.
///
/// - Source: swarmkit manager/logbroker: `match`, `registerSubscription`, `Err`; moby
///   daemon/server/httputils/logstream.
package struct LogGaps: Hashable, Sendable {
    /// The nodes whose logs are unavailable.
    package let nodes: Set<NodeID>
    private let reasons: [String]

    package init(of target: LogRequest.Target, in view: EngineView) {
        let store = view.store
        let tasks: [SwarmTask] =
            switch target {
            case .task(let id): store.task(id).map { [$0] } ?? []
            // No logs are expected from tasks that have not started running.
            case .service(let id): store.tasks(of: id).filter { $0.state >= .running }
            }
        nodes = Set(tasks.compactMap(\.nodeID)).filter { store.node($0)?.status.state != .ready }
        reasons =
            nodes.sorted().map { "node \($0) is not available" }
            + tasks.filter { $0.nodeID == nil }.map { "task \($0.id) has not been scheduled" }
    }

    /// The error that ends the logs, or `nil` if they are complete.
    package var error: String? {
        if reasons.isEmpty { return nil }
        return
            "Error grabbing logs: rpc error: code = Unknown desc = warning: incomplete log stream. "
            + "some logs could not be retrieved for the following reasons: "
            + reasons.joined(separator: ", ")
    }
}
