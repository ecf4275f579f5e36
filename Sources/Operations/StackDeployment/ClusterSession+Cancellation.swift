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
        by requester: Requester = Requester(),
        options: RequestOptions = RequestOptions(),
        removesOrphans: Bool = true
    ) async throws(EngineError) -> CommandOutcome {
        let (responses, feed) = AsyncStream.makeStream(of: Result<CommandOutcome, EngineError>.self)
        let asking = Task {
            do throws(EngineError) {
                let outcome = try await submit(
                    command,
                    by: requester,
                    options: options,
                    removesOrphans: removesOrphans
                )
                feed.yield(.success(outcome))
            } catch {
                feed.yield(.failure(error))
            }
            feed.finish()
        }
        var iterator = responses.makeAsyncIterator()
        if let result = await iterator.next() { return try result.get() }
        asking.cancel()
        throw .canceled
    }
}

extension EngineError {
    /// The caller stopped waiting for the response.
    package static let canceled = EngineError(status: 0, message: "the request was canceled")
}
