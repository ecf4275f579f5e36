import DockerCommands
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

extension TestSwarm {
    /// Runs a shell line of docker commands that change the cluster, and lets the cluster settle.
    mutating func docker(_ line: String) throws {
        var shell = ShellRun(try ShellScript.read(line))
        while case .run(let call) = shell.next() {
            guard case .call(let invocation) = try DockerGrammar.read(call.arguments) else {
                throw EngineError(status: 400, message: "not a command: \(line)")
            }
            let caller = CallerEnvironment(store: world.store, volumeNode: try node("node1").id)
            let plan = try CommandPlan(invocation, in: caller)
            try #require(!plan.commands.isEmpty, "\(line): \(plan.steps)")
            for command in plan.commands { try perform(command) }
            // A real client also needs time between commands, which a demotion relies on.
            run(.seconds(5))
            shell.respond(ShellRun.Outcome())
        }
        run(.seconds(60))
    }

    /// Makes a node leave the swarm and join again as a worker.
    mutating func rejoin(_ name: String) throws {
        try perform(.leaveSwarm(try node(name).id, force: true))
        run(.seconds(5))
        try perform(.addNode(NewNode(hostname: name, role: .worker)))
        run(.seconds(60))
    }
}
