import Basics
import ClusterSession
import SwarmModel
import SwarmStore

/// Warnings about how a change affects pending tasks.
///
/// After a service change that replaces no tasks, the scheduler retries the pending tasks only once
/// (NSN-3). They then stay pending even if resources become available.
extension DialogBuilder {
    func tellWaiting(_ contents: inout DialogContent) {
        switch contents.action {
        case .command(.updateService(let id, _, let spec)):
            guard let service = store.service(id) else { return }
            if service.spec.effect(of: spec) == .none { tellLastTry(of: service, spec, &contents) }
            let replicas = (service.spec.mode.replicas ?? 0, spec.mode.replicas ?? 0)
            if replicas.1 < replicas.0 { tellPassedOver(&contents, but: [id], Self.lacksRoom) }
        case .command(.updateNode(let id, _, let spec)):
            guard var node = store.node(id), spec.availability == .active else { return }
            let old = node.spec
            guard spec.availability != old.availability || spec.labels != old.labels else { return }
            node.spec = spec
            tellPassedOver(&contents) { service, _ in service.parsedConstraints.allMatch(node) }
        case .command(.removeService(let id)):
            tellPassedOver(&contents, but: [id], Self.lacksRoom)
        case .removeStack(let name):
            let leaving = Set(cluster.stacks.members[name]?.services ?? [])
            tellPassedOver(&contents, but: leaving, Self.lacksRoom)
        default: return
        }
    }

    /// Returns whether a task is pending because resources or a port are in use.
    private static func lacksRoom(_: Service, _ task: SwarmTask) -> Bool {
        ["insufficient resources", "port already in use"].contains {
            task.status.error.contains($0)
        }
    }

    private func tellLastTry(
        of service: Service,
        _ spec: ServiceSpec,
        _ contents: inout DialogContent
    ) {
        guard store.tally(of: service.id).waiting > 0 else { return }
        // Pending tasks are removed first when a service is scaled down (REP-25).
        let replicas = (service.spec.mode.replicas ?? 0, spec.mode.replicas ?? 0)
        let leaving = replicas.1 < replicas.0 ? Int(clamping: replicas.0 - replicas.1) : 0
        let count =
            store.tasks(of: service.id).count { task in
                task.state == .pending && task.nodeID == nil && task.desiredState <= .complete
                    && !task.status.error.isEmpty && !service.passesOver(task)
            } - leaving
        guard count > 0 else { return }
        contents.warn(
            "\(Amount.count(count, "task")) pending: Swarm retries only once after this change; after that, force an update (r)"
        )
    }

    private func tellPassedOver(
        _ contents: inout DialogContent,
        but leaving: Set<ServiceID> = [],
        _ isHelped: (Service, SwarmTask) -> Bool
    ) {
        let names = cluster.serviceOrder.compactMap { id -> String? in
            guard !leaving.contains(id), store.tally(of: id).waiting > 0,
                let service = store.service(id), service.previousSpec != nil,
                store.tasks(of: id).contains(where: {
                    service.passesOver($0) && isHelped(service, $0)
                })
            else { return nil }
            return service.name
        }
        guard !names.isEmpty else { return }
        contents.warn(
            "\(Amount.list(names)): pending tasks will stay pending until you force an update (r)"
        )
    }
}
