import SwarmModel

/// Commands about the ways to nodes, and about shells that were left there.
enum ReachCommands {
    static let all: [Command] = [
        Command(
            "reach [NODE]",
            "how a node's own engine is reached, or why not and what helps; all without a name",
            arguments: [.node],
            counts: 0...1
        ) { model, call throws(CommandRefusal) in
            let resolver = try model.resolver()
            guard let name = call.words.first else { return model.testReach(.everyNode) }
            return model.testReach(.node(try resolver.node(name).id))
        },
        Command(
            "shells [N]",
            "shells and commands that ctrl-p ctrl-q has left running; with a number back to one",
            arguments: [.text],
            counts: 0...1
        ) { model, call throws(CommandRefusal) in
            guard let word = call.words.first else { return model.openText(.reach(.shells)) }
            guard let number = Int(word) else { throw CommandRefusal("usage: \("shells [N]")") }
            return try model.comeBack(toShell: number)
        },
    ]
}
