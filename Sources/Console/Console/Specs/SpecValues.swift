import Basics
import Localization
import Reports
import SwarmModel

extension ServiceMode {
    /// The mode as text, such as `replicated 3` or `global`.
    var arguments: String {
        switch self {
        case .replicated(let replicas): "replicated \(replicas)"
        case .global: "global"
        case .replicatedJob(let concurrent, let total):
            "job (total \(total), concurrent \(concurrent))"
        case .globalJob: "global job"
        }
    }
}

extension UpdateConfig {
    /// A summary such as `1 at a time · delay 0s · stop-first · monitor 5s · on failure pause`.
    var arguments: String {
        let pace =
            parallelism == 0 ? localized("all at once") : localized("\(parallelism) at a time")
        var parts = [
            pace, localized("delay \(GoDuration.format(delay))"), order.rawValue,
            localized("monitor \(GoDuration.format(effectiveMonitor))"),
            localized("on failure \(failureAction.rawValue)"),
        ]
        if maxFailureRatio > 0 {
            parts.append(localized("up to \(Int(maxFailureRatio * 100))% may fail"))
        }
        return parts.joined(separator: " · ")
    }
}

extension UpdateConfig? {
}

extension EndpointSpec? {
    var modeWord: String { (self?.mode ?? .vip).rawValue }
}

extension PortConfig {
    /// The port as tables show it, such as `*:8080->80/tcp`.
    ///
    /// Host mode adds the suffix `host`.
    var arguments: String {
        let published = publishedPort == 0 ? "?" : "\(publishedPort)"
        let mode = publishMode == .host ? " host" : ""
        return "*:\(published)->\(targetPort)/\(transport.rawValue)\(mode)"
    }
}

extension RestartPolicy? {
    var arguments: String {
        let policy = self ?? RestartPolicy()
        var parts = [
            policy.condition.rawValue,
            localized("delay \(GoDuration.format(policy.effectiveDelay))"),
        ]
        if policy.maxAttempts > 0 {
            parts.append(localized("at most \(policy.maxAttempts) attempts"))
        }
        if let window = policy.window, window > .zero {
            parts.append(localized("within \(GoDuration.format(window))"))
            // A replacement is created when a task exits, and starts after the delay (RST-15).
            if policy.neverAddsUp { parts.append(localized(RestartPolicy.neverAddsUpText)) }
        }
        return parts.joined(separator: ", ")
    }
}

extension Mount {
    /// A summary such as `volume data → /var/lib (read-only)`.
    var arguments: String {
        let from = source.isEmpty ? kind.rawValue : "\(kind.rawValue) \(source)"
        return "\(from) → \(target)" + (readOnly ? " (read-only)" : "")
    }
}
