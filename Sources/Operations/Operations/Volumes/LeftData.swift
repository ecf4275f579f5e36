package import Basics
package import SwarmModel
package import SwarmStore

/// Local volumes that stayed on a node when Swarm started the service's task on another one.
///
/// The evidence is Swarm's task history, so this ends when Swarm forgets the earlier task.
package struct LeftData: Sendable {
    /// The service label that lists the nodes whose volumes count, separated by commas.
    ///
    /// Its value `any` declares the data disposable.
    package static let label = "skep.data"
    package static let disposable = "any"

    package let volumes: [String]
    /// The nodes on which tasks run without that data.
    package let nodes: [Node]
    /// The nodes that have the data.
    package let homes: [Node]
    /// All nodes that the service's tasks are assigned to.
    package let usedNodes: [Node]

    /// Whether each task has left only one node, so that it is clear where to return.
    package var isClear: Bool { homes.count == nodes.count }

    package init?(of service: Service, in store: Store, now: Moment) {
        let spec = service.userSpec
        guard spec.hasVolumes, spec.mode.replicas != nil,
            spec.labels[Self.label] != Self.disposable
        else { return nil }
        let tasks = store.tasks(of: service.id).filter { $0.desiredState != .remove }
        let current = tasks.filter { $0.isLive && $0.isDesired }
        let used = Set(current.compactMap(\.nodeID))
        let unused = Set(tasks.compactMap(\.nodeID)).subtracting(used)
        guard let node = unused.min() ?? used.min(),
            !unused.isEmpty || spec.hasVolumePerSlot,
            !Workload(of: service, in: store, now: now).exits
        else { return nil }
        // The record of a volume move is better evidence.
        let volumes = DataUse.lastingLocalVolumes(of: spec, on: node, in: store).filter {
            VolumeRecord(of: $0, in: store)?.isMoved != true
        }
        if volumes.isEmpty { return nil }

        let writers = Dictionary(grouping: tasks, by: \.slotKey).mapValues { slot in
            let isOnlyFailure = slot.count(where: \.hasFailed) == 1
            return slot.filter {
                $0.mayHaveWritten(to: volumes, isOnlyFailure: isOnlyFailure, in: store)
            }
        }
        var nodes: [Node] = []
        var homes: [Node] = []
        for task in current {
            guard let node = task.nodeID.flatMap({ store.node($0) }), !spec.declaresData(on: node)
            else { continue }
            var left = Self.nodes(leftBy: task, after: writers[task.slotKey] ?? [], spec, in: store)
            // Another replica still uses the data on its node.
            if !spec.hasVolumePerSlot { left.removeAll { used.contains($0.id) } }
            if left.isEmpty { continue }
            nodes.append(node)
            let declared = left.filter(spec.declaresData)
            homes += declared.isEmpty ? left : declared
        }
        if nodes.isEmpty { return nil }
        self.volumes = volumes
        self.nodes = nodes.uniqued()
        self.homes = homes.uniqued()
        usedNodes = store.nodes.filter { used.contains($0.id) }
    }

    /// The other nodes on which the task's slot has written, most recent first.
    private static func nodes(
        leftBy task: SwarmTask,
        after writers: [SwarmTask],
        _ spec: ServiceSpec,
        in store: Store
    ) -> [Node] {
        let earlier = writers.filter { $0.meta.createdAt < task.meta.createdAt }
            .sorted { $0.meta.createdAt > $1.meta.createdAt }
        let firstStay = earlier.last { $0.nodeID == task.nodeID }?.meta.createdAt
        return earlier.compactMap { writer in
            guard writer.nodeID != task.nodeID, let node = writer.nodeID.flatMap({ store.node($0) })
            else { return nil }
            // Someone has brought the service back to its data with a constraint.
            if let firstStay, firstStay < writer.meta.createdAt, !spec.allows(node) { return nil }
            return node
        }.uniqued()
    }
}

extension ServiceSpec {
    package var hasVolumePerSlot: Bool { namedVolumes.contains { $0.contains(".Task.Slot") } }

    fileprivate func declaresData(on node: Node) -> Bool {
        let names = labels[LeftData.label]?.split(separator: ",").map(String.init) ?? []
        return names.contains(node.displayName) || names.contains(node.id.description)
    }
}

extension SwarmTask {
    /// A task that crashes at its start leaves only an empty volume behind.
    fileprivate func mayHaveWritten(to volumes: [String], isOnlyFailure: Bool, in store: Store)
        -> Bool
    {
        guard state >= .running, state != .rejected, status.container != nil,
            spec.value.container.mounts.contains(where: { volumes.contains($0.source) })
        else { return false }
        // An engine reports 255 for a container that its node's restart ended, and 137 after a kill.
        if isOnlyFailure, [137, 255].contains(status.container?.exitCode) { return true }
        return !hasFailed || store.endTime(of: self) - meta.createdAt >= ReleaseHealth.stableUptime
    }
}
