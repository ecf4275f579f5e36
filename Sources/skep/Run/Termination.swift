import Dispatch
import FoundationEssentials
import Glibc

/// Handles the signals that ask the process to terminate.
enum Termination {
    /// Waits for an interrupt or a termination signal.
    static func wait() async {
        let signals = outlivesTerminal ? [SIGINT, SIGTERM] : [SIGINT, SIGTERM, SIGHUP]
        for signal in signals { ignore(signal) }
        let (wishes, sink) = AsyncStream.makeStream(of: Void.self)
        let sources = signals.map { number in
            let source = DispatchSource.makeSignalSource(signal: number)
            source.setEventHandler { sink.yield() }
            source.resume()
            return source
        }
        for await _ in wishes { break }
        for source in sources { source.cancel() }
    }

    /// Whether SIGHUP was already ignored at startup, as with `nohup`.
    private static let outlivesTerminal: Bool = {
        var action = sigaction()
        sigaction(SIGHUP, nil, &action)
        return unsafeBitCast(action.__sigaction_handler.sa_handler, to: Int.self) == 1
    }()

    /// Disables the signal's default action, so that the process can shut down cleanly.
    private static func ignore(_ number: Int32) { _ = signal(number, SIG_IGN) }
}

/// Output helpers for non-interactive commands.
enum StandardOutput {
    /// Flushes buffered output, which matters when stdout is not a terminal.
    static func flush() { fflush(nil) }

    /// Writes all of the text, bypassing the buffer of `print`.
    ///
    /// - Returns: false if the reader has closed the pipe.
    /// - Throws: a write error, such as a full disk. A closed pipe is not an error.
    @discardableResult
    static func write(_ text: String) throws(Failure) -> Bool {
        let bytes = Array(text.utf8)
        let error = write(bytes)
        if let failure = Failure(writing: error) { throw failure }
        return error == 0
    }

    /// Writes bytes.
    ///
    /// - Returns: 0 on success, or an `errno` value.
    static func write(_ bytes: [UInt8]) -> Int32 {
        flush()
        var sent = 0
        while sent < bytes.count {
            let count = bytes[sent...].withUnsafeBytes {
                Glibc.write(STDOUT_FILENO, $0.baseAddress, $0.count)
            }
            if count < 0, errno == EINTR { continue }
            guard count > 0 else { return errno }
            sent += count
        }
        return 0
    }

    /// Waits until the reader closes stdout.
    ///
    /// A command that rarely writes would otherwise notice this late.
    static func untilUnread() async {
        while !isUnread {
            guard (try? await Task.sleep(for: .milliseconds(500))) != nil else { return }
        }
    }

    private static var isUnread: Bool {
        var output = pollfd(fd: STDOUT_FILENO, events: 0, revents: 0)
        return poll(&output, 1, 0) > 0 && Int32(output.revents) & (POLLERR | POLLHUP) != 0
    }

    /// Prints an error message to stderr.
    static func complain(_ words: String) {
        let line = Array("skep: \(words)\n".utf8)
        _ = line.withUnsafeBytes { Glibc.write(STDERR_FILENO, $0.baseAddress, $0.count) }
    }

    static var currentFolder: String { FileManager.default.currentDirectoryPath }
}

extension Failure {
    /// Creates a failure for a write error, such as a full disk.
    ///
    /// Returns `nil` for 0 and `EPIPE`.
    init?(writing error: Int32) {
        guard error != 0, error != EPIPE else { return nil }
        self.init("cannot write: \(String(cString: strerror(error)))")
    }
}
