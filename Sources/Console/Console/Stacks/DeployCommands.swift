import ClusterSession
import Localization
import Reports
import SwarmModel
import SwarmStore

/// Console commands for stacks.
enum DeployCommands {
    static let all: [Command] = [
        Command(
            StackCall.usage,
            "plan a stack from Compose files, then confirm; accepts the flags of Docker and of skep deploy",
            docker: "docker stack deploy -c FILE NAME",
            arguments: [.file, .stack],
            counts: 1...40,
            takesOptions: true
        ) { model, call throws(PromptError) in
            guard let stack = StackCall(call.arguments) else {
                guard call.hasOptions else { throw PromptError("usage: \(StackCall.usage)") }
                return try model.runSubcommand(call)
            }
            if let reason = model.situation.stallReason { throw PromptError(reason) }
            return model.planStack(stack, line: (":" + call.line).safe)
        },
        Command(
            "stack stop|start|rm NAME, stack export NAME [DIR]",
            "scale a stack to 0 and back, remove it, or write it as a Compose file",
            docker: "docker stack rm NAME",
            arguments: [.arguments(["export", "rm", "start", "stop"]), .stack, .file],
            counts: 2...3
        ) { model, call throws(PromptError) in
            let verb = call.word(0)
            guard ["export", "rm", "start", "stop"].contains(verb) else {
                throw PromptError("usage: stack stop|start|rm|export NAME [DIR]")
            }
            if verb != "export", call.arguments.count > 2 { return try model.runSubcommand(call) }
            let name = try model.resolver().stack(call.word(1))
            if verb == "rm" { return try model.ask(.removeStack(name), call: call) }
            if verb != "export" {
                if let reason = model.situation.stallReason { throw PromptError(reason) }
                return model.confirm(
                    verb == "stop" ? .stop(stack: name) : .start(stack: name),
                    origin: (":" + call.line).safe
                )
            }
            let options = call.arguments.dropFirst(2).suffix(1).map { "--output=\($0)" }
            return try model.run(
                subcommand: ["stack", "export"] + options + ["--", name],
                title: "Export stack \(name)",
                line: call.line
            )
        },
        Command(
            "move STACK|SERVICE TAB [DIR]",
            "export a stack or service to files and plan it on another tab's cluster",
            arguments: [.stack, .text, .file],
            counts: 2...3
        ) { model, call throws(PromptError) in
            let stack = try specs(of: call.word(0), try model.resolver())
            let directory =
                call.arguments.count > 2
                ? call.word(2) : "\(stack.name.replacing(scalar: "/", with: "_"))-stack"
            var deployment = StackCall(files: [directory + "/stack.yml"], name: stack.name)
            deployment.moved = stack
            return [.tab(.plan(deployment, in: call.word(1), line: (":" + call.line).safe))]
        },
    ]

    /// Returns the specs of a stack or service.
    ///
    /// A service without a stack becomes a stack named after the service.
    private static func specs(of word: String, _ resolver: NameResolver) throws(PromptError)
        -> StackSpecs
    {
        let store = resolver.cluster.store
        if !resolver.cluster.stacks.names.contains(word), let service = store.service(named: word) {
            return store.stackSpecs(
                of: [service],
                named: service.spec.labels[StackLabel.namespace] ?? word
            )
        }
        let name = try resolver.stack(word)
        return store.stackSpecs(
            of: store.services.filter { $0.spec.labels[StackLabel.namespace] == name },
            named: name
        )
    }
}
