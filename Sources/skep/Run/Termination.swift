import Dispatch
import FoundationEssentials
import Glibc

/// The wish of a user or a system that the program end.
enum Termination {
    /// Waits for an interrupt or a request to terminate.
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

    /// Whether the program was started with `nohup`: it ignores the signal already.
    private static let outlivesTerminal: Bool = {
        var action = sigaction()
        sigaction(SIGHUP, nil, &action)
        return unsafeBitCast(action.__sigaction_handler.sa_handler, to: Int.self) == 1
    }()

    /// Takes the system's own reaction away: the process ends in its own time.
    private static func ignore(_ number: Int32) { _ = signal(number, SIG_IGN) }
}

/// What is printed without a screen.
enum StandardOutput {
    /// Sends what was printed on its way, also where a program reads it and no terminal.
    static func flush() { fflush(nil) }

    /// Writes text to the end, past what `print` keeps back.
    ///
    /// - Returns: whether there is a reader still.
    /// - Throws: why nobody takes it, a full disk say; a reader who has gone is no matter.
    @discardableResult
    static func write(_ text: String) throws(Failure) -> Bool {
        let bytes = Array(text.utf8)
        let error = write(bytes)
        if let failure = Failure(writing: error) { throw failure }
        return error == 0
    }

    /// Writes bytes.
    ///
    /// - Returns: why nobody takes them; 0 when they were taken.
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

    /// Waits until nobody reads any more, which who writes rarely would not learn for long.
    static func untilUnread() async {
        while !isUnread {
            guard (try? await Task.sleep(for: .milliseconds(500))) != nil else { return }
        }
    }

    private static var isUnread: Bool {
        var output = pollfd(fd: STDOUT_FILENO, events: 0, revents: 0)
        return poll(&output, 1, 0) > 0 && Int32(output.revents) & (POLLERR | POLLHUP) != 0
    }

    /// Says on the other output what has gone wrong.
    static func complain(_ words: String) {
        let line = Array("skep: \(words)\n".utf8)
        _ = line.withUnsafeBytes { Glibc.write(STDERR_FILENO, $0.baseAddress, $0.count) }
    }

    static var currentFolder: String { FileManager.default.currentDirectoryPath }
}

extension Failure {
    /// A full disk, say; `nil` for a reader who has gone, and when nothing has failed.
    init?(writing error: Int32) {
        guard error != 0, error != EPIPE else { return nil }
        self.init("cannot write: \(String(cString: strerror(error)))")
    }
}
