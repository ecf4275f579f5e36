package import Basics
import ClusterSession
package import SwarmModel
package import SwarmStore

/// Which node has the current copy of a volume that skep has moved, stored in a config.
///
/// The record is not part of the service or its stack, so it outlasts `docker stack deploy`,
/// `docker service rollback` and `docker stack rm`.
package struct VolumeRecord: Sendable {
    fileprivate struct Copies: Hashable, Codable, Sendable {
        var version = VolumeRecord.currentVersion
        let volume: String
        var home: RecordedNode
        var isMoved = false
        var stale: [RecordedNode] = []
        var partial: [RecordedNode] = []
        /// Set while a restore has left the copy on the home node incomplete.
        var isRestoring: Bool?

        var isWorthKeeping: Bool { isMoved || !partial.isEmpty || isRestoring == true }
    }

    private static let currentVersion = 1
    private static let labels = RecordLabels(
        name: "skep.volume",
        explanation: "The labels of this config record where skep has moved a volume."
    )

    package let config: Config
    /// The node with the current data, or `nil` if it has left the swarm.
    package let home: Node?
    /// The nodes whose copy is complete but out of date.
    package let stale: [Node]
    /// The nodes on which an unfinished move may have left a part of the data.
    package let partial: [Node]
    private let copies: Copies

    package init?(of volume: String, in store: Store) {
        guard let config = store.config(named: Self.name(of: volume)) else { return nil }
        self.init(config, in: store)
    }

    private init?(_ config: Config, in store: Store) {
        guard let copies = Self.labels.record(Copies.self, in: config.spec),
            copies.version == Self.currentVersion, config.name == Self.name(of: copies.volume)
        else { return nil }
        self.config = config
        self.copies = copies
        home = copies.home.node(in: store)
        stale = copies.stale.compactMap { $0.node(in: store) }
        partial = copies.partial.compactMap { $0.node(in: store) }
    }

    package static func all(in store: Store) -> [VolumeRecord] {
        store.configs { !ReleaseRecord.isRecord($0) }.compactMap { Self($0, in: store) }
    }

    package static func all(of spec: ServiceSpec, in store: Store) -> [VolumeRecord] {
        guard spec.task.container.mounts.contains(where: \.hasTemplate) else {
            return spec.namedVolumes.compactMap { Self(of: $0, in: store) }
        }
        // One slot's volume says nothing about the nodes of the other slots.
        return all(in: store).filter { record in
            spec.mounts(ofVolume: record.volume).contains {
                !$0.hasTemplate || record.isRestoring || spec.marker?.kind == .volume
            }
        }
    }

    /// Returns the hostname in a saved record if this swarm has no such node.
    static func missingHome(of config: ConfigSpec, in store: Store) -> String? {
        guard let home = labels.record(Copies.self, in: config)?.home else { return nil }
        return home.node(in: store) == nil ? home.hostname : nil
    }

    /// Returns the volume of a saved record if its restore had not finished.
    static func restoringVolume(of config: ConfigSpec) -> String? {
        labels.record(Copies.self, in: config).flatMap { $0.isRestoring == true ? $0.volume : nil }
    }

    package var volume: String { copies.volume }
    package var homeName: String { home?.displayName ?? copies.home.hostname }
    /// Whether a move has ever switched the service to another node.
    package var isMoved: Bool { copies.isMoved }
    package var removal: ClusterCommand { .removeConfig(config.id) }

    /// Whether a task on the node would start on missing, partial or stale data.
    package func lacksData(on node: NodeID) -> Bool {
        if isRestoring { return true }
        return node != home?.id && (isMoved || isPartial(on: node))
    }

    /// Whether a restore has begun to overwrite the volume, and has not finished.
    package var isRestoring: Bool { copies.isRestoring == true }

    package func isPartial(on node: NodeID) -> Bool {
        node == home?.id ? isRestoring : partial.contains { $0.id == node }
    }

    /// The command that records the start or the end of a restore that has no service to stop.
    ///
    /// A service that is created later starts on that node, unless other nodes have replicas' data too.
    package static func restoring(
        _ volume: String,
        on node: Node,
        isComplete: Bool,
        isOnlyCopy: Bool,
        in store: Store
    ) -> ClusterCommand? {
        var copies = Copies(volume: volume, home: RecordedNode(node))
        copies.isMoved = isOnlyCopy
        copies.isRestoring = isComplete ? nil : true
        return copies.isWorthKeeping
            ? write(copies, owner: "", in: store) : Self(of: volume, in: store)?.removal
    }

    /// The command that records that a node no longer has a partial copy.
    package func removingPartialCopy(on node: NodeID, in store: Store) -> ClusterCommand {
        var copies = copies
        copies.partial = partial.filter { $0.id != node }.map(RecordedNode.init)
        return copies.isWorthKeeping ? Self.write(copies, owner: "", in: store) : removal
    }

    private static func name(of volume: String) -> String {
        RecordLabels.configName("skep-volume", volume)
    }

    private static func write(_ copies: Copies, owner: String, in store: Store) -> ClusterCommand {
        let text = (try? OrderedJSON.compact(copies)) ?? ""
        return labels.write(text, owner: owner, to: name(of: copies.volume), in: store)
    }
}

// How a volume move keeps the records current.
extension VolumeRecord {
    /// The lease of a service's move.
    ///
    /// A heartbeat in the service's own marker would restart its update.
    static func lease(of service: Service, in store: Store) -> Lease {
        let leases = all(of: service.spec, in: store).map { labels.lease(of: $0.config) }
        return leases.first { !$0.owner.isEmpty && $0.renewedAt >= service.meta.updatedAt }
            ?? Lease(owner: service.spec.marker?.owner ?? "", renewedAt: service.meta.updatedAt)
    }

    /// Returns a config as it will be once its move has recorded the switch to the new node.
    static func current(_ config: Config, in store: Store, now: Moment) -> ConfigSpec {
        var spec = config.spec
        guard labels.text(of: config) != nil else { return spec }
        for service in store.services {
            guard let marker = service.spec.marker else { continue }
            let snapshot = ClusterSnapshot(of: store, now: now)
            for case .updateConfig(config.id, _, let labels) in updates(
                for: service.spec,
                after: marker,
                owner: nil,
                in: snapshot
            ) {
                spec.labels = labels
            }
        }
        return spec
    }

    /// Returns the commands that bring the records up to date with the marker of a move.
    ///
    /// - Parameters:
    ///   - spec: The service's spec.
    ///   - marker: The latest marker of the move.
    ///   - owner: The process whose lease to renew, or `nil` if the move has ended.
    ///   - isCopyRemoved: Whether the partial copy of an aborted move is gone.
    ///   - snapshot: The cluster.
    /// - Returns: No commands if the records are current.
    static func updates(
        for spec: ServiceSpec,
        after marker: ServiceMarker,
        owner: String?,
        isCopyRemoved: Bool = false,
        in snapshot: ClusterSnapshot
    ) -> [ClusterCommand] {
        let store = snapshot.store
        guard marker.kind == .volume, let home = marker.node.flatMap({ store.node($0) }) else {
            return []
        }
        let fixed = spec.dataMounts(on: home.id, in: store).names(of: .named).filter {
            !$0.contains("{{")
        }
        return (fixed + [marker.transfer?.volume].compactMap(\.self)).uniqued().compactMap {
            volume in
            let record = Self(of: volume, in: store)
            var copies = Copies(volume: volume, home: RecordedNode(home))
            var stale = record?.stale ?? []
            var partial = record?.partial ?? []
            let destination = marker.destination.flatMap { store.node($0) }
            if let source = marker.source.flatMap({ store.node($0) }) {
                stale.append(source)
            } else if let destination, isCopyRemoved {
                partial.removeAll { $0.id == destination.id }
            } else if let destination, owner != nil {
                partial.append(destination)
            }
            copies.isMoved = record?.isMoved == true || marker.source != nil
            copies.stale = stale.filter { $0.id != home.id }.map(RecordedNode.init).uniqued()
            copies.partial = partial.filter { $0.id != home.id }.map(RecordedNode.init).uniqued()

            let stage = marker.transfer?.volume == volume ? marker.transfer?.stage : nil
            if let record, record.isMoved, stage == .backup || stage == .restore,
                marker.destination == nil
            {
                // Reading a copy does not make it the current one.
                copies = record.copies
            }
            copies.isRestoring = stage == .overwriting ? true : record?.copies.isRestoring
            if stage == .restored { copies.isRestoring = nil }
            // A backup needs the record only for its lease.
            guard copies.isWorthKeeping || (stage != nil && owner != nil) else {
                return record?.removal
            }
            let lease = record.map { labels.lease(of: $0.config) }
            let isDue = lease.map { $0.owner.isEmpty || $0.needsRenewal(at: snapshot.now) } ?? true
            guard copies != record?.copies || (owner != nil && isDue) else { return nil }
            return write(copies, owner: owner ?? "", in: store)
        }
    }
}
