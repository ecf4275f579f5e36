package import Basics
import Scheduling
package import SwarmModel
package import SwarmStore

/// What Swarm does to a service's tasks if the service gets a spec, by the core's own rules.
///
/// Two writes with the same effect have the same risks, whichever command sends them.
package struct WriteEffect: Sendable {
    package let service: Service
    /// The spec as it is sent.
    package let spec: ServiceSpec
    /// The assigned tasks that Swarm replaces, each judged by its own spec.
    package private(set) var replaced: [SwarmTask] = []
    /// The other tasks that started with other constraints, which new registry credentials replace.
    ///
    /// Swarm ignores other constraints or other credentials, but not both (UPD-3).
    package private(set) var replacedByLogin: [SwarmTask] = []
    let store: Store
    let now: Moment

    package init(of service: Service, sending spec: ServiceSpec, in store: Store, now: Moment) {
        self.service = service
        self.spec = spec
        self.store = store
        self.now = now
        guard spec.mode.replicas != 0 else { return }
        var updated = Service(id: service.id, spec: spec)
        updated.specVersion = nil
        var dirtiness = TaskDirtiness(service: updated, rules: store.rules)
        let changesPorts =
            (service.spec.endpoint ?? EndpointSpec()) != (spec.endpoint ?? EndpointSpec())
        for task in store.tasks(of: service.id)
        where task.isLive && task.isDesired && task.nodeID != nil {
            let isMisplaced = task.spec.value.effect(of: spec.task) == .misplaced
            let isDirty = dirtiness.isDirty(task, on: task.nodeID.flatMap { store.node($0) })
            // An engine lists tasks without their ports, which Swarm compares only if their constraints
            // are current (UPD-3). Any update reruns a job (JOB-6).
            if isDirty || changesPorts && !isMisplaced || spec.mode.isJob {
                replaced.append(task)
            } else if isMisplaced {
                replacedByLogin.append(task)
            }
        }
    }

    /// The number of slots that the write adds, which is negative for a scale-down.
    package var addedSlots: Int {
        Int(clamping: spec.mode.replicas ?? 0) - Int(clamping: service.spec.mode.replicas ?? 0)
    }

    /// Whether a slot gets a task of another spec, even if it has no task now.
    var replacesTasks: Bool {
        !replaced.isEmpty || service.userSpec.effect(of: spec.withoutMarker) == .replaced
    }
    var startsService: Bool { service.userSpec.mode.replicas == 0 && addedSlots > 0 }
    var stopsService: Bool { spec.mode.replicas == 0 && addedSlots < 0 }

    /// The nodes on which a new task can start.
    package var possibleNodes: Set<NodeID> { spec.eligibleNodes(as: service, in: store) }

    /// The most running tasks that the write stops, because Swarm chooses those of a scale-down.
    package func stoppedCount(sendsLogin: Bool = false) -> Int {
        let running = store.tally(of: service.id).running
        let surplus = addedSlots < 0 ? max(0, running - Int(clamping: spec.mode.replicas ?? 0)) : 0
        let restarted = (replaced + (sendsLogin ? replacedByLogin : [])).count {
            $0.state == .running
        }
        return min(running, surplus + restarted)
    }
}

extension Store {
    /// Whether any update of the service would make Swarm replace tasks.
    func hasOutdatedTasks(_ service: Service) -> Bool {
        var dirtiness = TaskDirtiness(service: service, rules: rules)
        return tasks(of: service.id).contains { task in
            task.isLive && task.isDesired && task.nodeID != nil
                && dirtiness.isDirty(task, on: task.nodeID.flatMap { node($0) })
        }
    }

    /// The tasks that Swarm is stopping, and whose containers may still run.
    package func endingTasks(of service: Service) -> [SwarmTask] {
        tasks(of: service.id).filter { task in
            task.isLive && !task.isDesired
                && task.nodeID.flatMap { node($0) }?.status.state == .ready
        }
    }

    /// Whether a container of a service without replicas may still be running.
    ///
    /// A second update deletes the tasks that are stopping, so that only the grace period is left
    /// as evidence (swarmkit: manager/orchestrator/replicated/services.go, `reconcile`).
    package func isStopping(_ service: Service, now: Moment) -> Bool {
        guard service.spec.mode.replicas == 0 else { return false }
        if !endingTasks(of: service).isEmpty { return true }
        guard service.previousSpec?.mode.replicas == 0, service.spec.writesData else {
            return false
        }
        let record = service.stoppedCount == nil ? nil : DataRecord(of: service.name, in: self)
        let stop = record?.writtenAt ?? service.meta.updatedAt
        return now - stop < (service.spec.task.container.stopGracePeriod ?? .seconds(10))
    }
}

extension ServiceSpec {
    /// Whether a task writes to something that the next task uses too.
    package var writesData: Bool {
        task.container.mounts.contains { !$0.readOnly && ($0.isNamedVolume || $0.kind == .bind) }
    }
}
