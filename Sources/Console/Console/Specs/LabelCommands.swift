import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

/// The command that changes the labels of a node or a service.
enum LabelCommands {
    static let all: [Command] = [
        Command(
            "label [node|service] NAME [KEY=VALUE …]",
            "add labels to a node or a service, or remove one with KEY-",
            docker: "docker node update --label-add KEY=VALUE NODE",
            arguments: [.labelled, .text],
            flags: ServiceCommands.auth,
            counts: 1...21
        ) { model, call throws(PromptError) in
            let resolver = try model.resolver()
            let (subject, edits) = try resolver.labelChange(call.arguments)
            func ask(_ change: Change, _ current: [String: String]?) throws(PromptError)
                -> [ConsoleEffect]
            {
                try model.ask(change, input: LabelText.write(current ?? [:], edits), call: call)
            }
            let store = resolver.cluster.store
            if let id = subject.service {
                return try ask(.serviceLabels(id).with(call.flags), store.service(id)?.spec.labels)
            }
            guard let id = subject.node, call.flags.isEmpty else {
                throw PromptError("\(ServiceCommands.auth[0]) applies only to services")
            }
            return try ask(.nodeLabels(id), store.node(id)?.spec.labels)
        }
    ]
}
