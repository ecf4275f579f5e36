import Basics
package import ClusterSession
package import Localization
package import Operations
import SwarmModel
package import SwarmStore

// Dialogs, `plan`, `what-if` and dry runs all take their predictions from these risks.
extension Risk {
    /// The outcomes for a service, the worst first.
    package enum Harm: Comparable, Sendable {
        case lastingOutage, dataLoss, failedUpdate, failingTasks, missingReplicas, shortOutage,
            other
    }

    package var harm: Harm {
        switch cause {
        case .outage, .removed: .lastingOutage
        case .scaledToZero where needsWarning: .lastingOutage
        case .downtime: .shortOutage
        case .data: .dataLoss
        case .update: .failedUpdate
        case .failing: .failingTasks
        case .pending, .unreplaced, .ineligible: .missingReplicas
        default: .other
        }
    }

    /// Whether the change does not get to its end.
    package var stopsChange: Bool {
        if case .blocked = cause { true } else { cause == .rejected }
    }

    /// Returns the risks of a forecast, starting with the most serious.
    ///
    /// - Parameters:
    ///   - forecast: The forecast.
    ///   - store: The cluster before the change.
    ///   - inventories: What the nodes have reported about their volumes.
    /// - Returns: The risks.
    package static func all(
        in forecast: Forecast,
        before store: Store,
        inventories: NodeInventories = [:]
    ) -> [Risk] {
        var warnings =
            forecast.rejections.uniqued().map { Self(.rejected, "rejected by the cluster: \($0)") }
            + forecast.obstacles.map {
                Self(.blocked($0.kind), "stops and needs your decision: \($0.message)")
            }
        if forecast.isCut { warnings.append(Self(.unknown, incomplete)) }
        warnings += managers(in: forecast, store)
        let replicas = Dictionary(grouping: forecast.replicas, by: \.service)
        let tasks = Dictionary(grouping: forecast.tasks, by: \.service)
        let services = forecast.services.map { outlook in
            ServiceWarnings(
                outlook: outlook,
                replicas: replicas[outlook.service] ?? [],
                tasks: tasks[outlook.service] ?? [],
                forecast: forecast,
                store: store,
                inventories: inventories
            )
        }
        let ending = forecast.services.filter { $0.spec == nil || $0.spec?.mode.replicas == 0 }
        warnings += services.flatMap { $0.data + $0.others }.sorted { $0.harm < $1.harm }
            .namingUsers(in: store, besides: Set(ending.map(\.name)))
            .filter { $0.cause != .removed || $0.needsWarning }
        warnings += reach(in: forecast, before: store)
        warnings += canaries(in: forecast, store)
        // An update that is still running replaces the tasks that it has not reached.
        let updating = forecast.services.filter { $0.update?.isActive == true }.map(\.name)
        warnings += forecast.skipped.filter { !updating.contains($0.service) }.map { skipped in
            Self(
                .pending,
                "\(skipped.service): Swarm no longer retries \(Amount.count(skipped.count, "pending task")) until you force an update",
                service: skipped.service
            )
        }
        return warnings + nodes(in: forecast)
    }

    package static var incomplete: LocalizedText {
        "The full result is unknown because the change is too large to simulate"
    }

    private static func managers(in forecast: Forecast, _ store: Store) -> [Risk] {
        let (before, after) = (forecast.managersBefore, forecast.managersAfter)
        guard before.total > 0 else { return [] }
        guard after.hasQuorum else {
            let text: LocalizedText =
                before.hasQuorum
                ? "quorum will be lost: the swarm needs \(after.quorum) of \(after.total) managers to accept changes and replace tasks"
                : "still no quorum: \(after.quorum) managers must be able to reach each other"
            return [Self(.quorum, text)]
        }
        var warnings: [Risk] = []
        if after.tolerance == 0, before.tolerance > 0 {
            warnings.append(
                Self(.quorum, "after this change, the swarm loses its quorum if any manager fails")
            )
        }
        if after.total != before.total, after.total.isMultiple(of: 2) {
            let total = after.total
            warnings.append(
                Self(.quorum, "\(total) managers tolerate no more failures than \(total - 1)")
            )
        }
        if before.leader != after.leader, let leader = before.leader.flatMap({ store.node($0) }) {
            warnings.append(
                Self(.leader, "\(leader.displayName) is the leader, so another manager takes over")
            )
        }
        if forecast.leaderless > .zero {
            let time = Age.length(forecast.leaderless)
            warnings.append(
                Self(.leader, "no leader for \(time): the swarm cannot accept changes")
            )
        }
        return warnings
    }

    private static func nodes(in forecast: Forecast) -> [Risk] {
        forecast.nodes.filter { $0.before.status.state != .down && $0.after?.status.state == .down }
            .map { change in
                let (name, time) = (change.before.displayName, Age.length(change.time))
                return Self(.nodeDown, "\(name) is marked down after about \(time)")
            }
    }
}
