import Basics
import ClusterSession
import SwarmModel
import SwarmStore

extension SwarmCheck {
    static let services = [restartWindow, startFirst, movingTag]
    static let tasks = [ghostTasks, passedOver]

    /// - Source: RST-13: only replacements within the window count.
    static let restartWindow = SwarmCheck(
        "restart-window",
        .warning,
        "Restart limits that never take effect",
        reason:
            "only attempts within the window count, and it is no longer than the delay between two: "
            + "a task that fails is started again for ever",
        wayOut: "docker service update --restart-window 2m SERVICE, several times the delay"
    ) { ground in
        ground.services.compactMap { service in
            guard let policy = service.spec.task.restart, policy.condition != .none,
                policy.neverAddsUp, let window = policy.window
            else { return nil }
            let (time, delay) = (Age.tenths(window), Age.tenths(policy.effectiveDelay))
            return ground.subject(service, "window \(time) s, delay \(delay) s")
        }
    }

    static let startFirst = SwarmCheck(
        "start-first-without-room",
        .warning,
        "Updates that will stand: start-first without room for one task more",
        reason:
            "a new task is to run before the old one stops, but every node has as many as it may have, "
            + "or the port is taken there",
        wayOut:
            "docker service update --update-order stop-first SERVICE, or allow one more on a node"
    ) { ground in
        ground.services.compactMap { service in
            guard service.spec.update?.order == .startFirst else { return nil }
            let host = service.spec.endpoint?.ports.first {
                $0.isFixedOnHost
            }
            if service.isGlobal {
                return host.map { ground.subject(service, "port \($0.publishedPort) of each node") }
            }
            guard let replicas = service.spec.mode.replicas, replicas > 0 else { return nil }
            let limit = service.spec.task.placement.maxReplicas
            let most = host == nil ? limit : 1
            guard most > 0 else { return nil }
            let room = UInt64(ground.takers(of: service)).multipliedReportingOverflow(by: most)
            guard !room.overflow, room.partialValue <= replicas else { return nil }
            return ground.subject(
                service,
                "\(replicas) replicas, \(most) on a node, \(room.partialValue) fit"
            )
        }
    }

    static let movingTag = SwarmCheck(
        "moving-tag",
        .note,
        "Images by a tag that moves",
        reason:
            "\"latest\", or no tag, is another image tomorrow: nodes may run different ones, and a "
            + "rollback does not bring the old one back",
        wayOut: "name a version, or a digest: docker service update --image IMAGE:VERSION SERVICE"
    ) { ground in
        ground.services.compactMap { service in
            // With a digest it is one image for good.
            guard let image = ImageReference(service.spec.task.container.image),
                image.digest == nil, (image.tag ?? "latest") == "latest"
            else { return nil }
            return ground.subject(service, LocalizedText(named: image.familiar))
        }
    }

    static let ghostTasks = SwarmCheck(
        "ghost-tasks",
        .failure,
        "Tasks on nodes that are gone",
        reason: "the swarm counts them as if they ran, but nobody can tell what became of them",
        wayOut: "docker service update --force SERVICE makes new ones in their places"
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
        "Waiting tasks that only a forced update wakes",
        reason:
            "their service was changed since they were made, and the scheduler passes over tasks of an "
            + "earlier revision, however much room there is by now",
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
