import Basics
package import ClusterSession
import Localization
import Reports
import SwarmModel

/// A request to run a multi-step operation on a copy of the cluster.
package struct Rehearsal: Hashable, Sendable {
    package let id: ForecastID
    package let script: any ForecastScript

    package static func == (left: Self, right: Self) -> Bool { left.id == right.id }
    package func hash(into hasher: inout Hasher) { hasher.combine(id) }
}

/// How a change's result is predicted.
enum ForecastPlan: Sendable {
    case commands(ForecastRequest)
    /// An operation in which each step depends on earlier results.
    case script(any ForecastScript)
    /// A stack deployment, whose plan is stored outside the console model.
    case deployment(OperationID)
    /// The change has no forecast, for the given reason.
    case without(ForecastOmission)

    init(_ commands: [ClusterCommand]) {
        let commands = commands.filter(\.isWorthAForecast)
        self = commands.isEmpty ? .without(.nothingMoves) : .commands(ForecastRequest(commands))
    }

    func effect(_ id: ForecastID) -> ConsoleEffect? {
        switch self {
        case .commands(let request): .forecast(request, id)
        case .script(let script): .rehearse(Rehearsal(id: id, script: script))
        case .deployment(let operation): .rehearseDeployment(operation, id)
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
            switch part.contents.action?.forecast {
            case .commands(let more)?:
                request.commands += more.commands
                if case .docker = part.change { request.recordsReleases = false }
            case .script?, .deployment?: return part.contents.action?.forecast
            case .without(let message)?: reason = message
            case nil: break
            }
        }
        if !request.commands.isEmpty { return .commands(request) }
        return reason.map { .without($0) }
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
