import NIOCore
import Synchronization

/// Whose turn it is among the backends of one port: round robin, as in Swarm's routing mesh.
final class BackendRound: Sendable {
    struct Entry: Sendable {
        let backend: PortTable.Backend
        let address: SocketAddress
    }

    private struct State {
        var entries: [Entry] = []
        var position = 0
        /// Who has just refused, and until when others come first.
        var resting: [PortTable.Backend: NIODeadline] = [:]
    }

    private static let rest = TimeAmount.seconds(1)
    private let state = Mutex(State())

    /// Takes over who there is now; the turn stays with whom it was, if that one is still there.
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

    /// The next in turn; who refused a moment ago comes when nobody else is left.
    ///
    /// - Parameter tried: who has been asked for this connection already.
    /// - Returns: `nil` if nobody is left.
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
