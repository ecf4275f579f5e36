import Basics
import ClusterSession
import Localization
import Operations
import Scheduling
import SwarmModel
import SwarmStore

extension SwarmCheck {
    static let services: [SwarmCheck] =
        [
            restartWindow, startFirst, unpinnedVolume, leftoverConstraint, pinNotInFile,
            proxyVolume, rejoinedHome,
            splitVolume, anonymousDatabase,
            twoWriters, movingTag,
        ]
        + downtime
    static let tasks = [ghostTasks, passedOver]

    /// - Source: RST-13: only restarts within the window are counted.
    static let restartWindow = SwarmCheck(
        "restart-window",
        .service,
        .warning,
        "Restart limits that never take effect",
        cause:
            "only attempts within the restart window count, and the window is no longer "
            + "than the restart delay, so a failing task restarts forever"
    ) { context in
        context.services.compactMap { service in
            guard let policy = service.spec.task.restart, policy.condition != .none,
                policy.neverAddsUp, let window = policy.window
            else { return nil }
            let (time, delay) = (Age.tenths(window), Age.tenths(policy.effectiveDelay))
            // The window must hold every attempt, with time for each task to start and fail.
            let attempt = min(policy.effectiveDelay, .seconds(86_400)) + .seconds(30)
            let needed = GoDuration.format(attempt * (min(policy.maxAttempts, 1_000) + 1))
            return context.match(
                service,
                "window \(time)s, delay \(delay)s",
                Fix(
                    "set the window to several times the delay",
                    .change(service, .restartWindow(needed))
                )
            )
        }
    }

    static let startFirst = SwarmCheck(
        "start-first-without-room",
        .service,
        .warning,
        "Updates that will stall: start-first with no room for an extra task",
        cause:
            "the new task must start before the old task stops, but no eligible node has "
            + "room for it"
    ) { context in
        context.services.compactMap { service in
            guard service.spec.update?.order == .startFirst else { return nil }
            func match(_ detail: LocalizedText) -> Match {
                let order = Fix(
                    "stop the old task first",
                    .change(service, .updateOrder(.stopFirst))
                )
                return context.match(service, detail, order, Fix("make room for one more task"))
            }
            let fit = TaskFit(service, in: context.store)
            let running = context.store.tasks(of: service.id).filter(\.isServing)
            guard !running.isEmpty, !service.spec.mode.isJob else { return nil }
            guard service.isGlobal else {
                let room = fit.room(for: 1)
                return room.limit.flatMap { text(of: $0, service, port: room.port) }
                    .map(match)
            }
            // The replacement of a global task must fit on the same node.
            let port = service.spec.endpoint?.ports.first(where: \.isFixedOnHost)?.publishedPort
            for task in running {
                guard let node = task.nodeID.flatMap({ context.store.node($0) }),
                    let limit = fit.rejection(on: node),
                    let detail = text(of: limit, service, port: port)
                else { continue }
                return match(detail)
            }
            return nil
        }
    }

    /// Describes a limit that stopping the old task first would avoid.
    private static func text(of limit: FilterRejection, _ service: Service, port: UInt32?)
        -> LocalizedText?
    {
        switch limit {
        case .hostPortInUse: "host port \(port ?? 0) on every node"
        case .insufficientResources: "insufficient CPU or memory"
        case .replicaLimit: "max \(service.spec.task.placement.maxReplicas) per node"
        default: nil
        }
    }

    static let movingTag = SwarmCheck(
        "moving-tag",
        .service,
        .note,
        "Images with a mutable tag",
        cause:
            "\"latest\" (the default tag) can point to a new image at any time, so nodes "
            + "may run different images and a rollback does not restore the old image"
    ) { context in
        context.services.compactMap { service in
            // An image that is pinned by digest does not change when its tag moves.
            guard let image = ImageReference(service.spec.task.container.image),
                image.digest == nil, (image.tag ?? "latest") == "latest"
            else { return nil }
            let name = image.familiar
            let versioned = ImageMessages.repository(name) + ":VERSION"
            let fix = Fix("pin a version or digest", .change(service, .image(versioned)))
                .needingInput()
            return context.match(service, LocalizedText(named: name), fix)
        }
    }

    static let ghostTasks = SwarmCheck(
        "ghost-tasks",
        .service,
        .failure,
        "Tasks on nodes that no longer exist",
        message: "has tasks on a node that no longer exists",
        cause: "Swarm counts these tasks as running, but their actual state is unknown"
    ) { context in
        let store = context.store
        let tasks = store.nodesWithTasks.filter { store.node($0) == nil }.flatMap(store.tasks(on:))
        var counts: [ServiceID: Int] = [:]
        for task in tasks where task.isLive && !task.isServiceless {
            counts[task.serviceID, default: 0] += 1
        }
        return context.services.compactMap { service in
            counts[service.id].map { context.restart(service, tasks: $0) }
        }
    }

    /// - Source: NSN-3.
    static let passedOver = SwarmCheck(
        "tasks-passed-over",
        .service,
        .failure,
        "Pending tasks that need a forced update",
        message: "has pending tasks that need a forced update",
        cause:
            "the service changed after these tasks were created, and the scheduler skips "
            + "tasks from an older spec version even when nodes have room"
    ) { context in
        context.services.compactMap { service in
            let count = context.store.waitingTasks(of: service.id).count {
                service.needsForcedUpdate(for: $0)
            }
            return count == 0
                ? nil : context.restart(service, tasks: count)
        }
    }
}

extension CheckContext {
    fileprivate func restart(_ service: Service, tasks: Int) -> SwarmCheck.Match {
        let detail = LocalizedText(named: Amount.count(tasks, "task"))
        return match(service, detail, Fix("replace the tasks", .restart(service: service.name)))
    }
}
