import CReplicaShim
import Glibc
import SwarmModel

/// A request to a shim, the process that starts and supervises a replica, in the format defined by
/// `CReplicaShim.h`.
struct ShimRequest {
    private var bytes: [UInt8] = []

    mutating func add(_ key: String, _ value: some CustomStringConvertible) {
        // A NUL byte inside a value would split the request.
        bytes += Array(key.utf8) + [0] + value.description.utf8.prefix { $0 != 0 } + [0]
    }

    mutating func add(_ key: String, each values: [String]) {
        for value in values { add(key, value) }
    }

    mutating func add(_ account: Account) {
        add("user", account.user)
        add("group", account.group)
        for group in account.groups { add("also", group) }
    }

    mutating func add(_ limit: Ulimit) throws(ReplicaError) {
        guard let number = Self.resources.firstIndex(of: limit.name.lowercased()) else {
            throw ReplicaError("invalid ulimit type: \(limit.name)")
        }
        add("limit", "\(number) \(limit.soft) \(limit.hard)")
    }

    /// Mounts a file or directory at a target path, if the process can have its own mount
    /// namespace.
    mutating func show(_ path: String, at target: String, readOnly: Bool) {
        add("show", (readOnly ? "r " : "w ") + path)
        add("at", target)
    }

    /// Docker's ulimit names, indexed by their numbers in Linux's `asm-generic/resource.h`.
    private static let resources = [
        "cpu", "fsize", "data", "stack", "core", "rss", "nproc", "nofile", "memlock", "as",
        "locks", "sigpending", "msgqueue", "nice", "rtprio", "rttime",
    ]

    /// Starts a shim with this request and returns its PID, which the caller must wait for.
    ///
    /// `output` becomes the shim's stdout and stays open in this process.
    func start(_ program: String, output: Int32) throws(ReplicaError) -> pid_t {
        let whole = bytes + Array("end".utf8) + [0, 0]
        let pid = creplica_shim_start(program, whole, whole.count, output)
        guard pid > 0 else {
            throw ReplicaError("\(program): \(String(cString: strerror(-pid)))")
        }
        return pid
    }

    /// Waits for a shim that has closed its output, which it does just before exiting.
    static func reap(_ pid: pid_t) -> Int32 {
        var status: Int32 = 0
        while waitpid(pid, &status, 0) < 0, errno == EINTR {}
        return status & 0x7F == 0 ? status >> 8 & 0xFF : 128 + status & 0x7F
    }
}
