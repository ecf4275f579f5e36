import UncheckedWrites
import Basics
package import ClusterSession
import Forecasting
import POSIX
package import SwarmModel
import SwarmStore

/// A read-only session that replays a recording's snapshots at the recorded speed or another speed.
///
/// It indexes the records without decoding their objects, so a long recording needs almost no
/// memory. Seeking backward starts a new era, as rewinding a cluster does.
package actor ReplaySession: ClusterSession {
    package static let rejection = "this is a recording, so it is read-only"
    /// How often the playback position is published while nothing else changes.
    private static let tick = Duration.milliseconds(500)
    /// How long recorded keystrokes stay on screen during a replay.
    private static let typedSpan = Duration.seconds(4)

    private var playback: RecordingPlayback
    private let name: String
    private let events: [ReplayStatus.Event]
    private let describe: @Sendable (ClusterSnapshot, ObjectReference) -> String?
    /// The playback position at ``since``.
    private var anchor = Duration.zero
    private var since: Duration
    private var speed = 1.0
    private var isPlaying = true
    private(set) var last: ClusterSnapshot
    private var lastPosition = Duration.zero
    private var recordedEra: UInt64 = 0
    private var era: UInt64 = 0
    private var readers: [Int: AsyncStream<ClusterSnapshot>.Continuation] = [:]
    private var followers: [Int: Follower] = [:]
    private var nextReader = 0
    private var ticker: Task<Void, Never>?
    let forecaster = MirrorForecaster { MonotonicTime.now }
    private let clock: @Sendable () -> Duration

    /// A log reader and the position up to which it has received lines.
    private struct Follower {
        let request: LogRequest
        let lines: AsyncStream<[LogLine]>.Continuation
        var position: Duration
    }

    /// - Parameters:
    ///   - source: the recording's bytes.
    ///   - name: the display name.
    ///   - describe: renders a snapshot's object as JSON.
    ///   - clock: a monotonic clock. The default is the system's, and tests may override it.
    /// - Throws: ``RecordingError``, or the source's error.
    package init(
        _ source: any RecordedBytes,
        name: String,
        describe: @escaping @Sendable (ClusterSnapshot, ObjectReference) -> String?,
        clock: (@Sendable () -> Duration)? = nil
    ) throws {
        var playback = try RecordingPlayback(source)
        last = try playback.snapshot(at: .zero)
        self.playback = playback
        self.name = name
        self.describe = describe
        self.clock = clock ?? { MonotonicTime.now }
        since = self.clock()
        events = playback.index.events.map {
            ReplayStatus.Event(time: $0.time, isBad: $0.event.isBad)
        }
        recordedEra = last.era
        anchor = playback.neighbours(of: .zero).shown
        lastPosition = anchor
    }

    /// A description of the file's damage, or `nil` if it is intact.
    package var flaw: String? { playback.index.flaw }

    // MARK: - Playback position

    private var position: Duration {
        guard isPlaying else { return anchor }
        return min(playback.index.length, anchor + (clock() - since) * speed)
    }

    /// Continues playback from a position.
    private func restart(at position: Duration) {
        anchor = min(max(.zero, position), playback.index.length)
        since = clock()
    }

    /// Returns the snapshot at the current playback position.
    private func current() -> ClusterSnapshot {
        let position = position
        if isPlaying, position >= playback.index.length {
            isPlaying = false
            restart(at: position)
        }
        // If a record is unreadable, keep showing the previous snapshot.
        guard var snapshot = try? playback.snapshot(at: position) else { return last }
        if snapshot.era != recordedEra || position < lastPosition { era += 1 }
        recordedEra = snapshot.era
        lastPosition = position
        let shown = playback.neighbours(of: position).shown
        let pace = snapshot.clock.isPaused ? 0 : snapshot.clock.speed
        snapshot.now = snapshot.now + max(.zero, position - shown) * pace
        snapshot.clock = ClockState(
            isPaused: !isPlaying || snapshot.clock.isPaused,
            speed: snapshot.clock.speed * speed
        )
        snapshot.era = era
        snapshot.readOnlyReason = Self.rejection
        snapshot.forecasts = .estimate
        snapshot.replay = status(at: position)
        if let contact = snapshot.lostContact {
            // Shift the time of the lost contact to the present, because the console computes its
            // age from the current wall-clock time.
            let ago = playback.index.header.startedAt + position - contact.since
            snapshot.lostContact?.since = wall + (.zero - ago)
        }
        last = snapshot
        return snapshot
    }

    private var wall: WallTime { WallTime.now }

    private func status(at position: Duration) -> ReplayStatus {
        var status = ReplayStatus(
            name: name,
            startedAt: playback.index.header.startedAt,
            position: position,
            length: playback.index.length,
            speed: speed,
            isPlaying: isPlaying,
            events: events,
            typed: playback.index.typed(before: position, within: Self.typedSpan),
            view: playback.index.view(at: position)
        )
        status.presentation = playback.index.presentation(at: position)
        return status
    }

    private func publish() {
        let snapshot = current()
        for id in readers.keys.sorted() { readers[id]?.yield(snapshot) }
        for id in followers.keys.sorted() { feed(id, to: lastPosition) }
        schedule()
    }

    /// Schedules a wake-up for the next recorded change or the next position update.
    private func schedule() {
        ticker?.cancel()
        guard isPlaying, !readers.isEmpty || !followers.isEmpty else { return }
        let next = playback.neighbours(of: lastPosition).next.map {
            ($0 - lastPosition) / max(speed, 0.001)
        }
        let wait = max(.milliseconds(16), min(next ?? Self.tick, Self.tick))
        ticker = Task { [weak self] in
            guard (try? await Task.sleep(for: wait)) != nil else { return }
            await self?.publish()
        }
    }

    // MARK: - ClusterSession

    package func snapshot() -> ClusterSnapshot { current() }

    package func snapshots() -> AsyncStream<ClusterSnapshot> {
        let (stream, feed) = AsyncStream.makeStream(
            of: ClusterSnapshot.self,
            bufferingPolicy: .bufferingNewest(1)
        )
        let id = nextReader
        nextReader += 1
        readers[id] = feed
        feed.onTermination = { [weak self] _ in Task { await self?.forget(reader: id) } }
        publish()
        return stream
    }

    private func forget(reader id: Int) {
        readers[id] = nil
        followers[id] = nil
    }

    package func perform(_ command: ClusterCommand) throws(EngineError) -> CommandOutcome {
        throw EngineError(status: 403, message: Self.rejection)
    }

    package func json(of reference: ObjectReference) -> String? { describe(last, reference) }

    package func setClock(_ clock: ClockState) throws(EngineError) {
        let offset = position
        let wasPlaying = isPlaying
        isPlaying = !clock.isPaused
        // The displayed speed also includes the recorded clock's speed.
        if clock.speed != last.clock.speed { speed = min(max(clock.speed, 0.01), 10_000) }
        // Resuming at the end restarts playback from the beginning.
        restart(at: isPlaying && !wasPlaying && offset >= playback.index.length ? .zero : offset)
        publish()
    }

    package func step(_ step: ClockStep) async throws(EngineError) {
        switch step {
        case .event: try await seek(.event(forward: true))
        case .time(let time): try await seek(.by(time))
        }
    }

    package func seek(_ target: ReplaySeek) async throws(EngineError) {
        let offset = position
        let length = playback.index.length
        switch target {
        case .to(let time): restart(at: time)
        case .by(let time): restart(at: offset + time)
        case .part(let part): restart(at: length * min(max(0, part), 1))
        case .wall(let time): restart(at: time - playback.index.header.startedAt)
        case .changes(let steps):
            isPlaying = false
            restart(at: playback.time(steps: steps, from: offset))
        case .event(let forward):
            isPlaying = false
            guard let time = playback.index.event(after: offset, forward: forward) else {
                restart(at: offset)
                publish()
                throw EngineError(
                    status: 404,
                    message: forward
                        ? "no later event in this recording" : "no earlier event in this recording"
                )
            }
            restart(at: time)
        }
        publish()
    }

    package func close() {
        ticker?.cancel()
        for reader in readers.values { reader.finish() }
        for follower in followers.values { follower.lines.finish() }
        readers = [:]
        followers = [:]
    }

    // MARK: - Log lines

    package func logs(_ request: LogRequest) -> AsyncStream<[LogLine]> {
        let (stream, feed) = AsyncStream.makeStream(of: [LogLine].self)
        let id = nextReader
        nextReader += 1
        _ = current()
        let lines = try? playback.lines(
            of: request,
            to: lastPosition,
            last: request.tail ?? Int.max
        )
        feed.yield(lines ?? [])
        guard request.follow else {
            feed.finish()
            return stream
        }
        followers[id] = Follower(request: request, lines: feed, position: lastPosition)
        feed.onTermination = { [weak self] _ in Task { await self?.forget(reader: id) } }
        return stream
    }

    private func feed(_ id: Int, to position: Duration) {
        guard let follower = followers[id], position > follower.position else { return }
        let lines = try? playback.lines(
            of: follower.request,
            from: follower.position,
            to: position,
            last: Int.max
        )
        followers[id]?.position = position
        if let lines, !lines.isEmpty { follower.lines.yield(lines) }
    }
}
