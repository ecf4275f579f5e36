import Synchronization
import Basics
import ClusterSession
import SwarmModel
import SwarmStore

/// Streams the log lines of a service or task from the engine.
///
/// A followed stream that ends is reopened at the same position, because an engine never ends such
/// a stream on purpose (swarmkit: manager/logbroker/subscription.go, "Follow subscriptions never
/// end").
struct EngineLogs: Sendable {
    let request: LogRequest
    let session: EngineSession

    /// How one log stream ended.
    private enum Ending {
        case whole
        /// The engine rejected the request or is unreachable.
        case failed(EngineError)
    }

    private static let firstPause = Duration.milliseconds(200)
    private static let longestPause = Duration.seconds(5)
    /// How long to wait for the first line before checking whether the log is unreadable.
    private static let silence = Duration.seconds(1)

    /// Returns the lines in batches until the stream ends or the consumer stops reading.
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
                return pane.report(error.message)
            case .failed, .whole: break
            }
            if !request.follow { await reportWhySilent(pane, after: .zero) }
            guard request.follow, await !session.isOver(request.target) else { return }
            pause = pane.count > count ? Self.firstPause : min(pause * 2, Self.longestPause)
            guard (try? await Task.sleep(for: pause)) != nil else { return }
            pane.resume()
        }
    }

    private func follow(_ connection: EngineConnection, into pane: LogPane) async -> Ending {
        let asking = Task {
            if request.follow { await reportWhySilent(pane, after: Self.silence) }
        }
        defer { asking.cancel() }
        do throws(EngineError) {
            let stream = try await connection.stream(call(since: pane.resumption))
            let pieces = Mutex(LogBytes())
            let flush: @Sendable () -> Void = { pieces.withLock { pane.feed($0.finish()) } }
            var waiting: Task<Void, any Error>?
            defer { waiting?.cancel() }
            do {
                for try await bytes in stream {
                    waiting?.cancel()
                    var frames = pieces.withLock { $0.feed(bytes) }
                    for index in frames.indices where frames[index].isFromEngine {
                        let message = String(decoding: frames[index].payload, as: UTF8.self)
                        frames[index].payload = Array(await session.namingNodes(in: message).utf8)
                    }
                    pane.feed(frames)
                    if pieces.withLock({ $0.isBroken }) { break }
                    guard pieces.withLock({ $0.isWithinLine }) else { continue }
                    // A followed stream stays open after a terminal's last line.
                    waiting = Task {
                        try await Task.sleep(for: LogPane.timeout)
                        flush()
                    }
                }
                flush()
            } catch {
                // A followed stream is reopened, and then has the whole line.
                if !request.follow { flush() }
            }
            return .whole
        } catch {
            return .failed(error)
        }
    }

    /// Reports why a log stream is empty, because the node's agent does not report that a log is
    /// unreadable.
    ///
    /// - Source: swarmkit: agent/task.go (`Logs`).
    private func reportWhySilent(_ pane: LogPane, after time: Duration) async {
        guard pane.count == 0, (try? await Task.sleep(for: time)) != nil, pane.count == 0,
            let message = await session.whyUnreadable(request.target), pane.count == 0
        else { return }
        pane.report(message)
    }

    private func call(since: Moment?) -> EngineRequest {
        let path =
            switch request.target {
            case .task(let id): "/tasks/\(id)/logs"
            case .service(let id): "/services/\(id)/logs"
            }
        // When resuming, request all lines since the last one, regardless of the tail limit.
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
    /// Waits until the engine is reachable and returns the connection, or `nil` if the session has
    /// ended.
    func connectionForLogs() async -> EngineConnection? {
        while failure != nil, !isClosed {
            guard (try? await Task.sleep(for: .milliseconds(200))) != nil else { return nil }
        }
        return isClosed ? nil : connection
    }

    /// Replaces the IDs with which a manager names the nodes whose logs are missing.
    ///
    /// - Source: swarmkit: manager/logbroker/broker.go (`registerSubscription`).
    func namingNodes(in message: String) -> String {
        mirror.store.nodes.reduce(message) {
            $0.replacing("node \($1.id)", with: "node \($1.displayName)")
        }
    }

    /// Whether the task or service can produce no more log lines.
    func isOver(_ target: LogRequest.Target) -> Bool {
        guard !isClosed else { return true }
        guard failure == nil else { return false }
        return switch target {
        case .task(let id): mirror.store.task(id)?.isDead ?? true
        case .service(let id): !mirror.isThere(id)
        }
    }

    /// Returns the engine's message if the logs are unreadable, or `nil` if they may be readable.
    ///
    /// - Source: moby: daemon/logs.go. Engines cache the logs of write-only drivers such as
    ///   `syslog` unless the cache is disabled (daemon/logger/loggerutils/cache).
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
        // An engine reports the error for its own containers, wherever the driver was configured.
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
    /// Whether logs that are sent to this driver cannot be read back.
    fileprivate var isUnreadable: Bool {
        if name == "none" { return true }
        let isCached = !["1", "t", "true"].contains(options["cache-disabled"]?.lowercased())
        return !isCached && !["json-file", "local", "journald"].contains(name)
    }
}
