import NIOCore
import Synchronization

/// Selects the backends of one port in round-robin order, like Swarm's routing mesh.
final class BackendSelector: Sendable {
    struct Entry: Sendable {
        let backend: PortTable.Backend
        let address: SocketAddress
    }

    private struct State {
        var entries: [Entry] = []
        var position = 0
        /// The backends that recently refused a connection, and until when other backends are
        /// preferred.
        var resting: [PortTable.Backend: NIODeadline] = [:]
    }

    private static let rest = TimeAmount.seconds(1)
    private let state = Mutex(State())

    /// Replaces the backends.
    ///
    /// The backend that was next stays next if it still exists.
    func set(_ backends: [PortTable.Backend]) {
        state.withLock { state in
            guard backends != state.entries.map(\.backend) else { return }
            let due =
                state.entries.indices.contains(state.position)
                ? state.entries[state.position].backend : nil
            state.entries = backends.compactMap { backend in
                let address = try? SocketAddress(
                    ipAddress: backend.address,
                    port: Int(backend.port)
                )
                return address.map { Entry(backend: backend, address: $0) }
            }
            state.position =
                state.entries.firstIndex { $0.backend == due }
                ?? min(state.position, state.entries.count)
            state.resting = state.resting.filter { backends.contains($0.key) }
        }
    }

    /// Returns the next backend.
    ///
    /// A backend that recently refused a connection is used only as a last resort.
    ///
    /// - Parameter tried: the backends already tried for this connection.
    /// - Returns: `nil` if no backend is left.
    func next(besides tried: [PortTable.Backend]) -> Entry? {
        state.withLock { state in
            let count = state.entries.count
            let position = state.position
            let entries = state.entries
            let turns = (0..<count).lazy.map { (position + $0) % count }
                .filter { !tried.contains(entries[$0].backend) }
            let now = NIODeadline.now()
            let resting = state.resting
            let ready = turns.first { index in
                resting[entries[index].backend].map { $0 <= now } ?? true
            }
            guard let index = ready ?? turns.first else { return nil }
            state.position = (index + 1) % count
            return entries[index]
        }
    }

    func refused(_ entry: Entry) {
        state.withLock { $0.resting[entry.backend] = .now() + Self.rest }
    }

    func accepted(_ entry: Entry) {
        state.withLock { state in
            if !state.resting.isEmpty { state.resting[entry.backend] = nil }
        }
    }
}
