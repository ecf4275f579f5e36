package import ClusterSession
package import SwarmModel

extension ClusterSession {
    /// Sends a command like ``perform(_:options:)``, but stops waiting when the calling task is
    /// canceled.
    ///
    /// Cancellation does not withdraw the command, which may still be applied.
    ///
    /// - Throws: ``EngineError/calledOff`` if the task is canceled.
    package func performUnlessCalledOff(
        _ command: ClusterCommand,
        options: RequestOptions = RequestOptions(),
        removesOrphans: Bool = true
    ) async throws(EngineError) -> CommandOutcome {
        let (responses, feed) = AsyncStream.makeStream(of: Result<CommandOutcome, EngineError>.self)
        let asking = Task {
            do throws(EngineError) {
                feed.yield(
                    .success(
                        try await performRecorded(
                            command,
                            options: options,
                            removesOrphans: removesOrphans
                        )
                    )
                )
            } catch {
                feed.yield(.failure(error))
            }
            feed.finish()
        }
        var iterator = responses.makeAsyncIterator()
        if let result = await iterator.next() { return try result.get() }
        asking.cancel()
        throw .calledOff
    }
}

extension EngineError {
    /// The caller stopped waiting for the response.
    package static let calledOff = EngineError(status: 0, message: "the request was canceled")
}
