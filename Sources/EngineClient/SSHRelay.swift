import FoundationEssentials
import Glibc
import NIOPosix
import Synchronization

/// A unix socket of our own, behind which each connection is an `ssh` to an engine.
///
/// `ssh` gets the connection itself as its input and output, so that nothing is copied here. Its
/// settings, its agent and its known hosts are the user's; it never asks anything. All share one way to
/// the host, in a folder that nobody else can read, unless the user's settings have them share another.
final class SSHRelay: Sendable {
    let socket: String
    private let folder: String
    private let listener: Int32
    private let program: String
    private let destination: SSHDestination
    /// What lies behind it; `nil` = its engine.
    private let goal: String?
    private let environment: [String: String]
    private let thread = NIOThreadPool(numberOfThreads: 1)
    private let isClosed = Mutex(false)

    /// Begins to listen; nothing is connected before somebody comes.
    ///
    /// With an address, connections lead there from the other side, and not to its engine.
    static func start(
        to destination: SSHDestination,
        environment: [String: String],
        toward goal: String? = nil
    ) throws(AttachFailure) -> SSHRelay {
        let address = "ssh://\(destination)"
        guard let program = ChildProcess.find("ssh", on: environment["PATH"] ?? "/usr/bin:/bin")
        else { throw .noShell(address, "there is no ssh on this machine") }
        guard let folder = PrivateFolder.make(for: "ssh") else {
            throw .noShell(address, "no folder for its socket")
        }
        guard let listener = listen(at: folder + "/socket") else {
            rmdir(folder)
            throw .noShell(address, "no socket of its own")
        }
        return SSHRelay(
            folder,
            listener,
            program,
            destination,
            goal,
            environment
        )
    }

    private init(
        _ folder: String,
        _ listener: Int32,
        _ program: String,
        _ destination: SSHDestination,
        _ goal: String?,
        _ environment: [String: String]
    ) {
        self.folder = folder
        self.listener = listener
        self.program = program
        self.destination = destination
        self.goal = goal
        // A host on the way is asked for by an ssh of its own, which must not open a window either.
        self.environment = environment.merging(["SSH_ASKPASS_REQUIRE": "never"]) { $1 }
        socket = folder + "/socket"
        thread.start()
        thread.submit { _ in self.serve() }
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

    private var master: String { folder + "/master" }

    /// How long others wait for the first `ssh` to make the way that all share.
    private static let patience = Duration.seconds(3)

    private func serve() {
        var children: [ChildProcess] = []
        var begun = ContinuousClock.now
        var sharedWay: String?
        var hasAsked = false
        while true {
            var wish = pollfd(fd: listener, events: Int16(POLLIN), revents: 0)
            // Whoever has ended is to be waited for, though nobody comes any more.
            let count = poll(&wish, 1, children.isEmpty ? -1 : 1_000)
            if isClosed.withLock({ $0 }) { break }
            children.removeAll { $0.hasEnded() }
            guard count > 0 else { continue }
            if let sharedWay, !children.isEmpty, access(sharedWay, F_OK) != 0,
                .now - begun < Self.patience
            {
                poll(nil, 0, 10)
                continue
            }
            let connection = accept(listener, nil, nil)
            guard connection >= 0 else {
                // Too many files are open, which passes.
                poll(nil, 0, 100)
                continue
            }
            _ = fcntl(connection, F_SETFD, FD_CLOEXEC)
            if !hasAsked { sharedWay = hasOwnWay ? nil : master }
            hasAsked = true
            if children.isEmpty { begun = .now }
            if let child = connect(connection, by: sharedWay) { children.append(child) }
            Glibc.close(connection)
        }
        for child in children where !child.hasEnded() { child.end() }
    }

    /// Whether the user's settings already let connections to this host share one.
    private var hasOwnWay: Bool {
        let path = folder + "/settings"
        defer { unlink(path) }
        guard run(destination.settingsArguments, output: path),
            let data = FileManager.default.contents(atPath: path)
        else { return false }
        let lines = String(decoding: data, as: UTF8.self).split(separator: "\n")
        return lines.contains { $0.hasPrefix("controlpath ") && $0 != "controlpath none" }
    }

    /// Runs `ssh` for something that takes no time; whether it ended within a second.
    @discardableResult
    private func run(_ arguments: [String], output: String = "/dev/null") -> Bool {
        let nothing = open("/dev/null", O_RDWR | O_CLOEXEC)
        let file = open(output, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0o600)
        defer {
            for descriptor in [nothing, file] where descriptor >= 0 { Glibc.close(descriptor) }
        }
        guard nothing >= 0, file >= 0,
            let child = ChildProcess.start(
                program,
                arguments,
                environment: environment,
                files: (nothing, file, nothing)
            )
        else { return false }
        for _ in 0..<200 {
            if child.hasEnded() { return true }
            poll(nil, 0, 5)
        }
        child.end()
        return false
    }

    private func connect(_ connection: Int32, by sharedWay: String?) -> ChildProcess? {
        let flags = O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC
        let errors = open(folder + "/errors", flags, 0o600)
        guard errors >= 0 else { return nil }
        defer { Glibc.close(errors) }
        return ChildProcess.start(
            program,
            destination.arguments(sharedBy: sharedWay, toward: goal),
            environment: environment,
            files: (connection, connection, errors)
        )
    }

    /// What the last `ssh` complained about; `nil` when it did not.
    var complaint: String? {
        guard let data = FileManager.default.contents(atPath: folder + "/errors") else {
            return nil
        }
        let lines = String(decoding: data.prefix(4_000), as: UTF8.self)
            .split(whereSeparator: \.isNewline)
        return lines.last.map { String($0).trimmingPrefix("ssh: ").description }
    }

    func close() {
        let wasClosed = isClosed.withLock { closed in
            defer { closed = true }
            return closed
        }
        guard !wasClosed else { return }
        // Wakes the thread that waits for somebody.
        shutdown(listener, Int32(SHUT_RDWR))
        Glibc.close(listener)
        thread.shutdownGracefully { _ in }
        if access(master, F_OK) == 0 { run(destination.endArguments(of: master)) }
        for file in [master, socket, folder + "/errors"] { unlink(file) }
        rmdir(folder)
    }
}
