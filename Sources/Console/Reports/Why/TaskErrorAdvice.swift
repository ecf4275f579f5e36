import Basics
package import Localization
package import Operations
import SwarmModel
import SwarmStore

/// The cause and the fix of a task's error, from the catalog of known errors.
package struct TaskErrorAdvice {
    private let error: String
    private var known: KnownTaskError?
    private let service: String
    /// The name of the task's node, or an empty string if it is unknown.
    private let node: String
    private let memoryLimit: Int64
    /// The service as it is now, if the caller knows it.
    var current: Service?

    /// Looks up the error, and then the container's last log lines.
    ///
    /// The error comes first, because a process that was killed did not fail on its last line.
    init(error: String, log: [String] = [], service: String, node: String, memoryLimit: Int64 = 0) {
        self.error = error
        self.service = service
        self.node = node
        self.memoryLimit = memoryLimit
        known = KnownTaskError.matching(error) ?? KnownTaskError.matching(log: log)
    }

    /// `known` is the entry for the task's log.
    init(_ task: SwarmTask, known: KnownTaskError? = nil, in store: Store) {
        self.init(
            error: task.shownError,
            service: task.serviceName,
            node: task.nodeID.map { store.node($0)?.displayName ?? $0.short } ?? "",
            memoryLimit: task.spec.value.resources.limits.memoryBytes
        )
        current = store.service(task.serviceID)
        self.known = self.known ?? known
    }

    package init(_ failure: TaskFailure, log: [String] = [], service: String) {
        let error = failure.hasEngineText ? failure.error : ""
        self.init(error: error, log: log, service: service, node: failure.node)
    }

    /// Whether the engine failed, as opposed to the task's process, so that the logs have no cause.
    var isEngineError: Bool { !error.isEmpty && !error.hasPrefix("task: non-zero exit") }

    /// The cause, or `nil` if the error is unknown.
    package var cause: LocalizedText? { known.map { text(of: $0.cause) } }

    /// The cause, or else the exit code, or else the engine's text.
    var brief: LocalizedText {
        let code = Int(error.trimmingPrefix("task: non-zero exit (").dropLast())
        return cause ?? code.map { "exit code \($0)" } ?? LocalizedText(named: error)
    }

    /// The cause, if it is known, and the engine's text.
    var explanation: LocalizedText {
        cause.map { "\($0) (\(error))" } ?? LocalizedText(named: error)
    }

    /// The explanation, with the node if its engine failed.
    var reason: LocalizedText {
        isEngineError && !node.isEmpty ? "\(node): \(explanation)" : explanation
    }

    /// The fix or where to look, or `nil` if only the task's logs can show the cause.
    package var fix: Fix? {
        if memoryLimit > 0, let fix = known?.fixWithMemoryLimit { return Fix(text(of: fix)) }
        if known?.action == .why, let fix = current?.spec.healthCheckFix { return fix }
        if known?.action == .restart, current?.hasJustChanged(\.forceUpdate) == true {
            return Fix(
                "a restart has not helped, so read Docker's log on \(nodeName)",
                .readDockerLog
            )
        }
        if let known { return Fix(text(of: known.fix), known.action.map { [step(for: $0)] } ?? []) }
        guard isEngineError else { return nil }
        return Fix(
            "skep does not recognize this error; read Docker's log on \(nodeName)",
            .readDockerLog
        )
    }

    private func step(for action: KnownTaskError.Action) -> Fix.Step {
        switch action {
        case .restart: .restart(service: service)
        case .registryAuth: .update(service: service, [.registryAuth], isInStack: false)
        case .manager: .update(service: service, [.toManager], isInStack: current?.stack != nil)
        case .why: .askWhy(service: service)
        case .logs: .readLogs(service: service)
        }
    }

    private var nodeName: String { node.isEmpty ? localized("the node") : node }

    private static let placeholders = ["NODE", "SERVICE", "LIMIT"]

    /// Returns the key under which a text of the catalog is translated.
    static func translationKey(of template: String) -> String {
        placeholders.reduce(template.filter { $0 != "`" }) { $0.replacing($1, with: "%@") }
    }

    private func text(of template: String) -> LocalizedText {
        let values = ["NODE": nodeName, "SERVICE": service, "LIMIT": Amount.bytes(memoryLimit)]
        let names = template.split { !$0.isLetter }.compactMap { values[String($0)] }
        return LocalizedText(text: Self.translationKey(of: template), word: nil, names: names)
    }
}

extension ServiceSpec {
    /// The fix for a health check that can never pass.
    var healthCheckFix: Fix? {
        ownNameInHealthCheck.map {
            Fix(
                "use 127.0.0.1 in the health check, because the service's own name \($0) leads only to healthy tasks"
            )
        }
    }
}

extension Fix {
    static let keepRunning = Fix(
        "run a command that stays in the foreground, or make the service a job if it is meant to finish"
    )
}
