import Basics
import Cells
import Localization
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

    /// Builds the dialog that reverts a failed deployment.
    ///
    /// Created objects are removed and updated objects are restored.
    func takeBackContents(
        _ operation: OperationID,
        name: String,
        made: [SafeText]
    ) -> DialogContent {
        var contents = DialogContent(
            title: "Revert the partial deployment of stack \(name)",
            docker: "",
            verb: "Revert"
        )
        contents.isDestructive = true
        contents.confirmName = name
        contents.addLine("These steps are reverted, in this order:")
        for line in made.reversed() { contents.lines.append(Line("  " + line)) }
        contents.action = .takeBackStack(operation)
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
