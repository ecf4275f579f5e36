import Basics
import Cells
import ClusterSession
import Localization
import Operations
import Procedures
import Reports
import SwarmModel
import SwarmStore

extension DialogBuilder {
    func deployContents(_ operation: OperationID, _ call: StackCall, risks: [LocalizedText])
        -> DialogContent
    {
        var contents = DialogContent(
            title: "Deploy stack \(call.name)",
            docker: call.docker,
            verb: "Deploy"
        )
        contents.addLine("The plan behind this dialog is applied one service at a time.")
        for risk in risks { contents.warn(risk, isWorst: risk == risks.first) }
        contents.needsAcceptance = !risks.isEmpty
        contents.action = DialogAction(forecast: .deployment(operation)) { model, _ in
            model.beginDeployment(operation)
        }
        return contents
    }

    func rollbackContents(_ request: StackRollbackRequest) -> DialogContent {
        let stack = request.stack
        let lock = DeploymentRecord(of: stack, in: store)
        var contents = DialogContent(
            title: "Roll back stack \(stack)",
            docker: request.command(hasLock: lock != nil),
            verb: "Roll back"
        )
        let plan: StackRollbackPlan
        do {
            plan = try request.plan(in: cluster.snapshot)
        } catch {
            contents.rejection = error.text(stack: stack)
            return contents
        }
        contents.addLine(plan.headline)
        let isJoin = plan.rollback.destination == .unchanged
        if isJoin, plan.steps.changes.isEmpty { contents.verb = "Wait" }
        if !isJoin, lock?.isActive(at: cluster.snapshot.now) == true {
            contents.warn("The deployment is still running, and will be stopped.")
        }
        for step in plan.steps.changes {
            if step.action == .remove {
                contents.warn(step.line(in: store))
            } else {
                contents.addLine(step.line(in: store))
            }
        }
        for warning in plan.warnings + plan.steps.kept.sentences { contents.warn(warning) }
        let rollback = plan.rollback
        contents.action = DialogAction(forecast: .script(rollback.dryRun())) {
            model,
            confirmation in
            model.stacks.markUndone(rollback.stack)
            return [
                .run(AnyProcedure(UndoStack(rollback)), model.record(confirmation, hasSteps: true))
            ]
        }
        if !request.allAtOnce, request.target != .beforeUnfinished,
            isJoin || !plan.steps.releases.isEmpty
        {
            var faster = request
            faster.allAtOnce = true
            contents.alternative = .allAtOnce(
                .rollBackStack(faster),
                command: faster.command(hasLock: false)
            )
        }
        return contents
    }

    func removeStackContents(_ name: String) -> DialogContent {
        guard let text = StackRemovalText(of: name, in: cluster) else { return Self.gone("stack") }
        var contents = DialogContent(
            title: "Remove stack \(name)",
            docker: "docker stack rm \(name)",
            verb: "Remove"
        )
        contents.isDestructive = true
        contents.confirmName = name
        let removal = plan(.remove(.stack(name)))
        contents.action = DialogAction(
            RemoveStacks(previewed: name),
            plan: removal,
            forecast: ForecastPlan(removal.commands)
        )
        for line in text.lines { contents.addLine(line) }
        for line in text.kept { contents.warn(line) }
        contents.addLine("Volumes are kept.", .dim)
        contents.warn("this cannot be undone, except by deploying the stack again")
        return contents
    }
}

extension StackRollbackRequest {
    fileprivate func command(hasLock: Bool) -> QuotedCommand {
        if target == .beforeUnfinished, hasLock { return "skep rollout abort \(stack)" }
        var command: QuotedCommand = "skep rollout undo \(stack)"
        if case .deployment(let number) = target {
            command = .joining([command, "--to \(number)"])
        }
        return allAtOnce ? .joining([command, "--all-at-once"]) : command
    }
}
