import Basics
import ClusterSession
import Localization
import Operations
import Scheduling
import SwarmModel
import SwarmStore

extension SwarmCheck {
    static let unpinnedVolume = SwarmCheck(
        "unpinned-volume",
        .service,
        .warning,
        "Services that can move away from their local volumes",
        cause:
            "a local volume stays on its node, so a task that an update, a restart or a drain "
            + "moves to another node starts with an empty volume"
    ) { context in
        let store = context.store
        return context.services.compactMap { service in
            guard service.spec.mode.replicas != nil, !service.spec.task.container.mounts.isEmpty
            else { return nil }
            let location = DataLocation(of: service, in: store, now: context.now)
            let used = Set(location.nodes ?? [])
            let homes = context.nodes.filter { used.contains($0.id) }
            let volumes = location.localData
            guard !homes.isEmpty, !volumes.isEmpty else { return nil }
            // The constraints that a drain or a maintenance run adds are temporary.
            var own = service
            own.spec = service.userSpec
            let fit = TaskFit(own, in: store)
            let canMove = context.nodes.contains {
                !used.contains($0.id) && $0.status.state != .down && fit.mismatch(with: $0) == nil
            }
            // A service that has already left its data has its own finding, with another node.
            guard canMove, location.left == nil
            else { return nil }
            return context.match(
                service,
                "\(Amount.list(volumes)) on \(Amount.list(homes.map(\.displayName)))",
                Fix(
                    "pin the service to the nodes that have its data",
                    .pinning(service, to: homes, in: store)
                )
            )
        }
    }

    static let leftoverConstraint = SwarmCheck(
        "leftover-constraint",
        .service,
        .warning,
        "Services with data that the next registry credentials restart",
        cause:
            "a task keeps a constraint that its service has lost, so a deployment with new credentials restarts it on any node"
    ) { context in
        context.services.filter { !$0.spec.task.container.mounts.isEmpty }.compactMap { service in
            let tomorrow = WriteEffect(resending: service, in: context.store, now: context.now)
            guard service.spec.marker == nil, tomorrow.leftoverWarning != nil else { return nil }
            let fix =
                tomorrow.loginMovesData
                ? Fix("pin the service to the nodes that have its data", tomorrow.pinning)
                : Fix("replace the tasks", .restart(service: service.name))
            return context.match(service, "", fix)
        }
    }

    static let anonymousDatabase = SwarmCheck(
        "anonymous-volume",
        .service,
        .warning,
        "Databases in an anonymous volume",
        cause: "an anonymous volume starts empty in every new task, even on the same node"
    ) { context in
        context.services.compactMap { service in
            let location = DataLocation(
                of: service,
                inventories: context.cluster.inventories,
                in: context.store,
                now: context.now
            )
            guard let path = location.anonymousDatabase else { return nil }
            let fix = Fix(
                "save the data with the database's own tool first, because any update discards it, and then mount a named volume at that path"
            )
            return context.match(service, LocalizedText(named: path), fix)
        }
    }

    static let twoWriters = SwarmCheck(
        "start-first-with-volume",
        .service,
        .warning,
        "Updates that run two tasks on one volume",
        cause:
            "with start-first, the new task can open a local volume while the old task still writes to it"
    ) { context in
        context.services.compactMap { service in
            let spec = service.userSpec
            guard DataUse.overlapWarning(for: spec) != nil else { return nil }
            return context.match(
                service,
                LocalizedText(named: Amount.list(DataUse.exclusiveVolumes(of: spec))),
                Fix("stop the old task first", .change(service, .updateOrder(.stopFirst)))
            )
        }
    }
}
