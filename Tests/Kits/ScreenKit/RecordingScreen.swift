package import Cells
package import Basics
import Synchronization

/// A headless screen that stores frames and receives events from a test or a recording.
package final class RecordingScreen: Screen {
    private struct State {
        var size: Size
        var frames: [Grid] = []
        var suspensions = 0
        var copies: [String] = []
        var titles: [SafeText] = []
        var notices: [SafeText] = []
        var isClosed = false
    }

    package let events: AsyncStream<InputEvent>
    private let feed: AsyncStream<InputEvent>.Continuation
    private let state: Mutex<State>

    package init(size: Size = Size(columns: 80, rows: 24)) {
        (events, feed) = AsyncStream.makeStream(of: InputEvent.self)
        state = Mutex(State(size: size))
    }

    package var size: Size { state.withLock { $0.size } }
    /// All frames shown so far, oldest first.
    package var frames: [Grid] { state.withLock { $0.frames } }
    package var suspensions: Int { state.withLock { $0.suspensions } }
    /// The texts copied to the clipboard, oldest first.
    package var copies: [String] { state.withLock { $0.copies } }
    /// The window titles, with one entry for each change.
    package var titles: [SafeText] { state.withLock { $0.titles } }
    package var notices: [SafeText] { state.withLock { $0.notices } }
    package var isClosed: Bool { state.withLock { $0.isClosed } }

    package func show(_ grid: Grid) {
        state.withLock { state in
            if !state.isClosed { state.frames.append(grid) }
        }
    }

    package func copy(_ text: String) { state.withLock { $0.copies.append(text) } }

    package func show(title: SafeText) {
        state.withLock { if $0.titles.last != title { $0.titles.append(title) } }
    }

    package func notify(_ message: SafeText) { state.withLock { $0.notices.append(message) } }

    package func suspend() {
        state.withLock { $0.suspensions += 1 }
        feed.yield(.resumed)
    }

    package func close() {
        state.withLock { $0.isClosed = true }
        feed.finish()
    }

    /// Sends a simulated user event.
    ///
    /// A resize also updates ``size``.
    package func send(_ event: InputEvent) {
        if case .resize(let size) = event { state.withLock { $0.size = size } }
        feed.yield(event)
    }

    /// Sends a key sequence such as `jj<enter>`.
    ///
    /// If a key is unknown, returns false and sends no keys.
    @discardableResult
    package func type(_ keys: String) -> Bool {
        guard let keys = Key.sequence(keys) else { return false }
        for key in keys { feed.yield(.key(key)) }
        return true
    }
}
