import ClusterSession
import Localization
import SwarmModel
import SwarmStore

/// Commands about stacks.
enum DeployCommands {
    static let all: [Command] = [
        Command(
            StackCall.usage,
            "plan a stack from compose files, then ask; flags as docker's",
            docker: "docker stack deploy -c FILE NAME",
            arguments: [.text, .stack],
            counts: 1...40
        ) { model, call throws(CommandRefusal) in
            if let reason = model.situation.standstill { throw CommandRefusal(reason) }
            return model.planStack(try StackCall(call.words), line: (":" + call.line).safe)
        },
        Command(
            "stack rm NAME",
            "remove a stack",
            docker: "docker stack rm NAME",
            arguments: [.words(["rm"]), .stack],
            counts: 2...2
        ) { model, call throws(CommandRefusal) in
            guard call.word(0) == "rm" else { throw CommandRefusal("usage: stack rm NAME") }
            let name = try model.resolver().stack(call.word(1))
            return try model.ask(.removeStack(name), call: call)
        },
        Command(
            "move STACK|SERVICE TAB [FOLDER]",
            "write it as files, and plan them on the cluster of another tab",
            arguments: [.stack, .text, .text],
            counts: 2...3
        ) { model, call throws(CommandRefusal) in
            let stack = try specs(of: call.word(0), try model.resolver())
            let folder =
                call.words.count > 2
                ? call.word(2) : "\(stack.name.replacing("/", with: "_"))-stack"
            var deployment = StackCall(files: [folder + "/stack.yml"], name: stack.name)
            deployment.moved = stack
            return [.tab(.plan(deployment, in: call.word(1), line: (":" + call.line).safe))]
        },
    ]

    /// A service that is in no stack becomes one of its own name.
    private static func specs(of word: String, _ resolver: NameResolver) throws(CommandRefusal)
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
