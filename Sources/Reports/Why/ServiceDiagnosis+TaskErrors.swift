import Basics
package import Localization
package import Operations
import SwarmModel
import SwarmStore

extension ServiceDiagnosis {
    /// Returns the advice for the newest task that has this error.
    func advice(for error: String) -> TaskErrorAdvice {
        let task = newestTask { $0.shownError == error }
        return task.map { TaskErrorAdvice($0, in: store) }
            ?? TaskErrorAdvice(error: error, service: service.name, node: "")
    }

    /// The fix for the newest failed task, if its engine failed and its logs are therefore empty.
    var engineErrorFix: Fix? {
        let task = newestTask {
            ($0.hasDied || $0.state == .complete) && $0.spec == service.taskSpec
        }
        guard let advice = task.map({ TaskErrorAdvice($0, in: store) }) else { return nil }
        return advice.isEngineError ? advice.fix : nil
    }

    /// Why a node does not start a task and how to fix that, or `nil` if no node has that problem.
    package var startProblem: (reason: LocalizedText, fix: Fix)? {
        switch reasons.first {
        case .stuck(let task): return (task.text, task.fix(service: service.name))
        case .taskError(let error): return Self.startProblem(advice(for: error))
        default:
            guard update == .paused, let task = Self.failedTask(ofUpdate: service, in: store)
            else { return nil }
            return Self.startProblem(TaskErrorAdvice(task, in: store))
        }
    }

    private static func startProblem(
        _ advice: TaskErrorAdvice
    ) -> (reason: LocalizedText, fix: Fix)? {
        guard advice.isEngineError, let fix = advice.fix else { return nil }
        return (advice.reason, fix)
    }

    private func newestTask(where isIncluded: (SwarmTask) -> Bool) -> SwarmTask? {
        store.tasks(of: service.id).filter(isIncluded).max { $0.meta.createdAt < $1.meta.createdAt }
    }
}
