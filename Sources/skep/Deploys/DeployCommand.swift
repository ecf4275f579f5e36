import ArgumentParser
import Basics
import ClusterSession
import Operations
import StackDeployment
import SwarmModel

/// `skep deploy -c FILE STACK`: brings a stack to what files say, and waits for it.
struct DeployCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "deploy",
        abstract: "Deploy a stack; with --wait, end when it runs or has failed.",
        discussion: """
            Does what `docker stack deploy` does, but sends only what is new, and finds out what \
            would be refused before it begins. Each deployment is noted in the swarm, as a config of the \
            stack: `skep rollout history` lists them, `skep rollout undo` goes back to one.
            """
    )

    @OptionGroup var stack: StackDeployOptions

    @Option(
        help: ArgumentHelp(
            "Refuse if the stack was changed since `skep plan` printed this index.",
            valueName: "index"
        )
    )
    var checkIndex: UInt64?

    @Option(name: .shortAndLong, help: "What the deployment is for, to be noted with it.")
    var message = ""

    @Flag(
        name: .customLong("pull-first"),
        help: ArgumentHelp(
            "Have the nodes pull new images before any service is touched.",
            discussion: """
                Where a node's engine is out of reach, a task has the node pull, and runs nothing.
                """
        )
    )
    var pullsFirst = false

    @Flag(help: "Wait until all tasks are new and run; fail with the reason if they do not.")
    var wait = false

    @OptionGroup var waiting: WaitOptions
    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    func run() async throws {
        let progress = output.progress
        var request = try stack.request(progress)
        request.expected = checkIndex.map { PlanIndex($0) }
        let ready = request
        try await waiting.run(on: target, progress) { session in
            let work = StackWork(session: session, progress: progress)
            try await work.waitForRemoval(of: stack.name)
            let request = try await ready.lookedUp(in: session)
            if pullsFirst {
                try request.check(in: await session.snapshot().store)
                try await PullWork(session: session, progress: progress).pull(for: request)
            }
            let outcome = try await work.deploy(request, message: message)
            return try await output.finish(
                outcome,
                of: stack.name,
                waits: wait,
                RolloutWait(session: session, progress: progress, timeout: waiting.timeout)
            )
        }
    }
}

extension OutputOptions {
    /// Prints what a deployment has come to, after having waited for it if that is wanted.
    func finish(
        _ outcome: StackWork.Outcome,
        of stack: String,
        waits: Bool,
        _ wait: RolloutWait
    ) async throws -> CommandEnd {
        try await finish(
            RolloutWatch(outcome.services),
            waits: waits,
            wait,
            facts: [
                "Stack": .string(stack), "Index": .number("\(outcome.index)"),
                "Deploy": outcome.number.map { .number("\($0)") } ?? .null,
            ]
        )
    }

    /// The same for services that were changed.
    func finish(
        _ watch: RolloutWatch,
        waits: Bool,
        _ wait: RolloutWait,
        facts: KeyValuePairs<String, JSONValue> = [:]
    ) async throws -> CommandEnd {
        let result = waits ? try await wait.wait(for: watch) : await wait.glance(at: watch)
        return try finish(result, after: wait.progress, facts: facts)
    }
}
