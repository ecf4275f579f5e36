import CPseudoTerminal

/// Runs a program in a pseudo-terminal, so that a test can read its screen and type keys.
///
/// Every wait is for an observable condition and has a timeout. There are no fixed sleeps.
package final class TerminalSession {
    /// The default timeout, which is long to allow for a busy machine.
    package static let timeout = Duration.seconds(300)
    private static let slice = Duration.milliseconds(50)
    private static let transcriptMaximum = 4 << 20

    package let terminal: PseudoTerminal
    package private(set) var picture: TerminalPicture
    /// The most recent few megabytes of the program's output.
    package private(set) var transcript: [UInt8] = []
    /// Called with the program's output as it arrives.
    package var listener: ((ArraySlice<UInt8>) -> Void)?

    package init(
        _ program: PseudoTerminal.Program,
        columns: Int = 80,
        rows: Int = 24
    ) throws(TerminalError) {
        terminal = try PseudoTerminal(program, columns: columns, rows: rows)
        picture = TerminalPicture(columns: columns, rows: rows)
    }

    /// Reads the program's output, waiting briefly if there is none.
    ///
    /// - Returns: Whether any output arrived.
    @discardableResult
    package func look(within wait: Duration = slice) -> Bool {
        let bytes = terminal.read(within: wait)
        take(bytes)
        return !bytes.isEmpty
    }

    private func take(_ bytes: ArraySlice<UInt8>) {
        guard !bytes.isEmpty else { return }
        listener?(bytes)
        picture.feed(bytes)
        transcript += bytes
        if transcript.count > Self.transcriptMaximum {
            transcript.removeFirst(transcript.count - Self.transcriptMaximum / 2)
        }
        let replies = picture.takeReplies()
        if !replies.isEmpty { terminal.write(replies) { bytes in picture.feed(bytes) } }
    }

    /// Clears the transcript without changing the screen.
    package func clearTranscript() { transcript.removeAll() }
}

// MARK: - Input

extension TerminalSession {
    /// Types keys given in ``TypedKeys`` notation.
    package func type(_ keys: String) throws(TerminalError) {
        let bytes = try TypedKeys.bytes(keys, inApplicationMode: picture.hasApplicationCursor)
        send(bytes.flatMap { $0 })
    }

    /// Pastes text, using bracketed paste if the program enabled it.
    package func paste(_ text: String) {
        let marks = picture.hasBracketedPaste ? ("\u{1B}[200~", "\u{1B}[201~") : ("", "")
        send(Array((marks.0 + text + marks.1).utf8))
    }

    package func send(_ bytes: [UInt8]) {
        terminal.write(bytes) { take($0) }
    }

    /// Resizes the terminal, as when a user resizes the window.
    package func resize(columns: Int, rows: Int) {
        picture.resize(columns: columns, rows: rows)
        terminal.resize(columns: columns, rows: rows)
    }
}

// MARK: - Waiting

extension TerminalSession {
    /// Waits until the screen meets a condition, and then for the rest of that frame.
    ///
    /// - Parameters:
    ///   - what: A description of the condition for the timeout error.
    ///   - limit: The timeout.
    ///   - settling: Whether to also wait for the rest of the frame.
    ///   - isSeen: The condition to check on the screen.
    /// - Throws: ``TerminalError/neverSeen(what:reason:screen:)`` with the last screen.
    package func wait(
        for what: String,
        within limit: Duration = timeout,
        settling: Bool = true,
        until isSeen: (TerminalPicture) -> Bool
    ) throws(TerminalError) {
        let deadline = cpt_now() + Self.nanoseconds(limit)
        while !isSeen(picture) {
            if look() { continue }
            if terminal.hasEnded(), !look(within: .zero) {
                if isSeen(picture) { return }
                throw failure(what, "the program ended, \(text(terminal.ending))")
            }
            if cpt_now() >= deadline { throw failure(what, "not within \(limit)") }
        }
        if settling { settle(quiet: .milliseconds(10), within: .seconds(1)) }
    }

    /// Waits until a row contains all the given words.
    package func see(
        _ texts: String...,
        within limit: Duration = timeout
    ) throws(TerminalError) {
        let what = texts.map { "\"\($0)\"" }.joined(separator: " beside ")
        try wait(for: what, within: limit) { $0.row(with: texts) != nil }
    }

    /// Waits until no row contains all the given words.
    package func seeNo(
        _ texts: String...,
        within limit: Duration = timeout
    ) throws(TerminalError) {
        let what = texts.map { "\"\($0)\"" }.joined(separator: " beside ")
        try wait(for: "the end of \(what)", within: limit) { $0.row(with: texts) == nil }
    }

    /// Waits until the program exits, and reads its remaining output.
    package func waitForEnd(
        within limit: Duration = timeout
    ) throws(TerminalError) -> PseudoTerminal.Ending {
        let deadline = cpt_now() + Self.nanoseconds(limit)
        while !terminal.hasEnded() {
            look()
            if cpt_now() >= deadline { throw failure("the program's end", "not within \(limit)") }
        }
        while look(within: .zero) {}
        return terminal.ending ?? .exited(0)
    }

    /// Waits until the program has produced no output for a while.
    package func settle(
        quiet: Duration = .milliseconds(100),
        within limit: Duration = timeout
    ) {
        let deadline = cpt_now() + Self.nanoseconds(limit)
        while look(within: quiet), cpt_now() < deadline {}
    }

    /// Reads the program's output for a fixed time.
    ///
    /// Use this only for measurements.
    package func watch(for time: Duration) {
        let end = cpt_now() + Self.nanoseconds(time)
        while case let left = end - cpt_now(), left > 0 { look(within: .nanoseconds(left)) }
    }

    private func failure(_ what: String, _ reason: String) -> TerminalError {
        .neverSeen(what: what, reason: reason, screen: picture.framed)
    }

    private func text(_ ending: PseudoTerminal.Ending?) -> String {
        switch ending {
        case .exited(let code): "exit code \(code)"
        case .killed(let signal): "killed by signal \(signal)"
        case nil: "still running"
        }
    }

    private static func nanoseconds(_ duration: Duration) -> Int64 {
        Int64(duration / .nanoseconds(1))
    }
}
