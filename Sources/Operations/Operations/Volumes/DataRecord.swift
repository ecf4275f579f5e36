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
    }

    private static let labels = RecordLabels(
        name: "skep.data-nodes",
        explanation: "The labels of this config record which nodes have a service's volumes."
    )
    /// The longest time between the record and the change that it precedes.
    private static let longestDelay = Duration.seconds(30)

    let volumes: [String]
    let nodes: [NodeID]
    private let writtenAt: Moment

    init?(of service: String, in store: Store) {
        guard let config = store.config(named: Self.name(of: service)),
            let contents = Self.labels.record(Contents.self, in: config.spec), contents.version == 1
        else { return nil }
        volumes = contents.volumes
        nodes = contents.nodes.map { $0.node(in: store)?.id ?? $0.id }
        writtenAt = config.meta.updatedAt
    }

    /// Whether another client may have started and stopped the service since.
    func isOlder(than service: Service) -> Bool {
        service.meta.updatedAt - writtenAt > Self.longestDelay
    }

    static func isRecord(_ config: Config) -> Bool { labels.text(of: config) != nil }

    /// The command to send before another one that can remove the tasks which show the nodes.
    package static func write(before command: ClusterCommand, in store: Store, now: Moment)
        -> ClusterCommand?
    {
        var id = command.service
        if case .removeService(let removed) = command { id = removed }
        guard let service = id.flatMap({ store.service($0) }), service.isReplicated,
            service.spec.hasVolumes,
            service.spec.labels[LeftData.label] != LeftData.disposable
        else { return nil }
        let spec = command.resultingSpec(in: store)?.withoutMarker
        let stops = spec == nil || spec?.mode.replicas == 0
        // A crash loop pushes the last working task out of Swarm's history.
        guard stops || spec?.isSameRelease(as: service.userSpec) == false else { return nil }

        let location = DataLocation(of: service, in: store, now: now)
        let stored = Self(of: service.name, in: store)
        guard location.isObserved, let nodes = location.nodes,
            location.allowedNodes == nil || stored != nil
        else { return nil }
        if !stops, stored?.nodes == nodes, stored?.volumes == location.volumes { return nil }
        let contents = Contents(
            volumes: location.volumes,
            nodes: nodes.compactMap { store.node($0) }.map(RecordedNode.init)
        )
        guard let text = try? OrderedJSON.compact(contents) else { return nil }
        return labels.write(text, owner: "", to: name(of: service.name), in: store)
    }

    private static func name(of service: String) -> String {
        RecordLabels.configName("skep-data", service)
    }
}
