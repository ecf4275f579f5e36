import ClusterSession
import Localization
import SwarmModel

/// Commands about the console itself, and what removes any object.
enum ConsoleCommands {
    static let all: [Command] = [
        Command(
            "rm KIND NAME",
            "remove an object",
            docker: "docker KIND rm NAME",
            arguments: [.words(ViewCommands.kinds), .service],
            counts: 2...2
        ) { model, call throws(CommandRefusal) in
            let reference = try model.resolver().object(call.word(0), call.word(1))
            let change: Change =
                switch reference {
                case .node(let id): .removeNode(id)
                case .service(let id): .removeService(id)
                case .task(let id): .killContainer(id)
                case .stack(let name): .removeStack(name)
                case .network, .config, .secret, .volume: .removeObject(reference)
                case .image:
                    throw CommandRefusal("an image is removed on its node: docker image rm")
                case .container:
                    throw CommandRefusal(
                        "it is no task of the swarm: the docker command on its node is for that"
                    )
                }
            return try model.ask(change, call: call)
        },
        Command("refresh", "ask the cluster now") { _, _ in [.refresh] },
        Command("redraw", "draw the whole terminal anew") { _, _ in [.redraw] },
        Command("suspend", "back to the shell for a while; fg returns") { _, _ in [.suspend] },
        Command(
            "save [FILE]",
            "what is shown, to a file; save! writes over one",
            arguments: [.text],
            counts: 0...1,
            takesForce: true
        ) { model, call in model.save(to: call.place(0, or: model.savedName)) },
        Command("q", "quit", aliases: ["quit", "exit"]) { model, _ in model.quit(isMeant: true) },
    ]
}
