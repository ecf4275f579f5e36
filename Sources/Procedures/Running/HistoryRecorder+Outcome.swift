import Operations
import Sending
import SwarmModel

extension HistoryRecorder {
    /// Runs work whose writes belong to this recorder's entry, and ends the entry with its outcome.
    nonisolated func record(to progress: any FrontEnd, _ work: () async throws -> Outcome)
        async throws -> Outcome
    {
        do {
            let outcome = try await Self.$current.withValue(self, operation: work)
            await finish(outcome, progress)
            return outcome
        } catch {
            await finish(Outcome(error), progress)
            throw error
        }
    }

    nonisolated func finish(_ outcome: Outcome, _ progress: any FrontEnd) async {
        let result: ChangeEntry.Result =
            switch outcome.code {
            case .done, .changes: outcome.isDetached ? .sent : .done
            case _ where Task.isCancelled: .interrupted
            case .failed, .usage: .failed
            case .timedOut: .timeout
            case .interrupted: .interrupted
            }
        let failure = outcome.failure.map { String($0.trimmingPrefix("skep: ")) }
        if let error = await finish(result, reason: result == .interrupted ? nil : failure) {
            progress.warn("skep: the history may lack the end of this change: \(error.message)")
        }
    }
}
