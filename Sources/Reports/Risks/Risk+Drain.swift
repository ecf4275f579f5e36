package import Basics
package import ClusterSession
import Localization
package import Operations

package import SwarmModel
package import SwarmStore

// The risks of draining a node and then shutting it down.
extension Risk {
    /// Returns the `--accept` options that allow a drain despite exactly these risks.
    package static func acceptFlags(for risks: [Risk], node: String) -> String {
        risks.map { $0.acceptance(on: node).description }.uniqued()
            .map { "--accept " + QuotedCommand.quoted($0) }.joined(separator: " ")
    }

    /// Returns the dry run of a drain that continues past its obstacles, as it does once the user has
    /// accepted them.
    package static func dryRun(draining node: Node, _ options: SafeDrain.Options)
        -> any ForecastScript
    {
        var options = options
        options.accepted += RiskKind.allCases.map { RiskAcceptance($0) }
        return SafeDrain.dryRun(of: node.id, options)
    }

    /// Returns the services that the default drain of a node, together with others, leaves without a task.
    package static func losses(on node: Node, draining others: Set<NodeID> = [], in store: Store)
        -> [Risk]
    {
        let present = Set(store.tasks(on: node.id).filter(\.isServing).map(\.serviceID))
        return store.services.filter {
            present.contains($0.id) && !StopInPlace.holds($0, on: node.id)
        }
        .compactMap { $0.loss(draining: others.union([node.id]), in: store) }.map { Risk($0) }
        .namingUsers(in: store)
    }

    /// Warns of the good tasks that a drain replaces with a failed release, apart from those of `losses`.
    ///
    /// A forecast can end before such a replacement fails.
    package static func spreadReleases(
        from node: Node,
        besides losses: [Risk],
        in snapshot: ClusterSnapshot
    )
        -> [Risk]
    {
        let store = snapshot.store
        return replicatedServices(on: node, in: store).filter { service in
            guard service.updateStatus?.state == .paused,
                !losses.contains(where: { $0.service == service.name }),
                ServiceDiagnosis(of: service, in: snapshot).taskHealth >= .degraded
            else { return false }
            return service.workingTasks(in: store).contains {
                $0.nodeID == node.id && !RolloutTracker.isClean($0, for: service)
            }
        }.map {
            Risk(
                .failing,
                "\($0.name): a working task is replaced with the release that has failed",
                service: $0.name
            )
        }
    }

    /// Returns the risks of a safe drain, for its dialog and its subcommand.
    ///
    /// Without the forecast of the drain, these are the risks that the cluster's state shows.
    package static func all(
        draining node: Node,
        in snapshot: ClusterSnapshot,
        forecast: Forecast?,
        inventories: NodeInventories = [:]
    ) -> [Risk] {
        let store = snapshot.store
        let services = replicatedServices(on: node, in: store)
        // A forecast restarts paused updates, which can move the task that blocks the real drain.
        let paused = services.compactMap { service in
            MoveObstacle(pausing: service).map { Obstacle($0, of: service.name) }
        }
        var risks = runs(on: node, in: snapshot)
        risks += (forecast?.rejections ?? []).uniqued().map {
            Risk(.rejected, "rejected by the cluster: \($0)")
        }
        let blocking = ((forecast?.obstacles ?? []) + paused).uniqued().map { Risk($0) }
        risks += blocking.filter { new in !risks.contains { $0.text == new.text } }
        let reduced = Set(forecast?.services.filter { $0.lowest < $0.before }.map(\.service) ?? [])
        for service in services {
            risks += [data(of: service, on: node, inventories, in: store)].compactMap(\.self)
            let data = DataUse(of: service, on: node.id, in: store)
            if !data.allowsOverlap, reduced.contains(service.id) {
                risks.append(Risk(.downtime, downtime(of: service, data), service: service.name))
            }
        }
        return risks.namingUsers(in: store) + quorum(without: node, snapshot.managers)
    }

    /// Returns the risks of the one-shot services and cron jobs that are running on the node.
    package static func runs(on node: Node, in snapshot: ClusterSnapshot) -> [Risk] {
        let store = snapshot.store
        let tasks = store.tasks(on: node.id).filter { $0.isLive && $0.isDesired }
        return tasks.map(\.serviceID).uniqued().compactMap { store.service($0) }.compactMap {
            let workload = Workload(of: $0, in: store, now: snapshot.now)
            guard workload.isOrdinaryJob else { return nil }
            let fix = Fix("\(workload.adding(to: "Try again when \($0.name) has exited")).")
            return Risk(Obstacle(.runInProgress, of: $0.name), fixes: [fix])
        }
    }

    /// Returns the risk of disrupting an operation that uses the node.
    package static func operations(
        on node: Node,
        in snapshot: ClusterSnapshot,
        for requester: Claim.Kind = .drain
    ) -> [Risk] {
        ChangePlan(using: [.node(node.id)], by: Requester(requester), in: snapshot).refusals.map(
            \.risk
        )
    }

    /// Returns the risks of the services that a drain takes off their data.
    ///
    /// These come from the cluster's state, so that an incomplete forecast cannot hide them.
    package static func abandonedData(on node: Node, in store: Store) -> [Risk] {
        replicatedServices(on: node, in: store).compactMap {
            data(of: $0, on: node, [:], in: store)
        }
    }

    package static func replicatedServices(on node: Node, in store: Store) -> [Service] {
        let tasks = store.tasks(on: node.id).filter { $0.isLive && $0.isDesired }
        let present = Set(tasks.map(\.serviceID))
        return store.services.filter { $0.isReplicated && present.contains($0.id) }
    }

    private static func data(
        of service: Service,
        on node: Node,
        _ inventories: NodeInventories,
        in store: Store
    ) -> Risk? {
        let location = DataLocation(
            of: service,
            inventories: inventories,
            in: store,
            now: store.now
        )
        let volumes = location.endangeredData(on: node.id)
        guard !volumes.isEmpty else { return nil }
        let names = Amount.list(volumes)
        let text: LocalizedText =
            volumes.count == 1
            ? "\(service.name): volume \(names) stays behind on \(node.displayName)"
            : "\(service.name): volumes \(names) stay behind on \(node.displayName)"
        return Risk(
            .data,
            text,
            service: service.name,
            fixes: location.volumeMove(from: node.id).map {
                [Fix("To keep the data, first run", .shell($0))]
            } ?? []
        )
    }

    /// Returns the risk to the quorum if the node is shut down after its drain.
    package static func quorum(without node: Node, _ managers: ManagersSummary) -> [Risk] {
        guard node.manager?.reachability == .reachable, managers.hasQuorum, managers.tolerance == 0
        else { return [] }
        let text: LocalizedText =
            "the swarm loses its quorum without manager \(node.displayName): \(managers.reachable - 1) of \(managers.total) managers would remain, \(managers.quorum) required"
        return [Risk(.quorum, text)]
    }

    private static func downtime(of service: Service, _ data: DataUse) -> LocalizedText {
        let reason: LocalizedText =
            service.spec.labels[DataUse.overlapLabel] == nil
            ? "it writes to \(Amount.list(data.writtenMounts))"
            : "its label \(DataUse.overlapLabel) forbids overlapping tasks"
        return service.spec.mode.replicas == 1
            ? "\(service.name) will be down until its replacement starts, because \(reason)"
            : "\(service.name): each task stops before its replacement starts, because \(reason)"
    }
}

extension ClusterSnapshot {
    /// Returns the number of tasks on a node whose containers may still be running.
    package func runningTasks(on node: NodeID) -> Int {
        ClusterState(self, receivedAt: epoch).runningTasks(on: node)
    }
}
