package import Console
import Synchronization

/// Carries the output and the questions of a subcommand to the console, and the user's input back.
package final class SubcommandChannel: Sendable {
    private static let pollingInterval = Duration.milliseconds(50)

    package let report: @Sendable (SubcommandReport) -> Void
    private let state = Mutex<(isPaused: Bool, answer: String?)>((false, nil))

    init(report: @escaping @Sendable (SubcommandReport) -> Void) { self.report = report }

    func receive(_ input: SubcommandInput) {
        state.withLock { state in
            switch input {
            case .pause(let isPaused): state.isPaused = isPaused
            case .answer(let text): state.answer = text
            }
        }
    }

    /// Waits for the user's answer.
    ///
    /// - Throws: `CancellationError` if the task is canceled, or once `isRelevant` returns false.
    package func ask(_ question: SubcommandQuestion, while isRelevant: () async -> Bool = { true })
        async throws -> String
    {
        state.withLock { $0.answer = nil }
        report(.question(question))
        defer { report(.question(nil)) }
        while await isRelevant() {
            if let answer = state.withLock({ $0.answer }) { return answer }
            try await Task.sleep(for: Self.pollingInterval)
        }
        throw CancellationError()
    }

    package func waitWhilePaused() async throws {
        while state.withLock({ $0.isPaused }) { try await Task.sleep(for: Self.pollingInterval) }
    }
}

extension EffectRunner {
    /// Starts a subcommand, after the one that it replaces has stopped.
    mutating func start(_ call: SubcommandCall, as id: OperationID) {
        let previous = call.replaces.flatMap { works[$0] }
        previous?.stop(awaitsStep: false)
        let channel = SubcommandChannel { [inbox] in inbox.post(.subcommand(id, $0)) }
        let request = StopRequest()
        let task = Task { [environment] in
            await previous?.task.value
            channel.report(.ended(await environment.runSubcommand(call, on: channel)))
            request.end()
        }
        works[id] = RunningOperation(task: task, request: request, channel: channel)
    }
}
