import ClusterSession
import ServerAPI
import EngineClient
import Glibc

/// Relays input and output between the user's terminal and a container's terminal.
struct TerminalRelay {
    enum End: Sendable {
        /// The command exited, or the user's terminal was closed.
        case ended
        /// The user pressed the detach keys, and the command is still running.
        case left
    }

    let shell: DetachableTerminal
    /// The terminal size that was sent to the command.
    let size: TerminalExtent
    /// Whether the user is reattaching.
    var isReturn = false
    /// The detach keys, or `nil` to disable detaching.
    var keys = try? DetachKeys("")

    /// Blocks until the command exits or the user detaches.
    ///
    /// - Parameter message: a prompt to show after the command exits, before waiting for a key. With
    ///   `nil`, the call does not wait.
    /// - Returns: the reason that the relay stopped.
    func run(end message: String? = nil) -> End {
        var settings = termios()
        tcgetattr(STDIN_FILENO, &settings)
        var raw = settings
        cfmakeraw(&raw)
        tcsetattr(STDIN_FILENO, TCSANOW, &raw)
        defer { tcsetattr(STDIN_FILENO, TCSANOW, &settings) }
        guard let wakeup = shell.show(isReturn: isReturn) else { return .ended }
        let (pieces, typed) = AsyncStream.makeStream(of: Piece.self)
        Task { [terminal = shell.terminal] in
            for await piece in pieces {
                switch piece {
                case .keys(let bytes): await terminal.type(bytes)
                case .size(let size): await terminal.resize(to: size)
                }
            }
        }
        if isReturn {
            // Resize and restore the terminal to make full-screen programs redraw.
            typed.yield(.size(TerminalExtent(columns: size.columns, rows: max(1, size.rows - 1))))
            typed.yield(.size(size))
        }
        let end = carry(typed, until: wakeup)
        typed.finish()
        shell.hide()
        close(wakeup)
        if end == .ended, let message { Self.awaitKey(message) }
        return end
    }

    /// Shows a prompt and waits for a key, discarding input that was typed for the command.
    private static func awaitKey(_ message: String) {
        DetachableTerminal.write(Array("\r\n[\(TerminalText(message).string)] ".utf8))
        tcflush(STDIN_FILENO, TCIFLUSH)
        var key: UInt8 = 0
        while read(STDIN_FILENO, &key, 1) < 0, errno == EINTR {}
        // Discard the rest of a multibyte key sequence.
        tcflush(STDIN_FILENO, TCIFLUSH)
    }

    private enum Piece: Sendable {
        case keys([UInt8])
        case size(TerminalExtent)
    }

    private func carry(_ typed: AsyncStream<Piece>.Continuation, until wakeup: Int32) -> End {
        var known = size
        var keys = keys
        var buffer = [UInt8](repeating: 0, count: 4_096)
        while true {
            var watched = [
                pollfd(fd: STDIN_FILENO, events: Int16(POLLIN), revents: 0),
                pollfd(fd: wakeup, events: Int16(POLLIN), revents: 0),
            ]
            // Poll the terminal size, because the console handles SIGWINCH.
            let found = poll(&watched, 2, 300)
            if let now = Self.extent, now != known {
                known = now
                typed.yield(.size(now))
            }
            guard found > 0 else { continue }
            if watched[1].revents != 0 { return .ended }
            guard watched[0].revents != 0 else { continue }
            let count = read(STDIN_FILENO, &buffer, buffer.count)
            guard count > 0 else { return .ended }
            let bytes = Array(buffer[..<count])
            let (rest, hasLeft) = keys?.take(bytes) ?? (bytes, false)
            if !rest.isEmpty { typed.yield(.keys(rest)) }
            if hasLeft { return .left }
        }
    }

    /// The size of the user's terminal, or `nil` if there is no terminal.
    static var extent: TerminalExtent? {
        var size = winsize()
        guard ioctl(STDIN_FILENO, UInt(TIOCGWINSZ), &size) == 0, size.ws_col > 0 else { return nil }
        return TerminalExtent(columns: Int(size.ws_col), rows: Int(size.ws_row))
    }
}
