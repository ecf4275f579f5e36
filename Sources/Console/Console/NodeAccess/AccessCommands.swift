import Localization
import Reports
import SwarmModel

/// Commands for node connections and detached shells.
enum AccessCommands {
    static let all: [Command] = [
        Command(
            "access [NODE]",
            "test the connection to the engine of one node or all nodes, and suggest fixes",
            aliases: ["reach"],
            arguments: [.node],
            counts: 0...1
        ) { model, call throws(PromptError) in
            let resolver = try model.resolver()
            guard let name = call.arguments.first else { return model.testAccess(.everyNode) }
            return model.testAccess(.node(try resolver.node(name).id))
        },
        Command(
            "shells [N]",
            "list the shells that you detached with ctrl-p ctrl-q, or reattach to shell N",
            arguments: [.text],
            counts: 0...1
        ) { model, call throws(PromptError) in
            guard let word = call.arguments.first else { return model.openText(.access(.shells)) }
            guard let number = Int(word) else { throw PromptError("usage: \("shells [N]")") }
            return try model.comeBack(toShell: number)
        },
    ]
}
