import Basics
import Cells
import ClusterSession
import Localization
import Operations
import SwarmModel
import SwarmStore

/// The failures of a service's release in the last hour, also in the slots that work again.
struct RecentFailures {
    private static let period = Duration.seconds(3_600)
    private static let shownGroups = 5

    /// The tasks with the same error on the same node, the newest first.
    private let groups: [[SwarmTask]]
    private let cluster: ClusterState

    init(of service: Service, in cluster: ClusterState) {
        let store = cluster.store
        let failed = store.tasks(of: service.id).filter { task in
            task.hasFailed && !task.isEvicted
                && task.spec.value.runsSameContainers(as: service.spec.task)
                && cluster.snapshot.now - store.endTime(of: task) < Self.period
        }
        let newestFirst = failed.sorted { ($0.meta.createdAt, $0.id) > ($1.meta.createdAt, $1.id) }
        let alike = Dictionary(grouping: newestFirst) { [$0.status.error, $0.nodeID?.description] }
        groups = alike.values.sorted {
            ($0[0].meta.createdAt, $0[0].id) > ($1[0].meta.createdAt, $1[0].id)
        }
        self.cluster = cluster
    }

    /// Returns the task that a node has rejected, unless the node has started another one since.
    func rejection(on node: NodeID) -> SwarmTask? {
        guard let last = groups.first(where: { $0[0].nodeID == node })?[0], !last.hasRun else {
            return nil
        }
        let hasStartedSince = cluster.store.tasks(of: last.serviceID).contains {
            $0.nodeID == node && $0.state == .running && $0.meta.createdAt > last.meta.createdAt
        }
        return hasStartedSince ? nil : last
    }

    /// Pass `withFix` if no other part of the page explains a failure.
    func write(into text: inout Description, withFix: Bool) {
        guard let newest = groups.first?[0], withFix || groups.count > 1 else { return }
        text.section("Recent failures")
        for group in groups.prefix(Self.shownGroups) {
            let task = group[0]
            let age = Age.text(cluster.snapshot.now - cluster.store.endTime(of: task))
            let node = task.nodeID.map { cluster.nodeName($0).string } ?? "–"
            // The cause can differ between nodes, so one task's log does not stand for another group.
            let hasLog = group.contains { $0.id == cluster.crashes[task.serviceID]?.task }
            let error = cluster.briefError(of: task, withLog: hasLog) ?? ""
            text.line(Line("  \(group.count) × on \(node), last \(age) ago: \(error)", .warn))
        }
        guard withFix, let service = cluster.store.service(newest.serviceID),
            let fix = TaskErrorAdvice(newest, in: cluster.store).fix, !fix.asksWhy
        else { return }
        text.add([fix].withRisks(for: service, in: cluster.store), lead: "if it fails again:")
    }
}
