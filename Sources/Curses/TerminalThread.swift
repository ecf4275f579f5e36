import Basics
import CNcurses
import Cells
import Theming

#if canImport(Glibc)
import Glibc
#elseif canImport(Darwin)
import Darwin
#endif

/// The loop of the one thread that touches ncurses: it sleeps until a key, a signal or mail comes.
struct TerminalThread {
    private let mailbox: Mailbox
    private let events: AsyncStream<InputEvent>.Continuation
    /// The read end of the pipe that signals and mail ring.
    private let bell: Int32
    private var terminal: CursesTerminal
    private var size: Size
    private var signals = TerminalSignals()
    /// How many events there were.
    private var sent = 0
    /// Milliseconds.
    private static let pasteStall: Int32 = 1_000

    init(
        terminal: CursesTerminal,
        mailbox: Mailbox,
        events: AsyncStream<InputEvent>.Continuation,
        bell: Int32
    ) {
        self.terminal = terminal
        self.mailbox = mailbox
        self.events = events
        self.bell = bell
        size = terminal.size
        mailbox.size = size
    }

    /// Serves until it is told to stop or the terminal goes away.
    mutating func serve() {
        var goesOn = true
        while goesOn {
            var watched = [
                pollfd(fd: STDIN_FILENO, events: Int16(POLLIN), revents: 0),
                pollfd(fd: bell, events: Int16(POLLIN), revents: 0),
            ]
            // The end of a paste may have got lost: then nobody waits for it longer than this.
            let answer = poll(&watched, 2, terminal.isPasting ? Self.pasteStall : -1)
            if answer == 0 { for event in terminal.pause() { send(event) } }
            guard answer > 0 else { continue }
            if watched[1].revents != 0 { answerSignals() }
            goesOn = readKeys(watched[0].revents) && readMail()
        }
        terminal.close()
    }

    private mutating func send(_ event: InputEvent) {
        sent += 1
        events.yield(event)
    }

    private mutating func answerSignals() {
        var bytes = [UInt8](repeating: 0, count: 64)
        var received: Set<UInt8> = []
        while case let count = read(bell, &bytes, bytes.count), count > 0 {
            received.formUnion(bytes[..<count])
        }
        if received.contains(UInt8(ascii: "Z")) {
            suspend()
        } else if received.contains(UInt8(ascii: "C")) {
            terminal.leave()
            resume()
        } else if received.contains(UInt8(ascii: "W")) {
            // It may have been smaller for a moment only, and the terminal have cut what it showed.
            terminal.forget()
            adoptSize()
        }
    }

    private mutating func adoptSize() {
        let now = terminal.size
        guard now != size else { return }
        size = now
        mailbox.size = now
        terminal.adopt(now)
        send(.resize(now))
    }

    /// Stops the process until the user comes back.
    private mutating func suspend() {
        terminal.leave()
        cn_stop()
        resume()
    }

    private mutating func resume() {
        terminal.enter()
        terminal.redraw()
        adoptSize()
        send(.resumed)
        forgetContinuation()
    }

    /// The continuation that has just been answered has rung the bell as well.
    private func forgetContinuation() {
        var bytes = [UInt8](repeating: 0, count: 64)
        var kept: Set<UInt8> = []
        while case let count = read(bell, &bytes, bytes.count), count > 0 {
            kept.formUnion(bytes[..<count])
        }
        if kept.contains(where: { $0 != UInt8(ascii: "C") }) { cn_ring() }
    }

    /// False once the terminal has gone away.
    private mutating func readKeys(_ found: Int16) -> Bool {
        guard found & Int16(POLLHUP | POLLERR | POLLNVAL) == 0 else { return endOfInput() }
        guard found & Int16(POLLIN) != 0 else { return true }
        let keys = terminal.waitingEvents()
        if keys.isEmpty, cn_input_ended() { return endOfInput() }
        let shortcut = mailbox.attend()
        for event in keys {
            // Of many keys at once, the loop makes one frame.
            if keys.count == 1, case .key(let key) = event, shortcut?(key, sent) == true { break }
            if event == .key(.control("l")) { terminal.forget() }
            send(event)
        }
        terminal.redraw()
        return true
    }

    private mutating func endOfInput() -> Bool {
        send(.endOfInput)
        return false
    }

    /// False once somebody wants it to stop.
    private mutating func readMail() -> Bool {
        let mail = mailbox.take()
        if let usesMouse = mail.usesMouse { terminal.use(mouse: usesMouse) }
        if let theme = mail.theme { terminal.use(theme) }
        if let frame = mail.frame { terminal.draw(frame) }
        if mail.wantsRepaint { terminal.forget() }
        terminal.redraw()
        if let signals = mail.signals {
            self.signals = signals
            if !signals.showsTitle { terminal.show(title: nil) }
        }
        if let title = mail.title, signals.showsTitle { terminal.show(title: title.string) }
        if let words = mail.notice { terminal.notify(words.string, by: signals) }
        if let text = mail.copy { terminal.copy(text) }
        if !mail.errands.isEmpty {
            terminal.leave()
            for errand in mail.errands { errand() }
            resume()
        }
        if mail.wantsSuspension { suspend() }
        return !mail.mustStop
    }
}
