import Basics
import SwarmModel

extension ServiceMode {
    /// `replicated 3`, `global`.
    var words: String {
        switch self {
        case .replicated(let replicas): "replicated \(replicas)"
        case .global: "global"
        case .replicatedJob(let concurrent, let total): "job \(total), \(concurrent) at once"
        case .globalJob: "global job"
        }
    }
}

extension UpdateConfig {
    /// `1 at a time · delay 0s · stop-first · monitor 5s · on failure pause`.
    var words: String {
        let pace =
            parallelism == 0 ? localized("all at once") : localized("\(parallelism) at a time")
        var parts = [
            pace, localized("delay \(GoDuration.format(delay))"), order.rawValue,
            localized("monitor \(GoDuration.format(effectiveMonitor))"),
            localized("on failure \(failureAction.rawValue)"),
        ]
        if maxFailureRatio > 0 {
            parts.append(localized("up to \(Int(maxFailureRatio * 100)) % may fail"))
        }
        return parts.joined(separator: " · ")
    }
}

extension UpdateConfig? {
    var words: String { self?.words ?? "" }
}

extension EndpointSpec? {
    var modeWord: String { (self?.mode ?? .vip).rawValue }
}

extension PortConfig {
    /// `*:8080->80/tcp`, as lists show it; host mode says so.
    var words: String {
        let published = publishedPort == 0 ? "?" : "\(publishedPort)"
        let mode = publishMode == .host ? " host" : ""
        return "*:\(published)->\(targetPort)/\(transport.rawValue)\(mode)"
    }
}

extension RestartPolicy? {
    var words: String {
        let policy = self ?? RestartPolicy()
        var parts = [
            policy.condition.rawValue,
            localized("delay \(GoDuration.format(policy.effectiveDelay))"),
        ]
        if policy.maxAttempts > 0 {
            parts.append(localized("at most \(policy.maxAttempts) attempts"))
        }
        if let window = policy.window, window > .zero {
            parts.append(localized("in \(GoDuration.format(window))"))
            // A replacement is made when a task ends and begins after the delay (RST-15).
            if policy.neverAddsUp { parts.append(localized(RestartPolicy.neverAddsUpWords)) }
        }
        return parts.joined(separator: ", ")
    }
}

extension Mount {
    /// `volume data → /var/lib (read only)`.
    var words: String {
        let from = source.isEmpty ? kind.rawValue : "\(kind.rawValue) \(source)"
        return "\(from) → \(target)" + (readOnly ? " (read only)" : "")
    }
}
