import Basics
package import ClusterSession
import Scheduling
package import SwarmModel
import SwarmStore

// The wait after a change of a node, which needs only the tasks that have room.
extension RolloutWatch {
    /// Watches the tasks that a change of a node starts, except those of services that already crash.
    package init(
        placing services: [Service],
        in snapshot: ClusterSnapshot,
        describedBy text: (any RolloutDescribing)? = nil
    ) {
        let (store, now) = (snapshot.store, snapshot.now)
        let healthy = services.filter { service in
            !Workload(of: service, in: store, now: now).exits
                && !SlotStatus.all(of: service, in: store, now: now).contains {
                    $0.state == .crashing
                }
        }
        self.init(healthy.map { ServiceWatch(placing: $0, now: now, describedBy: text) })
    }
}

extension ServiceWatch {
    fileprivate init(
        placing service: Service,
        now: Moment,
        describedBy text: (any RolloutDescribing)?
    ) {
        self.init(service, after: .presence, now: now, describedBy: text)
        needsOnlyPlacedTasks = true
    }

    func placement(
        of service: Service,
        _ diagnosis: ServiceDiagnosis,
        in snapshot: ClusterSnapshot
    ) -> State {
        let slots = SlotStatus.all(of: service, in: snapshot.store, now: snapshot.now)
        if let failure = failures.last, slots.contains(where: { $0.state == .stopped }) {
            return .failed(failure.message)
        }
        // A task keeps the scheduler's last error for a moment after a node has become available.
        let fit = TaskFit(service, in: snapshot.store)
        let isFull = service.isGlobal || fit.room(for: 1).limit != nil
        let isStarting = slots.contains {
            [.starting, .crashing].contains($0.state) || $0.state == .waiting && !isFull
        }
        let served = slots.filter { $0.current.isDesired || !$0.failures.isEmpty }.map(
            \.current.nodeID
        )
        let lacksTask = service.isGlobal && fit.eligibleNodes.contains { !served.contains($0.id) }
        guard isStarting || lacksTask else { return .done }
        return .turning(up: up, desired: desired, obstacle: text?.obstacle(of: diagnosis))
    }
}
