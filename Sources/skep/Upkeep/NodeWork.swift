import Basics
import ClusterSession
import Console
import ConsoleLoop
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
    /// - Parameters:
    ///   - limit: how long at most; `nil` = for ever.
    ///   - condition: asked again and again.
    /// - Returns: whether it came to be.
    /// - Throws: what the condition throws, and that the task was canceled.
    func wait(
        atMost limit: Duration? = nil,
        until condition: (ClusterSnapshot) throws -> Bool
    ) async throws -> Bool {
        let start = ContinuousClock.now
        while try !condition(await session.snapshot()) {
            if let limit, ContinuousClock.now - start > limit { return false }
            try await pause()
        }
        return true
    }

    /// Carries out a deed of skep's own, one look at the cluster after the other.
    ///
    /// - Parameters:
    ///   - work: the deed.
    ///   - patience: for how long nothing may come of it; `nil` = for ever.
    ///   - decide: what may change it after each look.
    /// - Returns: whether it came to its end.
    /// - Throws: that the task was canceled.
    @discardableResult
    func follow<Work: GradualWork>(
        _ work: inout Work,
        patience: Duration? = nil,
        decide: (inout Work) -> Void = { _ in }
    ) async throws -> Bool {
        var refusal: String?
        var standstill = Standstill(patience)
        while !work.isOver {
            if standstill.isTooLong(at: work.words) { return false }
            let snapshot = await session.snapshot()
            if let lost = snapshot.lostContact {
                progress.show("waiting for the cluster to answer: \(lost.reason)")
                try await pause()
                continue
            }
            for command in work.step(snapshot.store, now: snapshot.now) {
                let answer: Result<CommandOutcome, EngineError>
                do throws(EngineError) {
                    answer = .success(try await session.perform(command))
                } catch {
                    answer = .failure(error)
                }
                work.receive(answer, now: await session.snapshot().now)
            }
            decide(&work)
            if let words = work.refusal, words != refusal {
                refusal = words
                progress.note("\(work.name): tried again, as it was refused: \(words)")
            }
            progress.show("\(work.name): \(work.words)")
            if !work.isOver { try await pause() }
        }
        return true
    }

    /// Half a second of the cluster's time, which may run faster than the wall's.
    func pause() async throws {
        let speed = await session.snapshot().clock.speed
        try await Task.sleep(for: .milliseconds(500) / max(1, min(speed, 50)))
    }
}

/// How long something has been as far as it is.
struct Standstill {
    private let patience: Duration?
    private var place = ""
    private var since = ContinuousClock.now

    /// - Parameter patience: how long it may stay there; `nil` = for ever.
    init(_ patience: Duration?) { self.patience = patience }

    /// - Parameter place: how far it is now.
    /// - Returns: whether it has been there for longer than it may.
    mutating func isTooLong(at place: String) -> Bool {
        let now = ContinuousClock.now
        if place != self.place { (self.place, since) = (place, now) }
        return patience.map { now - since > $0 } ?? false
    }
}
