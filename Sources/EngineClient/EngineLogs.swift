import Basics
import ClusterSession
import SwarmModel
import SwarmStore

/// Log lines of a service or task as the engine streams them.
///
/// A stream that is followed and breaks is opened again from where it was: an engine itself never ends
/// one (swarmkit: manager/logbroker/subscription.go, "Follow subscriptions never end").
struct EngineLogs: Sendable {
    let request: LogRequest
    let session: EngineSession

    /// How one stream ended.
    private enum Ending {
        case whole
        /// The engine's refusal, or that it is away.
        case failed(EngineError)
    }

    private static let firstPause = Duration.milliseconds(200)
    private static let longestPause = Duration.seconds(5)
    /// Where there are lines, the first ones have come by then.
    private static let silence = Duration.seconds(1)

    /// The lines in batches, as they come; ends with the stream, or when nobody reads any more.
    func lines() -> AsyncStream<[LogLine]> {
        let (stream, lines) = AsyncStream<[LogLine]>.makeStream()
        let reading = Task {
            let pane = LogPane(request: request) { lines.yield($0) }
            await read(into: pane)
            pane.finish()
            lines.finish()
        }
        lines.onTermination = { _ in reading.cancel() }
        return stream
    }

    private func read(into pane: LogPane) async {
        var pause = Self.firstPause
        while !Task.isCancelled {
            guard let connection = await session.connectionForLogs() else { return }
            let count = pane.count
            let ending = await follow(connection, into: pane)
            pane.finish()
            switch ending {
            case .failed(let error) where !request.follow || !error.isTransient:
                return pane.say(error.message)
            case .failed, .whole: break
            }
            if !request.follow { await tellWhySilent(pane, after: .zero) }
            guard request.follow, await !session.isOver(request.target) else { return }
            pause = pane.count > count ? Self.firstPause : min(pause * 2, Self.longestPause)
            guard (try? await Task.sleep(for: pause)) != nil else { return }
            pane.resume()
        }
    }

    private func follow(_ connection: EngineConnection, into pane: LogPane) async -> Ending {
        let asking = Task {
            if request.follow { await tellWhySilent(pane, after: Self.silence) }
        }
        defer { asking.cancel() }
        do throws(EngineError) {
            let stream = try await connection.stream(call(since: pane.resumption))
            var pieces = LogBytes()
            do {
                for try await bytes in stream {
                    pane.feed(pieces.feed(bytes))
                    if pieces.isBroken { break }
                }
            } catch {}
            return .whole
        } catch {
            return .failed(error)
        }
    }

    /// A stream says nothing of a log that cannot be read: the node's agent keeps that to itself.
    ///
    /// - Source: swarmkit: agent/task.go (`Logs`).
    private func tellWhySilent(_ pane: LogPane, after time: Duration) async {
        guard pane.count == 0, (try? await Task.sleep(for: time)) != nil, pane.count == 0,
            let words = await session.whyUnreadable(request.target), pane.count == 0
        else { return }
        pane.say(words)
    }

    private func call(since: Moment?) -> EngineRequest {
        let path =
            switch request.target {
            case .task(let id): "/tasks/\(id)/logs"
            case .service(let id): "/services/\(id)/logs"
            }
        // Once there were lines, all since then are wanted, however many they are.
        let tail = since == nil ? request.tail : nil
        var query = [
            (name: "stdout", value: "1"), (name: "stderr", value: "1"),
            (name: "timestamps", value: "1"), (name: "details", value: "1"),
            (name: "tail", value: tail.map { "\($0)" } ?? "all"),
        ]
        if request.follow { query.append((name: "follow", value: "1")) }
        if let since = since ?? request.since {
            query.append((name: "since", value: EngineRequest.seconds(since.nanoseconds)))
        }
        return EngineRequest(.get, path, query: query)
    }
}

extension EngineSession {
    /// The way to the engine as soon as there is one again; `nil` once the session has ended.
    func connectionForLogs() async -> EngineConnection? {
        while trouble != nil, !isClosed {
            guard (try? await Task.sleep(for: .milliseconds(200))) != nil else { return nil }
        }
        return isClosed ? nil : connection
    }

    /// Whether nothing more can come of it.
    func isOver(_ target: LogRequest.Target) -> Bool {
        guard !isClosed else { return true }
        guard trouble == nil else { return false }
        return switch target {
        case .task(let id): mirror.store.task(id)?.isDead ?? true
        case .service(let id): !mirror.isThere(id)
        }
    }

    /// Why there are no lines, in the engine's words; `nil` where there may be some.
    ///
    /// - Source: moby: daemon/logs.go. Engines keep a copy of what goes to a driver without reading, such as
    ///   `syslog`, unless they are told not to (daemon/logger/loggerutils/cache).
    func whyUnreadable(_ target: LogRequest.Target) async -> String? {
        let tasks: [SwarmTask] =
            switch target {
            case .task(let id): mirror.store.task(id).map { [$0] } ?? []
            case .service(let id): mirror.store.tasks(of: id)
            }
        guard !tasks.isEmpty else { return nil }
        let drivers = tasks.compactMap(\.spec.value.logDriver)
        if drivers.count == tasks.count, drivers.allSatisfy(\.isUnreadable) {
            let names = Set(drivers.map(\.name)).sorted().joined(separator: ", ")
            return "configured logging driver does not support reading: \(names)"
        }
        // Of its own containers an engine tells, whoever chose the driver.
        guard
            let container = tasks.lazy.filter({ $0.nodeID == self.mirror.ownNode })
                .compactMap({ $0.status.container?.id }).first
        else { return nil }
        let query = [(name: "stdout", value: "1"), (name: "tail", value: "0")]
        do throws(EngineError) {
            _ = try await connection.send(
                EngineRequest(.get, "/containers/\(container)/logs", query: query)
            )
            return nil
        } catch {
            return error.status == 501 ? error.message : nil
        }
    }
}

extension DriverSpec {
    /// Whether nothing can be read of what goes to this log driver.
    fileprivate var isUnreadable: Bool {
        if name == "none" { return true }
        let isCached = !["1", "t", "true"].contains(options["cache-disabled"]?.lowercased())
        return !isCached && !["json-file", "local", "journald"].contains(name)
    }
}
