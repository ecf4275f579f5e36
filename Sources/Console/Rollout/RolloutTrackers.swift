import Basics
import ClusterSession
import Operations
import SwarmModel
import SwarmStore

/// The rollouts that are going on, and the last one of each service.
struct RolloutTrackers: Sendable {
    private(set) var trackers: [ServiceID: RolloutTracker] = [:]

    func tracker(of service: ServiceID) -> RolloutTracker? { trackers[service] }

    /// How far a rollout of the service is; `nil` while none goes on.
    func glance(at service: Service, in cluster: ClusterState, now: Moment) -> RolloutGlance? {
        guard service.updateStatus?.state.isActive == true, let tracker = trackers[service.id]
        else {
            return nil
        }
        return RolloutGlance(
            up: tracker.count(.up),
            count: tracker.count,
            standstill: tracker.standstill(at: cluster.known(upTo: now))
        )
    }

    /// Starts to follow all rollouts that are under way.
    mutating func begin(in cluster: ClusterState) {
        for id in cluster.serviceOrder {
            guard let service = cluster.store.service(id),
                service.updateStatus?.state.isActive == true
            else { continue }
            follow(service, in: cluster)
        }
    }

    /// Starts to follow a service for its screen, if nobody does yet.
    mutating func open(_ id: ServiceID, in cluster: ClusterState) {
        guard trackers[id] == nil, let service = cluster.store.service(id) else { return }
        follow(service, in: cluster)
    }

    /// Takes the differences of two snapshots over.
    ///
    /// Tasks are taken before a status, since a rollout that is complete is not touched any more.
    mutating func record(_ differences: StoreDifferences, in cluster: ClusterState) {
        for change in differences.services { noteTarget(change, in: cluster) }
        if differences.nodes.contains(where: { $0.before?.status.state != $0.after?.status.state })
        {
            let down = cluster.store.downNodes
            for id in trackers.keys { trackers[id]?.record(downNodes: down) }
        }
        for change in differences.tasks {
            if let after = change.after {
                trackers[after.serviceID]?.record(after)
                if after.desiredState > .running { review(placeOf: after, in: cluster.store) }
            } else if let before = change.before {
                trackers[before.serviceID]?.forget(before)
                // The swarm forgets old tasks, but never the last one of a place that it keeps.
                if cluster.store.tasks(of: before.serviceID, in: before.place).isEmpty {
                    trackers[before.serviceID]?.leave(before.place)
                }
            }
        }
        for change in differences.services { noteStatus(change, in: cluster) }
    }

    /// One that is told to go may leave its place to an older one (UPD-21), or take it along.
    private mutating func review(placeOf task: SwarmTask, in store: Store) {
        guard let service = trackers[task.serviceID]?.service else { return }
        let staying = store.tasks(of: service.id, in: task.place)
            .filter { $0.isLive && $0.desiredState <= .running }
        for other in staying { trackers[service.id]?.record(other) }
        if staying.isEmpty, store.isGivenUp(task.place, by: service) {
            trackers[service.id]?.leave(task.place)
        }
    }

    private mutating func noteTarget(_ change: Difference<Service>, in cluster: ClusterState) {
        guard let after = change.after else {
            if let before = change.before { trackers[before.id] = nil }
            return
        }
        guard let before = change.before, change.hasNewTarget else { return }
        follow(after, in: cluster, after: failure(before: before, after: after))
    }

    private mutating func noteStatus(_ change: Difference<Service>, in cluster: ClusterState) {
        guard let after = change.after, !change.hasNewTarget else { return }
        let isActive = after.updateStatus?.state.isActive == true
        let wasOver = trackers[after.id]?.isOver ?? true
        trackers[after.id]?.record(after)
        if wasOver, isActive { follow(after, in: cluster) }
    }

    private mutating func follow(
        _ service: Service,
        in cluster: ClusterState,
        after failed: RolloutTracker.Failure? = nil
    ) {
        trackers[service.id] = RolloutTracker(
            service: service,
            in: cluster.store,
            nodeNames: cluster.nodeNames,
            isSampled: !cluster.snapshot.source.isEmbedded,
            after: failed
        )
    }

    /// What failed, if the new target is an automatic rollback's.
    private func failure(before: Service, after: Service) -> RolloutTracker.Failure? {
        guard let status = after.updateStatus, status.state.isRollback,
            !status.message.hasPrefix("manually")
        else { return nil }
        return trackers[before.id]?.asFailure(message: status.message)
    }
}

extension Difference<Service> {
    /// Whether tasks have to be replaced to follow the change.
    fileprivate var hasNewTarget: Bool {
        guard let before, let after else { return false }
        return before.taskSpec != after.taskSpec || before.spec.endpoint != after.spec.endpoint
    }
}
