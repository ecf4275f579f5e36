import Basics
import FoundationEssentials
import Glibc
import POSIX

/// A child process that skep runs for the user and waits for.
package struct ChildCommand: Sendable {
    /// The program, which is looked up in `$PATH`, and its arguments.
    let arguments: [String]
    /// Environment variables to add to skep's environment.
    let variables: [String: String]
    /// The contents of stdin, or `nil` to inherit skep's stdin.
    var input: [UInt8]?
    /// The time limit, or `nil` for no limit.
    let limit: Duration?

    package init(
        arguments: [String],
        variables: [String: String] = [:],
        input: [UInt8]? = nil,
        limit: Duration? = nil
    ) {
        self.arguments = arguments
        self.variables = variables
        self.input = input
        self.limit = limit
    }

    private static let pause = Duration.milliseconds(50)
    /// The time to wait for the process to exit after SIGTERM.
    private static let gracePeriod = Duration.seconds(3)

    /// Runs the program.
    ///
    /// If the task is canceled, the program and its children receive SIGTERM.
    ///
    /// - Returns: the exit code, or 128 plus the signal number if a signal terminated the program.
    /// - Throws: ``SpawnedProcess/StartError``, or an error if the time limit is exceeded.
    package func run() async throws -> Int32 { try await wait(for: try start()) }

    /// Runs the program, and returns its exit code and the end of its output.
    ///
    /// `input` must be set.
    package func capture() async throws -> (status: Int32, output: String) {
        let file = try Self.file(holding: [])
        defer { fclose(file) }
        let status = try await wait(for: try start(output: fileno(file)))
        var tail = [UInt8](repeating: 0, count: 4_096)
        let size = Int(lseek(fileno(file), 0, SEEK_END))
        let count = pread(fileno(file), &tail, tail.count, off_t(max(0, size - tail.count)))
        return (status, String(decoding: tail.prefix(max(0, count)), as: UTF8.self))
    }

    /// Runs the program, and passes each line of its output to `report`.
    ///
    /// `input` must be set.
    package func run(reporting report: (String) -> Void) async throws -> Int32 {
        let file = try Self.file(holding: [])
        defer { fclose(file) }
        var offset = 0
        var line: [UInt8] = []
        var buffer = [UInt8](repeating: 0, count: 65_536)
        func flush() {
            if !line.isEmpty { report(String(decoding: line, as: UTF8.self)) }
            line = []
        }
        func read() -> Bool {
            let count = max(0, pread(fileno(file), &buffer, buffer.count, off_t(offset)))
            offset += count
            for byte in buffer.prefix(count) {
                // A progress bar redraws its line after a carriage return.
                if byte == UInt8(ascii: "\n") || byte == UInt8(ascii: "\r") {
                    flush()
                } else if line.count < 4_096 {
                    line.append(byte)
                }
            }
            return count == buffer.count
        }
        defer {
            while read() {}
            flush()
        }
        return try await wait(for: try start(output: fileno(file))) { _ = read() }
    }

    private func wait(for process: SpawnedProcess, poll: () -> Void = {}) async throws -> Int32 {
        let start = ContinuousClock.now
        while true {
            poll()
            if let exitCode = process.exitCode() { return exitCode }
            guard (try? await Task.sleep(for: Self.pause)) != nil else {
                await process.stopWithChildren(within: Self.gracePeriod)
                throw CancellationError()
            }
            if let limit, ContinuousClock.now - start > limit {
                await process.stopWithChildren(within: Self.gracePeriod)
                throw RunError("\(arguments[0]) timed out after \(GoDuration.format(limit))")
            }
        }
    }

    private func start(output: Int32? = nil) throws -> SpawnedProcess {
        let file = try input.map { try Self.file(holding: $0) }
        defer { if let file { fclose(file) } }
        return try SpawnedProcess(
            arguments,
            environment: ProcessInfo.processInfo.environment.merging(variables) { $1 },
            streams: [file.map { fileno($0) }, output, output].compactMap(\.self),
            // A command that can read the terminal must stay in the foreground process group.
            group: input == nil ? .inherited : .session
        )
    }

    /// Returns an anonymous temporary file with these bytes, positioned at its start.
    private static func file(holding bytes: [UInt8]) throws -> UnsafeMutablePointer<FILE> {
        guard let file = tmpfile(), fwrite(bytes, 1, bytes.count, file) == bytes.count,
            fflush(file) == 0, lseek(fileno(file), 0, SEEK_SET) == 0
        else { throw RunError("cannot write: \(String(cString: strerror(errno)))") }
        return file
    }
}
