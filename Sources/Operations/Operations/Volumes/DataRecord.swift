package import Basics
package import SwarmModel
package import SwarmStore

/// The nodes on which skep last saw a service's data, stored before a change makes Swarm forget them.
///
/// Like the volumes, the record outlasts the service and its stack.
package struct DataRecord: Sendable {
    private struct Contents: Hashable, Codable {
        var version = 1
        let volumes: [String]
        let nodes: [RecordedNode]
        /// The slot of each element of `nodes`, if each slot has its own volume.
        var slots: [UInt64?]?
        var left: [Departure]?
    }

    private struct Departure: Hashable, Codable {
        let from: RecordedNode
        let to: RecordedNode
        let isReturn: Bool
    }

    private static let labels = RecordLabels(
        name: "skep.data-nodes",
        explanation: "The labels of this config record which nodes have a service's volumes."
    )
    /// The longest time between the record and the change that it precedes.
    private static let longestDelay = Duration.seconds(30)

    let homes: [DataLocation.Home]
    let writtenAt: Moment
    /// The nodes that the service had already left.
    private let departures: [DataLocation.Departure]
    private let contents: Contents

    init?(of service: String, in store: Store) {
        guard let config = store.config(named: Self.name(of: service)) else { return nil }
        self.init(config, in: store)
    }

    /// The newest record of any service that had one of the volumes on a single node.
    static func newest(of volumes: [String], in store: Store) -> DataRecord? {
        store.configs.filter(isRecord).compactMap { Self($0, in: store) }
            .filter { $0.homes.count == 1 && $0.volumes.contains(where: volumes.contains) }
            .max { $0.writtenAt < $1.writtenAt }
    }

    private init?(_ config: Config, in store: Store) {
        guard let contents = Self.labels.record(Contents.self, in: config.spec),
            contents.version == 1
        else { return nil }
        func id(_ node: RecordedNode) -> NodeID { node.node(in: store)?.id ?? node.id }
        self.contents = contents
        let slots = (contents.slots ?? []) + contents.nodes.map { _ in nil }
        homes = zip(contents.nodes, slots).map { DataLocation.Home(node: id($0), slot: $1) }
        departures = (contents.left ?? []).map {
            DataLocation.Departure(from: id($0.from), to: id($0.to), isReturn: $0.isReturn)
        }
        writtenAt = config.meta.updatedAt
    }

    var volumes: [String] { contents.volumes }
    var allNodes: [NodeID] { homes.map(\.node) + departures.map(\.from) }

    /// Returns the nodes on which a replica may have written, the oldest first.
    func nodes(before current: DataLocation.Home, isPerSlot: Bool) -> [NodeID] {
        var own = homes.filter { !isPerSlot || $0.slot == current.slot }.map(\.node)
        if own.contains(current.node) { own = [current.node] }
        let left = departures.filter { own.contains($0.to) }
        return left.filter { !$0.isReturn }.map(\.from).reversed() + own
            + left.filter(\.isReturn).map(\.from)
    }

    /// Whether another client may have started and stopped the service since.
    func isOlder(than service: Service) -> Bool {
        service.meta.updatedAt - writtenAt > Self.longestDelay
    }

    static func isRecord(_ config: Config) -> Bool { labels.text(of: config) != nil }

    /// The command that records the node of each slot of a service that does not exist yet.
    static func write(slots nodes: [Node], of spec: ServiceSpec, in store: Store) -> ClusterCommand?
    {
        let contents = Contents(
            volumes: spec.namedVolumes,
            nodes: nodes.map(RecordedNode.init),
            slots: nodes.indices.map { UInt64($0 + 1) }
        )
        guard Self(of: spec.name, in: store)?.contents != contents,
            let text = try? OrderedJSON.compact(contents)
        else { return nil }
        return labels.write(text, owner: "", to: name(of: spec.name), in: store)
    }

    /// The command to send before another one that can remove the tasks which show the nodes.
    package static func write(before command: ClusterCommand, in store: Store, now: Moment)
        -> ClusterCommand?
    {
        var id = command.service
        if case .removeService(let removed) = command { id = removed }
        guard let service = id.flatMap({ store.service($0) }), service.isReplicated,
            !service.isPartlyStarted,
            !service.spec.task.container.mounts.isEmpty, !service.spec.hasDisposableData
        else { return nil }
        let spec = command.resultingSpec(in: store)?.withoutMarker
        let stops = spec == nil || spec?.mode.replicas == 0
        // A crash loop pushes the last working task out of Swarm's history.
        guard stops || spec?.isSameRelease(as: service.userSpec) == false else { return nil }

        let location = DataLocation(of: service, in: store, now: now)
        let stored = Self(of: service.name, in: store)
        // The file that starts a stopped service can have other constraints, and a removal takes the pin along.
        let canMove =
            location.allowedNodes == nil || (spec?.mode.replicas == 0 && store.nodes.count > 1)
            || (spec == nil && service.spec.pin != nil)
        guard stops || !location.volumes.isEmpty, canMove || stored != nil,
            let contents = contents(of: location),
            stops || stored?.contents != contents
        else { return nil }
        guard let text = try? OrderedJSON.compact(contents) else { return nil }
        return labels.write(text, owner: "", to: name(of: service.name), in: store)
    }

    private static func contents(of location: DataLocation) -> Contents? {
        guard case (let found?, isObserved: true) = location.search() else { return nil }
        func node(_ id: NodeID) -> RecordedNode? { location.store.node(id).map(RecordedNode.init) }
        let homes = found.filter { node($0.node) != nil }
        let left = location.departures.compactMap { departure -> Departure? in
            guard let from = node(departure.from), let to = node(departure.to) else { return nil }
            return Departure(from: from, to: to, isReturn: departure.isReturn)
        }
        return Contents(
            volumes: location.sources,
            nodes: homes.compactMap { node($0.node) },
            slots: location.service.spec.hasVolumePerSlot ? homes.map(\.slot) : nil,
            left: left.isEmpty ? nil : left
        )
    }

    fileprivate static func name(of service: String) -> String {
        RecordLabels.configName("skep-data", service)
    }
}

extension Store {
    /// Returns the names of the configs that record where a service's volumes are after its removal.
    package func recordsOutlasting(_ service: Service) -> [String] {
        let isWritten =
            DataRecord.write(before: .removeService(service.id), in: self, now: now) != nil
        let data =
            isWritten || DataRecord(of: service.name, in: self) != nil
            ? [DataRecord.name(of: service.name)] : []
        let moves = VolumeRecord.all(of: service.spec, in: self).compactMap { record -> String? in
            if case .removeConfig(let id) = record.removal { config(id)?.name } else { nil }
        }
        return data + moves
    }
}
