import Basics
package import Localization
package import Operations

extension ProbeLog {
    /// The totals, such as `412 requests, 3 failed`.
    package var summary: LocalizedText {
        succeeded == 0 && failedBeforeStart > 0
            ? "no request has succeeded yet (\(failedBeforeStart) failed): \(lastError)"
            : "\(succeeded + failed) requests, \(failed) failed"
    }

    /// Why the latest failed request failed.
    package var lastError: String { lastFailure?.reason ?? lastFailure?.failure?.word ?? "" }

    /// The distinct causes of all bursts, starting with the latest.
    package var causes: [ProbeCause.Kind] {
        bursts.reversed().flatMap(\.causes).map(\.kind).uniqued()
    }
}

extension ProbeLog.Burst {
    /// The failures and their likely cause.
    package var text: LocalizedText {
        let kinds = failures.sorted { ($1.value, $0.key.word) < ($0.value, $1.key.word) }.map(
            \.key.word
        )
        let cause = causes.first?.text ?? "the cause is unknown"
        return "\(count) failed (\(kinds.joined(separator: ", "))): \(cause)"
    }
}

extension ProbeSample.Failure {
    package var word: String {
        switch self {
        case .refused: "refused"
        case .reset: "reset"
        case .timeout: "timeout"
        case .status(let status): "HTTP \(status)"
        }
    }
}

extension ProbeCause {
    package var text: LocalizedText {
        switch kind {
        case .noReplica: "\(task) stopped before its replacement was running"
        case .noHealthCheck: "\(task) got requests before it was ready"
        case .noGracefulShutdown: "\(task) exited without finishing its requests"
        case .ignoredStopSignal: "\(task) ignored SIGTERM and was killed"
        case .staleProxy: "a proxy kept using \(task) after it stopped"
        case .crash: "\(task) crashed"
        case .releaseErrors: "the new release returns errors (\(task))"
        }
    }
}

extension ProbeCause.Kind {
    package var fix: LocalizedText {
        switch self {
        case .noReplica: "set update_config.order to start-first, or run more replicas"
        case .noHealthCheck: "add a health check, so that a task gets traffic only when it is ready"
        case .noGracefulShutdown:
            "on SIGTERM, stop accepting connections and finish the open requests"
        case .ignoredStopSignal:
            "handle SIGTERM in PID 1: use the exec form of CMD, or set init: true"
        case .staleProxy:
            "route the proxy to the service's virtual IP, or keep serving until it refreshes"
        case .crash: "find the cause with skep why SERVICE"
        case .releaseErrors: "abort or undo the release, and read its logs with skep logs SERVICE"
        }
    }
}
