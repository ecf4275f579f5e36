import ClusterSession
import EngineAPI
import EngineClient
import Glibc

/// Joins the user's terminal to one in a container: keys go there, what comes back is written.
struct TerminalRelay {
    enum End: Sendable {
        /// The command has, or the user's terminal is gone.
        case ended
        /// The user has left it running, by the keys for that.
        case left
    }

    let shell: KeptTerminal
    /// The user's terminal, as the command was told of it.
    let size: TerminalExtent
    /// Whether it is gone back to.
    var isReturn = false
    /// The keys that leave it; `nil` for none.
    var keys = try? DetachKeys("")

    /// Blocks until there is an end.
    ///
    /// - Parameter words: what is written when the command has ended, before a key is waited for;
    ///   `nil` = neither.
    /// - Returns: how it ended.
    func run(end words: String? = nil) -> End {
        var settings = termios()
        tcgetattr(STDIN_FILENO, &settings)
        var raw = settings
        cfmakeraw(&raw)
        tcsetattr(STDIN_FILENO, TCSANOW, &raw)
        defer { tcsetattr(STDIN_FILENO, TCSANOW, &settings) }
        guard let bell = shell.show(isReturn: isReturn) else { return .ended }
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
            // Another size and back: what fills the screen draws itself anew.
            typed.yield(.size(TerminalExtent(columns: size.columns, rows: max(1, size.rows - 1))))
            typed.yield(.size(size))
        }
        let end = carry(typed, until: bell)
        typed.finish()
        shell.hide()
        close(bell)
        if end == .ended, let words { Self.awaitKey(words) }
        return end
    }

    /// What was typed for the command is no answer.
    private static func awaitKey(_ words: String) {
        KeptTerminal.write(Array("\r\n[\(words)] ".utf8))
        tcflush(STDIN_FILENO, TCIFLUSH)
        var key: UInt8 = 0
        while read(STDIN_FILENO, &key, 1) < 0, errno == EINTR {}
        // Some keys are several bytes.
        tcflush(STDIN_FILENO, TCIFLUSH)
    }

    private enum Piece: Sendable {
        case keys([UInt8])
        case size(TerminalExtent)
    }

    private func carry(_ typed: AsyncStream<Piece>.Continuation, until bell: Int32) -> End {
        var known = size
        var keys = keys
        var buffer = [UInt8](repeating: 0, count: 4_096)
        while true {
            var watched = [
                pollfd(fd: STDIN_FILENO, events: Int16(POLLIN), revents: 0),
                pollfd(fd: bell, events: Int16(POLLIN), revents: 0),
            ]
            // The size is looked at now and then: signals are the console's own.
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

    /// How large the user's terminal is; `nil` where there is none.
    static var extent: TerminalExtent? {
        var size = winsize()
        guard ioctl(STDIN_FILENO, UInt(TIOCGWINSZ), &size) == 0, size.ws_col > 0 else { return nil }
        return TerminalExtent(columns: Int(size.ws_col), rows: Int(size.ws_row))
    }
}
