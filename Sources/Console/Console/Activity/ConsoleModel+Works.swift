package import Basics
import Localization
import Procedures
import Reports
import SwarmModel

extension RunEvent {
    /// The lines that the event adds to a log of steps.
    package var steps: [SafeText] {
        switch self {
        case .line(let text, _): [text]
        case .status(_, _, let changes): changes
        case .ended(let outcome): outcome.lines.map(\.safe)
        default: []
        }
    }
}

extension Outcome {
    fileprivate var toast: (text: LocalizedText, severity: Severity)? {
        switch summary {
        case .success(let text): (text, .success)
        case .warning(let text): (text, .warning)
        case .failure(let text): (text, .failure)
        case nil: nil
        }
    }
}

// Handles the progress and the outcome of procedures.
extension ConsoleModel {
    mutating func handle(_ id: OperationID, step event: RunEvent) {
        operations.change(id) { $0.steps += event.steps }
        if case .ended(let outcome) = event {
            noteForLesson(error: outcome.failure)
            finish(id, outcome)
        } else if event.steps.isEmpty {
            return
        }
        refreshText()
    }

    /// Logs the outcome, and shows it as a toast unless its page is open.
    mutating func finish(_ id: OperationID, _ outcome: Outcome, isShown: Bool = false) {
        let isStopped = outcome.code == .interrupted
        operations.change(id) {
            ($0.left, $0.isStopped) = (outcome.skipped.map(\.safe), isStopped)
            $0.isAsynchronous = outcome.isDetached
        }
        let unanswered = outcome.unanswered.map { localized("\($0): may have been applied") }
        let message =
            ((isStopped ? unanswered : outcome.failure) ?? outcome.toast?.text.localized ?? "").safe
        let isDone = outcome.code == .done
        guard let operation = operations.finish(id, isDone ? .done("") : .failed(message), at: now),
            !isShown
        else { return }
        if let (text, severity) = outcome.toast {
            toast(text, severity)
        } else if isDone {
            reportSuccess(of: operation)
        } else if isStopped, outcome.skipped.isEmpty {
            toast("\(operation.title): stopped", .warning)
        } else if isStopped {
            let count = Amount.count(outcome.skipped.count, "step")
            toast("\(operation.title): stopped, \(count) skipped", .warning)
        } else {
            toast(operation.title + ": " + message, .failure)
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
        if subcommands[operation.id] != nil { return stopSubcommand(operation.id) }
        var awaitsStep = !operation.isStopped
        if case .lost = connection { awaitsStep = false }
        operations.change(operation.id) { $0.isStopped = true }
        stacks.markStopped(operation.id)
        refreshText()
        return [.stopWork(operation.id, awaitsStep: awaitsStep)]
    }
}
