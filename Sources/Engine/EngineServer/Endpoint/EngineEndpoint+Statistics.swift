import ServerAPI
import SwarmModel
import Synchronization

extension EngineEndpoint {
    /// Returns a container's statistics once, or every second until it exits.
    ///
    /// - Parameters:
    ///   - query: `stream`, and `one-shot` for clients that compare two samples themselves.
    ///   - container: the container's current state.
    ///   - later: returns the container's later state, or `nil` once it no longer exists.
    /// - Returns: a single sample or a stream of samples.
    /// - Throws: if the first sample cannot be encoded.
    func statistics(
        _ query: QueryItems,
        of container: any MeasuredContainer,
        _ later: @escaping @Sendable () async -> (any MeasuredContainer)?
    ) throws(EngineError) -> APIResponse {
        // Streaming is the default.
        let continues = query["stream"] == nil || query.flag("stream")
        let use = container.use
        let isAlone = !continues && query.flag("one-shot")
        let first = try APIReply.jsonBytes(
            use.statistics(after: isAlone ? .nothing : .aSecondAgo)
        )
        guard continues else {
            return .stream(
                APIStream(contentType: APIReply.jsonType, pieces: AsyncStream(once: first))
            )
        }
        let last = PreviousSample(use.now)
        return .stream(
            APIStream(
                contentType: APIReply.jsonType,
                pieces: repeated(first) {
                    guard let container = await later(), container.isRunning else { return nil }
                    let use = container.use
                    let before = last.replace(by: use.now)
                    return try? APIReply.jsonBytes(use.statistics(after: .reading(before)))
                }
            )
        )
    }
}

/// The last sample of a statistics stream, which the next sample is compared with.
private final class PreviousSample: Sendable {
    private let instant: Mutex<SimulatedUse.Instant>

    init(_ instant: SimulatedUse.Instant) { self.instant = Mutex(instant) }

    func replace(by next: SimulatedUse.Instant) -> SimulatedUse.Instant {
        instant.withLock { instant in
            defer { instant = next }
            return instant
        }
    }
}
