import Synchronization
import Console
import Procedures

/// A procedure that is running.
struct RunningOperation {
    let task: Task<Void, Never>
    let channel: RunChannel
    let hasEnded: EndFlag

    /// Stops after the current step, optionally without waiting for that step's response.
    func stop(awaitsStep: Bool) {
        channel.receive(.stop)
        if !awaitsStep { task.cancel() }
    }
}

/// Whether a task has ended, which a `Task` cannot tell.
final class EndFlag: Sendable {
    private let state = Atomic(false)
    var isRaised: Bool { state.load(ordering: .acquiring) }
    func raise() { state.store(true, ordering: .releasing) }
}

extension EffectRunner {
    /// Starts work that the console waits for at its exit, and reports its outcome if it has one.
    mutating func start(
        _ id: OperationID,
        _ body: @escaping @Sendable (RunChannel) async -> Outcome?
    ) {
        works = works.filter { !$0.value.hasEnded.isRaised }
        let channel = RunChannel { [inbox] in inbox.post(.run(id, $0)) }
        let hasEnded = EndFlag()
        let task = Task {
            if let outcome = await body(channel) { channel.report(.ended(outcome)) }
            hasEnded.raise()
        }
        works[id] = RunningOperation(task: task, channel: channel, hasEnded: hasEnded)
    }

    /// Starts a subcommand, after the one that it replaces has stopped.
    mutating func start(_ call: SubcommandCall, as id: OperationID) {
        let previous = call.replaces.flatMap { works[$0] }
        previous?.stop(awaitsStep: false)
        start(id) { [session, environment] channel in
            await previous?.task.value
            let console = HostingConsole(
                session,
                on: channel,
                confirming: call.needsConfirmation ? call.arguments : nil
            )
            guard let procedure = call.procedure else {
                let code = await environment.runSubcommand(call.arguments, in: console)
                return channel.printedOutcome(endingWith: code)
            }
            let outcome = await console.run(procedure.base)
            try? console.print(outcome)
            outcome.error.map(console.warn)
            return outcome
        }
    }
}
