import Basics
import Glibc
import POSIX
import SwarmModel

/// The state of one replica, stored as files that the runtime and the replica's supervisor process
/// (shim) write.
///
/// The files contain no secrets, because the environment and the service's files are not stored
/// here.
struct ReplicaDirectory: Sendable {
    let path: String

    /// A process's identity and start time.
    struct Start: Equatable {
        var pid: Int32
        /// The start time in kernel ticks.
        ///
        /// A process with the same PID and another start time is a different process.
        var ticks: UInt64
        var time: WallTime
        var boot: String
    }

    struct End: Equatable {
        var code: Int32
        var time: WallTime
        var text: String
    }

    var logPath: String { path + "/log" }
    /// The working directory if the service does not set one.
    var workPath: String { path + "/work" }
    private var claimPath: String { path + "/claim" }

    /// Creates the directory and the pipes that connect the runtime and the shim.
    func make(_ home: ReplicaAssignment) throws(ReplicaError) {
        try Files.makeDirectory(path)
        for pipe in ["life", "orders"] where mkfifo("\(path)/\(pipe)", 0o600) != 0 {
            guard errno == EEXIST else { throw .last("\(path)/\(pipe)") }
        }
        // Write this file last, because a directory without it counts as incomplete.
        try Files.replace(path + "/home", with: home.text)
    }

    var home: ReplicaAssignment? {
        Files.read(path + "/home").flatMap(ReplicaAssignment.init(text:))
    }

    /// Whether a supervisor process (shim) has taken responsibility for the replica, even if it has
    /// since exited.
    var isClaimed: Bool { Files.exists(claimPath) }

    /// Claims the replica so that no supervisor process can start it.
    ///
    /// Returns `false` if it is already claimed.
    func claim() -> Bool { (try? Files.create(claimPath, [])) != nil }

    var start: Start? {
        guard let text = Files.read(path + "/started") else { return nil }
        let fields = text.split(whereSeparator: \.isWhitespace)
        guard fields.count == 4, let pid = Int32(fields[0]), let ticks = UInt64(fields[1]),
            let time = Int64(fields[2])
        else { return nil }
        let moment = WallTime(nanoseconds: time)
        return Start(pid: pid, ticks: ticks, time: moment, boot: String(fields[3]))
    }

    var end: End? {
        guard let text = Files.read(path + "/ended") else { return nil }
        let fields = text.split(separator: " ", maxSplits: 2, omittingEmptySubsequences: false)
        guard fields.count == 3, let code = Int32(fields[0]), let time = Int64(fields[1])
        else { return nil }
        let error = fields[2].hasSuffix("\n") ? fields[2].dropLast() : fields[2]
        return End(code: code, time: WallTime(nanoseconds: time), text: String(error))
    }

    func record(_ end: End) throws(ReplicaError) {
        let text = "\(end.code) \(end.time.nanoseconds) \(end.text)\n"
        try Files.replace(path + "/ended", with: text)
    }

    /// Writes a message from skep to the replica's log, before the replica has started.
    func note(_ message: String) {
        let file = open(logPath, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0o600)
        guard file >= 0 else { return }
        defer { close(file) }
        let line = Array("\(WallTime.now.nanoseconds) e \(message)\n".utf8)
        write(file, line, line.count)
    }

    /// The last change in health status, or `nil` if there has been none.
    var isHealthy: Bool? {
        get { Files.read(path + "/health").map { $0 == "well\n" } }
        nonmutating set {
            guard let newValue else { return }
            try? Files.replace(path + "/health", with: newValue ? "well\n" : "unwell\n")
        }
    }

    /// Asks the replica's supervisor process (shim) to stop the replica.
    func order(stopWith signal: UInt8, grace: Duration) {
        // Opening for both reading and writing avoids SIGPIPE if the other reader has exited.
        let pipe = open(path + "/orders", O_RDWR | O_NONBLOCK | O_CLOEXEC)
        guard pipe >= 0 else { return }
        defer { close(pipe) }
        let fields = Array("stop \(signal) \(max(0, grace.nanoseconds / 1_000_000))\n".utf8)
        write(pipe, fields, fields.count)
    }
}

/// A replica's node, address and ports, which are fixed for its lifetime.
struct ReplicaAssignment: Equatable, Sendable {
    var node: String
    /// The replica's own loopback address.
    var address: String
    /// Maps each port that the replica listens on to a unique port on this host.
    var ports: [Port]

    struct Port: Equatable, Sendable {
        var port: UInt32
        var localPort: UInt32
    }

    init(node: String, address: String, ports: [Port]) {
        self.node = node
        self.address = address
        self.ports = ports
    }

    var text: String {
        let lines = ports.map { "port \($0.port) \($0.localPort)" }
        return (["node \(node)", "address \(address)"] + lines).map { $0 + "\n" }.joined()
    }

    init?(text: String) {
        self.init(node: "", address: "", ports: [])
        for line in text.split(separator: "\n") {
            let fields = line.split(separator: " ", maxSplits: 2).map(String.init)
            switch fields.first {
            case "node": node = fields.dropFirst().joined(separator: " ")
            case "address" where fields.count == 2: address = fields[1]
            case "port" where fields.count == 3:
                guard let port = UInt32(fields[1]), let local = UInt32(fields[2]) else {
                    return nil
                }
                ports.append(Port(port: port, localPort: local))
            default: return nil
            }
        }
        if address.isEmpty { return nil }
    }

    var endpoints: [ReplicaReport.Endpoint] {
        ports.map { .init(port: $0.port, address: address, localPort: $0.localPort) }
    }
}
