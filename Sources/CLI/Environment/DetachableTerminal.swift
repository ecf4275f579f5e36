import POSIX
import EngineClient
import Glibc
import Synchronization

/// A container terminal whose command keeps running while the user is detached.
///
/// Recent output is buffered and replayed when the user reattaches.
final class DetachableTerminal: Sendable {
    private struct State {
        var recent: [UInt8] = []
        var isSeen = false
        var hasEnded = false
        /// The write end of a pipe that ``TerminalRelay`` polls while the user is attached.
        ///
        /// It is closed when the command exits.
        var wakeup: Int32 = -1
    }

    private static let memory = 64 << 10
    /// The escape sequence that clears the screen.
    ///
    /// The `reset` sequence below disables terminal modes that the container's program may have
    /// enabled.
    private static let clear = Array("\u{1B}[2J\u{1B}[H".utf8)
    private static let reset = Array(
        "\u{1B}[?1049l\u{1B}[?1000l\u{1B}[?1002l\u{1B}[?1003l\u{1B}[?1006l\u{1B}[?2004l\u{1B}[?25h\u{1B}[0m\r\n"
            .utf8
    )

    let terminal: EngineTerminal
    private let state = Mutex(State())

    /// - Parameters:
    ///   - terminal: the terminal, which must have no other reader.
    ///   - end: called when the command exits.
    init(_ terminal: EngineTerminal, end: @escaping @Sendable () -> Void = {}) {
        self.terminal = terminal
        Task {
            // Writes block, so the user's terminal applies backpressure.
            await terminal.read { bytes in
                self.take(bytes)
                return true
            }
            state.withLock { state in
                state.hasEnded = true
                Self.ring(&state)
            }
            end()
        }
    }

    var hasEnded: Bool { state.withLock { $0.hasEnded } }

    private func take(_ bytes: [UInt8]) {
        state.withLock { state in
            state.recent += bytes
            if state.recent.count > 2 * Self.memory {
                // Trim at a line boundary to avoid splitting a control sequence.
                let rest = state.recent.suffix(Self.memory)
                let line = rest.firstIndex(of: UInt8(ascii: "\n")).map { $0 + 1 }
                state.recent = Array(rest[(line ?? rest.startIndex)...])
            }
            if state.isSeen { Self.write(bytes) }
        }
    }

    private static func ring(_ state: inout State) {
        if state.wakeup >= 0 { Glibc.close(state.wakeup) }
        state.wakeup = -1
    }

    /// Writes the buffered output to the user's terminal, and then forwards new output.
    ///
    /// - Parameter isReturn: whether the user is reattaching, in which case the screen is cleared
    ///   first.
    /// - Returns: a descriptor that becomes readable when the command exits, or `nil` if the pipe
    ///   cannot be created.
    func show(isReturn: Bool) -> Int32? {
        var ends: [Int32] = [-1, -1]
        guard pipe(&ends) == 0 else { return nil }
        // A child process must not inherit the pipe, which would keep it open.
        for end in ends { _ = fcntl(end, F_SETFD, FD_CLOEXEC) }
        state.withLock { state in
            if isReturn { Self.write(Self.clear) }
            Self.write(state.recent)
            state.isSeen = true
            state.wakeup = ends[1]
            if state.hasEnded { Self.ring(&state) }
        }
        return ends[0]
    }

    /// Stops forwarding output and resets the user's terminal.
    func hide() {
        state.withLock { state in
            state.isSeen = false
            Self.ring(&state)
            if !state.hasEnded { Self.write(Self.reset) }
        }
    }

    static func write(_ bytes: [UInt8]) {
        _ = OutputFile.write(bytes, to: STDOUT_FILENO)
    }
}
