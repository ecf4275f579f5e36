import Basics
import ClusterSession
import Localization
import Operations
import Procedures
import Reports
import SwarmModel

/// The stack plans and the progress of their deployments.
struct StackFeature: ConsoleFeature {
    fileprivate(set) var plans: [OperationID: StackDeploymentState] = [:]

    static func update(_ event: FeatureEvent, in model: inout ConsoleModel) -> [ConsoleEffect] {
        switch event {
        case .received(.stackPlan(let id, let result)): return model.handle(id, plan: result)
        case .received(.run(let id, let event)):
            model.stacks.plans[id]?.progress += event.steps
            if case .ended(let outcome) = event { model.stacks.plans[id]?.end = outcome }
        default: break
        }
        return []
    }

    mutating func markStopped(_ id: OperationID) { plans[id]?.isStopped = true }
    mutating func markUndone(_ stack: String) {
        for (id, plan) in plans where plan.name == stack && plan.end != nil {
            plans[id]?.isReverted = true
        }
    }
}

extension ConsoleModel {
    /// Requests a deployment plan.
    ///
    /// The plan page opens immediately and is filled in when the plan arrives.
    mutating func planStack(_ call: StackCall, line: SafeText) -> [ConsoleEffect] {
        let id = operations.takeID()
        stacks.plans[id] = StackDeploymentState(call: call, line: line)
        return openText(.plan(id)) + [.planStack(call, id)]
    }

    fileprivate mutating func handle(_ id: OperationID, plan: Result<StackPlanText, EngineError>)
        -> [ConsoleEffect]
    {
        switch plan {
        case .success(let text): stacks.plans[id]?.plan = text
        case .failure(let error):
            stacks.plans[id]?.end = Outcome(RunError(error.message))
            noteForLesson(error: error.message)
        }
        refreshText()
        return []
    }

    /// The stack deployment plan on the current page, or `nil` on other pages.
    var shownPlan: (id: OperationID, plan: StackDeploymentState)? {
        guard case .text(let page) = pages.top.body, case .plan(let id) = page.content,
            let plan = stacks.plans[id]
        else { return nil }
        return (id, plan)
    }

    mutating func askToDeploy() -> [ConsoleEffect] {
        guard let (id, plan) = shownPlan else { return [] }
        if let reason = plan.rejection {
            toast(reason, .warning)
            return []
        }
        return ask(.deployStack(id, plan.call, risks: plan.plan?.risks ?? []), origin: plan.line)
    }

    /// Opens the services of the planned stack.
    mutating func openPlannedServices() -> [ConsoleEffect] {
        guard let (_, plan) = shownPlan else { return [] }
        return openTable(.services(.stack(plan.name)))
    }

    /// Recomputes the plan from the current files and shows it on the same page.
    mutating func planAgain() -> [ConsoleEffect] {
        guard let (_, plan) = shownPlan else { return [] }
        if plan.hasBegun, plan.end == nil {
            toast("the deployment is still in progress", .warning)
            return []
        }
        return planAgain(plan, plan.call)
    }

    /// Recomputes the plan with new versions of the configs and secrets whose files have changed.
    mutating func planWithSuccessors() -> [ConsoleEffect] {
        guard let (_, plan) = shownPlan else { return [] }
        var call = plan.call
        call.options.renewsData = true
        return planAgain(plan, call)
    }

    private mutating func planAgain(_ plan: StackDeploymentState, _ call: StackCall)
        -> [ConsoleEffect]
    {
        let id = operations.takeID()
        var call = call
        // The specs copied from another cluster are already in the stack file, and the user may
        // have edited it. Do not overwrite it.
        call.moved = nil
        stacks.plans[id] = StackDeploymentState(call: call, line: plan.line)
        pages.top.body = .text(TextPage(.plan(id)))
        refreshText()
        return [.planStack(call, id)]
    }

    mutating func askToTakeBack() -> [ConsoleEffect] {
        guard let (_, plan) = shownPlan, plan.isPartlyApplied else { return [] }
        return ask(.rollBackStack(StackRollbackRequest(plan.name, to: .beforeUnfinished)))
    }

    mutating func beginDeployment(_ id: OperationID) -> [ConsoleEffect] {
        guard let plan = stacks.plans[id] else { return [] }
        stacks.plans[id]?.hasBegun = true
        operations.add(
            Operation(
                id: id,
                at: now,
                title: localized("Deploy stack \(plan.name)").safe,
                origin: plan.line,
                subject: "stack \(plan.name)".safe,
                docker: plan.call.docker.safe,
                hasSteps: true
            )
        )
        moveTextToEnd()
        refreshText()
        return [.deployStack(id)]
    }
}
