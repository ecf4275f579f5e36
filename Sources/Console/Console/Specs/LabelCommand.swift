import Localization
import Reports
import SwarmModel

/// The command that changes the labels of a node or a service.
enum LabelCommand {
    static let all: [Command] = [
        Command(
            "label [node|service] NAME [KEY=VALUE …]",
            "add labels to a node or a service, or remove one with KEY-",
            docker: "docker node update --label-add KEY=VALUE NODE",
            arguments: [.labelled, .text],
            flags: ServiceCommands.auth,
            counts: 1...21
        ) { model, call throws(CommandRejection) in
            let (subject, edits) = try subject(of: call, by: try model.resolver())
            let (change, labels): (Change, [String: String]) =
                switch subject {
                case .node(let node): (.nodeLabels(node.id), node.spec.labels)
                case .service(let service):
                    (.serviceLabels(service.id).with(call.flags), service.spec.labels)
                }
            if case .node = subject, let flag = call.flags.first {
                throw CommandRejection("\(flag) applies only to services")
            }
            let input = LabelText.write(try edited(labels, by: edits))
            return try model.ask(change, input: input, call: call)
        }
    ]

    private enum Subject {
        case node(Node), service(Service)
    }

    /// Resolves the node or service named in the command, and returns it with the label edits.
    private static func subject(
        of call: Command.Call,
        by resolver: NameResolver
    ) throws(CommandRejection) -> (Subject, edits: [String]) {
        let name = call.word(1)
        let hasKind = call.arguments.count > 1 && !name.contains("=") && !name.hasSuffix("-")
        switch call.word(0) {
        case "node" where hasKind:
            return (.node(try resolver.node(name)), Array(call.arguments.dropFirst(2)))
        case "service" where hasKind:
            return (.service(try resolver.service(name)), Array(call.arguments.dropFirst(2)))
        default:
            return (try either(call.word(0), by: resolver), Array(call.arguments.dropFirst()))
        }
    }

    private static func either(
        _ name: String,
        by resolver: NameResolver
    ) throws(CommandRejection) -> Subject {
        let node = try resolver.nodeIfAny(name)
        let service = try? resolver.service(name)
        guard let node else {
            guard let service else { throw CommandRejection("no such node or service: \(name)") }
            return .service(service)
        }
        guard let service else { return .node(node) }
        // An exact name takes precedence over a prefix match.
        let isNode = node.displayName == name
        guard isNode != (service.name == name) else {
            throw CommandRejection(
                "ambiguous name: use label node \(name) or label service \(name)"
            )
        }
        return isNode ? .node(node) : .service(service)
    }

    private static func edited(
        _ labels: [String: String],
        by edits: [String]
    ) throws(CommandRejection) -> [String: String] {
        var labels = labels
        for edit in edits {
            guard let parsed = EnvironmentEdit(edit) else {
                throw CommandRejection("invalid argument \(edit): expected KEY=VALUE or KEY-")
            }
            labels[parsed.name] = parsed.value
        }
        return labels
    }
}
