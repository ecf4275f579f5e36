import Basics

// The events that trigger reads.
extension EngineSession {
    /// Follows the events since a time on the engine's clock, before which the lists were not read.
    func followEvents(since start: WallTime? = nil) async {
        var pause = Self.firstPause
        /// The time of the last received event, by the engine's clock.
        var newest = start?.nanoseconds
        var isFirst = start != nil
        while !Task.isCancelled {
            if let stream = try? await connection.stream(Self.events(after: newest)) {
                // Reload everything, because events may have been missed while the stream was
                // closed.
                if !isFirst { schedule.missedEvents(until: .now) }
                isFirst = false
                pause = Self.firstPause
                nudge.yield()
                var lines = LineCutter()
                do {
                    for try await bytes in stream {
                        for line in lines.feed(bytes) {
                            guard let event = EngineEventHint(line: line) else { continue }
                            newest = max(newest ?? 0, event.time)
                            clock.hear(of: WallTime(nanoseconds: event.time), at: .now)
                            if schedule.record(event, at: .now) { nudge.yield() }
                        }
                    }
                } catch {}
            }
            guard !Task.isCancelled, (try? await Task.sleep(for: pause)) != nil else { return }
            pause = min(pause * 2, .seconds(5))
        }
    }

    private static let firstPause = Duration.milliseconds(500)

    private static func events(after time: Int64?) -> EngineRequest {
        let types = ["config", "container", "network", "node", "secret", "service", "volume"]
        var query = [EngineRequest.filters(["type": types])]
        if let time, time > 0, time < .max {
            query.append((name: "since", value: EngineRequest.seconds(time + 1)))
        }
        return EngineRequest(.get, "/events", query: query)
    }

    /// Reopens the event stream after it has stopped delivering events.
    func listenAgain() {
        events?.cancel()
        events = Task { await followEvents() }
    }
}
