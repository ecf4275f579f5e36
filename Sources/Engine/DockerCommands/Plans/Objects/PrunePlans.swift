import Basics
import ClusterSession
import SwarmModel
import SwarmStore

/// Plans `docker network prune` and `docker volume prune`, which remove unused objects.
///
/// - Source: docker/cli `cli/command/network/prune.go` and `cli/command/volume/prune.go`.
enum PrunePlans {
    static func networks(
        _ line: Invocation,
        _ caller: CallerEnvironment
    ) throws(DockerCommandError) -> CommandPlan {
        let filters = try filters(line, accepted: ["label", "label!", "until"])
        if !filters["until"].isEmpty {
            throw DockerCommandError("skep does not support --filter until when pruning networks")
        }
        let store = caller.store
        let used = Set(store.services.flatMap { $0.spec.task.networks.map(\.target) })
            .union(store.allTasks.filter(\.isLive).flatMap { $0.networks.map(\.network) })
        let unused = store.networks.filter { network in
            !network.spec.ingress && !used.contains(network.id)
                && network.spec.labels["com.docker.swarm.predefined"] != "true"
                && filters.fit(network.spec.labels)
        }
        return plan("network", unused.map { (.removeNetwork($0.id), $0.name) })
    }

    static func volumes(
        _ line: Invocation,
        _ caller: CallerEnvironment
    ) throws(DockerCommandError) -> CommandPlan {
        let filters = try filters(line, accepted: ["label", "label!", "all"])
        if line.isOn("all"), !filters["all"].isEmpty {
            throw DockerCommandError(
                "conflicting options: cannot specify both --all and --filter all=1"
            )
        }
        let takesAll = line.isOn("all") || filters["all"].contains { ["1", "true"].contains($0) }
        guard let node = caller.volumeNode ?? caller.engine else {
            throw DockerCommandError(fromDaemon: .noLeader)
        }
        let mounted = Set(
            caller.store.tasks(on: node).flatMap { task in
                task.spec.value.container.mounts.filter { $0.kind == .volume }.map(\.source)
            }
        )
        let unused = caller.store.volumes.filter { volume in
            volume.node == node && !mounted.contains(volume.name) && filters.fit(volume.labels)
                && (takesAll || volume.labels[VolumePlans.anonymousLabel] != nil)
        }
        var plan = plan(
            "volume",
            unused.map { (.removeVolume(name: $0.name, node: node, force: false), $0.name) }
        )
        // The size of a removed volume is unknown, so the total is printed only if it is zero.
        if unused.isEmpty {
            plan.steps.append(CommandStep(reply: .line("Total reclaimed space: 0B")))
        }
        return plan
    }

    private static func plan(
        _ kind: String,
        _ objects: [(command: ClusterCommand, name: String)]
    ) -> CommandPlan {
        if objects.isEmpty { return CommandPlan() }
        let title = kind == "network" ? "Deleted Networks:" : "Deleted Volumes:"
        let steps = objects.map { CommandStep($0.command, reply: .line($0.name)) }
        return CommandPlan(
            [CommandStep(reply: .line(title))] + steps + [CommandStep(reply: .line(""))],
            persistence: .continues,
            changes: objects.map { PlannedChange(.remove, kind, $0.name) },
            isDestructive: true
        )
    }

    private static func filters(
        _ line: Invocation,
        accepted: Set<String>
    ) throws(DockerCommandError) -> EngineFilters {
        let filters = try line.filters()
        do throws(EngineError) {
            try filters.check(accepted: accepted)
        } catch {
            throw DockerCommandError(fromDaemon: error)
        }
        return filters
    }
}

extension EngineFilters {
    /// Returns whether an object has all required labels and no excluded labels.
    fileprivate func fit(_ labels: [String: String]) -> Bool {
        allow(labels: labels)
            && !self["label!"].contains { text in
                FilterRules.has(labels, all: FilterRules.labels([text]))
            }
    }
}
