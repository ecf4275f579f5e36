import Basics
import CReplicaShim
import Glibc
import SwarmModel

/// The cgroups of a runtime's replicas, if the kernel allows creating them.
///
/// - Source: the kernel's Documentation/admin-guide/cgroup-v2.rst.
struct ControlGroups {
    /// The parent cgroup, under which each replica has its own.
    let path: String
    /// The controllers that enforce limits, out of `cpu`, `memory` and `pids`.
    let controllers: Set<String>

    /// Creates the parent cgroup.
    ///
    /// Returns `nil` if that is not permitted.
    ///
    /// - Parameters:
    ///   - base: the cgroup to create it under.
    ///   - name: a name that is unique to this runtime.
    init?(under base: String, name: String) {
        path = "\(base)/\(name)"
        guard mkdir(path, 0o755) == 0 || errno == EEXIST else { return nil }
        guard access(path + "/cgroup.procs", W_OK) == 0 else {
            rmdir(path)
            return nil
        }
        var held: Set<String> = []
        for controller in ["cpu", "memory", "pids"] {
            Files.put("+\(controller)", into: "\(base)/cgroup.subtree_control")
            if Files.put("+\(controller)", into: "\(path)/cgroup.subtree_control") {
                held.insert(controller)
            }
        }
        controllers = held
    }

    /// The cgroup under which this process can create cgroups: the top level for root, or its own
    /// cgroup for other users.
    static var base: String? {
        let mounts = (Files.read("/proc/self/mounts") ?? "").split(separator: "\n")
            .map { $0.split(separator: " ") }
        guard let top = mounts.first(where: { $0.count > 2 && $0[2] == "cgroup2" })?[1]
        else { return nil }
        if geteuid() == 0 { return String(top) }
        let own = (Files.read("/proc/self/cgroup") ?? "").split(separator: "\n")
            .first { $0.hasPrefix("0::") }
        return own.map { String(top + $0.dropFirst(3)) }
    }

    func location(of task: TaskID) -> String { "\(path)/\(task)" }

    /// Creates a replica's cgroup and sets its limits.
    ///
    /// - Returns: the names of the limits that cannot be enforced.
    func make(_ task: TaskID, _ resources: ResourceRequirements) throws(ReplicaError)
        -> [String]
    {
        let location = location(of: task)
        guard mkdir(location, 0o755) == 0 || errno == EEXIST else { throw .last(location) }
        return Self.settings(resources).filter {
            !Files.put($0.value, into: "\(location)/\($0.file)")
        }
        .map(\.text)
    }

    struct Setting: Equatable {
        var file: String
        var value: String
        var text: String
    }

    /// Returns the cgroup settings for the limits.
    ///
    /// As in runc, the swap limit defaults to the memory limit.
    static func settings(_ resources: ResourceRequirements) -> [Setting] {
        let limits = resources.limits
        var settings: [Setting] = []
        if limits.nanoCPUs > 0 {
            // The quota is in microseconds per 100 ms period.
            let quota = max(1_000, limits.nanoCPUs / 10_000)
            settings.append(.init(file: "cpu.max", value: "\(quota) 100000", text: "processors"))
        }
        if limits.memoryBytes > 0 {
            let bytes = limits.memoryBytes
            settings.append(.init(file: "memory.max", value: "\(bytes)", text: "memory"))
            let swap = resources.swapBytes ?? bytes
            let value = swap < 0 ? "max" : "\(swap)"
            settings.append(.init(file: "memory.swap.max", value: value, text: "swap"))
        }
        if limits.pids > 0 {
            settings.append(.init(file: "pids.max", value: "\(limits.pids)", text: "processes"))
        }
        return settings
    }

    /// Kills the processes left in a replica's cgroup and removes the cgroup.
    func remove(_ task: TaskID) {
        creplica_end_group(location(of: task))
        rmdir(location(of: task))
    }

    /// Removes the parent cgroup if it is empty.
    func removeAll() { rmdir(path) }
}
