package import Basics
package import ClusterSession
package import Operations
import SwarmModel
import SwarmStore

/// A deed of several commands, each of which depends on what came of those before it.
package enum DryRun: Hashable, Sendable {
    case safeDrain(NodeID, parallelism: UInt64)
    case rebalance(RebalancePlan)
    case rotation(DataRotation)
    /// The plan of that operation, which is kept beside the console.
    case deployment(OperationID)

    /// What plays it on a copy of the cluster; `nil` where that is made beside the console.
    package var script: (any ForecastScript)? {
        switch self {
        case .safeDrain(let node, let parallelism):
            SafeDrainDryRun(node, parallelism: parallelism)
        case .rebalance(let plan): RebalanceDryRun(plan)
        case .rotation(let rotation): RotationDryRun(rotation)
        case .deployment: nil
        }
    }
}

/// How a change is looked ahead of.
enum ForecastPlan: Hashable, Sendable {
    case commands(ForecastRequest)
    case rehearsal(DryRun)
    /// There is nothing to work out.
    case without(ForecastOmission)

    func effect(_ id: ForecastID) -> ConsoleEffect? {
        switch self {
        case .commands(let request): .forecast(request, id)
        case .rehearsal(let rehearsal): .rehearse(rehearsal, id)
        case .without: nil
        }
    }
}

/// Why a change has no forecast.
enum ForecastOmission: Hashable, Sendable {
    /// Nothing that runs anywhere depends on it.
    case nothingMoves
    /// It goes to a moment that has been.
    case isKnown
    /// Nothing is sent that differs.
    case unreadable

    var words: LocalizedText {
        switch self {
        case .nothingMoves: "No forecast: no task and no manager moves by this."
        case .isKnown: "No forecast: the cluster is then as it was at that moment."
        case .unreadable: "No forecast: what was written is not understood."
        }
    }
}

extension Dialog {
    /// How what the box asks about is looked ahead of; `nil` while something is missing.
    ///
    /// It is what enter would do: another button, another forecast.
    func foresight(in cluster: ClusterState) -> ForecastPlan? {
        if case .safeDrain(let id, let parallelism)? = chosenAlternative?.change {
            return .rehearsal(.safeDrain(id, parallelism: parallelism))
        }
        var request = ForecastRequest([])
        var reason: ForecastOmission?
        for part in parts {
            switch part.foresight(in: cluster) {
            case .commands(let more)?:
                request.commands += more.commands
                if case .docker = part.change { request.recordsReleases = false }
            case .rehearsal(let rehearsal)?: return .rehearsal(rehearsal)
            case .without(let words)?: reason = words
            case nil: break
            }
        }
        if !request.commands.isEmpty { return .commands(request) }
        return reason.map { .without($0) }
    }
}

extension DialogItem {
    fileprivate func foresight(in cluster: ClusterState) -> ForecastPlan? {
        switch contents.action?.byKey {
        case nil: return nil
        case .command(let command)?: return Self.foresight([command])
        case .commands(let commands)?: return Self.foresight(commands)
        case .removeStack(let name)?:
            let services = cluster.stack(named: name)?.members.services ?? []
            return Self.foresight(services.map { .removeService($0) })
        case .changeSpec(let reference, let version, let edit)?:
            guard let command = edit.command(for: reference, version: version, in: cluster) else {
                return .without(.unreadable)
            }
            return Self.foresight([command])
        case .deployStack(let id)?: return .rehearsal(.deployment(id))
        case .rotateData(let rotation)?: return .rehearsal(.rotation(rotation))
        case .safeDrain(let id, let parallelism)?:
            return .rehearsal(.safeDrain(id, parallelism: parallelism))
        case .rebalance(let plan)?: return .rehearsal(.rebalance(plan))
        case .docker(let change)?: return Self.foresight(change.commands)
        case .createFromFile?, .storage?, .cleanup?: return .without(.nothingMoves)
        case .branch?, .takeBackStack?: return .without(.isKnown)
        }
    }

    private static func foresight(_ commands: [ClusterCommand]) -> ForecastPlan {
        let commands = commands.filter(\.isWorthAForecast)
        return commands.isEmpty ? .without(.nothingMoves) : .commands(ForecastRequest(commands))
    }
}

extension SpecEdit {
    /// The edit as the command that a cluster of ours would be given; `nil` if it makes no sense.
    ///
    /// What skep does not model of a live engine's spec moves no task.
    fileprivate func command(
        for reference: ObjectReference,
        version: UInt64,
        in cluster: ClusterState
    ) -> ClusterCommand? {
        guard let before = try? JSONValue(bytes: Array(self.before.utf8)),
            let after = try? JSONValue(bytes: Array(self.after.utf8))
        else { return nil }
        switch reference {
        case .service(let id):
            return cluster.store.service(id).flatMap { service in
                Self.edited(service.spec, before, after)
                    .map { .updateService(id, version: version, spec: $0) }
            }
        case .node(let id):
            return cluster.store.node(id).flatMap { node in
                Self.edited(node.spec, before, after)
                    .map { .updateNode(id, version: version, spec: $0) }
            }
        default: return nil
        }
    }

    private static func edited<Spec: Codable>(
        _ spec: Spec,
        _ before: JSONValue,
        _ after: JSONValue
    ) -> Spec? {
        let old = try? JSONValue(encoding: spec)
        return try? old?.applying(changeFrom: before, to: after).decoded(Spec.self)
    }
}

extension ClusterCommand {
    /// Whether it can make tasks or managers move.
    fileprivate var isWorthAForecast: Bool {
        switch self {
        case .createService, .updateService, .rollbackService, .removeService, .updateNode,
            .removeNode,
            .removeContainer, .addNode, .leaveSwarm, .forceNewCluster, .unlockSwarm, .fault:
            true
        case .createNetwork, .removeNetwork, .attachNetwork, .detachNetwork,
            .removeTask, .createSecret, .updateSecret, .removeSecret, .createConfig, .updateConfig,
            .removeConfig, .removeVolume, .updateCluster, .rotateJoinToken, .rotateUnlockKey,
            .stopContainer, .signalContainer, .changeFiles, .createVolume, .joinSwarm,
            .sendRequests, .request, .reportReplica, .reportRuntime, .setRegistryAuth:
            false
        }
    }
}
