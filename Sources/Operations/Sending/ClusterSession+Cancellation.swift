package import Operations
package import ClusterSession
package import SwarmModel

extension ClusterSession {
    /// Sends a command like ``submit(_:by:options:removesOrphans:)``, but stops waiting when the calling task is
    /// canceled.
    ///
    /// Cancellation does not withdraw the command, which may still be applied.
    ///
    /// - Throws: ``EngineError/canceled`` if the task is canceled.
    package func submitUnlessCanceled(
        _ command: ClusterCommand,
        by requester: Requester = Requester()
    ) async throws(EngineError) -> CommandOutcome {
        let request = Task { () -> Result<CommandOutcome, EngineError> in
            do throws(EngineError) {
                return .success(try await submit(command, by: requester))
            } catch {
                return .failure(error)
            }
        }
        return try await (request.valueUnlessCanceled ?? .failure(.canceled)).get()
    }
}

extension Task where Failure == Never {
    /// The task's value, or `nil` as soon as the calling task is canceled, which cancels this one too.
    package var valueUnlessCanceled: Success? {
        get async {
            let (values, sink) = AsyncStream.makeStream(of: Success.self)
            Task<Void, Never> { sink.yield(await value) }
            for await value in values { return value }
            cancel()
            return nil
        }
    }
}

extension EngineError {
    /// The caller stopped waiting for the response.
    package static let canceled = EngineError(status: 0, message: "the request was canceled")
}
