package import Basics
package import Localization
package import SwarmModel
package import SwarmStore

/// A service that a maintenance has stopped in place, and that runs on another node instead.
///
/// `docker stack deploy` causes this, because it removes the pin.
package struct DisplacedService: Hashable, Sendable {
    package let id: ServiceID
    package let name: String
    private let node: String
    private let home: Node

    package var message: LocalizedText {
        "runs on \(node) without its data, which is on \(home.displayName)"
    }

    package var fix: String {
        "another client removed its pin; to return to the data, run docker service update --constraint-add node.id==\(home.id) \(name); "
            + "to keep it on \(node), run skep maintenance --resume --accept data:\(name)"
    }

    package static func all(in plan: MaintenancePlan, _ store: Store) -> [DisplacedService] {
        (plan.current?.dataNodes ?? [:]).keys.sorted().compactMap { store.service(named: $0) }
            .compactMap { Self($0, in: plan, store) }
    }

    package init?(_ service: Service, in plan: MaintenancePlan, _ store: Store) {
        guard let stop = plan.current, let dataNodes = stop.dataNodes?[service.name],
            let home = NodeID(stop.id).flatMap({ store.node($0) }),
            !plan.acceptances.accepts(.data, service: service.name, node: stop.name)
        else { return nil }
        let movedTo = VolumeRecord.all(of: service.spec, in: store).compactMap(\.home?.id)
        let nodes = store.tasks(of: service.id).filter { $0.isLive && $0.isDesired }.compactMap(
            \.nodeID
        )
        guard !nodes.contains(home.id),
            let other = nodes.first(where: {
                !dataNodes.contains($0.description) && !movedTo.contains($0)
            })
        else { return nil }
        id = service.id
        name = service.name
        node = store.node(other)?.displayName ?? other.short
        self.home = home
    }
}
