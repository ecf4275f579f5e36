import Basics
import ClusterSession
import Operations
import Reports
import SwarmModel
import SwarmStore

/// The latest updates and deployments of the services on the screen.
///
/// Finding them decodes records, so each is kept until one of its objects changes.
struct UpdatesFeature: ConsoleFeature {
    private struct Reading: Equatable {
        let revision: UInt64
        let page: Int
        let selection: ObjectReference?
    }

    private var services: [ServiceID: (version: UInt64, update: LatestUpdate?)] = [:]
    private var stacks: [String: (versions: [UInt64?], deployment: LatestDeployment)] = [:]
    private var reading: Reading?

    subscript(service: ServiceID) -> LatestUpdate? { services[service]?.update }

    func deployment(of stack: String) -> LatestDeployment? { stacks[stack]?.deployment }

    static func update(_ event: FeatureEvent, in model: inout ConsoleModel) -> [ConsoleEffect] {
        if case .rewound = event { model.updates = Self() }
        guard case .sync = event, let cluster = model.shownCluster else { return [] }
        let reading = Reading(
            revision: cluster.revision,
            page: model.pages.top.number,
            selection: model.surface == .services ? model.selection : nil
        )
        guard reading != model.updates.reading else { return [] }
        model.updates.reading = reading
        let rollouts = model.shownRollouts
        for subject in subjects(of: cluster, in: model) {
            model.updates.read(subject, rollouts, in: cluster)
        }
        if model.updates.services.count > cluster.serviceOrder.count {
            model.updates.forgetRemoved(in: cluster)
        }
        return []
    }

    private static func subjects(of cluster: ClusterState, in model: ConsoleModel)
        -> [ObjectReference]
    {
        switch model.pages.top.body {
        case .rollout(let page): [page.subject]
        case .text(let page) where page.content == .updates:
            cluster.serviceOrder.map { .service($0) } + cluster.stacks.names.map { .stack($0) }
        case .dashboard:
            model.shownRollouts.trackers.filter { $1.state?.isActive == true }.map {
                .service($0.key)
            }
        case .table where model.surface == .services: [model.selection].compactMap(\.self)
        case .text, .table, .logs: []
        }
    }

    private mutating func read(
        _ subject: ObjectReference,
        _ rollouts: RolloutTrackers,
        in cluster: ClusterState
    ) {
        if let id = subject.service, let service = cluster.store.service(id) {
            guard services[id]?.version != service.meta.version else { return }
            let update = LatestUpdate(of: service, tracker: rollouts.tracker(of: id), in: cluster)
            services[id] = (service.meta.version, update)
        } else if case .stack(let name) = subject, let members = cluster.stacks.members[name] {
            for id in members.services { read(.service(id), rollouts, in: cluster) }
            let versions = members.references.map(cluster.version)
            guard stacks[name]?.versions != versions else { return }
            let updated = members.services.compactMap { cluster.store.service($0) }
                .compactMap { service in self[service.id].map { (service, $0) } }
            stacks[name] = (versions, LatestDeployment(of: name, among: updated, in: cluster))
        }
    }

    private mutating func forgetRemoved(in cluster: ClusterState) {
        services = services.filter { cluster.exists(.service($0.key)) }
        stacks = stacks.filter { cluster.exists(.stack($0.key)) }
    }
}
