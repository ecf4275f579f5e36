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
    var isRestart: Bool { spec.task.forceUpdate > service.spec.task.forceUpdate }
    var changesPlacement: Bool {
        spec.withoutMarker.task.placement.constraints != service.userSpec.task.placement.constraints
    }
    /// Whether the write can start or stop a task, at least together with new registry credentials.
    var affectsTasks: Bool {
        replacesTasks || addedSlots != 0 || changesPlacement || !replacedByLogin.isEmpty
    }
    var startsService: Bool { service.userSpec.mode.replicas == 0 && addedSlots > 0 }
    var stopsService: Bool { spec.mode.replicas == 0 && addedSlots < 0 }

    /// Whether Swarm can start a new task on the same data before the old container has exited.
    var outlastsSwarmsWait: Bool {
        let isSlow = replaced.contains { task in
            let grace = task.spec.value.container.stopGracePeriod ?? .zero
            return task.isServing && grace > Admission.oldTaskTimeout
        }
        guard isSlow, !spec.allowsSecondWriter, spec.marker?.kind != .pause,
            spec.marker?.kind.isUpdate != false
        else { return false }
        let location = DataLocation(of: service, mounting: spec, in: store, now: now)
        let writes = location.mounts.protected.contains { $0.isWritable && $0.storage != .portable }
        return writes && (location.staysWithData || spec.mode.replicas == 1)
    }

    /// Whether skep prevents that by stopping the service first, which suits only one replica and one step.
    var stopsFirst: Bool {
        service.spec.mode.replicas == 1 && spec.canary == nil && outlastsSwarmsWait
    }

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
}
