import Basics
package import Cells
package import ClusterSession
package import Localization
package import Operations
import SwarmModel
package import SwarmStore

/// A one-sentence summary of a forecast that names the worst problem, or reports success.
package struct ForecastResponse {
    package let text: LocalizedText
    package let role: StyleRole

    package init(_ forecast: Forecast, warnings: [Risk], before store: Store) {
        let outage = Self.shortOutage(forecast)
        let unfinished = Self.stallReason(forecast) ?? Self.shortage(forecast)
        let isShortAtEnd = warnings.contains {
            [.failingTasks, .missingReplicas].contains($0.harm)
        }
        let outcomes = [
            Self.rejection(forecast), Self.loss(forecast, warnings),
            Self.harm(warnings.filter { $0.harm == .dataLoss }),
            isShortAtEnd ? unfinished ?? Self.harm(warnings) : nil,
            outage, unfinished, Self.harm(warnings),
        ].compactMap(\.self)
        let worst = outcomes.first ?? Self.success(forecast)
        let condition = outcomes.isEmpty ? Self.condition(of: forecast, before: store) : nil
        text = condition.map { "\(worst.0), \($0)" } ?? worst.0
        role = outcomes.contains { $0.1 == .bad } ? .bad : worst.1
    }

    package var severity: Finding.Severity? {
        switch role {
        case .bad: .failure
        case .warn: .warning
        default: nil
        }
    }

    /// What a good result depends on, if skep could not check it.
    ///
    /// An estimate assumes that every image can be pulled, and only a digest shows that the registry has it.
    package static func condition(of forecast: Forecast, before store: Store) -> LocalizedText? {
        guard forecast.basis == .estimate else { return nil }
        let images = forecast.services.compactMap { outlook -> String? in
            guard let image = outlook.spec?.task.container.image,
                ImageReference(image)?.digest == nil,
                !store.tasks(of: outlook.service).contains(where: {
                    $0.image == image && $0.isServing
                })
            else { return nil }
            return outlook.after > 0 ? image : nil
        }.uniqued()
        if images.isEmpty { return nil }
        return "if the nodes can pull \(Amount.list(images, limit: 2)), which skep has not checked"
    }

    /// Reports any other warning about a service, so that a summary never contradicts the warnings.
    private static func harm(_ warnings: [Risk]) -> (LocalizedText, StyleRole)? {
        warnings.first { $0.service != nil }.map { ($0.text, .warn) }
    }

    /// Reports a change that is rejected or stops before it completes.
    private static func rejection(_ forecast: Forecast) -> (LocalizedText, StyleRole)? {
        if let rejection = forecast.rejections.first {
            return ("The change is rejected: \(rejection)", .bad)
        }
        return forecast.obstacles.first.map {
            ("The operation stops and needs your decision: \($0.message)", .bad)
        }
    }

    /// Reports lost quorum or a service that stays down.
    private static func loss(_ forecast: Forecast, _ warnings: [Risk]) -> (
        LocalizedText, StyleRole
    )? {
        if forecast.managersBefore.hasQuorum, !forecast.managersAfter.hasQuorum {
            return ("The swarm loses its quorum and cannot accept changes", .bad)
        }
        // A service that is scaled to 0 has no other warning.
        let harmed = Set(
            warnings.filter { [.failingTasks, .missingReplicas].contains($0.harm) }.map(\.service)
        )
        let ended = forecast.services.filter {
            $0.goesDown && $0.after == 0 && harmed.contains($0.name)
        }
        return ended.isEmpty ? nil : ("\(names(ended)) will have no running replicas", .bad)
    }

    private static func shortOutage(_ forecast: Forecast) -> (LocalizedText, StyleRole)? {
        let services = forecast.services.filter { $0.goesDown && $0.after > 0 }
        return services.map(\.below).max().map {
            ("\(names(services)) will be down for up to \(Age.length($0))", .bad)
        }
    }

    /// Reports the changed services that are down now, for which "no downtime" would be false.
    package static func aboutDownServices(_ forecast: Forecast) -> (
        text: LocalizedText, role: StyleRole
    )? {
        let changed = Set(forecast.replicas.map(\.service))
        let down = forecast.services.filter {
            $0.wasDown && !$0.isOrdinaryJob && changed.contains($0.service)
        }
        let staying = down.filter { $0.after == 0 && $0.spec != nil && $0.spec?.mode.replicas != 0 }
        if !staying.isEmpty { return ("\(names(staying)) will still be down", .warn) }
        let back = down.filter { $0.after > 0 }
        return back.isEmpty ? nil : ("\(names(back)) will come back", .ok)
    }

    /// Reports replicas that are still missing at the end, with the reason.
    private static func shortage(_ forecast: Forecast) -> (LocalizedText, StyleRole)? {
        let missing = forecast.replicas.filter(\.outcome.isProblem)
        guard let first = missing.first else {
            if forecast.isSettled || forecast.endsPaused { return nil }
            if forecast.isCut { return (Risk.incomplete, .warn) }
            if forecast.endsDelayed {
                return ("The update has a long delay and ends after the forecast", .warn)
            }
            let time = Age.length(forecast.end - forecast.start)
            return ("The cluster does not converge within \(time)", .warn)
        }
        let name = first.name
        switch first.outcome {
        case .failing(let error) where missing.count == 1:
            return ("\(name) fails repeatedly: \(error)", .bad)
        case .failed(let error) where missing.count == 1:
            return ("\(name) fails permanently: \(error)", .bad)
        case .failing(let error), .failed(let error):
            return ("\(name) and \(missing.count - 1) more fail or stay pending: \(error)", .bad)
        default: break
        }
        guard let reason = first.outcome.problem else { return nil }
        return missing.count == 1
            ? ("\(name) cannot be scheduled: \(reason)", .warn)
            : ("\(missing.count) tasks cannot be scheduled, including \(name): \(reason)", .warn)
    }

    /// Reports an update that pauses, rolls back or stalls.
    private static func stallReason(_ forecast: Forecast) -> (LocalizedText, StyleRole)? {
        let stopped = forecast.services.filter { $0.failsToUpdate(in: forecast) }
        guard !stopped.isEmpty else { return nil }
        let reasons = forecast.replicas.lazy.compactMap(\.outcome.problem)
        guard let reason = reasons.first else {
            return ("The update of \(names(stopped)) does not complete", .bad)
        }
        return ("The update of \(names(stopped)) does not complete: \(reason)", .bad)
    }

    private static func success(_ forecast: Forecast) -> (LocalizedText, StyleRole) {
        let losesNode = forecast.nodes.contains {
            $0.before.status.state != .down && $0.after?.status.state == .down
        }
        let result: LocalizedText = losesNode ? "The swarm recovers" : "The change succeeds"
        if forecast.managersAfter.tolerance == 0, forecast.managersBefore.tolerance > 0 {
            return (
                "\(result), but one more manager failure would break the quorum", .warn
            )
        }
        if let down = aboutDownServices(forecast) { return down }
        if forecast.endsInCanary { return ("The canary waits at its step", .ok) }
        if forecast.endsPaused { return ("The update is paused until you resume it", .ok) }
        if forecast.replicas.isEmpty { return ("No tasks move", .ok) }
        let short = forecast.services.filter(\.isShort)
        guard let longest = short.map(\.below).max() else {
            return ("\(result) with no temporary drop in replicas", .ok)
        }
        let time = Age.length(longest)
        return ("\(result); fewer replicas of \(names(short)) run for up to \(time)", .ok)
    }

    /// Names at most two services to keep the sentence short.
    private static func names(_ services: [Forecast.ServiceOutcome]) -> String {
        services.count <= 2
            ? Amount.list(services.map(\.name))
            : localized(
                "\(services[0].name) and \(Amount.count(services.count - 1, "more service"))"
            )
    }
}

extension Forecast.Replica.Outcome {
    /// The problem that needs attention, or `nil` if there is none.
    package var problem: String? {
        switch self {
        case .running, .stopped, .complete, .underWay: nil
        case .unallocated: localized("no address or port is available")
        case .waiting(let reason), .failing(let reason), .failed(let reason): reason
        }
    }

    package var isProblem: Bool { problem != nil }
}

extension Forecast.ServiceOutcome {
    /// Whether the number of running replicas temporarily drops below both its initial and final
    /// value.
    package var isShort: Bool { lowest < min(before, after) }

    var goesDown: Bool { before > 0 && lowest == 0 && !isOrdinaryJob }

    var isOrdinaryJob: Bool { spec.map { Workload(of: $0).isOrdinaryJob } ?? false }

    /// Whether the update ends up waiting for an operator to resume it.
    package var isPausedByOperator: Bool { update == .updating && spec?.isPausedByOperator == true }

    /// Whether the update stalls, or pauses or rolls back on a failure.
    func failsToUpdate(in forecast: Forecast) -> Bool {
        switch update {
        case .paused, .rollbackPaused:
            !isOrdinaryJob
                || forecast.replicas.contains { $0.service == service && $0.outcome.isProblem }
        case .rollbackStarted: isRolledBackBySwarm || (forecast.isStuck && !isDelayed)
        case .rollbackCompleted: isRolledBackBySwarm
        case .updating: forecast.isStuck && !isDelayed && !isPausedByOperator
        case .completed, nil: false
        }
    }
}

extension Forecast {
    /// Whether only updates that an operator paused keep the cluster from converging.
    package var endsPaused: Bool { waits(\.isPausedByOperator) }

    /// Whether only update delays keep the cluster from converging before the forecast ends.
    package var endsDelayed: Bool { waits(\.isDelayed) }

    private func waits(_ isWaiting: (ServiceOutcome) -> Bool) -> Bool {
        let active = services.filter { $0.update?.isActive == true }
        return isStuck && !active.isEmpty && active.allSatisfy(isWaiting)
    }
}
