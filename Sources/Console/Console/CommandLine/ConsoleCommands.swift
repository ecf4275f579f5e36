import ClusterSession
import Localization
import Reports
import SwarmModel

/// Commands that control the console, and the generic `rm` command.
enum ConsoleCommands {
    static let all: [Command] = [
        Command(
            "rm KIND NAME",
            "remove an object",
            docker: "docker KIND rm NAME",
            arguments: [.arguments(ViewCommands.kinds), .service],
            counts: 2...2
        ) { model, call throws(PromptError) in
            let reference = try model.resolver().object(call.word(0), call.word(1))
            let change: Change =
                switch reference {
                case .node(let id): .removeNode(id)
                case .service(let id): .removeService(id)
                case .task(let id): .killContainer(id)
                case .stack(let name): .removeStack(name)
                case .network, .config, .secret, .volume: .removeObject(reference)
                case .image:
                    throw PromptError("to remove an image, run docker image rm on its node")
                case .container:
                    throw PromptError(
                        "this container is not a swarm task; use docker on its node"
                    )
                }
            return try model.ask(change, call: call)
        },
        Command("refresh", "reload the cluster state now") { _, _ in [.refresh] },
        Command("redraw", "redraw the screen") { _, _ in [.redraw] },
        Command("suspend", "suspend to the shell; resume with fg") { _, _ in [.suspend] },
        Command(
            "save [FILE]",
            "save this view as text, or as a picture (.svg, .html); save! overwrites a file",
            arguments: [.file],
            counts: 0...1,
            takesForce: true
        ) { model, call in model.save(to: call.destination(0, or: model.savedName)) },
        Command(
            "q",
            "quit; q! does not ask about operations in progress or a changed demo",
            aliases: ["quit", "exit"],
            takesForce: true
        ) { model, call in
            call.isForced ? [.quit] : model.quit(isMeant: true)
        },
    ]
}
