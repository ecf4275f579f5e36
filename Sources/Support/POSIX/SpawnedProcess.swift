import Glibc

/// A program that skep has started.
package struct SpawnedProcess: Sendable {
    /// The process group of a new process, which determines the terminal signals that it receives.
    package enum Group: Sendable {
        case inherited
        /// A new group, so that the process can be signaled together with its children.
        case own
        /// A new session without a terminal.
        case session
    }

    /// The error for a program that cannot be started.
    package struct StartError: Error, CustomStringConvertible {
        let program: String
        /// The cause, such as `No such file or directory`.
        package let reason: String

        package var description: String { "cannot start \(program): \(reason)" }
    }

    /// `POSIX_SPAWN_SETSID`, which the headers define only with `_GNU_SOURCE`.
    private static let newSession: Int32 = 0x80

    private let id: pid_t
    private let group: Group

    /// Starts a program with the default handling of all signals, whatever skep blocks or ignores.
    ///
    /// - Parameters:
    ///   - arguments: The program, which is looked up in `$PATH`, and its arguments.
    ///   - environment: The complete environment.
    ///   - streams: The descriptors for stdin, stdout and stderr. Omitted streams are inherited.
    ///   - group: The process group.
    /// - Throws: ``StartError`` if the program is missing or not executable.
    package init(
        _ arguments: [String],
        environment: [String: String],
        streams: [Int32] = [],
        group: Group = .inherited
    ) throws(StartError) {
        // If skep inherited an ignored SIGCHLD, `waitpid` could not return the exit status.
        signal(SIGCHLD, SIG_DFL)
        var actions = posix_spawn_file_actions_t()
        posix_spawn_file_actions_init(&actions)
        defer { posix_spawn_file_actions_destroy(&actions) }
        for (target, source) in streams.enumerated() {
            posix_spawn_file_actions_adddup2(&actions, source, Int32(target))
        }
        var attributes = posix_spawnattr_t()
        posix_spawnattr_init(&attributes)
        defer { posix_spawnattr_destroy(&attributes) }
        var signals = sigset_t()
        sigemptyset(&signals)
        posix_spawnattr_setsigmask(&attributes, &signals)
        sigfillset(&signals)
        posix_spawnattr_setsigdefault(&attributes, &signals)
        var flags = POSIX_SPAWN_SETSIGDEF | POSIX_SPAWN_SETSIGMASK
        if group != .inherited { flags |= group == .own ? POSIX_SPAWN_SETPGROUP : Self.newSession }
        posix_spawnattr_setflags(&attributes, Int16(flags))
        // A value that contains NUL ends there.
        let variables = environment.sorted { $0.key < $1.key }.map { "\($0.key)=\($0.value)" }
        let argv: [UnsafeMutablePointer<CChar>?] = arguments.map { strdup($0) } + [nil]
        let envp: [UnsafeMutablePointer<CChar>?] = variables.map { strdup($0) } + [nil]
        defer { for text in argv + envp { free(text) } }
        var id = pid_t()
        let error = posix_spawnp(&id, arguments[0], &actions, &attributes, argv, envp)
        guard error == 0 else {
            throw StartError(program: arguments[0], reason: String(cString: strerror(error)))
        }
        (self.id, self.group) = (id, group)
    }

    /// Returns the exit code, or `nil` if the process is still running.
    ///
    /// The code is 128 plus the signal number if a signal ended the process. This call reaps the
    /// process, so do not use the value again after it has returned a code.
    package func exitCode() -> Int32? { reap(options: WNOHANG) }

    /// Blocks until the process exits, and returns its exit code.
    @discardableResult
    package func wait() -> Int32 { reap(options: 0) ?? 1 }

    private func reap(options: Int32) -> Int32? {
        var status: Int32 = 0
        while true {
            let result = waitpid(id, &status, options)
            if result == 0 { return nil }
            if result == id { break }
            if errno != EINTR { return 1 }
        }
        let signal = status & 0x7F
        return signal == 0 ? status >> 8 & 0xFF : 128 + signal
    }

    /// Sends SIGTERM to the process, but not to its children, and reaps it when it has exited.
    package func terminate() {
        kill(id, SIGTERM)
        Task {
            while exitCode() == nil { try? await Task.sleep(for: .milliseconds(200)) }
        }
    }

    /// Sends a signal to the process, and to its children if it has its own group or session.
    package func send(_ signal: Int32) { kill(group == .inherited ? id : -id, signal) }

    /// Sends SIGTERM and returns the exit code, or `nil` if the process outlasts the grace period.
    ///
    /// It waits even if the calling task is canceled.
    @discardableResult
    package func stop(within gracePeriod: Duration) async -> Int32? {
        send(SIGTERM)
        return await exitCode(within: gracePeriod)
    }

    private func exitCode(within gracePeriod: Duration) async -> Int32? {
        await Task {
            let deadline = ContinuousClock.now + gracePeriod
            while ContinuousClock.now < deadline {
                if let code = exitCode() { return code }
                try? await Task.sleep(for: .milliseconds(50))
            }
            return exitCode()
        }.value
    }

    /// Stops the process like ``stop(within:)``, together with the processes that it has started.
    ///
    /// If it has its own group or session, the processes that outlast the grace period are killed.
    package func stopWithChildren(within gracePeriod: Duration) async {
        // A process in skep's own group cannot be signaled as a group.
        let children = group == .inherited ? Self.descendants(of: id) : []
        send(SIGTERM)
        for child in children { kill(child, SIGTERM) }
        let code = await exitCode(within: gracePeriod)
        guard group != .inherited else {
            if code == nil { terminate() }
            return
        }
        send(SIGKILL)
        if code == nil { wait() }
    }

    /// - Source: proc_tid_children(5).
    private static func descendants(of id: pid_t) -> [pid_t] {
        guard let file = fopen("/proc/\(id)/task/\(id)/children", "r") else { return [] }
        defer { fclose(file) }
        var bytes = [UInt8](repeating: 0, count: 4_096)
        let count = fread(&bytes, 1, bytes.count, file)
        let children = String(decoding: bytes.prefix(count), as: UTF8.self).split(separator: " ")
            .compactMap { pid_t($0) }
        return children + children.flatMap(descendants)
    }

    /// Finds an executable in a search path such as `$PATH`, or returns `nil`.
    package static func find(_ name: String, on path: String) -> String? {
        path.split(separator: ":").map { "\($0)/\(name)" }.first { access($0, X_OK) == 0 }
    }
}
