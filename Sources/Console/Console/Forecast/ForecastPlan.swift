package import Basics
package import ClusterSession
import Localization
package import Operations
import Reports
import SwarmModel
import SwarmStore

/// A multi-step operation to simulate on a copy of the cluster, because each step depends on
/// earlier results.
package enum DryRun: Hashable, Sendable {
    case safeDrain(NodeID, parallelism: UInt64, stopsBoundServices: Bool = false)
    case rebalance(RebalancePlan)
    case rotation(DataRotation)
    case rollback(StackRollback)
    /// The removal of temporary changes, for one node or the whole cluster.
    case cleanup(NodeID?)
    /// A stack deployment, whose plan is stored outside the console model under the given operation
    /// ID.
    case deployment(OperationID)

    /// The script to run on a copy of the cluster, or `nil` if it is built outside the console
    /// model.
    package var script: (any ForecastScript)? {
        switch self {
        case .safeDrain(let node, let parallelism, let stopsBound):
            // The dialog itself asks the user to accept the risks to data.
            SafeDrain.dryRun(
                of: node,
                parallelism: parallelism,
                accepting: [.data, .operation],
                stopsBoundServices: stopsBound
            )
        case .rebalance(let plan): OperationDryRun { _ in Rebalance(plan) }
        case .rotation(let rotation): RotationRun.dryRun(of: rotation)
        case .cleanup(let node): OperationDryRun { MarkerCleanup(node, in: $0) }
        case .rollback(let rollback): rollback.dryRun()
        case .deployment: nil
        }
    }
}

/// How a change's result is predicted: by simulating fixed commands, or a multi-step operation.
enum ForecastPlan: Hashable, Sendable {
    case commands(ForecastRequest)
    case rehearsal(DryRun)
    /// The change has no forecast, for the given reason.
    case without(ForecastOmission)

    func effect(_ id: ForecastID) -> ConsoleEffect? {
        switch self {
        case .commands(let request): .forecast(request, id)
        case .rehearsal(let rehearsal): .rehearse(rehearsal, id)
        case .without: nil
        }
    }
}

/// The reason that a change has no forecast.
enum ForecastOmission: Hashable, Sendable {
    /// The change affects no task or manager.
    case nothingMoves
    /// The change restores an earlier state, so the result is already known.
    case isKnown
    /// The edited spec cannot be converted to a command.
    case unreadable
    /// The result depends on the digest that the registry returns.
    case registry
    /// The steps are known only to the deployment that is being reverted.

    var text: LocalizedText {
        switch self {
        case .nothingMoves: "No forecast: this change does not affect tasks or managers."
        case .isKnown: "No forecast: the cluster returns to its state at that time."
        case .unreadable: "No forecast: skep cannot parse the edited spec."
        case .registry: "Expected result: unknown until the registry returns the digest."
        }
    }
}

extension Dialog {
    /// Returns the forecast plan for the dialog's change, or `nil` while input is missing.
    ///
    /// The plan covers the action that Enter would run, so each button has its own forecast.
    func forecastPlan(in cluster: ClusterState) -> ForecastPlan? {
        // These buttons open another dialog, which has its own preview.
        if case .offer = focus { return nil }
        if focus == .canary { return nil }
        if let alternative = chosenAlternative, alternative.replacesMainAction {
            return Dialog([alternative.change], input: nil, origin: origin, cluster: cluster)
                .forecastPlan(in: cluster)
        }
        var request = ForecastRequest([])
        var reason: ForecastOmission?
        // Rejected parts are skipped. What-if still forecasts a change that is rejected as a whole.
        for part in contents.rejection == nil ? parts.filter(\.isPossible) : parts {
            switch part.forecastPlan(in: cluster) {
            case .commands(let more)?:
                request.commands += more.commands
                if case .docker = part.change { request.recordsReleases = false }
            case .rehearsal(let rehearsal)?: return .rehearsal(rehearsal)
            case .without(let message)?: reason = message
            case nil: break
            }
        }
        if !request.commands.isEmpty { return .commands(request) }
        return reason.map { .without($0) }
    }
}

extension DialogItem {
    fileprivate func forecastPlan(in cluster: ClusterState) -> ForecastPlan? {
        switch contents.action?.byKey {
        // A subcommand makes its own forecast.
        case nil, .subcommand?, .answer?, .quit?, .ask?: return nil
        case .command? where contents.dependsOnRegistry: return .without(.registry)
        case .command(let command)?: return Self.forecastPlan([command])
        case .commands(let commands)?: return Self.forecastPlan(commands)
        case .removeStack(let name)?:
            let services = cluster.stack(named: name)?.members.services ?? []
            return Self.forecastPlan(services.map { .removeService($0) })
        case .changeSpec(let reference, let version, let edit)?:
            guard let command = edit.command(for: reference, version: version, in: cluster.store)
            else {
                return .without(.unreadable)
            }
            return Self.forecastPlan([command])
        case .deployStack(let id)?: return .rehearsal(.deployment(id))
        case .rotateData(let rotation)?: return .rehearsal(.rotation(rotation))
        case .safeDrain(let id, let options)?:
            return .rehearsal(
                .safeDrain(
                    id,
                    parallelism: options.parallelism,
                    stopsBoundServices: options.stopsBoundServices
                )
            )
        case .rebalance(let plan)?: return .rehearsal(.rebalance(plan))
        case .docker(let change)?: return Self.forecastPlan(change.commands)
        case .cleanup(let node)?: return .rehearsal(.cleanup(node))
        case .createFromFile?, .storage?: return .without(.nothingMoves)
        case .branch?: return .without(.isKnown)
        case .rollBackStack(let rollback)?: return .rehearsal(.rollback(rollback))
        }
    }

    private static func forecastPlan(_ commands: [ClusterCommand]) -> ForecastPlan {
        let commands = commands.filter(\.isWorthAForecast)
        return commands.isEmpty ? .without(.nothingMoves) : .commands(ForecastRequest(commands))
    }
}

extension ClusterCommand {
    /// Whether the command can affect tasks or managers.
    fileprivate var isWorthAForecast: Bool {
        switch self {
        case .createService, .updateService, .rollbackService, .removeService, .updateNode,
            .removeNode, .stopContainer, .signalContainer,
            .removeContainer, .addNode, .leaveSwarm, .forceNewCluster, .unlockSwarm, .fault:
            true
        case .createNetwork, .removeNetwork, .attachNetwork, .detachNetwork,
            .removeTask, .createSecret, .updateSecret, .removeSecret, .createConfig, .updateConfig,
            .removeConfig, .removeVolume, .updateCluster, .rotateJoinToken, .rotateUnlockKey,
            .changeFiles, .createVolume, .joinSwarm,
            .sendRequests, .request, .reportReplica, .reportRuntime, .setRegistryAuth:
            false
        }
    }
}
