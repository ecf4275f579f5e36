import Basics
import ClusterSession
package import Localization
import NodeCalls
package import Operations
package import SwarmModel
package import SwarmStore

/// The cause and the fix of a task's error, from the catalog of known errors.
package struct TaskErrorAdvice {
    private let error: String
    private var known: KnownTaskError?
    /// The errors in the log, unless the task's own error has a known cause.
    private var errors: ErrorBurst?
    private var comparison: SpecMismatch?
    /// What the task's node has shown, which is more exact than the error.
    private var seen: FoundCause?
    private let service: String
    /// The name of the task's node, or an empty string if it is unknown.
    private let node: String
    private let memoryLimit: Int64
    /// The service as it is now, if the caller knows it.
    private var current: Service?
    private var returnToData: Fix?

    /// Looks up the error, and then the container's last log lines.
    ///
    /// The error comes first, because a process that was killed did not fail on its last line.
    init(
        error: String,
        log: [MaskedText] = [],
        service: String,
        node: String,
        memoryLimit: Int64 = 0
    ) {
        self.error = error
        self.service = service
        self.node = node
        self.memoryLimit = memoryLimit
        known = KnownTaskError.matching(error)
        if !log.isEmpty { read(ErrorBurst(log)) }
    }

    init(_ task: SwarmTask, errors: ErrorBurst? = nil, in store: Store) {
        self.init(
            error: task.shownError,
            service: task.serviceName,
            node: task.nodeID.map { store.node($0)?.displayName ?? $0.short } ?? "",
            memoryLimit: task.spec.value.resources.limits.memoryBytes
        )
        if let errors { read(errors) }
        consider(task, in: store)
    }

    private mutating func read(_ burst: ErrorBurst) {
        guard known == nil || known?.action == .logs else { return }
        errors = burst
        known = burst.known ?? known
    }

    /// Compares what the errors name with the spec of the failed task.
    package mutating func compare(with spec: TaskSpec, of task: SwarmTask?, in store: Store) {
        comparison = SpecMismatch(
            spec: spec,
            service: service,
            node: nodeName,
            task: task,
            store: store
        )
    }

    /// Adds what the cluster shows about the task's service.
    mutating func consider(_ task: SwarmTask, in store: Store) {
        current = store.service(task.serviceID)
        compare(with: task.spec.value, of: task, in: store)
        guard known?.action == .data, let current else { return }
        returnToData = .returning(current, afterRejectionOf: task, in: store)
    }

    mutating func consider(_ evidence: NodeEvidence, in store: Store) {
        switch evidence {
        case .registryError where found != nil: break
        case .registryError(let error):
            var real = TaskErrorAdvice(error: error.string, service: service, node: node)
            real.comparison = comparison
            if FailedLookup(message: error.string).isDenied {
                real.known = real.known ?? KnownTaskError.all.first { $0.name == "pull-denied" }
            }
            // An answer that the catalog lacks has no better fix than the task's own error.
            guard let fix = real.known == nil ? fix : real.fix else { return }
            seen = FoundCause(real.explanation, fix: fix.title, fix.steps)
            if comparison?.mayBeLocalBuild == true {
                seen = FoundCause(
                    "\(nodeName) has no copy of the image, and cannot get it from Docker Hub: \(real.explanation)",
                    fix:
                        "if you have built the image, push it to a registry and use that name. Otherwise, \(fix.text)"
                )
            }
        case .loginWorks:
            seen = FoundCause(
                "the registry accepts your login, but the service has none or an expired one",
                fix: "send your login",
                [sendLogin]
            )
        case .localCopy(let holder, let error):
            let name = store.node(holder)?.displayName ?? holder.short
            seen = FoundCause(
                "\(name) has the image, but \(nodeName) cannot pull it (\(error.string))",
                fix: FailedLookup(message: error.string).isDenied
                    ? "push the image to a registry, or log in to its registry and send that login"
                    : "push the image to a registry that every node can pull from"
            )
        case .overlap(let overlap):
            let name = store.network(overlap.network)?.name ?? overlap.network.short
            seen = FoundCause(
                "\(name): \(overlap.text(in: store))",
                fix: NetworkReport.Overlap.fix.title
            )
        case .portHolder(let container, let port):
            seen = FoundCause(
                "the container \(container) has port \(port) on \(nodeName)",
                fix: "stop that container, or publish another port"
            )
        case .network: break
        }
    }

    package init(_ failure: TaskFailure, log: [MaskedText] = [], service: String) {
        let error = failure.hasEngineText ? failure.error : ""
        self.init(error: error, log: log, service: service, node: failure.node)
    }

    /// Whether the engine failed, as opposed to the task's process, so that the logs have no cause.
    var isEngineError: Bool { !error.isEmpty && !error.hasPrefix("task: non-zero exit") }

    /// The cause, or `nil` if the error is unknown.
    package var cause: LocalizedText? { found?.text ?? known.map { text(of: $0.cause) } }

    /// The cause in terms of this cluster.
    var found: FoundCause? {
        seen
            ?? (isEngineError
                ? comparison?.cause(ofEngineError: error)
                : errors.flatMap { comparison?.cause(in: $0.errorLines) })
    }

    /// The catalog's cause, or else the exit code, or else the engine's text.
    var brief: LocalizedText {
        let code = Int(error.trimmingPrefix("task: non-zero exit (").dropLast())
        return known.map { text(of: $0.cause) } ?? code.map { "exit code \($0)" }
            ?? LocalizedText(named: error)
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
        if let fix = returnToData ?? found?.fix { return fix }
        if known?.action == .why, let fix = current?.spec.healthCheckFix { return fix }
        if known?.action == .restart, current?.hasJustChanged(\.forceUpdate) == true {
            return Fix(
                "a restart has not helped, so read Docker's log on \(nodeName)",
                .readDockerLog
            )
        }
        if let known {
            return Fix(text(of: known.fix), known.action.flatMap(step).map { [$0] } ?? [])
        }
        guard isEngineError else { return nil }
        return Fix(
            "skep does not recognize this error; read Docker's log on \(nodeName)",
            .readDockerLog
        )
    }

    private func step(for action: KnownTaskError.Action) -> Fix.Step? {
        switch action {
        case .restart: .restart(service: service)
        case .registryAuth: sendLogin
        case .pull: .pull(image: image)
        case .prune: node.isEmpty ? nil : .shell("skep prune --node \(node) --dry-run")
        case .network: .shell("skep network check")
        case .manager: .update(service: service, [.toManager], isInStack: current?.stack != nil)
        case .why: .askWhy(service: service)
        case .logs: .readLogs(service: service)
        case .data: nil
        }
    }

    private var nodeName: String { node.isEmpty ? localized("the node") : node }

    private var sendLogin: Fix.Step { .update(service: service, [.registryAuth], isInStack: false) }

    /// Without the spec, only an error that ends with the image's name has it.
    private var image: String {
        ImageMessages.short(
            comparison?.container.image ?? String(error.split(separator: " ").last ?? "")
        )
    }

    private static let placeholders = ["NODE", "SERVICE", "LIMIT", "PLATFORM"]

    /// Returns the key under which a text of the catalog is translated.
    static func translationKey(of template: String) -> String {
        placeholders.reduce(template.filter { $0 != "`" }) { $0.replacing($1, with: "%@") }
    }

    private func text(of template: String) -> LocalizedText {
        let platform = comparison?.task?.nodeID.flatMap { comparison?.store.node($0) }?.description
            .platform
        let values = [
            "NODE": nodeName, "SERVICE": service, "LIMIT": Amount.bytes(memoryLimit),
            "PLATFORM": platform.map { "\($0.os)/\($0.architecture) (\(nodeName))" } ?? nodeName,
        ]
        let names = template.split { !$0.isLetter }.compactMap { values[String($0)] }
        return LocalizedText(text: Self.translationKey(of: template), word: nil, names: names)
    }
}

extension Fix {
    /// Returns `nil` unless a node lacks a path that the service has written to on other nodes.
    fileprivate static func returning(
        _ service: Service,
        afterRejectionOf task: SwarmTask,
        in store: Store
    ) -> Fix? {
        let data = DataLocation(of: service, in: store, now: store.now)
        let lacksOnlyReadPath = service.spec.task.container.mounts.contains {
            $0.readOnly && $0.kind == .bind && task.status.error.hasSuffix($0.source)
        }
        guard service.isReplicated, !lacksOnlyReadPath,
            data.mounts.protected.contains(where: \.isWritable)
        else { return nil }
        // A release that is being rejected counts as failed, although its earlier tasks have worked.
        let earlier = store.tasks(of: service.id).filter(\.wasStarted).compactMap(\.nodeID)
        let known = data.nodes ?? []
        let homes = (known.isEmpty ? earlier : known).uniqued().compactMap { store.node($0) }
        guard !homes.isEmpty, !homes.contains(where: { $0.id == task.nodeID }) else { return nil }
        let names = Amount.list(homes.map(\.displayName))
        let steps = [Step].pinning(service, to: homes, in: store)
        if homes.allSatisfy(\.acceptsNewTasks) {
            return Fix("keep it on \(names), where it has run with its data", steps)
        }
        return Fix(
            "keep it on \(names), where it has run with its data, once that node is ready and active",
            steps
        ).needingInput()
    }

    static let keepRunning = Fix(
        "run a command that stays in the foreground, or make the service a job if it is meant to finish"
    )
}
