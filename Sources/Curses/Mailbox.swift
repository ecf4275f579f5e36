import Basics
import Cells
import Synchronization
import Theming

/// What the terminal thread finds when it wakes up.
struct TerminalRequests: Sendable {
    /// The newest frame; older ones are gone.
    var frame: Grid?
    var theme: Theme?
    /// What is to go on the terminal's clipboard.
    var copy: String?
    var usesMouse: Bool?
    var signals: TerminalSignals?
    var title: SafeText?
    /// The newest thing that a user should hear of.
    var notice: SafeText?
    var wantsSuspension = false
    /// Whether nothing that is on the terminal can be relied on.
    var wantsRepaint = false
    /// What is to be done while the terminal is the shell's, in this order.
    var errands: [@Sendable () -> Void] = []
    var mustStop = false
}

/// Where everybody leaves what the terminal thread should do.
final class Mailbox: Sendable {
    private struct State {
        var mail = TerminalRequests()
        var size = Size(columns: 0, rows: 0)
        var isClosed = false
        /// Whether the reader is awake, and takes the mail before it sleeps again.
        var isAttended = false
        var shortcut: KeyShortcut?
    }

    private let state = Mutex(State())
    private let ring: @Sendable () -> Void

    /// `ring` wakes the reader; it is called after something was put in.
    init(ring: @escaping @Sendable () -> Void) {
        self.ring = ring
    }

    var size: Size {
        get { state.withLock { $0.size } }
        set { state.withLock { $0.size = newValue } }
    }

    /// Changes the mail and wakes the reader; false, and nothing happens, once it is closed.
    @discardableResult
    func put(_ change: (inout TerminalRequests) -> Void) -> Bool {
        let (isOpen, isAttended) = state.withLock { state in
            if !state.isClosed { change(&state.mail) }
            return (!state.isClosed, state.isAttended)
        }
        if isOpen, !isAttended { ring() }
        return isOpen
    }

    func offerKeys(to shortcut: @escaping KeyShortcut) { state.withLock { $0.shortcut = shortcut } }

    /// Says that the reader is about to take the mail, so that nobody need ring until it has.
    ///
    /// - Returns: who is offered the keys.
    func attend() -> KeyShortcut? {
        state.withLock { state in
            state.isAttended = true
            return state.shortcut
        }
    }

    /// Takes everything out.
    func take() -> TerminalRequests {
        state.withLock { state in
            defer { state.mail = TerminalRequests() }
            state.isAttended = false
            return state.mail
        }
    }

    /// Takes the last mail out, and no more in.
    func close() -> TerminalRequests {
        state.withLock { state in
            defer { state.mail = TerminalRequests() }
            (state.isClosed, state.shortcut) = (true, nil)
            return state.mail
        }
    }
}
