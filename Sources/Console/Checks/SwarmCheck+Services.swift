import Basics
import ClusterSession
import SwarmModel
import SwarmStore

extension SwarmCheck {
    static let services = [restartWindow, startFirst, movingTag]
    static let tasks = [ghostTasks, passedOver]

    /// - Source: RST-13: only restarts within the window are counted.
    static let restartWindow = SwarmCheck(
        "restart-window",
        .warning,
        "Restart limits that never take effect",
        reason:
            "only attempts within the restart window count, and the window is no longer "
            + "than the restart delay, so a failing task restarts forever",
        wayOut:
            "set the window to several times the delay: docker service update --restart-window 2m SERVICE"
    ) { ground in
        ground.services.compactMap { service in
            guard let policy = service.spec.task.restart, policy.condition != .none,
                policy.neverAddsUp, let window = policy.window
            else { return nil }
            let (time, delay) = (Age.tenths(window), Age.tenths(policy.effectiveDelay))
            return ground.subject(service, "window \(time)s, delay \(delay)s")
        }
    }

    static let startFirst = SwarmCheck(
        "start-first-without-room",
        .warning,
        "Updates that will stall: start-first with no room for an extra task",
        reason:
            "the new task must start before the old task stops, but every node is at its "
            + "replica limit or already uses the host port",
        wayOut:
            "run docker service update --update-order stop-first SERVICE, or allow one more replica per node"
    ) { ground in
        ground.services.compactMap { service in
            guard service.spec.update?.order == .startFirst else { return nil }
            let host = service.spec.endpoint?.ports.first {
                $0.isFixedOnHost
            }
            if service.isGlobal {
                return host.map {
                    ground.subject(service, "host port \($0.publishedPort) on every node")
                }
            }
            guard let replicas = service.spec.mode.replicas, replicas > 0 else { return nil }
            let limit = service.spec.task.placement.maxReplicas
            let most = host == nil ? limit : 1
            guard most > 0 else { return nil }
            let room = UInt64(ground.takers(of: service)).multipliedReportingOverflow(by: most)
            guard !room.overflow, room.partialValue <= replicas else { return nil }
            return ground.subject(
                service,
                "\(replicas) replicas, max \(most) per node, room for \(room.partialValue)"
            )
        }
    }

    static let movingTag = SwarmCheck(
        "moving-tag",
        .note,
        "Images with a mutable tag",
        reason:
            "\"latest\" (the default tag) can point to a new image at any time, so nodes "
            + "may run different images and a rollback does not restore the old image",
        wayOut: "pin a version or digest: docker service update --image IMAGE:VERSION SERVICE"
    ) { ground in
        ground.services.compactMap { service in
            // An image that is pinned by digest does not change when its tag moves.
            guard let image = ImageReference(service.spec.task.container.image),
                image.digest == nil, (image.tag ?? "latest") == "latest"
            else { return nil }
            return ground.subject(service, LocalizedText(named: image.familiar))
        }
    }

    static let ghostTasks = SwarmCheck(
        "ghost-tasks",
        .failure,
        "Tasks on nodes that no longer exist",
        reason: "Swarm counts these tasks as running, but their actual state is unknown",
        wayOut: "replace the tasks with docker service update --force SERVICE"
    ) { ground in
        let nodes = Set(ground.nodes.map(\.id))
        var counts: [ServiceID: Int] = [:]
        for task in ground.store.allTasks where task.isLive && !task.isServiceless {
            guard let node = task.nodeID, !nodes.contains(node) else { continue }
            counts[task.serviceID, default: 0] += 1
        }
        return ground.services.compactMap { service in
            counts[service.id].map {
                ground.subject(service, LocalizedText(named: Amount.count($0, "task")))
            }
        }
    }

    /// - Source: NSN-3.
    static let passedOver = SwarmCheck(
        "tasks-passed-over",
        .failure,
        "Pending tasks that need a forced update",
        reason:
            "the service changed after these tasks were created, and the scheduler skips "
            + "tasks from an older spec version even when nodes have room",
        wayOut: "docker service update --force SERVICE"
    ) { ground in
        ground.services.compactMap { service in
            guard ground.store.tally(of: service.id).waiting > 0 else { return nil }
            let count = ground.store.tasks(of: service.id).count {
                service.passesOver($0)
            }
            return count == 0
                ? nil : ground.subject(service, LocalizedText(named: Amount.count(count, "task")))
        }
    }
}
