import Basics
package import SwarmModel
package import SwarmStore

/// Explains why a task or update is waiting when Swarm reports no reason.
///
/// The behavior is Swarm's, and skep reproduces it. Only the explanations come from skep.
package enum WaitReason {
    /// Returns the reason why a task is waiting, or `nil` if it is not waiting or its error already
    /// gives the reason.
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

    /// Reports a port conflict.
    ///
    /// A rollback does not check whether the ports of the previous spec are still free.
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
                "port \(port.publishedPort)/\(port.transport.rawValue) is in use by \(other.name)"
            )
        }
        return nil
    }

    /// Returns the networks on which a task needs an address, including the ingress network for
    /// published ports.
    static func networks(of task: SwarmTask, in store: Store) -> [Network] {
        let own = task.spec.value.networks.compactMap { store.network($0.target) }
        let usesIngress = store.service(task.serviceID)?.spec.endpoint?.usesIngress == true
        return own + (usesIngress ? [store.ingressNetwork].compactMap(\.self) : [])
    }

    /// Reports a missing address.
    ///
    /// Swarm reports an exhausted network only in the daemon log.
    private static func address(for task: SwarmTask, in store: Store) -> String? {
        let names = networks(of: task, in: store).filter { !$0.spec.isNodeLocal }.map(\.name)
        return names.isEmpty ? nil : localized("waiting for an IP address on \(Amount.list(names))")
    }

    private static func laterSpec(_ task: SwarmTask, of service: Service) -> String? {
        service.passesOver(task) ? localized(passedOverWords) : nil
    }

    static let passedOverWords: LocalizedText =
        "Swarm no longer schedules this task because the service has changed; force an update (r)"
}
