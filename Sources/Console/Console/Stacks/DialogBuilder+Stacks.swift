import Basics
import Cells
import ClusterSession
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

extension DialogBuilder {
    func deployContents(_ operation: OperationID, _ call: StackCall) -> DialogContent {
        var contents = DialogContent(
            title: "Deploy stack \(call.name)",
            docker: call.docker,
            verb: "Deploy"
        )
        contents.addLine("The plan behind this dialog is applied one service at a time.")
        contents.action = .deployStack(operation)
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
        contents.action = .rollBackStack(plan.rollback)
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
        guard let members = cluster.stacks.members[name] else { return Self.gone("stack") }
        var contents = DialogContent(
            title: "Remove stack \(name)",
            docker: "docker stack rm \(name)",
            verb: "Remove"
        )
        contents.isDestructive = true
        contents.confirmName = name
        contents.action = .removeStack(name)
        let names = members.services.compactMap { store.service($0)?.name }
        let tasks = members.services.reduce(0) { $0 + store.tally(of: $1).live }
        if !names.isEmpty {
            contents.addLine("\(Amount.count(names.count, "service")): \(Amount.list(names))")
        }
        let count = Amount.count(tasks, "task")
        contents.addLine(tasks == 1 ? "\(count) stops." : "\(count) stop.")
        let kept = members.references.filter { !users(of: $0, outside: name).isEmpty }
        func going(_ all: [ObjectReference], _ noun: String) -> String {
            Amount.count(all.count { !kept.contains($0) }, noun)
        }
        let parts = [
            going(members.networks.map { .network($0) }, "network"),
            going(members.configs.map { .config($0) }, "config"),
            going(members.secrets.map { .secret($0) }, "secret"),
        ]
        contents.addLine("This also removes \(Amount.list(parts)).")
        for reference in kept {
            let names = Amount.list(users(of: reference, outside: name))
            let object = cluster.name(of: reference)
            contents.warn("\(object) is kept because it is used outside the stack by \(names)")
        }
        contents.addLine("Volumes are kept.", .dim)
        contents.warn("this cannot be undone, except by deploying the stack again")
        return contents
    }

    /// Returns the services outside the stack that use an object.
    ///
    /// The engine does not remove an object that is in use.
    private func users(of reference: ObjectReference, outside stack: String) -> [String] {
        cluster.usage.users(of: reference).compactMap { store.service($0) }
            .filter { $0.stack != stack }.map(\.name)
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
