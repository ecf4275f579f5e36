import Basics
import ClusterSession
import Console
import ConsoleLoop
import Operations
import POSIX
import StackDeployment
import SwarmModel
import SwarmStore

/// Changes nodes and waits for the result, for non-interactive commands.
struct NodeWork: Sendable {
    let session: any ClusterSession
    let progress: ProgressLine
    /// Whether ``send(_:options:)`` throws an error that a retry cannot fix, or returns it.
    var throwsRejections = true

    /// The maximum number of attempts when an update conflicts with another client's change.
    private static let attempts = 5

    /// Looks up a node in the current snapshot.
    ///
    /// - Throws: an error if the name is unknown or ambiguous.
    func node(called name: String) async throws -> Node {
        try await session.snapshot().node(called: name, at: .now)
    }

    /// Applies a change to the node's current spec.
    ///
    /// - Throws: the engine's error.
    func update(_ id: NodeID, _ change: (inout NodeSpec) -> Void) async throws {
        for attempt in 1...Self.attempts {
            guard let node = await session.snapshot().store.node(id) else {
                throw Failure("the node no longer exists")
            }
            var spec = node.spec
            change(&spec)
            guard spec != node.spec else { return }
            do throws(EngineError) {
                _ = try await session.perform(
                    .updateNode(id, version: node.meta.version, spec: spec)
                )
                return
            } catch {
                let isLate = error.message.contains("out of sequence")
                guard isLate, attempt < Self.attempts else { throw error }
            }
            try await pause()
        }
    }

    /// Polls the cluster until the condition holds.
    ///
    /// - Throws: the condition's error, or `CancellationError`.
    func wait(until condition: (ClusterSnapshot) throws -> Bool) async throws {
        while try !condition(await session.snapshot()) { try await pause() }
    }

    /// Sends one command of an operation, and returns the response with its time.
    ///
    /// - Throws: an error that a retry cannot fix, such as a read-only cluster.
    func send(
        _ command: ClusterCommand,
        options: RequestOptions = RequestOptions()
    ) async throws -> (result: Result<CommandOutcome, EngineError>, now: Moment) {
        let result: Result<CommandOutcome, EngineError>
        do throws(EngineError) {
            result = .success(try await session.performRecorded(command, options: options))
        } catch {
            if throwsRejections, [400, 401, 403].contains(error.status) {
                throw Failure(error.message)
            }
            result = .failure(error)
        }
        return (result, await session.snapshot().now)
    }

    /// Runs an operation and shows its progress.
    ///
    /// - Parameters:
    ///   - operation: the operation.
    ///   - name: the prefix of its progress lines.
    ///   - status: called after each step. It returns the progress and may steer the operation.
    /// - Throws: `CancellationError`, or an error that a retry cannot fix.
    func follow<Work: ClusterOperation>(
        _ operation: inout Work,
        named name: String,
        status: (inout Work) -> String
    ) async throws {
        var lastError: String?
        while !operation.isOver {
            let snapshot = await session.snapshot()
            if let lost = snapshot.lostContact {
                progress.show("waiting for the cluster to respond: \(lost.reason)")
                try await pause()
                continue
            }
            for command in operation.step(snapshot.store, now: snapshot.now) {
                let (result, now) = try await send(command)
                operation.receive(result, now: now)
            }
            if let error = operation.lastError, error != lastError {
                lastError = error
                progress.note("\(name): retrying after an error: \(error)")
            }
            progress.show("\(name): \(status(&operation))")
            if !operation.isOver { try await pause() }
        }
    }

    /// Sleeps for half a second of cluster time, which can run faster than real time.
    func pause() async throws {
        let speed = await session.snapshot().clock.speed
        try await Task.sleep(for: .milliseconds(500) / max(1, min(speed, 50)))
    }
}

/// Detects an operation that has stopped making progress.
struct Standstill {
    private let timeout: Duration
    private var location = ""
    private var since = ContinuousClock.now

    /// - Parameter timeout: the maximum time without progress.
    init(_ timeout: Duration) { self.timeout = timeout }

    /// - Parameter location: the current progress text.
    /// - Returns: whether the progress has been unchanged for longer than the timeout.
    mutating func isTooLong(at location: String) -> Bool {
        let now = ContinuousClock.now
        if location != self.location { (self.location, since) = (location, now) }
        return now - since > timeout
    }
}
