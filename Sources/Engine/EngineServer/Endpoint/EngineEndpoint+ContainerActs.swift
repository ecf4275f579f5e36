import UncheckedWrites
import Basics
import ClusterSession
import ServerAPI
import Machines
import SwarmModel
import SwarmStore

// Direct actions on task containers. The swarm detects the change and replaces the task.
extension EngineEndpoint {
    func removed(
        _ name: String,
        _ query: QueryItems,
        _ view: EngineView
    ) async throws(EngineError) -> APIReply {
        let container = try await container(name, view)
        if container.state != .exited {
            guard query.flag("force") else {
                throw EngineError(
                    status: 409,
                    message: "You cannot remove a running container \(container.id). Stop the "
                        + "container before attempting removal or force remove"
                )
            }
            await feed.publish(container.event("kill", ["signal": "9"], at: view.snapshot))
            _ = try await session.perform(.removeContainer(container.task.id))
        }
        await ledger.remove(container.id)
        await feed.publish(container.event("destroy", at: view.snapshot))
        return .empty(204)
    }

    func acted(
        _ act: Route.ContainerAction,
        _ name: String,
        _ query: QueryItems,
        _ view: EngineView
    ) async throws(EngineError) -> APIReply {
        if act == .kill { return try await killed(name, query, view) }
        let container = try await container(name, view)
        switch act {
        case .start:
            if container.isRunning { return .empty(304) }
            throw .notStartedAgain
        case .stop, .restart:
            // Docker does not treat stopping a stopped container as an error.
            guard container.isRunning else {
                if act == .stop { return .empty(304) }
                throw .notStartedAgain
            }
            // A restart also ends the task, because the agent sees the process exit.
            try await stop(container, query, view)
            return .empty(204)
        case .pause, .unpause:
            guard container.isRunning else {
                throw EngineError(
                    status: 409,
                    message: "Container \(container.id) is not running"
                )
            }
            throw .cannot(
                "pause a simulated container's process. Use docker container stop to stop it"
            )
        case .rename:
            throw .cannot("rename a task's container because the swarm identifies it by name")
        case .update:
            throw .cannot(
                "update a task's container. Use docker service update to change its service"
            )
        case .kill: return .empty(204)
        }
    }

    /// Stops the container's process and waits for it to exit.
    private func stop(
        _ container: ContainerView,
        _ query: QueryItems,
        _ view: EngineView
    ) async throws(EngineError) {
        var grace: Duration?
        if let text = query["t"], !text.isEmpty {
            guard let seconds = Int64(text), seconds < 1_000_000_000 else {
                throw EngineError(
                    status: 400,
                    message: "strconv.Atoi: parsing \"\(text)\": invalid syntax"
                )
            }
            // A negative timeout waits indefinitely.
            grace = seconds < 0 ? .seconds(1_000_000_000) : .seconds(seconds)
        }
        await feed.publish(container.event("kill", ["signal": "15"], at: view.snapshot))
        _ = try await session.perform(.stopContainer(container.task.id, grace: grace))
        await ended(container)
        await feed.publish(container.event("stop", at: await session.snapshot()))
    }

    private func killed(
        _ name: String,
        _ query: QueryItems,
        _ view: EngineView
    ) async throws(EngineError) -> APIReply {
        let container: ContainerView
        do throws(EngineError) {
            container = try await self.container(name, view)
        } catch {
            throw EngineError(
                status: error.status,
                message: "Cannot kill container: \(name): \(error.message)"
            )
        }
        guard container.isRunning else {
            throw EngineError(
                status: 409,
                message: "Cannot kill container: \(name): Container \(container.id) is not running"
            )
        }
        let signal = query["signal"].flatMap { $0.isEmpty ? nil : $0 } ?? "KILL"
        _ = try await session.perform(.signalContainer(container.task.id, signal: signal))
        await feed.publish(container.event("kill", ["signal": signal], at: view.snapshot))
        if ["KILL", "SIGKILL", "9"].contains(signal.uppercased()) { await ended(container) }
        return .empty(204)
    }

    /// Waits until a container's process exits or the client disconnects.
    private func ended(_ container: ContainerView) async {
        guard let machines = session as? any MachineSession, let node = container.task.nodeID
        else { return }
        for await _ in await session.snapshots() {
            let machine = await machines.machine(of: node)
            if machine?.containers[container.task.id] == nil { return }
        }
    }

    /// Removes stopped containers, both task containers and standalone containers.
    func prunedContainers(
        _ query: QueryItems,
        _ view: EngineView
    ) async throws(EngineError) -> APIReply {
        let filters = try query.filters()
        try filters.check(accepted: ["label", "label!", "until"])
        let options = try PruneFilter(filters, at: view.snapshot.wallTime(of: view.snapshot.now))
        let (own, size) = try await engine(view).change { engine, now throws(EngineError) in
            engine.pruneContainers({ options.takes($0.labels, from: $0.createdAt) }, at: now)
        }
        if !filters.values.isEmpty {
            return try Self.pruned(own.map(\.description), size)
        }
        let ended = await containers(view).filter { $0.state == .exited }
        for container in ended {
            await ledger.remove(container.id)
            await feed.publish(container.event("destroy", at: view.snapshot))
        }
        return try Self.pruned(own.map(\.description) + ended.map { $0.id.description }, size)
    }

    private static func pruned(_ ids: [String], _ size: Int) throws(EngineError) -> APIReply {
        try .json(
            [
                "ContainersDeleted": ids.isEmpty ? .null : JSONValue(ids),
                "SpaceReclaimed": JSONValue(size),
            ] as JSONValue
        )
    }
}

extension EngineError {
    /// Returns an error for an unsupported operation.
    ///
    /// `text` names the operation and any alternative.
    static func cannot(_ text: String) -> EngineError {
        EngineError(status: 501, message: "skep cannot \(text)")
    }

    /// The error for an attempt to start a task's container after it has exited.
    static let notStartedAgain = cannot(
        "restart a task's container because the swarm has replaced it with a new task"
    )
}
