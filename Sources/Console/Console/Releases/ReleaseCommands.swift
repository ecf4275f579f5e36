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
            "why.rollback",
            "Roll back to the previous good release",
            hint: "rollback",
            keys: [.control("l")],
            in: [.why],
            risk: .change,
            docker: "skep rollout undo SERVICE",
            rejection: { $0.releaseSubject == nil ? "nothing is selected" : nil },
            perform: { model in
                model.situation.releaseSubject.map {
                    model.rollBack($0, to: nil, origin: model.origin)
                } ?? []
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
            // The row of the undo target shows an undo, which keeps the later changes of settings.
            let isUndo = model.undoTarget(of: subject) == number
            return model.rollBack(subject, to: isUndo ? nil : number, origin: model.origin)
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
        let request = StackRollbackRequest(name, to: number.map { .deployment($0) } ?? .previous)
        do {
            _ = try request.plan(in: cluster.snapshot)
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
        return ask(.rollBackStack(request), origin: origin)
    }

    fileprivate func undoTarget(of subject: ObjectReference) -> Int? {
        guard case .stack(let name) = subject, let cluster else { return nil }
        return (try? StackRollbackRequest(name).plan(in: cluster.snapshot))?.deployment
    }
}
