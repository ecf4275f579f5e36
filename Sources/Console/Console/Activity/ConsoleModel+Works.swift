import Basics
import Localization
import Reports
import SwarmModel

// Handles the progress of multi-step operations: stack deployment, stack removal, and config or
// secret rotation.
extension ConsoleModel {
    mutating func handle(_ id: OperationID, progress: [SafeText], ended: OperationOutcome?) {
        operations.change(id) { $0.steps += progress }
        if let ended { finish(id, ended) }
        refreshText()
    }

    private mutating func finish(_ id: OperationID, _ end: OperationOutcome) {
        noteForLesson(error: nil)
        switch end {
        case .done:
            guard let operation = operations.finish(id, .done(""), at: now) else { return }
            reportSuccess(of: operation)
        case .failed(let error), .partlyApplied(let error, _):
            let message = error.message.safe
            noteForLesson(error: message.string)
            guard let operation = operations.finish(id, .failed(message), at: now) else { return }
            toast(operation.title + ": " + message, .failure)
        case .stopped(let left, let unanswered):
            operations.change(id) {
                $0.left = left
                $0.isStopped = true
            }
            let message = unanswered.map { localized("\($0): may have been applied").safe }
            guard let operation = operations.finish(id, .failed(message ?? ""), at: now) else {
                return
            }
            let count = Amount.count(left.count, "step")
            toast("\(operation.title): stopped, \(count) skipped", .warning)
        }
    }

    /// The operation that can be stopped from the current page.
    private var stoppable: Operation? {
        if let id = shownPlan?.id {
            return operations[id].flatMap { $0.state == .pending ? $0 : nil }
        }
        guard case .text(let page) = pages.top.body, case .operations = page.content else {
            return nil
        }
        return operations.stoppable
    }

    /// The reason that no operation can be stopped from this page, or `nil` if one can.
    var stopRejection: LocalizedText? {
        if stoppable != nil { return nil }
        guard let plan = shownPlan?.plan else { return "no multi-step operation is in progress" }
        return plan.hasBegun ? "the deployment has finished" : "the deployment has not started"
    }

    /// Stops an operation after its current step.
    ///
    /// A second request, or an unreachable cluster, stops it without waiting.
    mutating func stopWork() -> [ConsoleEffect] {
        guard let operation = stoppable else { return [] }
        var awaitsStep = !operation.isStopped
        if case .lost = connection { awaitsStep = false }
        operations.change(operation.id) { $0.isStopped = true }
        stacks.markStopped(operation.id)
        refreshText()
        return [.stopWork(operation.id, awaitsStep: awaitsStep)]
    }
}
