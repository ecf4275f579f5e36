import Basics
import Cells
import ClusterSession
import SwarmModel

/// What would come of it, in one sentence: the worst thing, or that nothing is lost.
struct ForecastAnswer {
    let words: LocalizedText
    let slot: StyleRole

    init(_ forecast: Forecast) {
        (words, slot) =
            Self.refusal(forecast) ?? Self.loss(forecast) ?? Self.standstill(forecast)
            ?? Self.shortage(forecast) ?? Self.success(forecast)
    }

    /// That it does not come about at all, or not to its end.
    private static func refusal(_ forecast: Forecast) -> (LocalizedText, StyleRole)? {
        if let refusal = forecast.refusals.first { return ("It is refused: \(refusal)", .bad) }
        return forecast.obstacles.first.map { ("It stops half way and asks: \($0)", .bad) }
    }

    /// That nobody can change or use something meanwhile.
    private static func loss(_ forecast: Forecast) -> (LocalizedText, StyleRole)? {
        if forecast.managersBefore.hasQuorum, !forecast.managersAfter.hasQuorum {
            return ("The managers lose their quorum: nothing can be changed any more", .bad)
        }
        let lost = forecast.services.filter { $0.before > 0 && $0.lowest == 0 }
        let meanwhile = lost.filter { $0.after > 0 }
        if let longest = meanwhile.map(\.below).max() {
            let time = ForecastText.length(longest)
            return ("No replica of \(names(meanwhile)) runs for up to \(time)", .bad)
        }
        let ended = lost.filter { outlook in
            forecast.replicas.contains { $0.service == outlook.service && $0.outcome.isTrouble }
        }
        return ended.isEmpty ? nil : ("No replica of \(names(ended)) is left", .bad)
    }

    /// That some replicas are missing in the end, and why.
    private static func shortage(_ forecast: Forecast) -> (LocalizedText, StyleRole)? {
        let missing = forecast.replicas.filter(\.outcome.isTrouble)
        guard let first = missing.first else {
            if forecast.isSettled { return nil }
            let time = ForecastText.length(forecast.end - forecast.start)
            return ("It is not at rest after \(time)", .warn)
        }
        let name = first.name
        switch first.outcome {
        case .failing(let error) where missing.count == 1:
            return ("\(name) fails again and again: \(error)", .bad)
        case .failed(let error) where missing.count == 1:
            return ("\(name) fails for good: \(error)", .bad)
        case .failing(let error), .failed(let error):
            return ("\(name) and \(missing.count - 1) more fail or wait: \(error)", .bad)
        default: break
        }
        guard let reason = first.outcome.trouble else { return nil }
        return missing.count == 1
            ? ("\(name) finds no node: \(reason)", .warn)
            : ("\(missing.count) tasks find no node, \(name) first: \(reason)", .warn)
    }

    /// That an update ends early, or never.
    private static func standstill(_ forecast: Forecast) -> (LocalizedText, StyleRole)? {
        let stopped = forecast.services.filter { outlook in
            switch outlook.update {
            case .paused, .rollbackPaused, .rollbackStarted, .rollbackCompleted: true
            case .updating: forecast.isStuck
            case .completed, nil: false
            }
        }
        guard !stopped.isEmpty else { return nil }
        let reasons = forecast.replicas.lazy.compactMap(\.outcome.trouble)
        guard let reason = reasons.first else {
            return ("The update of \(names(stopped)) does not come through", .bad)
        }
        return ("The update of \(names(stopped)) does not come through: \(reason)", .bad)
    }

    private static func success(_ forecast: Forecast) -> (LocalizedText, StyleRole) {
        if forecast.managersAfter.tolerance == 0, forecast.managersBefore.tolerance > 0 {
            return ("It works, but the loss of one more manager stops the cluster", .warn)
        }
        if forecast.replicas.isEmpty { return ("No task moves", .ok) }
        let short = forecast.services.filter(\.isShort)
        guard let longest = short.map(\.below).max() else {
            return ("It works, and no service is short of replicas meanwhile", .ok)
        }
        let time = ForecastText.length(longest)
        return ("It works; fewer replicas run for up to \(time): \(names(short))", .ok)
    }

    /// Two of them by name; a sentence has no room for more.
    private static func names(_ services: [Forecast.Outlook]) -> String {
        services.count <= 2
            ? Amount.list(services.map(\.name))
            : localized(
                "\(services[0].name) and \(Amount.count(services.count - 1, "more service"))"
            )
    }
}

extension Forecast.Replica.Outcome {
    /// What somebody has to look into; `nil` if nothing is wrong.
    var trouble: String? {
        switch self {
        case .running, .stopped, .complete, .underWay: nil
        case .unallocated: localized("no address or port is free for it")
        case .waiting(let reason), .failing(let reason), .failed(let reason): reason
        }
    }

    var isTrouble: Bool { trouble != nil }
}

extension Forecast.Outlook {
    /// Whether fewer replicas run for a while than before and in the end.
    var isShort: Bool { lowest < min(before, after) }
}
