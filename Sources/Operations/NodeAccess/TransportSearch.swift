import EngineClient
import Localization
import NodeCalls
import SwarmModel
import Synchronization

/// Tries the transports to a node's engine until one connects.
///
/// The next attempt starts when the previous one fails or has not responded for a moment, so a
/// firewalled address causes only a short delay.
struct TransportSearch: Sendable {
    let node: Node
    /// The timeout for the whole search.
    var timeout = Duration.seconds(5)
    var moment = Duration.seconds(1)
    /// Tracks abandoned attempts that are still running.
    var leftovers = Leftovers()

    private enum Event: Sendable {
        case reached(Int, EngineConnection)
        case failed(Int, FailedConnection)
        case silent(Int)
        case late
    }

    func first(of transports: [EngineTarget]) async -> Result<NodeLink, UnreachedNode> {
        let (events, post) = AsyncStream.makeStream(of: Event.self)
        var timers = [timer(timeout, .late, post)]
        defer { for timer in timers { timer.cancel() } }
        var attempts: [Task<Void, Never>] = []
        var failures: [Int: FailedConnection] = [:]
        func tryNext() {
            let index = attempts.count
            guard index < transports.count else { return }
            attempts.append(attempt(index, transports[index], post))
            timers.append(timer(moment, .silent(index), post))
        }
        tryNext()
        search: for await event in events {
            switch event {
            case .reached(let index, let connection):
                end(events, post, attempts)
                let tried = (0..<index).compactMap { failures[$0] }
                return .success(NodeLink(connection: connection, tried: tried))
            case .failed(let index, let failure):
                failures[index] = failure
                if index == attempts.count - 1 { tryNext() }
                if failures.count == transports.count { break search }
            case .silent(let index): if index == attempts.count - 1 { tryNext() }
            case .late: break search
            }
        }
        end(events, post, attempts)
        let reported = attempts.indices.map { index in
            failures[index]
                ?? FailedConnection(
                    .unreachable("", "no answer within \(timeout.components.seconds) s"),
                    on: transports[index]
                )
        }
        return .failure(UnreachedNode(reported))
    }

    /// Cancels all attempts and closes any connection that succeeded too late.
    private func end(
        _ events: AsyncStream<Event>,
        _ post: AsyncStream<Event>.Continuation,
        _ attempts: [Task<Void, Never>]
    ) {
        post.finish()
        for attempt in attempts { attempt.cancel() }
        Task {
            for await case .reached(_, let connection) in events { await connection.close() }
        }
    }

    private func timer(
        _ time: Duration,
        _ event: Event,
        _ post: AsyncStream<Event>.Continuation
    ) -> Task<Void, Never> {
        Task {
            guard (try? await Task.sleep(for: time)) != nil else { return }
            post.yield(event)
        }
    }

    private func attempt(
        _ index: Int,
        _ target: EngineTarget,
        _ post: AsyncStream<Event>.Continuation
    ) -> Task<Void, Never> {
        leftovers.task(isAwaited: target.address.kind == .ssh) {
            do throws(FailedConnection) {
                let connection = try await open(target)
                // Another transport connected first.
                if case .terminated = post.yield(.reached(index, connection)) {
                    await connection.close()
                }
            } catch {
                post.yield(.failed(index, error))
            }
        }
    }

    /// Connects and verifies that the engine belongs to this node.
    private func open(_ target: EngineTarget) async throws(FailedConnection) -> EngineConnection {
        let connection: EngineConnection
        do throws(AttachError) {
            connection = try await EngineConnection.open(target, isQuick: true)
        } catch {
            throw FailedConnection(error, on: target)
        }
        let reason: String
        do throws(EngineError) {
            guard let mismatch = try await connection.mismatch(with: node.id) else {
                return connection
            }
            reason = mismatch
        } catch {
            await connection.close()
            throw FailedConnection(address: "\(target.address)", reason: error.message)
        }
        await connection.close()
        throw FailedConnection(
            address: "\(target.address)",
            reason: reason,
            help: "set the address of \(node.displayName) under nodes: in config.yml"
        )
    }
}

/// Tracks background tasks, because SSH attempts and forwarded ports must remove their files before
/// skep exits.
final class Leftovers: Sendable {
    private let tasks = Mutex<[Int: Task<Void, Never>]>([:])
    private let last = Mutex(0)

    func task(
        isAwaited: Bool,
        _ body: @escaping @Sendable () async -> Void
    ) -> Task<Void, Never> {
        let number = last.withLock { last in
            last += 1
            return last
        }
        return tasks.withLock { tasks in
            let task = Task {
                await body()
                _ = self.tasks.withLock { $0.removeValue(forKey: number) }
            }
            if isAwaited { tasks[number] = task }
            return task
        }
    }

    /// Cancels all tasks and waits for them to finish.
    func end() async {
        let rest = tasks.withLock { Array($0.values) }
        for task in rest { task.cancel() }
        for task in rest { await task.value }
    }
}
