import EngineClient
import Glibc
import Synchronization

/// A terminal in a container whose command goes on while nobody looks.
///
/// What it wrote last is remembered: whoever comes back sees where it stands.
final class KeptTerminal: Sendable {
    private struct State {
        var recent: [UInt8] = []
        var isSeen = false
        var hasEnded = false
        /// Closed when the command ends: whoever looks polls the other end.
        var bell: Int32 = -1
    }

    private static let memory = 64 << 10
    /// Clears what is there; and takes back what a program in the container may have asked for.
    private static let clear = Array("\u{1B}[2J\u{1B}[H".utf8)
    private static let reset = Array(
        "\u{1B}[?1049l\u{1B}[?1000l\u{1B}[?1002l\u{1B}[?1003l\u{1B}[?1006l\u{1B}[?2004l\u{1B}[?25h\u{1B}[0m\r\n"
            .utf8
    )

    let terminal: EngineTerminal
    private let state = Mutex(State())

    /// - Parameters:
    ///   - terminal: whose output nobody else reads.
    ///   - end: what is done when the command has ended.
    init(_ terminal: EngineTerminal, end: @escaping @Sendable () -> Void = {}) {
        self.terminal = terminal
        Task {
            // No faster than the user's terminal takes it.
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
                // It begins with a whole line, so that no control sequence is cut.
                let rest = state.recent.suffix(Self.memory)
                let line = rest.firstIndex(of: UInt8(ascii: "\n")).map { $0 + 1 }
                state.recent = Array(rest[(line ?? rest.startIndex)...])
            }
            if state.isSeen { Self.write(bytes) }
        }
    }

    private static func ring(_ state: inout State) {
        if state.bell >= 0 { Glibc.close(state.bell) }
        state.bell = -1
    }

    /// Writes what comes to the user's terminal from now on, and what came before.
    ///
    /// - Parameter isReturn: whether the user has seen it before, on a screen that is another one now.
    /// - Returns: what can be read when the command has ended; `nil` where nothing can be opened.
    func show(isReturn: Bool) -> Int32? {
        var ends: [Int32] = [-1, -1]
        guard pipe(&ends) == 0 else { return nil }
        // A program that is started meanwhile must not keep the bell from ringing.
        for end in ends { _ = fcntl(end, F_SETFD, FD_CLOEXEC) }
        state.withLock { state in
            if isReturn { Self.write(Self.clear) }
            Self.write(state.recent)
            state.isSeen = true
            state.bell = ends[1]
            if state.hasEnded { Self.ring(&state) }
        }
        return ends[0]
    }

    /// The screen is somebody else's again.
    func hide() {
        state.withLock { state in
            state.isSeen = false
            Self.ring(&state)
            if !state.hasEnded { Self.write(Self.reset) }
        }
    }

    static func write(_ bytes: [UInt8]) {
        var start = 0
        while start < bytes.count {
            let count = bytes[start...].withUnsafeBytes {
                Glibc.write(STDOUT_FILENO, $0.baseAddress, $0.count)
            }
            if count < 0, errno == EINTR { continue }
            guard count > 0 else { return }
            start += count
        }
    }
}
