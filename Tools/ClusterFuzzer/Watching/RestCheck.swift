import Agents
import Basics
import SwarmModel
import SwarmStore
import SwarmWorld

/// Checks the conditions that must hold once faults are cleared and requests have stopped.
///
/// - Source: REP-20, GLB-1, JOB-3, NSN-1, NOD-1, UPD-50, LIF-30.
struct RestCheck {
    /// The age below which a task is assumed to be still in progress and is not checked.
    private static let settling = Duration.seconds(1)

    func look(
        at world: World,
        _ watches: Watches,
        _ findings: inout Findings
    ) {
        // A quorum cannot be restored if its managers left permanently.
        guard world.canCommitByCount else { return }
        let store = world.store
        for node in store.nodes { look(atContainersOf: node, world, &findings) }
        for service in store.services { look(at: service, world, watches, &findings) }
        for node in store.nodes where node.spec.availability == .drain {
            look(atDrained: node, store, &findings)
        }
        for id in store.servicesWithTasks where store.service(id) == nil {
            for task in store.tasks(of: id) where !Self.isOnSilentNode(task, store) {
                findings.record(.removedServicesGo, "\(task.text) outlives its service")
            }
        }
    }

    private func look(
        at service: Service,
        _ world: World,
        _ watches: Watches,
        _ findings: inout Findings
    ) {
        let store = world.store
        let tasks = store.tasks(of: service.id)
        let settled = tasks.filter { world.now - $0.meta.createdAt > Self.settling }
        for task in settled where task.isDesired && task.state <= .pending {
            look(atWaiting: task, store, watches, &findings)
        }
        let images = tasks.filter(\.isDesired).map(\.image) + [service.spec.task.container.image]
        let isSteady = images.allSatisfy(SimulatedImages.isSteady)
        switch service.spec.mode {
        case .replicated(let replicas) where isSteady:
            let mayGiveUp = watches.historyLimits.mayGiveUp.contains(service.id)
            look(at: service, replicas: Int(replicas), mayGiveUp, store, &findings)
        case .global where isSteady: lookAtGlobal(service, store, watches, &findings)
        case .replicatedJob(_, let total): look(at: service, total: Int(total), store, &findings)
        case .replicated, .global, .globalJob: break
        }
        // The update of a global service never ends if no task is left to update (GLB-3).
        if isSteady, service.isReplicated { lookAtUpdate(of: service, tasks, store, &findings) }
        if !service.spec.mode.isJob { lookAtHistory(of: service, world, watches, &findings) }
    }

    // MARK: - Services

    private func look(
        at service: Service,
        replicas: Int,
        _ mayGiveUp: Bool,
        _ store: Store,
        _ findings: inout Findings
    ) {
        var filled = 0
        for slot in store.slotKeys(of: service.id) {
            let tasks = store.tasks(of: service.id, in: slot)
            let desired = tasks.filter(\.isDesired)
            if desired.contains(where: { $0.state == .running && $0.desiredState == .running }) {
                filled += 1
            } else if desired.contains(where: { $0.state <= .pending }) {
                filled += 1  // Pending tasks are checked separately.
            }
        }
        findings.expect(
            filled == replicas || filled < replicas && mayGiveUp,
            .replicasConverge,
            "\(service.name) has \(filled) of \(replicas) replicas: "
                + store.tasks(of: service.id).filter(\.isDesired).map(\.text)
                .joined(separator: ", ")
        )
    }

    /// Returns whether the restart policy may have left a slot with only terminated tasks.
    private static func mayBeGivenUp(_ tasks: [SwarmTask], _ service: Service) -> Bool {
        tasks.contains { task in
            let policy = task.spec.value.restart
            return policy?.condition ?? .any != .any || policy?.maxAttempts ?? 0 > 0
        }
    }

    private func lookAtGlobal(
        _ service: Service,
        _ store: Store,
        _ watches: Watches,
        _ findings: inout Findings
    ) {
        // With a low history limit, the reaper may delete a task before it is replaced (LIF-33,
        // GLB-8).
        let mayBeReaped = watches.historyLimits.lowest < 5
        for node in store.nodes {
            let tasks = store.tasks(of: service.id, in: .node(node.id))
            let desired = tasks.filter(\.isDesired)
            let constraints =
                (try? Constraint.parse(service.spec.task.placement.constraints)) ?? []
            let suits = node.acceptsNewTasks && constraints.allMatch(node)
            if suits {
                // With start-first, the new task may wait alongside the old one.
                let isThere = desired.contains { $0.state == .running || $0.state <= .pending }
                findings.expect(
                    isThere
                        || desired.isEmpty
                            && (mayBeReaped || Self.mayBeGivenUp(tasks, service)),
                    .globalOnEveryNode,
                    "\(service.name) on \(node.displayName): "
                        + tasks.map(\.text).joined(separator: ", ")
                )
            } else if node.spec.availability != .pause, node.status.state == .ready {
                findings.expect(
                    desired.allSatisfy { $0.state == .pending },
                    .globalOnEveryNode,
                    "\(service.name) still has a desired task on \(node.displayName)"
                )
            }
        }
    }

    private func look(
        at service: Service,
        total: Int,
        _ store: Store,
        _ findings: inout Findings
    ) {
        guard service.spec.task.container.image.hasPrefix(SimulatedImages.brief) else { return }
        let tasks = store.tasks(of: service.id)
            .filter { $0.jobIteration == service.jobStatus?.iteration }
        let complete = tasks.count { $0.state == .complete }
        // Pending tasks are checked separately. A job does not replace tasks on an unreachable
        // node.
        let isWaiting = tasks.contains {
            $0.isDesired && ($0.state <= .pending || Self.isOnSilentNode($0, store))
        }
        findings.expect(
            complete == total || isWaiting || Self.mayBeGivenUp(tasks, service),
            .jobsComplete,
            "\(service.name) has \(complete) of \(total) complete"
        )
    }

    private func lookAtUpdate(
        of service: Service,
        _ tasks: [SwarmTask],
        _ store: Store,
        _ findings: inout Findings
    ) {
        let isInProgress =
            service.updateStatus?.state == .updating
            || service.updateStatus?.state == .rollbackStarted
        // An update waits for pending tasks, even those that are no longer desired, and for tasks
        // on unreachable nodes.
        let isWaiting =
            tasks.contains {
                $0.state <= .pending || $0.isLive && Self.isOnSilentNode($0, store)
            }
        findings.expect(
            !isInProgress || isWaiting,
            .updatesEnd,
            "the update of \(service.name) did not end: \(service.updateStatus?.message ?? "")"
        )
    }

    private func lookAtHistory(
        of service: Service,
        _ world: World,
        _ watches: Watches,
        _ findings: inout Findings
    ) {
        guard !watches.historyLimits.isUnknown else { return }
        let limit = watches.historyLimits.limit(of: service.id)
        for slot in world.store.slotKeys(of: service.id) {
            let tasks = world.store.tasks(of: service.id, in: slot)
                .filter { world.now - $0.meta.createdAt > Self.settling }
            let living = tasks.count { $0.isLive }
            findings.expect(
                tasks.count <= max(limit, living),
                .historyIsLimited,
                "\(service.name) keeps \(tasks.count) tasks in a slot, but the limit is \(limit)"
            )
        }
    }

    // MARK: - Pending tasks and drained nodes

    /// Checks that a task is pending only if no node can accept it, and that its error reports
    /// this.
    private func look(
        atWaiting task: SwarmTask,
        _ store: Store,
        _ watches: Watches,
        _ findings: inout Findings
    ) {
        guard task.state == .pending else {
            findings.expect(
                Self.lacksPort(task, store) || Self.lacksNetwork(task, store),
                .pendingIsExplained,
                "\(task.text) was never allocated"
            )
            return
        }
        // A task created before its service's spec changed is left pending (NSN-3).
        guard task.meta.createdAt > watches.specChanges.last(of: task.serviceID),
            task.specVersion == store.service(task.serviceID)?.specVersion
        else { return }
        if let id = task.nodeID {
            guard let node = store.node(id) else { return }
            findings.expect(
                Fit.rejection(of: task, by: node, in: store) != nil && !task.status.error.isEmpty,
                .pendingIsExplained,
                "\(task.text) is pending on \(node.displayName): \"\(task.status.error)\""
            )
            return
        }
        let taker = store.nodes.first { Fit.rejection(of: task, by: $0, in: store) == nil }
        findings.expect(
            taker == nil,
            .pendingIsExplained,
            "\(task.text) is pending, but \(taker?.displayName ?? "") could run it"
        )
        findings.expect(
            task.status.error.hasPrefix("no suitable node"),
            .pendingIsExplained,
            "\(task.text) is pending with the error \"\(task.status.error)\""
        )
    }

    /// Checks that a node's tasks in the store match the containers on its engine.
    private func look(atContainersOf node: Node, _ world: World, _ findings: inout Findings) {
        guard node.status.state == .ready else { return }
        let containers = world.agents.containers(on: node.id, now: world.now)
        for task in world.store.tasks(on: node.id) {
            let isThere = containers.contains { $0.task == task.id && $0.startedAt != nil }
            findings.expect(
                task.state != .running || isThere,
                .containersAgree,
                "\(task.text) has no container on \(node.displayName)"
            )
            guard node.spec.availability == .active, task.isDesired, task.takesRoom,
                let service = world.store.service(task.serviceID), !service.spec.mode.isJob
            else { continue }
            let meets = [task.spec.value.placement, service.spec.task.placement].contains {
                ((try? Constraint.parse($0.constraints)) ?? []).allMatch(node)
            }
            findings.expect(
                meets,
                .constraintsAreKept,
                "\(task.text) is not allowed on \(node.displayName)"
            )
        }
    }

    /// Checks that a drained node has no tasks, except job tasks, which run to completion.
    private func look(atDrained node: Node, _ store: Store, _ findings: inout Findings) {
        guard node.status.state == .ready else { return }
        for task in store.tasks(on: node.id)
        where task.takesRoom && task.jobIteration == nil {
            findings.record(.drainedIsEmpty, "\(task.text) is on \(node.displayName)")
        }
    }

    /// Returns whether another service publishes a port that the task's service needs.
    ///
    /// A rollback can cause this, because it does not check ports.
    private static func lacksPort(_ task: SwarmTask, _ store: Store) -> Bool {
        let desired = store.service(task.serviceID)?.spec.endpoint?.ports ?? []
        return store.services.contains { other in
            other.id != task.serviceID
                && (other.endpoint?.ports ?? []).contains { port in
                    desired.contains {
                        $0.publishMode == .ingress && port.publishMode == .ingress
                            && $0.publishedPort == port.publishedPort
                            && $0.transport == port.transport
                    }
                }
        }
    }

    /// Returns whether one of the task's networks no longer exists, which happens if it was removed
    /// while the service request was in flight.
    private static func lacksNetwork(_ task: SwarmTask, _ store: Store) -> Bool {
        task.spec.value.networks.contains { store.network($0.target) == nil }
    }

    private static func isOnSilentNode(_ task: SwarmTask, _ store: Store) -> Bool {
        guard let node = task.nodeID else { return false }
        return store.node(node)?.status.state != .ready
    }
}
