import ClusterSession
import Localization
import Reports
import SwarmModel

/// Commands for forecasts and placement explanations.
enum ForecastCommands {
    private static let verbs = [
        "activate", "demote", "deploy", "drain", "env", "fault", "force-new-cluster", "heal",
        "image", "join", "kill", "label", "leave", "pause", "pause-update", "promote", "rebalance",
        "restart", "resume", "rm", "rollback", "rotate", "safe-drain", "scale", "stack", "start",
    ]

    static let all: [Command] = [
        Command(
            "what-if COMMAND …",
            "forecast the result of a command without running it, such as what-if drain node2",
            aliases: ["whatif"],
            arguments: [.arguments(verbs), .text],
            counts: 1...20,
            takesOptions: true
        ) { model, call throws(PromptError) in
            let printsReport = call.arguments.contains { word in
                ["--all", "--exit-code", "--format", "--quiet", "-q", "--no-color"].contains {
                    word.hasPrefix($0)
                }
            }
            return try printsReport ? model.runSubcommand(call) : model.openWhatIf(call)
        },
        Command(
            "why TASK|SERVICE|NODE",
            "explain the state of a task, service or node, and where a replica would run",
            docker: "docker service ps --no-trunc SERVICE",
            arguments: [.task],
            counts: 1...1
        ) { model, call throws(PromptError) in
            let resolver = try model.resolver()
            if resolver.cluster.nodeToExplain(call.word(0)) != nil {
                return try model.runSubcommand(call)
            }
            if let service = try? resolver.service(call.word(0)) {
                return model.openWhy(resolver.cluster.openQuestion(about: service.id))
            }
            return model.openWhy(.task(try resolver.task(call.word(0)).id))
        },
        Command(
            "drain --safe NODE [--parallel N]",
            "drain a node only if every replica can move, N per service at a time; or show progress",
            aliases: ["safe-drain"],
            arguments: [.node, .text],
            counts: 1...20,
            takesOptions: true
        ) { model, call throws(PromptError) in
            try NodeCommands.drain(["--safe"] + call.arguments, call, in: &model)
        },
    ]
}
