package import SwarmModel
package import Basics
import ClusterSession

// The events that trigger reads.
extension EngineSession {
    /// Follows the events since a time on the engine's clock, before which the lists were not read.
    func followEvents(since start: WallTime? = nil) async {
        var pause = Self.firstPause
        /// The time of the last received event, by the engine's clock.
        var newest = start?.nanoseconds
        var isFirst = start != nil
        while !Task.isCancelled {
            if let stream = try? await connection.stream(
                Self.events(after: newest),
                isUrgent: false
            ) {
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

    /// - Source: an engine keeps its last 256 events (moby: daemon/events/events.go).
    package func pastEvents(since start: WallTime) async -> [EngineEvent] {
        let query = [
            EngineRequest.filters(["type": ["node", "service"]]),
            (name: "since", value: EngineRequest.seconds(max(1, start.nanoseconds))),
            (name: "until", value: EngineRequest.seconds(clock.time(at: .now).nanoseconds)),
        ]
        // A socket proxy can deny the events, and the other sources still show the past.
        let bytes = try? await verifiedResponse(to: EngineRequest(.get, "/events", query: query))
        return (bytes ?? []).split(separator: UInt8(ascii: "\n")).compactMap { line in
            guard let event = try? JSONValue(bytes: Array(line)),
                let time = event["timeNano"]?.integer, time > 0
            else { return nil }
            let attributes = (event["Actor"]?["Attributes"]?.members ?? []).map {
                ($0.key, $0.value.text ?? "")
            }
            return EngineEvent(
                type: event["Type"]?.text ?? "",
                action: event["Action"]?.text ?? "",
                id: event["Actor"]?["ID"]?.text ?? "",
                attributes: Dictionary(attributes) { $1 },
                time: WallTime(nanoseconds: time)
            )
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
