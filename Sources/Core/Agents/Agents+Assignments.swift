package import Basics
import GoTemplate
package import SwarmModel
package import SwarmStore

// Assignments that the dispatcher sends to nodes, and how the agents handle them.
extension Agents {
    /// How long the dispatcher batches a node's assignment changes before it sends them (DIS-31).
    private static let deliveryDelay = Duration.milliseconds(100)
    private static let deliveryLimit = 100

    /// Queues an assignment change for the task's node.
    ///
    /// Status-only changes are not sent (DIS-32).
    mutating func observeTask(before: SwarmTask?, after: SwarmTask?, now: Moment) {
        guard let after else {
            if let before {
                forgetCommand(of: before.id)
                if healthRecords[before.id] != nil { healthRecords[before.id] = nil }
            }
            guard let before, let node = before.nodeID, containerSlot(of: before.id) != nil else {
                return
            }
            return record(before.id, for: node, now: now)
        }
        guard let node = after.nodeID, after.state >= .assigned else { return }
        if after.isDead, let slot = containerSlot(of: after.id), containers[slot]?.phase == .ended {
            return remove(slot)
        }
        if let before, before.nodeID == node, before.desiredState == after.desiredState,
            before.state >= .assigned
        {
            return
        }
        if after.isDead, containerSlot(of: after.id) == nil { return }
        record(after.id, for: node, now: now)
    }

    private mutating func record(_ task: TaskID, for node: NodeID, now: Moment) {
        guard let slot = sessionSlot(of: node), var session = sessions[slot] else { return }
        sessions[slot] = nil
        session.pending.append(task)
        session.lastPendingAt = now
        let isFull = session.pending.count == Self.deliveryLimit
        if !session.isDeliveryDue || isFull {
            session.isDeliveryDue = true
            deadlines.add(.delivery(session: slot), at: isFull ? now : now + Self.deliveryDelay)
        }
        sessions[slot] = session
    }

    /// Sends a node its pending changes once no new change has arrived for the batching delay.
    mutating func deliver(to slot: Int32, _ store: Store, now: Moment) {
        guard let session = sessions[slot], session.isConnected, !session.pending.isEmpty else {
            sessions[slot]?.isDeliveryDue = false
            return
        }
        let sendAt = session.lastPendingAt + Self.deliveryDelay
        if sendAt > now, session.pending.count < Self.deliveryLimit {
            return deadlines.add(.delivery(session: slot), at: sendAt)
        }
        sessions[slot]?.pending = []
        sessions[slot]?.isDeliveryDue = false
        for id in session.pending { assign(id, to: slot, store, now: now) }
    }

    /// Handles one task assignment on the agent.
    mutating func assign(_ id: TaskID, to session: Int32, _ store: Store, now: Moment) {
        let known = containerSlot(of: id)
        guard let task = store.task(id), task.nodeID == sessions[session]?.node else {
            if let known { remove(known) }
            return
        }
        if let known {
            follow(task.desiredState, known, at: now)
        } else if task.isLive {
            accept(task, session, store, now: now)
        }
    }

    /// Advances a container's desired state, and starts or stops the container to match.
    ///
    /// A desired state that is earlier in the task lifecycle is ignored (LIF-3).
    private mutating func follow(_ desired: TaskState, _ slot: Int32, at now: Moment) {
        guard let container = containers[slot], desired > container.desired else { return }
        containers[slot]?.desired = desired
        if desired >= .shutdown {
            shutDown(slot, at: now)
        } else if container.phase == .ready, desired > .ready {
            start(slot, at: now)
        }
    }

    /// Accepts a task and creates a container for it (AGT-20).
    private mutating func accept(_ task: SwarmTask, _ session: Int32, _ store: Store, now: Moment) {
        var (recipe, rejection) = recipe(for: task, store)
        examineHealthCheck(of: &recipe, store)
        var container = newContainer(task, recipe, session, now: now)
        if recipe.needsFiles, container.startFailure.isEmpty {
            container.startFailure = missingFile(task.spec.value.container, on: session, store)
            if container.startFailure.isEmpty {
                container.startFailure = faultyFile(task, store)
            }
        }
        let isLost = task.state >= .starting
        if !isLost, rejection.isEmpty { prepareCommand(&container, task, recipe, store) }
        let slot = containers.insert(container)
        containerSlots.add(task.id.digits, at: Int(slot))
        sessions[session]?.containers.append(slot)
        queueReport(slot, at: now)
        if isLost {
            lose(slot, task, at: now)
        } else if !rejection.isEmpty {
            reject(slot, rejection)
        } else if task.desiredState >= .shutdown {
            shutDown(slot, at: now)
        } else {
            prepare(slot, at: now)
        }
    }

    /// Creates the simulated container of a task that was already in the store, to match the task's
    /// current state.
    package mutating func adopt(_ task: SwarmTask, _ store: Store, now: Moment) {
        guard task.isLive, task.state >= .assigned, let node = task.nodeID,
            let session = sessionSlot(of: node), sessions[session]?.isPowered == true,
            containerSlot(of: task.id) == nil
        else { return }
        guard task.state >= .ready else { return record(task.id, for: node, now: now) }
        let (recipe, _) = recipe(for: task, store)
        var container = newContainer(task, recipe, session, now: now)
        container.phase = .ready
        container.readyAt = task.status.timestamp
        if task.state == .running {
            container.phase = .started
            container.health = nil
            container.startedAt = task.status.timestamp
            container.runningAt = task.status.timestamp
        }
        let slot = containers.insert(container)
        containerSlots.add(task.id.digits, at: Int(slot))
        sessions[session]?.containers.append(slot)
        if task.desiredState >= .shutdown {
            shutDown(slot, at: now)
        } else if task.state == .running {
            awaitNextChange(slot, at: now)
        } else if task.desiredState > .ready {
            start(slot, at: now)
        }
    }

    private mutating func newContainer(
        _ task: SwarmTask,
        _ recipe: ContainerTemplate,
        _ session: Int32,
        now: Moment
    ) -> Container {
        var random = KeyedRandom.generator(seed, task.id.seed, .process)
        var acceptedAt = now + .nanoseconds(DurationRange.response.draw(using: &random))
        var preparingAt = acceptedAt + .nanoseconds(DurationRange.response.draw(using: &random))
        let replica = replicaLife(of: task)
        // Skip the simulated delays, because a real runtime may be faster than they are.
        if replica != nil { (acceptedAt, preparingAt) = (now, now) }
        var container = Container(
            task: task.id,
            seed: task.id.seed,
            session: session,
            image: recipe.image,
            place: Int32(sessions[session]?.containers.count ?? 0),
            desired: task.desiredState,
            acceptedAt: acceptedAt,
            preparingAt: preparingAt,
            stopGrace: recipe.stopGrace,
            stopSignal: recipe.stopSignal,
            exit: replica == nil ? plannedExit(recipe, task.id.seed) : nil,
            health: replica == nil ? healthWatch(recipe, task.id.seed) : nil,
            replica: replica
        )
        if replica == nil {
            container.startFailure = recipe.observedFailure(of: task)?.error ?? recipe.startFailure
        }
        return container
    }

    func plannedExit(_ recipe: ContainerTemplate, _ id: UInt64) -> Container.PlannedExit? {
        recipe.exit.map {
            .init(after: KeyedRandom.duration($0.after, seed, id, .exit), code: $0.code)
        }
    }

    /// Finds out, once for each spec, whether the health check's command decides its own result.
    private mutating func examineHealthCheck(of recipe: inout ContainerTemplate, _ store: Store) {
        guard recipe.health != nil, !recipe.isCheckExamined, recipe.image >= 0,
            replicas == .simulation, store.rules >= .fourth
        else { return }
        let (spec, profile) = (recipe.spec.value.container, images.profiles[Int(recipe.image)])
        recipe.health?.findFixedResult(spec, profile) { store.config($0)?.spec.data }
        recipe.isCheckExamined = true
        if newestRecipe?.spec === recipe.spec { newestRecipe = recipe }
    }

    func healthWatch(_ recipe: ContainerTemplate, _ id: UInt64) -> HealthWatch? {
        guard recipe.image >= 0 else { return nil }
        return recipe.health?.watch(images.profiles[Int(recipe.image)], seed, id)
    }

    /// Returns the template for a task's container and the node's rejection message.
    ///
    /// The message is empty if the node accepts the task.
    private mutating func recipe(
        for task: SwarmTask,
        _ store: Store
    ) -> (ContainerTemplate, rejection: String) {
        var rejection = unsupportedRuntime(of: task.spec.value)
        let recipe = recipe(for: task.spec)
        if let fault = taskFaults.last(where: { $0.rejects(task) }) { return (recipe, fault.error) }
        if let failure = recipe.observedFailure(of: task), failure.isRejection {
            return (recipe, failure.error)
        }
        if recipe.record?.hasStarted == true { return (recipe, "") }
        if let message = recipe.mountRejection, rejection.isEmpty, store.rules >= .third,
            task.nodeID.flatMap({ store.node($0) })?.description.platform.os != "windows"
        {
            rejection = message
        }
        guard rejection.isEmpty, recipe.hasTemplates else { return (recipe, rejection) }
        do throws(TemplateError) {
            var spec = task.spec.value
            spec.container = try task.container(
                on: task.nodeID.flatMap { store.node($0)?.description }
            )
            let profile = recipe.image < 0 ? ImageProfile() : images.profiles[Int(recipe.image)]
            return (
                ContainerTemplate(
                    Shared(spec),
                    image: recipe.image,
                    profile: profile,
                    record: recipe.record
                ), ""
            )
        } catch {
            return (recipe, error.description)
        }
    }

    /// Simulated nodes support only container tasks and network attachment tasks.
    private func unsupportedRuntime(of spec: TaskSpec) -> String {
        switch spec.runtime {
        case .container, .attachment: ""
        case .plugin, .generic, .missing: "unsupported runtime: \(goQuoted(spec.runtime.word))"
        }
    }

    private mutating func recipe(for spec: Shared<TaskSpec>) -> ContainerTemplate {
        if replicas == .forecast { return observedRecipe(for: spec) }
        if let newestRecipe, newestRecipe.spec === spec { return newestRecipe }
        let image =
            if replicas != .simulation || spec.value.isAttachment {
                // A real runtime manages its own images.
                images.positionOfAttachment()
            } else {
                images.position(of: spec.value.container.image, in: catalog)
            }
        let profile = image < 0 ? ImageProfile() : images.profiles[Int(image)]
        let recipe = ContainerTemplate(spec, image: image, profile: profile)
        newestRecipe = recipe
        return recipe
    }

    /// Removes a container in any phase (DIS-37, AGT-30).
    mutating func remove(_ slot: Int32) {
        guard let container = containers[slot] else { return }
        endCommand(slot, at: .zero)
        if container.replica != nil { noteOrders() }
        containers.remove(slot)
        containerSlots.remove(container.task.digits, at: Int(slot))
        guard var list = sessions[container.session]?.containers else { return }
        sessions[container.session]?.containers = []
        let index = Int(container.place)
        let last = list.removeLast()
        if index < list.count {
            list[index] = last
            containers[last]?.place = container.place
        }
        sessions[container.session]?.containers = list
    }
}

extension TaskSpec {
    fileprivate var isAttachment: Bool { if case .attachment = runtime { true } else { false } }
}

extension DurationRange {
    /// The simulated delay before an agent accepts a task, and again before it starts preparing the
    /// task.
    fileprivate static let response = DurationRange(.milliseconds(2), .milliseconds(15))
}
