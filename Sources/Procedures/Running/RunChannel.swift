import Synchronization

/// Carries the events and the questions of a procedure to a console, and the user's input back.
package final class RunChannel: Sendable {
    private struct State {
        var isPaused = false
        var isStopped = false
        var isConfirmed = false
        var answer: String?
        var choices: [OperationChoice] = []
        var status = ""
        var singleWarnings: Set<String> = []
        var outcome: Outcome?
    }

    private static let pollingInterval = Duration.milliseconds(50)

    package let report: @Sendable (RunEvent) -> Void
    private let state = Mutex(State())

    package init(report: @escaping @Sendable (RunEvent) -> Void) { self.report = report }

    var isStopped: Bool { state.withLock { $0.isStopped } }
    /// Whether the user has confirmed a preview.
    var isConfirmed: Bool { state.withLock { $0.isConfirmed } }

    package func receive(_ input: RunInput) {
        state.withLock { state in
            switch input {
            case .pause(let isPaused): state.isPaused = isPaused
            case .answer(let text): state.answer = text
            case .choice(let choice): state.choices.append(choice)
            case .stop: state.isStopped = true
            }
        }
    }

    func takeChoices() -> [OperationChoice] { state.withLock { exchange(&$0.choices, with: []) } }

    func record(_ outcome: Outcome) { state.withLock { $0.outcome = outcome } }

    /// The outcome of a typed line, whose command returns only an exit code.
    package func printedOutcome(endingWith code: SkepExitCode) -> Outcome {
        var outcome = state.withLock { $0.outcome } ?? Outcome(code)
        outcome.code = code
        return outcome
    }

    func isNew(status: String) -> Bool {
        state.withLock { exchange(&$0.status, with: status) != status }
    }

    func isNew(warning: String) -> Bool {
        state.withLock { $0.singleWarnings.insert(warning).inserted }
    }

    /// - Throws: `CancellationError` if the user declines.
    func confirm(_ question: RunQuestion) async throws {
        _ = try await ask(question)
        state.withLock { $0.isConfirmed = true }
    }

    /// Waits for the user's answer.
    ///
    /// - Throws: `CancellationError` if the task is canceled, or once `isRelevant` returns false.
    func ask(_ question: RunQuestion, while isRelevant: () async -> Bool = { true })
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

    func waitWhilePaused() async throws {
        while state.withLock({ $0.isPaused }) { try await Task.sleep(for: Self.pollingInterval) }
    }
}
