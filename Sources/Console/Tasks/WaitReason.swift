import Basics
package import SwarmModel
package import SwarmStore

/// What keeps a task or an update waiting where Swarm itself says nothing.
///
/// Swarm behaves so, and skep with it; only the words are skep's own.
package enum WaitReason {
    /// Why a task waits; `nil` if it does not, or if its error says why.
    package static func reason(_ task: SwarmTask, in store: Store) -> String? {
        guard task.desiredState <= .complete, let service = store.service(task.serviceID) else {
            return nil
        }
        if JobEnds.isCutOff(task, in: store) { return localized(JobEnds.cutOffWords) }
        switch task.state {
        case .new: return takenPort(of: service, in: store) ?? address(for: task, in: store)
        case .pending where task.nodeID == nil: return laterSpec(task, of: service)
        default: return nil
        }
    }

    /// A rollback does not ask whether the ports of the earlier spec are still free.
    private static func takenPort(of service: Service, in store: Store) -> String? {
        let wanted = (service.spec.endpoint?.ports ?? [])
            .filter { $0.publishMode == .ingress && $0.publishedPort != 0 }
        if wanted.isEmpty { return nil }
        for other in store.services where other.id != service.id {
            let port = (other.endpoint?.ports ?? []).first { port in
                wanted.contains {
                    port.publishMode == .ingress && $0.publishedPort == port.publishedPort
                        && $0.transport == port.transport
                }
            }
            guard let port else { continue }
            return localized(
                "port \(port.publishedPort)/\(port.transport.rawValue) belongs to \(other.name)"
            )
        }
        return nil
    }

    /// Those on which a task needs an address: its own, and the routing mesh for a published port.
    static func networks(of task: SwarmTask, in store: Store) -> [Network] {
        let own = task.spec.value.networks.compactMap { store.network($0.target) }
        let usesIngress = store.service(task.serviceID)?.spec.endpoint?.usesIngress == true
        return own + (usesIngress ? [store.ingressNetwork].compactMap(\.self) : [])
    }

    /// Swarm tells only its own log that a network is full.
    private static func address(for task: SwarmTask, in store: Store) -> String? {
        let names = networks(of: task, in: store).filter { !$0.spec.isNodeLocal }.map(\.name)
        return names.isEmpty ? nil : localized("waits for an address on \(Amount.list(names))")
    }

    private static func laterSpec(_ task: SwarmTask, of service: Service) -> String? {
        service.passesOver(task) ? localized(passedOverWords) : nil
    }

    static let passedOverWords: LocalizedText =
        "the service was changed since: Swarm places it no more, only a forced update (r) does"
}
