import Basics
import ClusterSession
import NodeAccess
import NodeCalls
import Operations
import Reports
import SwarmModel
import SwarmStore
import Synchronization

/// Checks the overlay networks in the background, so that a slow node does not delay other alerts.
final class NetworkWatch: Sendable {
    private static let interval = Duration.seconds(60)

    private let latest = Mutex<[Finding]>([])

    var findings: [Finding] { latest.withLock { $0 } }

    /// Checks until the task is canceled.
    func run(_ session: any ClusterSession, with engines: NodeEngines, progress: ProgressLine) async
    {
        var unchecked: Set<NodeID> = []
        repeat {
            guard let report = try? await engines.check(NetworkCall()), !Task.isCancelled else {
                continue
            }
            let snapshot = await session.snapshot()
            let alerts = NetworkText(report, store: snapshot.store).findings
            // If no engine was read, the problems are unknown rather than resolved.
            let isUnreachable = report.nodes.allSatisfy { report.unchecked[$0] != nil }
            if !isUnreachable { latest.withLock { $0 = alerts } }
            let names = report.nodes.filter {
                report.unchecked[$0] != nil && unchecked.insert($0).inserted
            }
            .compactMap { snapshot.store.node($0)?.displayName }
            if !names.isEmpty {
                progress.note(
                    "service discovery is not checked on \(names.joined(separator: ", ")). Run skep access for the reason."
                )
            }
        } while (try? await Task.sleep(for: Self.interval)) != nil
    }
}
