import Basics
import Cells
import Localization
import Operations
import Reports
import Stacks
import SwarmModel
import SwarmStore

/// The keys and commands that list releases and roll back to one.
enum ReleaseCommands {
    static let actions: [Action] = [
        Action(
            "releases",
            "List the releases, and roll back to one",
            hint: "releases",
            keys: [.character("H")],
            in: [.service, .stack, .why],
            docker: "skep rollout history NAME",
            rejection: { $0.releaseSubject == nil ? "nothing is selected" : nil },
            perform: { model in
                model.situation.releaseSubject.map { model.openText(.releases($0)) } ?? []
            }
        ),
        Action(
            "releases.rollback",
            "Preview a rollback to the selected release",
            hint: "roll back",
            keys: [.enter],
            in: [.releases],
            risk: .change,
            docker: "skep rollout undo NAME --to N"
        ) { model in
            guard case .text(let page) = model.pages.top.body,
                let number = page.selectedKey.flatMap({ Int($0) }), let subject = model.selection
            else { return [] }
            return model.rollBack(subject, to: number, origin: model.origin)
        },
        Action(
            "releases.stack",
            "List the deployments of the service's stack",
            hint: "stack",
            keys: [.character("J")],
            in: [.releases],
            rejection: { $0.stack == nil ? "not part of a stack" : nil },
            perform: { model in
                model.situation.stack.map { model.openText(.releases(.stack($0))) } ?? []
            }
        ),
        Action(
            "releases.reveal",
            "Show or hide credentials",
            keys: [.character("x")],
            in: [.releases]
        ) { $0.toggleCredentials() },
        Action(
            "text.reveal",
            "Show or hide credentials",
            keys: [.character("x")],
            in: [.describe, .json]
        ) { $0.toggleCredentials() },
        Action(
            "stack.rollback",
            "Roll back to the previous good deployment",
            hint: "rollback",
            keys: [.control("l")],
            in: [.stack],
            risk: .change,
            docker: "skep rollout undo STACK",
            isForOne: true
        ) { model in model.selection.map { model.rollBack($0, to: nil, origin: model.origin) } ?? []
        },
    ]
}

extension ActionContext {
    /// The selected service or stack, or the service of the selected task.
    var releaseSubject: ObjectReference? {
        if case .stack? = selection { return selection }
        return (service?.id ?? task?.serviceID).map(ObjectReference.service)
    }
}

extension ConsoleModel {
    /// Previews a rollback to a numbered release, or to the previous good one.
    mutating func rollBack(
        _ subject: ObjectReference,
        to number: Int?,
        origin: SafeText
    ) -> [ConsoleEffect] {
        guard case .stack(let name) = subject, let cluster else {
            return subject.service.map { ask(.rollback($0, to: number), origin: origin) } ?? []
        }
        var target = number.map(StackRollbackRequest.Target.deployment) ?? .previous
        do {
            let plan = try StackRollbackRequest(name).plan(in: cluster.snapshot)
            // The usual target keeps the settings that have changed since.
            if plan.deployment == number { target = .previous }
        } catch {
            if number == nil, case .unclear(let reason, let choices) = error {
                return ask(
                    .chooseRollback(
                        RollbackChecklist(stack: name, reason: reason, choices: choices)
                    ),
                    origin: origin
                )
            }
        }
        return ask(.rollBackStack(StackRollbackRequest(name, to: target)), origin: origin)
    }
}
