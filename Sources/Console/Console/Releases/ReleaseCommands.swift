import SwarmStore
import Cells
import Basics
import Localization
import Operations
import Reports
import StackDeployment
import SwarmModel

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
        ) { model in
            guard case .text(var page) = model.pages.top.body else { return [] }
            page.showsCredentials.toggle()
            model.pages.top.body = .text(page)
            model.refreshText()
            return []
        },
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

    /// Runs `:rollout restart`, `pause` or `resume` for a stack.
    static func run(_ call: Command.Call, onStack name: String, in model: inout ConsoleModel)
        throws(CommandRejection) -> [ConsoleEffect]
    {
        if let reason = model.situation.standstill { throw CommandRejection(reason) }
        let (options, title): ([String], LocalizedText) =
            switch call.word(0) {
            case "restart": (["--wait"], "Restart stack \(name)")
            case "pause": ([], "Pause the updates of stack \(name)")
            default: ([], "Resume the updates of stack \(name)")
            }
        return model.begin(
            SubcommandCall(["rollout", call.word(0)] + options + ["--", name], title: title),
            origin: (":" + call.line).safe
        )
    }

    /// Runs `:rollout history NAME` or `:rollout undo NAME [N]`.
    static func run(_ call: Command.Call, on subject: ObjectReference, in model: inout ConsoleModel)
        throws(CommandRejection) -> [ConsoleEffect]
    {
        if call.word(0) == "history" { return model.openText(.releases(subject)) }
        if let reason = model.situation.standstill { throw CommandRejection(reason) }
        let text = call.arguments.dropFirst(2).last.map { $0.trimmingPrefix("--to=") }
        guard text.map({ Int($0) != nil }) ?? true else {
            throw CommandRejection("usage: rollout undo SERVICE|STACK [NUMBER]")
        }
        return model.rollBack(subject, to: text.flatMap { Int($0) }, origin: (":" + call.line).safe)
    }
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
    fileprivate mutating func rollBack(
        _ subject: ObjectReference,
        to number: Int?,
        origin: SafeText
    ) -> [ConsoleEffect] {
        guard case .stack(let name) = subject, let cluster else {
            return subject.service.map { ask(.rollback($0, to: number), origin: origin) } ?? []
        }
        var options = number.map { ["--to=\($0)"] } ?? []
        do {
            let plan = try StackRollbackRequest(name).plan(in: cluster.snapshot)
            // The usual target keeps the settings that have changed since.
            if case .restoring(let usual) = plan.kind, usual.number == number { options = [] }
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
        if cluster.store.service(named: name) != nil { options.append("--stack") }
        return begin(
            SubcommandCall(
                ["rollout", "undo", "--wait"] + options + ["--", name],
                title: "Roll back stack \(name)"
            ),
            origin: origin
        )
    }
}
