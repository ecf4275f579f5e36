import Console
import EngineClient
import NodeCalls
import Synchronization

/// The container shells that the user has detached from and that are still running.
final class DetachedExecs: Sendable {
    struct Entry: Sendable {
        let shell: DetachedExec
        let terminal: DetachableTerminal
    }

    private struct State {
        var entries: [Entry] = []
        var last = 0
    }

    private let state = Mutex(State())
    private let feed: AsyncStream<NodeReply>.Continuation
    /// Yields the list of shells whenever one is added or removed.
    let changes: AsyncStream<NodeReply>

    init() { (changes, feed) = AsyncStream.makeStream(of: NodeReply.self) }

    /// Returns a unique shell number.
    func number() -> Int {
        state.withLock { state in
            state.last += 1
            return state.last
        }
    }

    func keep(_ entry: Entry) {
        change { $0.append(entry) }
        // The command may have exited before it was added.
        if entry.terminal.hasEnded { forget(entry.shell.number) }
    }

    /// Removes a shell whose command has exited, if it is in the list.
    func forget(_ number: Int) {
        change(isEnd: true) { $0.removeAll { $0.shell.number == number } }
    }

    /// Removes and returns a matching shell, so that the user can reattach to it.
    func take(where isMeant: (DetachedExec) -> Bool) -> Entry? {
        change { entries in
            entries.firstIndex { isMeant($0.shell) }.map { entries.remove(at: $0) }
        }
    }

    /// Sends EOF to every shell and closes it.
    func close() async {
        let entries = change { entries in
            defer { entries = [] }
            return entries
        }
        feed.finish()
        for entry in entries {
            await entry.terminal.terminal.type([4])
            await entry.terminal.terminal.close()
        }
    }

    @discardableResult
    private func change<Value: Sendable>(
        isEnd: Bool = false,
        _ body: (inout [Entry]) -> Value
    ) -> Value {
        state.withLock { state in
            let before = state.entries.map(\.shell)
            let value = body(&state.entries)
            let now = state.entries.map(\.shell)
            let gone = before.first { !now.contains($0) }
            if now != before { feed.yield(.shells(now, ended: isEnd ? gone : nil)) }
            return value
        }
    }
}
