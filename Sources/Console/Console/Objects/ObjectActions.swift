import Basics
import Cells
import Localization
import Reports
import SwarmModel

/// Key bindings for all objects, and for stacks, networks, configs, secrets, volumes and images.
enum ObjectActions {
    static let all: [Action] = [
        Action(
            "describe",
            "Describe",
            hint: "describe",
            keys: [.character("d")],
            in: [.objects],
            docker: "docker inspect ID"
        ) { $0.describeSelection() },
        Action(
            "json",
            "Raw JSON",
            hint: "raw",
            keys: [.character("y")],
            in: [.objects],
            docker: "docker inspect ID"
        ) { $0.openJSONOfSelection() },
        Action(
            "stack.services",
            "Show the stack's services",
            hint: "services",
            keys: [.enter],
            in: [.stack],
            docker: "docker stack services STACK"
        ) { model in
            guard case .stack(let name)? = model.situation.selection else { return [] }
            return model.openTable(.services(.stack(name)))
        },
        Action(
            "stack.rollout",
            "Show the rollout of all services by slot",
            hint: "rollout",
            keys: [.character("z")],
            in: [.stacks],
            docker: "docker stack ps STACK"
        ) { model in model.selection.map { model.openRollout(of: $0) } ?? [] },
        Action(
            "stack.logs",
            "Merged logs of all services",
            hint: "logs",
            keys: [.character("l")],
            in: [.stack],
            docker: "docker service logs -f SERVICE"
        ) { $0.openLogsOfSelection() },
        Action(
            "stack.remove",
            "Remove the stack and its resources",
            hint: "remove",
            keys: [.control("d")],
            in: [.stacks],
            risk: .destroy,
            docker: "docker stack rm STACK"
        ) { model in
            model.askAboutMarked {
                if case .stack(let name) = $0 { return .removeStack(name) }
                return nil
            }
        },
        stackCounts(
            "stop",
            SubcommandCall.stop(stack:),
            "Stop: scale all services to 0, and remember the counts",
            hint: "stop",
            key: "x"
        ),
        stackCounts(
            "start",
            SubcommandCall.start(stack:),
            "Start: restore the counts of a stopped stack",
            hint: "start",
            key: "s"
        ),
        Action(
            "data.rotate",
            "Rotate: replace it in all services with the contents of a file",
            hint: "rotate",
            keys: [.character("r")],
            in: [.configs, .secrets],
            risk: .change,
            docker: "docker config|secret create NAME FILE",
            isForOne: true
        ) { model in
            guard let selection = model.selection, let name = model.cluster?.name(of: selection)
            else { return [] }
            // The prompt completes the file's path.
            model.openPrompt(
                .command,
                text: "rotate \(ClusterState.kindWord(of: selection)) \(name) "
            )
            return []
        },
        users(.networks, keys: [.character("u")]), users(.configs), users(.secrets),
        users(.volumes), users(.images),
        removal("network", .networks), removal("config", .configs), removal("secret", .secrets),
        removal("volume", .volumes),
    ]

    private static func stackCounts(
        _ verb: String,
        _ call: @escaping @Sendable (String) -> SubcommandCall,
        _ title: LocalizedText,
        hint: LocalizedText,
        key: Character
    ) -> Action {
        Action(
            "stack.\(verb)",
            title,
            hint: hint,
            keys: [.character(key)],
            in: [.stacks],
            risk: .change,
            docker: "skep stack \(verb) STACK",
            isForOne: true
        ) { model in
            guard case .stack(let name)? = model.selection else { return [] }
            return model.confirm(call(name), origin: model.origin)
        }
    }

    private static func users(
        _ context: KeyGroup,
        keys: [Key] = [.enter, .character("u")]
    ) -> Action {
        Action(
            "\(context.rawValue).users",
            "Show the services that use it",
            hint: "used by",
            keys: keys,
            in: [context],
            docker: "docker service ls"
        ) { model in
            guard let selection = model.situation.selection else { return [] }
            return model.openTable(.services(.using(selection)))
        }
    }

    private static func removal(_ kind: String, _ context: KeyGroup) -> Action {
        Action(
            "\(kind).remove",
            "Remove",
            hint: "remove",
            keys: [.control("d")],
            in: [context],
            risk: .destroy,
            docker: "docker \(kind) rm \(kind.uppercased())"
        ) { model in
            model.askAboutMarked { .removeObject($0) }
        }
    }
}
