import Basics
import Console
import Synchronization

/// A running multi-step operation and its stop request.
///
/// The operation checks the request before each step and reports the steps that it skipped. After a
/// second request it also stops waiting for the pending response, and reports that the cluster may
/// have applied that step.
struct RunningOperation {
    let task: Task<Void, Never>
    let request: StopRequest
    /// Set for a subcommand, which cleans up when its task is canceled.
    var channel: SubcommandChannel?

    /// Stops after the current step, optionally without waiting for that step's response.
    func stop(awaitsStep: Bool) {
        request.raise()
        if !awaitsStep || channel != nil { task.cancel() }
    }
}

/// Tracks whether an operation must stop before its next step, and whether it has ended.
final class StopRequest: Sendable {
    private let state = Mutex((isRaised: false, hasEnded: false))
    var isRaised: Bool { state.withLock { $0.isRaised } }
    var hasEnded: Bool { state.withLock { $0.hasEnded } }
    func raise() { state.withLock { $0.isRaised = true } }
    func end() { state.withLock { $0.hasEnded = true } }
}

extension EffectRunner {
    /// Starts a multi-step operation that can be stopped between steps.
    mutating func start(
        _ id: OperationID,
        _ body:
            @escaping @Sendable (
                @escaping @Sendable () -> Bool, @escaping @Sendable (SafeText) -> Void
            ) async ->
            OperationOutcome
    ) {
        works = works.filter { !$0.value.request.hasEnded }
        let request = StopRequest()
        let task = Task { [inbox] in
            let end = await body(
                { request.isRaised },
                { inbox.post(.workProgress(id, [$0], ended: nil)) }
            )
            inbox.post(.workProgress(id, [], ended: end))
            request.end()
        }
        works[id] = RunningOperation(task: task, request: request)
    }
}
