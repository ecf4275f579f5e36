import Basics
import ClusterSession
import FoundationEssentials
import Glibc
import NIOPosix
import POSIX
import Synchronization

/// A private Unix socket that relays each connection to an engine through `ssh`.
///
/// The connection itself becomes the stdin and stdout of `ssh`, so no bytes are copied here. `ssh`
/// uses the user's settings, agent and known hosts, and never prompts. All connections share a
/// control socket in a private directory, unless the user's settings already define one.
final class SSHRelay: Sendable {
    let socket: String
    private let directory: String
    private let listener: Int32
    private let program: String
    private let destination: SSHDestination
    /// The forwarding address, or `nil` for the remote engine.
    private let goal: String?
    private let environment: [String: String]
    private let thread = NIOThreadPool(numberOfThreads: 1)
    private let isClosed = Mutex(false)
    private let logins: LoginRecord
    /// Whether the user's settings share connections, which is known after the first one.
    private let usesOwnSharing = Mutex(false)
    /// Whether `ssh` has started since its messages were last checked for a rejected login.
    private let hasNewAttempt = Mutex(false)

    /// Starts listening.
    ///
    /// `ssh` is not started until a client connects.
    ///
    /// If `goal` is set, the remote host forwards connections to that address instead of its
    /// engine.
    static func start(
        to destination: SSHDestination,
        environment: [String: String],
        toward goal: String? = nil
    ) throws(AttachError) -> SSHRelay {
        let address = "ssh://\(destination)"
        guard let program = SpawnedProcess.find("ssh", on: environment["PATH"] ?? "/usr/bin:/bin")
        else { throw .noShell(address, SSHFailure(.other, "ssh is not installed on this machine")) }
        guard let directory = PrivateDirectory.make(for: "ssh") else {
            throw .noShell(
                address,
                SSHFailure(.other, "cannot create a directory for the relay socket")
            )
        }
        guard let listener = listen(at: directory + "/socket") else {
            rmdir(directory)
            throw .noShell(address, SSHFailure(.other, "cannot create the relay socket"))
        }
        return SSHRelay(
            directory,
            listener,
            program,
            destination,
            goal,
            environment
        )
    }

    private init(
        _ directory: String,
        _ listener: Int32,
        _ program: String,
        _ destination: SSHDestination,
        _ goal: String?,
        _ environment: [String: String]
    ) {
        self.directory = directory
        self.listener = listener
        self.program = program
        self.destination = destination
        self.goal = goal
        logins = LoginRecord(of: destination, environment: environment)
        // A jump host gets its own `ssh` process, which must not open a password dialog either.
        var variables = environment.merging(["SSH_ASKPASS_REQUIRE": "never"]) { $1 }
        variables["SHELL"] =
            Self.loggingShell(in: directory, running: environment["SHELL"]) ?? environment["SHELL"]
        self.environment = variables
        socket = directory + "/socket"
        thread.start()
        thread.submit { _ in self.serve() }
    }

    /// Returns a script that runs a shell with its stderr in the file of errors, or `nil` if none can run there.
    ///
    /// `ssh` starts the login to a jump host with `$SHELL`, and discards its errors if the connection
    /// is shared (OpenSSH: sshconnect.c, `ssh_proxy_connect`). That would hide a rejection.
    private static func loggingShell(in directory: String, running shell: String?) -> String? {
        let path = directory + "/shell"
        let program = shell.flatMap { $0.isEmpty ? nil : $0 } ?? "/bin/sh"
        let script = """
            #!/bin/sh
            export SHELL=\(ShellQuoting.quoted(program))
            exec "$SHELL" "$@" 2>>\(ShellQuoting.quoted(directory + "/errors"))

            """
        let file = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o700)
        guard file >= 0 else { return nil }
        defer { Glibc.close(file) }
        let isWritten = OutputFile.write(Array(script.utf8), to: file) == nil
        return isWritten && access(path, X_OK) == 0 ? path : nil
    }

    private static func listen(at path: String) -> Int32? {
        let socket = Glibc.socket(AF_UNIX, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
        guard socket >= 0 else { return nil }
        var address = sockaddr_un()
        address.sun_family = sa_family_t(AF_UNIX)
        withUnsafeMutableBytes(of: &address.sun_path) { $0.copyBytes(from: path.utf8) }
        let length = socklen_t(MemoryLayout<sockaddr_un>.size)
        let isBound = withUnsafePointer(to: &address) {
            $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
                bind(socket, $0, length) == 0
            }
        }
        guard isBound, Glibc.listen(socket, 16) == 0 else {
            Glibc.close(socket)
            return nil
        }
        return socket
    }

    private var master: String { directory + "/master" }

    /// How long later connections wait for the first `ssh` to create the control socket.
    private static let timeout = Duration.seconds(3)

    private func serve() {
        var children: [SpawnedProcess] = []
        var begun = ContinuousClock.now
        var controlPath: String?
        var hasAsked = false
        while true {
            var request = pollfd(fd: listener, events: Int16(POLLIN), revents: 0)
            // Wake up periodically to reap exited children, even if no client connects.
            let count = poll(&request, 1, children.isEmpty ? -1 : 1_000)
            if isClosed.withLock({ $0 }) { break }
            children.removeAll { $0.exitCode() != nil }
            guard count > 0 else { continue }
            if let controlPath, !children.isEmpty, access(controlPath, F_OK) != 0,
                .now - begun < Self.timeout
            {
                poll(nil, 0, 10)
                continue
            }
            let connection = accept(listener, nil, nil)
            guard connection >= 0 else {
                // Too many files are open, which is temporary.
                poll(nil, 0, 100)
                continue
            }
            _ = fcntl(connection, F_SETFD, FD_CLOEXEC)
            if !hasAsked {
                controlPath = hasOwnControlPath ? nil : master
                usesOwnSharing.withLock { [controlPath] in $0 = controlPath == nil }
            }
            hasAsked = true
            if children.isEmpty { begun = .now }
            // With the user's own control socket, a running `ssh` shows that it is connected.
            let isLoggedIn = controlPath.map { access($0, F_OK) == 0 } ?? !children.isEmpty
            if let child = connect(connection, by: controlPath, isLoggedIn: isLoggedIn) {
                children.append(child)
            }
            Glibc.close(connection)
        }
        for child in children where child.exitCode() == nil { child.terminate() }
    }

    /// Whether the user's settings already enable connection sharing for this host.
    private var hasOwnControlPath: Bool {
        let path = directory + "/settings"
        defer { unlink(path) }
        guard run(destination.settingsArguments, output: path),
            let data = FileManager.default.contents(atPath: path)
        else { return false }
        let lines = String(decoding: data, as: UTF8.self).split(separator: "\n")
        return lines.contains { $0.hasPrefix("controlpath ") && $0 != "controlpath none" }
    }

    /// Runs a quick `ssh` command and returns whether it exited within a second.
    @discardableResult
    private func run(_ arguments: [String], output: String = "/dev/null") -> Bool {
        let nothing = open("/dev/null", O_RDWR | O_CLOEXEC)
        let file = open(output, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0o600)
        defer {
            for descriptor in [nothing, file] where descriptor >= 0 { Glibc.close(descriptor) }
        }
        guard nothing >= 0, file >= 0,
            let child = start(arguments, streams: [nothing, file, nothing])
        else { return false }
        for _ in 0..<200 {
            if child.exitCode() != nil { return true }
            poll(nil, 0, 5)
        }
        child.terminate()
        return false
    }

    private func connect(_ connection: Int32, by controlPath: String?, isLoggedIn: Bool)
        -> SpawnedProcess?
    {
        noteRejection()
        let flags = O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC
        let errors = open(directory + "/errors", flags, 0o600)
        guard errors >= 0 else { return nil }
        defer { Glibc.close(errors) }
        // A recent message stays, because the client of that attempt may not have read it yet.
        var file = stat()
        if fstat(errors, &file) == 0, time(nil) - file.st_mtim.tv_sec > 2 { ftruncate(errors, 0) }
        if !isLoggedIn {
            if let rejection = logins.rejection() {
                _ = OutputFile.write(Array((rejection + "\n").utf8), to: errors)
                return nil
            }
            hasNewAttempt.withLock { $0 = true }
            ActivityLog.note(.login, at: "ssh://\(destination)")
        }
        let arguments = destination.arguments(sharedBy: controlPath, toward: goal)
        return start(arguments, streams: [connection, connection, errors])
    }

    private func noteRejection() {
        guard let failure, hasNewAttempt.withLock({ exchange(&$0, with: false) }) else { return }
        logins.note(failure)
        let problem = failure.problem
        guard problem.isRejection || problem == .noRoute else { return }
        ActivityLog.withdraw(.login, at: "ssh://\(destination)")
        if problem.isRejection { ActivityLog.note(.rejectedLogin, at: "ssh://\(destination)") }
    }

    /// Runs a line in the remote user's shell, over the connection that is already open.
    ///
    /// - Returns: The output, or `nil` if the command has not ended in time.
    func output(of line: String, within timeout: Duration) async -> String? {
        let isShared = access(master, F_OK) == 0
        guard isShared || usesOwnSharing.withLock({ $0 }) else { return nil }
        ActivityLog.note(.command([line], container: nil), at: "ssh://\(destination)")
        let arguments = destination.arguments(sharedBy: isShared ? master : nil, running: line)
        guard let (child, file) = startWithOutput(arguments) else { return nil }
        defer { Glibc.close(file) }
        let deadline = ContinuousClock.now + timeout
        while child.exitCode() == nil {
            guard .now < deadline, (try? await Task.sleep(for: .milliseconds(10))) != nil else {
                child.terminate()
                return nil
            }
        }
        var bytes = [UInt8](repeating: 0, count: 1 << 16)
        let count = pread(file, &bytes, bytes.count, 0)
        return String(decoding: bytes.prefix(max(0, count)), as: UTF8.self)
    }

    private func startWithOutput(_ arguments: [String]) -> (SpawnedProcess, file: Int32)? {
        var path = Array((directory + "/output-XXXXXX").utf8CString)
        let file = mkstemp(&path)
        guard file >= 0 else { return nil }
        unlink(path)
        _ = fcntl(file, F_SETFD, FD_CLOEXEC)
        let nothing = open("/dev/null", O_RDWR | O_CLOEXEC)
        defer { Glibc.close(nothing) }
        if let child = start(arguments, streams: [nothing, file, nothing]) { return (child, file) }
        Glibc.close(file)
        return nil
    }

    /// Starts `ssh` in a new session, so that it does not receive the terminal's signals.
    private func start(_ arguments: [String], streams: [Int32]) -> SpawnedProcess? {
        try? SpawnedProcess(
            [program] + arguments,
            environment: environment,
            streams: streams,
            group: .session
        )
    }

    /// Why `ssh` has failed, or `nil` if it has printed nothing.
    var failure: SSHFailure? {
        guard let data = FileManager.default.contents(atPath: directory + "/errors"), !data.isEmpty
        else { return nil }
        return SSHFailure(output: String(decoding: data.suffix(4_000), as: UTF8.self))
    }

    func close() {
        let wasClosed = isClosed.withLock { closed in
            defer { closed = true }
            return closed
        }
        guard !wasClosed else { return }
        noteRejection()
        // Wakes the thread that is waiting for connections.
        shutdown(listener, Int32(SHUT_RDWR))
        Glibc.close(listener)
        thread.shutdownGracefully { _ in }
        if access(master, F_OK) == 0 { run(destination.endArguments(of: master)) }
        for file in [master, socket, directory + "/errors", directory + "/shell"] { unlink(file) }
        rmdir(directory)
    }
}
