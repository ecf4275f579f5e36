package import Basics
import Scheduling
package import SwarmModel
package import SwarmStore

// Pins a service without another change, and chooses the node of a new one.
extension Service {
    /// The choice for the service as it is.
    func pinChoice(in store: Store, now: Moment) -> PinChoice {
        let effect = WriteEffect(of: self, sending: spec, in: store, now: now)
        return PinChoice(for: effect, DataLocation(of: self, in: store, now: now))
    }

    /// The pin that the service needs and lacks, if skep knows where its data is.
    package func missingPin(in store: Store, now: Moment) -> DataPin? {
        isUnpinned(in: store, now: now) ? pinChoice(in: store, now: now).pin : nil
    }

    private func isUnpinned(in store: Store, now: Moment) -> Bool {
        !spec.task.container.mounts.isEmpty && spec.pin == nil
            && DataLocation(of: self, in: store, now: now).staysWithData
    }

    /// Whether a write of the pin alone leaves the tasks as they are.
    ///
    /// During an unfinished release, it would give that release to more tasks, and make it Swarm's previous spec.
    func canBePinnedAlone(in store: Store) -> Bool {
        let state = updateStatus?.state
        let isUpdating = state?.isActive == true || state?.isPaused == true
        return !isUpdating && spec.marker == nil && !spec.isPausedByOperator
            && spec.mode.replicas != 0 && !store.hasOutdatedTasks(self)
    }

    /// The write that pins a service whose replicas have all started.
    func pinningOnceRunning(in store: Store, now: Moment) -> ClusterCommand? {
        guard store.tally(of: id).running >= spec.mode.replicas ?? .max,
            let pin = missingPin(in: store, now: now), canBePinnedAlone(in: store)
        else { return nil }
        return updating(to: spec.pinned(by: pin))
    }

    /// Whether skep must stay, to finish a start or to pin the service once it runs.
    func needsFollowing(in store: Store, now: Moment) -> Bool {
        if isPartlyStarted { return true }
        let replicasBefore = previousSpec?.mode.replicas ?? 0
        guard spec.mode.replicas != 0, replicasBefore == 0,
            isUnpinned(in: store, now: now), !Workload(of: self, in: store, now: now).exits
        else { return false }
        return store.nodes.count(where: spec.allows) > 1
            && !TaskFit(self, in: store).eligibleNodes.isEmpty
    }
}

/// Chooses the nodes of services that have no data yet, before their tasks exist.
package struct FirstPlacement {
    private let store: Store
    private var chosen: [NodeID: Int] = [:]

    package init(in store: Store) { self.store = store }

    /// Whether any eligible node can run the service, as far as skep can know.
    ///
    /// Otherwise only Swarm's attempts find a node, for example the one that has a host path.
    package static func isPredictable(_ spec: ServiceSpec) -> Bool {
        let hasHostPort = spec.endpoint?.ports.contains { $0.publishMode == .host } == true
        let hasHostPath = spec.task.container.mounts.contains { $0.kind == .bind }
        return spec.mode.replicas == 1 && !hasHostPort && !hasHostPath
            && spec.task.resources.reservations.isEmpty
    }

    /// Returns the specs with a pin to the emptiest node that suits all of them, if there is one.
    package mutating func pinning(_ specs: [ServiceSpec]) -> [ServiceSpec] {
        let fits = specs.map { TaskFit(Service(id: Service(planned: $0).id, spec: $0), in: store) }
        let suitable = store.nodes { node in
            var load = NodeLoad(node, in: store)
            for (fit, spec) in zip(fits, specs) {
                for _ in 0..<(spec.mode.replicas ?? 0) {
                    guard fit.isEligible(node), fit.rejection(on: load) == nil else { return false }
                    load.add(fit)
                }
            }
            return true
        }
        func tasks(on node: Node) -> Int {
            store.tally(on: node.id).live + chosen[node.id, default: 0]
        }
        guard let node = suitable.min(by: { tasks(on: $0) < tasks(on: $1) }) else { return specs }
        chosen[node.id, default: 0] += specs.count
        return specs.map { spec in
            let canMove = store.nodes.count(where: spec.allows) > 1
            return canMove ? spec.pinned(by: DataPin(on: [node], in: store)) : spec
        }
    }
}
