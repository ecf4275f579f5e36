package import ClusterSession
import Localization
import Operations
import SwarmModel
import SwarmStore

/// A completed deployment step and the command that undoes it.
package struct StackMade: Hashable, Sendable {
    /// Docker's progress line for the step.
    package let line: String
    let kind: StackPlan.Kind
    let name: String
    let undo: ClusterCommand
}

/// Undoes the completed steps of a failed deployment in reverse order.
package struct StackUndoing: Sendable {
    private let session: any ClusterSession

    package init(session: any ClusterSession) { self.session = session }

    /// Undoes the steps, reporting errors and continuing after them.
    ///
    /// - Parameters:
    ///   - made: the completed steps, in order.
    ///   - name: the stack's name.
    ///   - isStopped: checked between steps, and returns true to stop.
    ///   - report: receives each step before it runs, and each error.
    /// - Throws: `incompleteRemoval` after all steps were attempted, or `stopped`.
    package func takeBack(
        _ made: [StackMade],
        of name: String,
        isStopped: @Sendable () -> Bool = { false },
        report: @Sendable (StackEvent) -> Void
    ) async throws(StackError) {
        var isComplete = true
        let steps = Array(made.reversed())
        for (index, step) in steps.enumerated() {
            if isStopped() {
                throw .stopped(left: steps[index...].map(\.event.line), unanswered: nil)
            }
            report(step.event)
            do throws(EngineError) {
                let command = try step.admittedUndo(in: await session.snapshot())
                let options = RequestOptions(replacesSpec: true)
                _ = try await session.performUnlessCalledOff(command, options: options)
            } catch {
                if error == .calledOff {
                    let left = steps[(index + 1)...].map(\.event.line)
                    throw .stopped(left: left, unanswered: step.event.line)
                }
                isComplete = false
                report(.notRemoved(step.kind, id: step.name, error))
            }
        }
        if !isComplete { throw .incompleteRemoval(name) }
    }
}

extension StackMade {
    /// Another operation may have started since the deployment failed.
    fileprivate func admittedUndo(in snapshot: ClusterSnapshot) throws(EngineError)
        -> ClusterCommand
    {
        do {
            return try Admission(snapshot).admit(undo.withVersion(in: snapshot.store)).command
        } catch {
            throw EngineError(
                status: 409,
                message: "\(error.reason.english) \(error.remedy.english)"
            )
        }
    }

    fileprivate var event: StackEvent {
        switch undo {
        case .updateService, .updateSecret, .updateConfig, .createService: .restoring(kind, name)
        default: .removing(kind, name)
        }
    }
}

extension ClusterCommand {
    /// Returns the command with the object's current version, which the deployment has changed.
    fileprivate func withVersion(in store: Store) -> ClusterCommand {
        switch self {
        case .updateService(let id, _, let spec):
            .updateService(id, version: store.service(id)?.meta.version ?? 0, spec: spec)
        case .updateSecret(let id, _, let labels):
            .updateSecret(id, version: store.secret(id)?.meta.version ?? 0, labels: labels)
        case .updateConfig(let id, _, let labels):
            .updateConfig(id, version: store.config(id)?.meta.version ?? 0, labels: labels)
        default: self
        }
    }
}
