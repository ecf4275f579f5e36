package import Glibc
import Synchronization

/// A child process of the tests, in its own process group.
///
/// It inherits only its three standard streams. `Foundation.Process` is avoided because a child
/// started by one thread can inherit a pipe that another thread just opened. A reader waiting for
/// that pipe to close would then wait for an unrelated process.
package struct ChildProcess: Sendable {
    package let id: pid_t

    /// The default limit on a process's open files.
    private static let mostDescriptors: Int32 = 1_024

    /// Held while spawning a process, and while opening descriptors that no child may inherit.
    private static let opening = Mutex(())

    /// The standard streams of a process.
    package struct Streams: Sendable {
        package var input: Int32
        package var output: Int32
        package var errors: Int32

        package init(input: Int32, output: Int32, errors: Int32) {
            self.input = input
            self.output = output
            self.errors = errors
        }
    }

    /// Starts a program, which is looked up on the `PATH` in `environment`.
    ///
    /// - Parameters:
    ///   - arguments: the program and its arguments.
    ///   - environment: the complete environment.
    ///   - directory: the working directory, or `nil` to inherit it.
    ///   - streams: the standard streams, which stay open in the parent.
    /// - Returns: the process, which the caller must wait for.
    /// - Throws: a ``ProgramError`` if the process cannot be created. A missing program exits with
    ///   127.
    package static func start(
        _ arguments: [String],
        environment: [String: String],
        directory: String? = nil,
        streams: Streams
    ) throws(ProgramError) -> ChildProcess {
        var actions = posix_spawn_file_actions_t()
        posix_spawn_file_actions_init(&actions)
        defer { posix_spawn_file_actions_destroy(&actions) }
        posix_spawn_file_actions_adddup2(&actions, streams.input, STDIN_FILENO)
        posix_spawn_file_actions_adddup2(&actions, streams.output, STDOUT_FILENO)
        posix_spawn_file_actions_adddup2(&actions, streams.errors, STDERR_FILENO)
        for descriptor in 3..<Self.mostDescriptors {
            posix_spawn_file_actions_addclose(&actions, descriptor)
        }
        var attributes = posix_spawnattr_t()
        posix_spawnattr_init(&attributes)
        defer { posix_spawnattr_destroy(&attributes) }
        var signals = sigset_t()
        sigemptyset(&signals)
        posix_spawnattr_setsigmask(&attributes, &signals)
        posix_spawnattr_setpgroup(&attributes, 0)
        posix_spawnattr_setflags(
            &attributes,
            Int16(POSIX_SPAWN_SETPGROUP | POSIX_SPAWN_SETSIGMASK)
        )
        let location = directory.map { ["-C", $0] } ?? []
        let texts = (["env"] + location + arguments).map { strdup($0) } + [nil]
        let pairs = environment.sorted { $0.key < $1.key }.map { strdup("\($0)=\($1)") } + [nil]
        defer { for text in texts + pairs { free(text) } }
        var id = pid_t()
        let error = Self.opening.withLock { _ in
            posix_spawn(&id, "/usr/bin/env", &actions, &attributes, texts, pairs)
        }
        guard error == 0 else {
            throw ProgramError("\(arguments): \(String(cString: strerror(error)))")
        }
        return ChildProcess(id: id)
    }

    /// Opens descriptors that children inherit only if they are passed explicitly.
    static func unshared(_ open: () -> [Int32]) -> [Int32] {
        opening.withLock { _ in
            let descriptors = open()
            for descriptor in descriptors { _ = fcntl(descriptor, F_SETFD, FD_CLOEXEC) }
            return descriptors
        }
    }

    /// Returns the ends of a pipe, which children inherit only if they are passed explicitly.
    ///
    /// - Throws: a ``ProgramError`` if the pipe cannot be created.
    package static func pipe() throws(ProgramError) -> (reading: Int32, writing: Int32) {
        let ends = unshared {
            var ends: [Int32] = [-1, -1]
            return Glibc.pipe(&ends) == 0 ? ends : []
        }
        guard ends.count == 2 else { throw ProgramError("cannot create a pipe: \(errno)") }
        return (ends[0], ends[1])
    }

    /// Blocks until the process exits.
    ///
    /// Call it only once.
    ///
    /// - Returns: the exit code, or 128 plus the signal number if a signal ended the process.
    package func wait() -> Int32 {
        var status: Int32 = 0
        while waitpid(id, &status, 0) < 0, errno == EINTR {}
        return Self.exitCode(status)
    }

    /// Returns the exit code as ``wait()`` does, or `nil` at once if the process has not exited.
    package func exitCodeIfEnded() -> Int32? {
        var status: Int32 = 0
        return waitpid(id, &status, WNOHANG) == id ? Self.exitCode(status) : nil
    }

    /// Sends SIGKILL and blocks until the process exits.
    package func end() {
        kill(id, SIGKILL)
        _ = wait()
    }

    private static func exitCode(_ status: Int32) -> Int32 {
        let signal = status & 0x7F
        return signal == 0 ? status >> 8 & 0xFF : 128 + signal
    }
}

/// An error that prevented a program from running.
package struct ProgramError: Error, CustomStringConvertible {
    package let description: String
    package init(_ description: String) { self.description = description }
}
