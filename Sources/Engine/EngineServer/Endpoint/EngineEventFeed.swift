import Basics
import ClusterSession
import ServerAPI
import Machines
import SwarmModel

/// Watches the cluster and broadcasts its events to any number of clients.
///
/// Recent events are kept for clients that request history. A slow client loses its oldest events
/// and does not block other clients.
actor EngineEventFeed {
    /// The number of past events kept for `--since`, the same as in Docker.
    private static let keptMaximum = 256
    private static let waitingMaximum = 1_024

    private var kept = RingBuffer<EngineEvent>(capacity: EngineEventFeed.keptMaximum)
    private var listeners: [Int: AsyncStream<EngineEvent>.Continuation] = [:]
    private var count = 0

    init() {}

    /// Follows a session until it ends or the task is canceled.
    func follow(_ session: any ClusterSession) async {
        var last: ClusterSnapshot?
        for await snapshot in await session.snapshots() {
            if let last {
                for event in EngineEventBuilder.events(from: last, to: snapshot) { publish(event) }
            }
            last = snapshot
        }
        for (_, listener) in listeners { listener.finish() }
    }

    /// Publishes the machines' local events.
    func follow(_ source: any EngineSource) async {
        for await event in await source.machineEvents() { publish(event) }
    }

    private static func isDesired(_ event: EngineEvent, _ filter: EventFilter) -> Bool {
        if let since = filter.since, event.time < since { return false }
        if let until = filter.until, event.time > until { return false }
        return true
    }

    /// Publishes an event, such as a signal, that cannot be derived from the cluster's state.
    func publish(_ event: EngineEvent) {
        kept.append(event)
        for (_, listener) in listeners { listener.yield(event) }
    }

    /// Returns the response to `GET /events`.
    func stream(
        _ query: QueryItems,
        _ view: EngineView,
        accepted: [String] = []
    ) throws(EngineError) -> APIStream {
        let filter = try EventFilter(query, epoch: view.epoch)
        let audience = EventAudience(
            filter: filter,
            machine: view.machine,
            hearsSwarm: view.isManager
        )
        let now = view.snapshot.wallTime(of: view.snapshot.now)
        var past: [EngineEvent] = []
        if filter.since != nil {
            past = (0..<kept.count).map { kept[$0] }
                .filter { Self.isDesired($0, filter) }
        }
        let isPast = filter.until.map { $0 <= now } ?? false
        let speed = view.snapshot.clock.isPaused ? 0 : view.snapshot.clock.speed
        let rest = filter.until.map { ($0 - now) / max(speed, 0.1) }
        let source = isPast ? AsyncStream { $0.finish() } : listen(for: rest)
        let writing = EventWriting(view.form, accepted: accepted)
        let reader = EventStreamReader(past: past, source, audience, writing)
        return APIStream(
            contentType: writing.contentType,
            pieces: AsyncStream { await reader.next() }
        )
    }

    private func listen(for duration: Duration?) -> AsyncStream<EngineEvent> {
        count += 1
        let number = count
        let (stream, continuation) = AsyncStream.makeStream(
            of: EngineEvent.self,
            bufferingPolicy: .bufferingNewest(Self.waitingMaximum)
        )
        listeners[number] = continuation
        let alarm = duration.map { duration in
            Task {
                try? await Task.sleep(for: duration)
                continuation.finish()
            }
        }
        continuation.onTermination = { [weak self] _ in
            alarm?.cancel()
            Task { await self?.leave(number) }
        }
        return stream
    }

    private func leave(_ number: Int) { listeners[number] = nil }
}

/// Selects the events that one `GET /events` client receives.
private struct EventAudience: Sendable {
    let filter: EventFilter
    let machine: String
    let hearsSwarm: Bool

    func hears(_ event: EngineEvent) -> Bool {
        (event.machine.map { $0 == machine } ?? hearsSwarm) && filter.keeps(event)
    }
}

/// Encodes events as the lines of a response.
private actor EventStreamReader {
    private var past: ArraySlice<EngineEvent>
    private var source: AsyncStream<EngineEvent>.AsyncIterator
    private let audience: EventAudience
    private let writing: EventWriting

    init(
        past: [EngineEvent],
        _ source: AsyncStream<EngineEvent>,
        _ audience: EventAudience,
        _ writing: EventWriting
    ) {
        self.past = past[...]
        self.source = source.makeAsyncIterator()
        self.audience = audience
        self.writing = writing
    }

    func next() async -> [UInt8]? {
        while let event = await following() {
            guard audience.hears(event) else { continue }
            if let bytes = try? writing.bytes(of: event) { return bytes }
        }
        return nil
    }

    private func following() async -> EngineEvent? {
        if let first = past.popFirst() { return first }
        var own = source
        let event = await own.next(isolation: #isolation)
        source = own
        return event
    }
}
