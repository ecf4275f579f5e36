import Basics
import ClusterSession
import SwarmModel
import SwarmStore

/// What a change does, and does not do, for tasks that wait for a node.
///
/// After a change of a service that replaces none of its tasks, the scheduler tries those that wait
/// once more and then never again (NSN-3): room that comes later does not help them.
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

    /// Whether a task waits for what others take: room, or a port.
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
        // Those that wait are the first to go when there are to be fewer (REP-25).
        let replicas = (service.spec.mode.replicas ?? 0, spec.mode.replicas ?? 0)
        let leaving = replicas.1 < replicas.0 ? Int(clamping: replicas.0 - replicas.1) : 0
        let count =
            store.tasks(of: service.id).count { task in
                task.state == .pending && task.nodeID == nil && task.desiredState <= .complete
                    && !task.status.error.isEmpty && !service.passesOver(task)
            } - leaving
        guard count > 0 else { return }
        contents.warn(
            "\(Amount.count(count, "task")) without a node: Swarm tries once more after this, then only a forced update (r) helps"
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
            "\(Amount.list(names)): waiting tasks go on waiting, only a forced update (r) places them"
        )
    }
}
