import Basics
import Cells
import Console
import Synchronization

/// The console while its loop sleeps.
///
/// A key that only moves a cursor is dealt with on the thread that has read it: to wake others costs
/// more than the step itself.
final class RestingConsole: Sendable {
    /// What holds while the loop sleeps.
    struct Terms: Sendable {
        /// How many events of the screen the loop has dealt with.
        let handled: Int
        /// When the loop wakes by itself.
        let wake: WallTime?
        /// Who looks on at keys, and who at frames.
        var keyWatcher: (any ConsoleWatcher)?
        var frameWatcher: (any ConsoleWatcher)?
    }

    private struct State {
        var tabs = ConsoleTabs(size: Size(columns: 0, rows: 0), theme: "")
        var drawn = DrawingMemory()
        /// `nil` while no key may be dealt with here.
        var terms: Terms?
        var effects: [TabEffect] = []
    }

    private let state = Mutex(State())
    private let screen: any Screen
    private let inbox: Inbox

    init(screen: any Screen, inbox: Inbox) {
        self.screen = screen
        self.inbox = inbox
    }

    /// Takes the console over; what is left in its place is not to be used until ``giveBack(_:_:)``.
    ///
    /// `terms` is `nil` where the last frame does not show it as it is.
    func takeOver(_ tabs: inout ConsoleTabs, _ drawn: inout DrawingMemory, on terms: Terms?) {
        state.withLock { state in
            swap(&state.tabs, &tabs)
            swap(&state.drawn, &drawn)
            state.terms = terms
        }
    }

    /// Gives the console back, with what it has wanted done meanwhile.
    func giveBack(_ tabs: inout ConsoleTabs, _ drawn: inout DrawingMemory) -> [TabEffect] {
        state.withLock { state in
            swap(&state.tabs, &tabs)
            swap(&state.drawn, &drawn)
            defer { (state.terms, state.effects) = (nil, []) }
            return state.effects
        }
    }

    /// Moves a cursor and shows that, if the key is for that and nothing is to come before it.
    func press(_ key: Key, after sent: Int, at now: WallTime) -> Bool {
        state.withLock { state in
            guard let terms = state.terms, terms.handled == sent,
                terms.wake.map({ now < $0 }) ?? true,
                let step = state.tabs.stepCursor(by: key, at: now, keeping: &state.drawn)
            else { return false }
            terms.keyWatcher?.typed(.key(key))
            screen.show(step.frame)
            terms.frameWatcher?.showed(step.frame, theme: state.tabs.focusedTheme ?? "")
            let isEarlier = step.wake.map { own in terms.wake.map { own < $0 } ?? true } ?? false
            if isEarlier || !step.effects.isEmpty {
                (state.terms, state.effects) = (nil, step.effects)
                inbox.wake()
            }
            return true
        }
    }
}
