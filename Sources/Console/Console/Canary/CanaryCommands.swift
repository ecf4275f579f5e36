import Basics
import Cells
import ClusterSession
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

/// The commands and keys for canaries.
enum CanaryCommands {
    static let all: [Command] = [
        Command(
            "canary SERVICE IMAGE [STEPS [BAKE]]",
            "release an image in steps, such as 1,25%,100%, each with a bake time such as 2m",
            arguments: [.service, .text, .text, .text],
            flags: ServiceFlag.allCases.map(\.rawValue),
            counts: 1...4
        ) { model, call throws(PromptError) in
            let service = try model.resolver().service(call.word(0))
            var options = RolloutOptions()
            if call.arguments.count > 2 { options.steps = call.word(2) }
            if call.arguments.count > 3 { options.bake = try bake(call.word(3)) }
            let image = call.arguments.count > 1 ? call.word(1) : nil
            return try model.ask(
                .canary(service.id, options).with(call.flags),
                input: image,
                call: call
            )
        }
    ]

    /// Runs `:rollout VERB NAME`.
    static func run(_ call: Command.Call, in model: inout ConsoleModel) throws(PromptError)
        -> [ConsoleEffect]
    {
        let subject = try model.resolver().serviceOrStack(call.word(1))
        switch call.word(0) {
        case "history": return model.openText(.releases(subject))
        case "status":
            return subject.service.map { model.openRollout($0) } ?? model.openRollout(of: subject)
        case "promote":
            return try model.ask(
                .promote(subject, isFull: call.flags.contains("--full")),
                call: call
            )
        case "abort": return try model.ask(.abort(subject), call: call)
        default: throw PromptError("usage: rollout [history|undo|promote|abort] SERVICE|STACK")
        }
    }

    static let actions: [Action] =
        steps(["rollout.promote", "rollout.abort"], keys: ["+P", "XA"], in: [.rollout])
        // In a table, P and A sort the rows.
        + steps(["table.promote", "table.abort"], keys: ["+", "X"], in: [.services, .stacks]) + [
            Action(
                "service.canary",
                "Release an image as a canary",
                hint: "canary",
                keys: [.character("a")],
                in: [.service],
                risk: .change,
                docker: "skep set image SERVICE=IMAGE --canary 1",
                isForOne: true,
                rejection: { $0.service?.canaryRejection },
                perform: { model in
                    model.situation.service.map { model.ask(.canary($0.id, RolloutOptions())) }
                        ?? []
                }
            )
        ]

    private static func steps(_ ids: [String], keys: [String], in contexts: [KeyGroup])
        -> [Action]
    {
        [
            action(
                ids[0],
                "Promote the canary to its next step",
                hint: "promote",
                keys: keys[0],
                in: contexts,
                docker: "skep rollout promote NAME"
            ) {
                .promote($0, isFull: false)
            },
            action(
                ids[1],
                "Abort the canary or the unfinished deployment",
                hint: "abort",
                keys: keys[1],
                in: contexts,
                docker: "skep rollout abort NAME"
            ) {
                .abort($0)
            },
        ]
    }

    private static func bake(_ text: String) throws(PromptError) -> Duration {
        guard let bake = GoDuration.parse(text), bake >= .zero else {
            throw PromptError("invalid bake time \(text): use a duration, such as 2m")
        }
        return bake
    }

    private static func action(
        _ id: String,
        _ title: LocalizedText,
        hint: LocalizedText,
        keys: String,
        in contexts: [KeyGroup],
        docker: String,
        _ change: @escaping @Sendable (ObjectReference) -> Change
    ) -> Action {
        Action(
            id,
            title,
            hint: hint,
            keys: keys.map { .character($0) },
            in: contexts,
            risk: .change,
            docker: docker,
            isForOne: true,
            rejection: { $0.hasUnfinishedRelease ? nil : "no canary is in progress" },
            perform: { model in model.selection.map { model.ask(change($0)) } ?? [] }
        )
    }
}

extension ActionContext {
    /// Whether the selected service or stack has a canary or an unfinished deployment.
    var hasUnfinishedRelease: Bool {
        guard let selection, let cluster else { return false }
        let store = cluster.store
        if case .stack(let name) = selection,
            UnfinishedDeployment(of: name, in: store, now: cluster.snapshot.now) != nil
        {
            return true
        }
        return !store.canaries(of: selection).isEmpty
    }
}
