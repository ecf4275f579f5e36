import Basics
package import Localization

extension Canary {
    /// The step and what it is waiting for, such as `step 1 of 3, waiting for promotion`.
    ///
    /// - Parameter countsDown: Whether to include the remaining bake time, which keeps changing.
    /// - Returns: The text.
    package func statusText(countsDown: Bool = true) -> LocalizedText {
        let state: LocalizedText =
            switch phase {
            case .updating: "starting new tasks"
            case .waitingForJob(let name): "waiting for job \(name)"
            case .baking(let left): countsDown ? "baking, \(Age.clock(left)) left" : "baking"
            case .baked where isManual: "waiting for promotion"
            case .baked where conditions.contains(.gates): "waiting for its gates"
            case .baked: conditions.contains(.probe) ? "waiting for its probe" : "passed"
            case .failed(let reason): "failed: \(reason)"
            }
        return "step \(step + 1) of \(plan.count), \(state)"
    }

    /// The true share of a service's new tasks, and the planned share if that was exceeded.
    package func shareText(of member: ServiceCanary) -> LocalizedText {
        guard member.state.hasNewTasks(at: step) else {
            return member.state.isAtLastStep
                ? "no task is replaced" : "its changes wait for the last step"
        }
        let share: LocalizedText =
            "\(member.updated) of \(member.total) tasks are new (\(member.percent)%)"
        let planned = member.target(at: step)
        return member.updated > planned ? "\(share), \(planned) planned" : share
    }
}
