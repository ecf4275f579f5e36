import EngineAPI
import SwarmModel
import Synchronization

extension EngineEndpoint {
    /// Figures of a container: once, or every second until it has ended.
    ///
    /// - Parameters:
    ///   - query: `stream`, and `one-shot` for who compares two answers himself.
    ///   - container: the container as it is now.
    ///   - later: the same a while later; `nil` once it is gone.
    /// - Returns: one answer, or a stream of them.
    /// - Throws: that the first cannot be written.
    func statistics(
        _ query: QueryItems,
        of container: any MeasuredContainer,
        _ later: @escaping @Sendable () async -> (any MeasuredContainer)?
    ) throws(EngineError) -> APIAnswer {
        // It streams unless it is told not to.
        let goesOn = query["stream"] == nil || query.flag("stream")
        let use = container.use
        let isAlone = !goesOn && query.flag("one-shot")
        let first = try APIReply.jsonBytes(
            use.statistics(after: isAlone ? .nothing : .aSecondAgo)
        )
        guard goesOn else {
            return .stream(
                APIStream(contentType: APIReply.jsonType, pieces: AsyncStream(once: first))
            )
        }
        let last = LastInstant(use.now)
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

/// What a stream of figures told last, with which it compares the next.
private final class LastInstant: Sendable {
    private let instant: Mutex<SimulatedUse.Instant>

    init(_ instant: SimulatedUse.Instant) { self.instant = Mutex(instant) }

    func replace(by next: SimulatedUse.Instant) -> SimulatedUse.Instant {
        instant.withLock { instant in
            defer { instant = next }
            return instant
        }
    }
}
