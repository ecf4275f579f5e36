import ClusterSession
import Machines
import SwarmModel
import Synchronization

/// Publishes the engines' containers and events, so that other code can read them without waiting
/// for an engine.
final class EngineStateCache: Sendable {
    private struct State {
        var containers: [String: [StandaloneContainer]] = [:]
        var listeners: [Int: AsyncStream<EngineEvent>.Continuation] = [:]
        var count = 0
    }

    private let state = Mutex(State())
    private static let waitingMaximum = 1_024

    func show(_ containers: [StandaloneContainer], of machine: String) {
        state.withLock { $0.containers[machine] = containers.isEmpty ? nil : containers }
    }

    var containers: [String: [StandaloneContainer]] { state.withLock { $0.containers } }

    func report(_ events: [EngineEvent], of machine: String) {
        // A yield needs the listening task's lock, which a cancellation holds while it waits for ours.
        let listeners = state.withLock { Array($0.listeners.values) }
        for var event in events {
            event.machine = machine
            for listener in listeners { listener.yield(event) }
        }
    }

    func listen() -> AsyncStream<EngineEvent> {
        let (stream, continuation) = AsyncStream.makeStream(
            of: EngineEvent.self,
            bufferingPolicy: .bufferingNewest(Self.waitingMaximum)
        )
        let number = state.withLock { state in
            state.count += 1
            state.listeners[state.count] = continuation
            return state.count
        }
        continuation.onTermination = { [weak self] _ in
            self?.state.withLock { $0.listeners[number] = nil }
        }
        return stream
    }

    func close() {
        let listeners = state.withLock { state in
            defer { state.listeners = [:] }
            return state.listeners.values.map { $0 }
        }
        for listener in listeners { listener.finish() }
    }
}
