import ArgumentParser
import FoundationEssentials
import Glibc
import POSIX
import Procedures

/// Replaces Swift's `print` throughout the executable, so that no message skips the escaping.
func print(_ items: Any..., separator: String = " ", terminator: String = "\n") {
    let text = items.map { "\($0)" }.joined(separator: separator) + terminator
    Swift.print(TerminalText(text).string, terminator: "")
}

/// Writes to stdout and stderr.
///
/// Only `TerminalText` can be written to a terminal.
enum StandardOutput {
    /// Flushes buffered output, which matters when stdout is not a terminal.
    static func flush() { fflush(nil) }

    /// Writes all of the text, bypassing the buffer of `print`.
    ///
    /// - Returns: false if the reader has closed the pipe.
    /// - Throws: a write error, such as a full disk. A closed pipe is not an error.
    @discardableResult
    static func write(_ text: TerminalText) throws(RunError) -> Bool {
        let error = send(text)
        if let failure = RunError(writing: error) { throw failure }
        return error == 0
    }

    /// Writes all of the text to stdout.
    ///
    /// - Returns: 0 on success, or an `errno` value.
    static func send(_ text: TerminalText) -> Int32 {
        flush()
        return send(Array(text.string.utf8), to: STDOUT_FILENO)
    }

    /// Writes an archive, which cannot be escaped and must therefore never reach a terminal.
    static func write(archive bytes: [UInt8]) throws(RunError) {
        guard isatty(STDOUT_FILENO) == 0 else {
            throw RunError("cannot write an archive to a terminal: redirect the output")
        }
        let error = send(bytes, to: STDOUT_FILENO)
        guard error == 0 else {
            throw RunError("cannot write the archive: \(String(cString: strerror(error)))")
        }
    }

    /// Writes all of the text to stderr.
    static func writeError(_ text: TerminalText) {
        _ = send(Array(text.string.utf8), to: STDERR_FILENO)
    }

    private static func send(_ bytes: [UInt8], to stream: Int32) -> Int32 {
        OutputFile.write(bytes, to: stream) ?? 0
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
    static func complain(_ message: String) { writeError(TerminalText("skep: \(message)\n")) }

    /// Prints the message of an error as ArgumentParser would, and exits with its code.
    static func exit(with error: any Error) -> Never {
        let code = Skep.exitCode(for: error)
        let message = Skep.fullMessage(for: error)
        if !message.isEmpty {
            if code.isSuccess { print(message) } else { writeError(TerminalText(message + "\n")) }
        }
        Glibc.exit(code.rawValue)
    }

    static var currentDirectory: String { FileManager.default.currentDirectoryPath }
}

extension RunError {
    /// Creates a failure for a write error, such as a full disk.
    ///
    /// Returns `nil` for 0 and `EPIPE`.
    init?(writing error: Int32) {
        guard error != 0, error != EPIPE else { return nil }
        self.init("cannot write: \(String(cString: strerror(error)))")
    }
}
