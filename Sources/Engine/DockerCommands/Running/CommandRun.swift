import Basics
package import SwarmModel
package import SwarmStore

/// Executes a plan step by step, producing the next request and the output that Docker would print.
///
/// The caller sends each request to the cluster and reports the result, until ``next(in:)`` returns
/// `nil`.
package struct CommandRun: Sendable {
    /// A piece of printed output.
    package struct Printed: Hashable, Sendable {
        package var text: String
        package var isError: Bool
    }

    package let plan: CommandPlan
    package private(set) var printed: [Printed] = []
    /// Docker's exit code, valid after the last step.
    package private(set) var status: Int32 = 0

    private var rest: ArraySlice<CommandStep>
    private var current: CommandStep?
    /// The errors to report at the end.
    private var rejections: [String] = []
    private var changed: Set<ObjectReference> = []
    private let planned: Store

    /// - Parameters:
    ///   - plan: The plan to execute.
    ///   - store: The cluster state that the plan was built from.
    package init(_ plan: CommandPlan, for store: Store) {
        self.plan = plan
        planned = store
        rest = plan.steps[...]
    }

    /// Advances to the next cluster request.
    ///
    /// Docker reads an object just before updating it, so the request gets the object's current
    /// version. A change that the user was slow to confirm therefore still applies, unless another
    /// client changed the spec in the meantime.
    ///
    /// - Parameter store: The current cluster state.
    /// - Returns: The next request with its options, or `nil` at the end.
    package mutating func next(in store: Store) -> CommandStep? {
        while var step = rest.popFirst() {
            if let rejection = step.rejection {
                refuse(rejection, isFailure: !step.toleratesMissing)
            } else if let command = step.command {
                step.command = renewed(command, in: store)
                current = step
                return step
            } else {
                write(step.reply.text(of: CommandOutcome(), in: store))
            }
        }
        finish()
        return nil
    }

    /// Records that the last request succeeded.
    package mutating func accept(_ outcome: CommandOutcome, in store: Store) {
        guard let step = current else { return }
        current = nil
        if let object = step.command?.changedObject { changed.insert(object) }
        for warning in outcome.warnings { write("\(warning)\n", isError: true) }
        write(step.reply.text(of: outcome, in: store))
    }

    /// Records that the cluster rejected the last request.
    package mutating func refuse(_ error: EngineError) {
        guard let step = current else { return }
        current = nil
        refuse(step.rejectionPrefix + error.asPrinted, isFailure: true)
    }

    /// Returns the rejected step updated for a retry, or `nil` if the request would be identical.
    ///
    /// A version can be outdated although the spec is unchanged. This happens when a new leader
    /// rewrites objects while the request waits, or when the plan was built on a manager that
    /// lagged behind.
    ///
    /// - Parameters:
    ///   - store: The current cluster state.
    ///   - plan: The plan for the same command, rebuilt from the current state.
    /// - Returns: The request to retry, with its options.
    mutating func again(in store: Store, planned plan: CommandPlan?) -> CommandStep? {
        guard let old = current?.command else { return nil }
        let index = self.plan.steps.count - rest.count - 1
        let isSame =
            plan?.changes == self.plan.changes && plan?.steps.count == self.plan.steps.count
        let command = (isSame ? plan?.steps[index].command : nil) ?? renewed(old, in: store)
        guard command != old else { return nil }
        current?.command = command
        return current
    }

    private mutating func refuse(_ text: String, isFailure: Bool) {
        if isFailure { status = 1 }
        switch plan.persistence {
        case .stops:
            write("\(text)\n", isError: true)
            rest = []
        case .continues where isFailure: rejections.append(text)
        case .continues, .continuesAndReports: write("\(text)\n", isError: true)
        }
    }

    private mutating func finish() {
        if !rejections.isEmpty { write(rejections.joined(separator: "\n") + "\n", isError: true) }
        rejections = []
        if plan.persistence == .continuesAndReports, status != 0 {
            write("exit status \(status)\n", isError: true)
        }
    }

    private mutating func write(_ text: String, isError: Bool = false) {
        if !text.isEmpty { printed.append(Printed(text: text, isError: isError)) }
    }

    package var output: String { printed.filter { !$0.isError }.map(\.text).joined() }
    package var errors: String { printed.filter(\.isError).map(\.text).joined() }
}

extension CommandRun {
    /// Returns the command with the current version of its object.
    private func renewed(_ command: ClusterCommand, in store: Store) -> ClusterCommand {
        switch command {
        case .updateService(let id, let version, let spec):
            return .updateService(id, version: newest(id, store) ?? version, spec: spec)
        case .rollbackService(let id, let version):
            return .rollbackService(id, version: newest(id, store) ?? version)
        case .updateNode(let id, let version, let spec):
            let node = store.node(id)
            let isSame = changed.contains(.node(id)) || node?.spec == planned.node(id)?.spec
            return .updateNode(
                id,
                version: isSame ? node?.meta.version ?? version : version,
                spec: spec
            )
        case .updateCluster(let version, let spec):
            let isSame = store.cluster.spec == planned.cluster.spec
            return .updateCluster(
                version: isSame ? store.cluster.meta.version : version,
                spec: spec
            )
        default: return command
        }
    }

    /// Returns the service's current version, or `nil` if another client changed its spec.
    private func newest(_ id: ServiceID, _ store: Store) -> UInt64? {
        let service = store.service(id)
        let isSame = changed.contains(.service(id)) || service?.spec == planned.service(id)?.spec
        return isSame ? service?.meta.version : nil
    }
}

extension ClusterCommand {
    /// The object that the command changes, which a later step may also change.
    fileprivate var changedObject: ObjectReference? {
        switch self {
        case .updateService(let id, _, _), .rollbackService(let id, _): .service(id)
        case .updateNode(let id, _, _): .node(id)
        default: nil
        }
    }
}
