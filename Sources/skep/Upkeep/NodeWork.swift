import Basics
import ClusterSession
import Console
import ConsoleLoop
import Operations
import StackDeployment
import SwarmModel
import SwarmStore

/// Changes of nodes that are followed to their end, for commands without a screen.
struct NodeWork: Sendable {
    let session: any ClusterSession
    let progress: ProgressLine

    /// How often a refusal for a change that somebody else made meanwhile is tried again.
    private static let attempts = 5

    /// A node as it is now.
    ///
    /// - Throws: that there is none of that name, or several.
    func node(called name: String) async throws -> Node {
        try await session.snapshot().node(called: name, at: .current)
    }

    /// Changes a node's spec as it is now.
    ///
    /// - Throws: the refusal, in the engine's own words.
    func update(_ id: NodeID, _ change: (inout NodeSpec) -> Void) async throws {
        for attempt in 1...Self.attempts {
            guard let node = await session.snapshot().store.node(id) else {
                throw Failure("the node is gone")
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

    /// Waits until something is so in the cluster.
    ///
    /// - Throws: what the condition throws, and that the task was canceled.
    func wait(until condition: (ClusterSnapshot) throws -> Bool) async throws {
        while try !condition(await session.snapshot()) { try await pause() }
    }

    /// Sends one command of an operation, and returns the response with its time.
    ///
    /// - Throws: an error that a retry cannot fix, such as a read-only cluster.
    func send(
        _ command: ClusterCommand
    ) async throws -> (result: Result<CommandOutcome, EngineError>, now: Moment) {
        let result: Result<CommandOutcome, EngineError>
        do throws(EngineError) {
            result = .success(try await session.performRecorded(command))
        } catch {
            if [400, 401, 403].contains(error.status) { throw Failure(error.message) }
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
    /// - Throws: that the task was canceled, or an error that a retry cannot fix.
    func follow<Work: ClusterOperation>(
        _ operation: inout Work,
        named name: String,
        status: (inout Work) -> String
    ) async throws {
        var lastError: String?
        while !operation.isOver {
            let snapshot = await session.snapshot()
            if let lost = snapshot.lostContact {
                progress.show("waiting for the cluster to answer: \(lost.reason)")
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

    /// Half a second of the cluster's time, which may run faster than the wall's.
    func pause() async throws {
        let speed = await session.snapshot().clock.speed
        try await Task.sleep(for: .milliseconds(500) / max(1, min(speed, 50)))
    }
}

/// How long something has been as far as it is.
struct Standstill {
    private let patience: Duration
    private var place = ""
    private var since = ContinuousClock.now

    /// - Parameter patience: how long it may stay there.
    init(_ patience: Duration) { self.patience = patience }

    /// - Parameter place: how far it is now.
    /// - Returns: whether it has been there for longer than it may.
    mutating func isTooLong(at place: String) -> Bool {
        let now = ContinuousClock.now
        if place != self.place { (self.place, since) = (place, now) }
        return now - since > patience
    }
}
