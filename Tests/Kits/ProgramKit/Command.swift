import Foundation

/// A program that is run to completion to capture its output.
package struct Command: Sendable {
    /// The program, which is looked up on the environment's `PATH`, and its arguments.
    package var argv: [String]
    /// The complete environment.
    package var environment: [String: String]
    /// The working directory, or `nil` to use that of the tests.
    package var directory: String?
    /// The timeout in seconds, after which the program is terminated with exit code 124.
    package var timeout: Int

    package init(
        _ arguments: [String],
        environment: [String: String] = ProcessInfo.processInfo.environment,
        directory: String? = nil,
        timeout: Int = Int(Wait.timeout.components.seconds)
    ) {
        self.argv = arguments
        self.environment = environment
        self.directory = directory
        self.timeout = timeout
    }

    /// A program's output and exit code.
    package struct Output: Sendable {
        package let output: String
        package let errors: String
        package let code: Int32
    }

    /// Runs the program without blocking the caller's thread.
    ///
    /// - Throws: a ``ProgramError`` if the process or its output file cannot be created.
    package func run() async throws -> Output { try await OwnThread.run { try runHere() } }

    /// Runs the program with stderr merged into stdout, as a terminal shows them.
    package func runMerged() async throws -> Output {
        try await OwnThread.run { try runHere(mergesErrors: true) }
    }

    /// Runs the program and blocks the caller's thread.
    ///
    /// - Parameter mergesErrors: whether to merge stderr into stdout.
    /// - Returns: the output and exit code.
    /// - Throws: a ``ProgramError`` if the process or its output file cannot be created.
    package func runHere(mergesErrors: Bool = false) throws(ProgramError) -> Output {
        // Use files instead of pipes, because background processes may keep them open.
        let output = try OutputFile()
        let errors = mergesErrors ? output : try OutputFile()
        let nothing = open("/dev/null", O_RDONLY | O_CLOEXEC)
        guard nothing >= 0 else { throw ProgramError("/dev/null: \(errno)") }
        defer { close(nothing) }
        let process = try ChildProcess.start(
            ["timeout", "-k", "5", "\(timeout)"] + argv,
            environment: environment,
            directory: directory,
            streams: .init(
                input: nothing,
                output: output.descriptor,
                errors: errors.descriptor
            )
        )
        let code = process.wait()
        return Output(
            output: output.text,
            errors: mergesErrors ? "" : errors.text,
            code: code
        )
    }
}

/// An unlinked temporary file.
private final class OutputFile {
    let descriptor: Int32

    init() throws(ProgramError) {
        var template = Array((NSTemporaryDirectory() + "/skep-output-XXXXXX").utf8CString)
        descriptor = ChildProcess.unshared { [mkstemp(&template)] }[0]
        guard descriptor >= 0 else { throw ProgramError("no file for output: \(errno)") }
        unlink(template)
    }

    deinit { close(descriptor) }

    var text: String {
        var bytes: [UInt8] = []
        var chunk = [UInt8](repeating: 0, count: 65_536)
        while case let count = pread(descriptor, &chunk, chunk.count, off_t(bytes.count)), count > 0
        {
            bytes += chunk[..<count]
        }
        return String(decoding: bytes, as: UTF8.self)
    }
}
