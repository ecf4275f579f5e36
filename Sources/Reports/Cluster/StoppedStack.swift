import ClusterSession
import Basics
import Localization
import Operations
package import SwarmModel
package import SwarmStore

/// The services of a stack that `skep stack stop` has scaled to 0.
package struct StoppedStack {
    package let stopped: [Service]
    /// Whether no service has been started again.
    package let isComplete: Bool

    /// Returns `nil` if none of the stack's services is stopped.
    package init?(of services: [Service], in store: Store) {
        stopped = services.filter { $0.stoppedCount != nil }
        if stopped.isEmpty { return nil }
        isComplete = services.allSatisfy { service in
            (service.spec.mode.replicas ?? 0) == 0
                || Workload(of: service, in: store, now: store.now).exits
        }
    }
}

extension Finding {
    static func aboutStoppedStacks(in cluster: ClusterState) -> [Finding] {
        cluster.stacks.names.compactMap { name in
            let ids = cluster.stacks.members[name]?.services ?? []
            let services = ids.compactMap { cluster.store.service($0) }
            guard let stack = StoppedStack(of: services, in: cluster.store) else { return nil }
            let names = Amount.list(stack.stopped.map(\.name), limit: 3)
            let isInterrupted = stack.stopped.contains {
                $0.isPartlyStarted && cluster.snapshot.now - $0.meta.updatedAt > .seconds(10)
            }
            return Finding(
                .stoppedStack,
                isInterrupted ? .warning : .note,
                Subject(.stack(name), name),
                stack.isComplete ? "stopped" : "partly stopped (\(names))",
                fixes: [Fix("start it", .start(stack: name))]
            )
        }
    }
}
