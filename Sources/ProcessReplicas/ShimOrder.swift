import CReplicaShim
import Glibc
import ReplicaFiles
import SwarmModel

/// What a shim is asked for, as `CReplicaShim.h` has it.
struct ShimOrder {
    private var bytes: [UInt8] = []

    mutating func add(_ key: String, _ value: some CustomStringConvertible) {
        // An end of text within a value would cut the order in two.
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

    mutating func add(_ limit: Ulimit) throws(ReplicaRefusal) {
        guard let number = Self.resources.firstIndex(of: limit.name.lowercased()) else {
            throw ReplicaRefusal("invalid ulimit type: \(limit.name)")
        }
        add("limit", "\(number) \(limit.soft) \(limit.hard)")
    }

    /// Lets the process find a file or folder elsewhere, if it may have mounts of its own.
    mutating func show(_ path: String, at target: String, readOnly: Bool) {
        add("show", (readOnly ? "r " : "w ") + path)
        add("at", target)
    }

    /// Names of docker's, each at its number in Linux' `asm-generic/resource.h`.
    private static let resources = [
        "cpu", "fsize", "data", "stack", "core", "rss", "nproc", "nofile", "memlock", "as",
        "locks", "sigpending", "msgqueue", "nice", "rtprio", "rttime",
    ]

    /// Starts a shim with this order, whose number is to be waited for.
    ///
    /// Its standard output is this one, which stays open here.
    func start(_ program: String, output: Int32) throws(ReplicaRefusal) -> pid_t {
        let whole = bytes + Array("end".utf8) + [0, 0]
        let pid = creplica_shim_start(program, whole, whole.count, output)
        guard pid > 0 else {
            throw ReplicaRefusal("\(program): \(String(cString: strerror(-pid)))")
        }
        return pid
    }

    /// Waits for a shim that has closed its output, which is the last thing it does.
    static func reap(_ pid: pid_t) -> Int32 {
        var status: Int32 = 0
        while waitpid(pid, &status, 0) < 0, errno == EINTR {}
        return status & 0x7F == 0 ? status >> 8 & 0xFF : 128 + status & 0x7F
    }
}
