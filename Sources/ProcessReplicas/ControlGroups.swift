import Basics
import CReplicaShim
import Glibc
import ReplicaFiles
import SwarmModel

/// The cgroups of a runtime's replicas, where the kernel lets it have some.
///
/// - Source: the kernel's Documentation/admin-guide/cgroup-v2.rst.
struct ControlGroups {
    /// Under it each replica has its own.
    let path: String
    /// The controllers that hold limits: `cpu`, `memory`, `pids`, or fewer.
    let controllers: Set<String>

    /// Makes the group that holds the others; `nil` where nobody may.
    ///
    /// - Parameters:
    ///   - base: the group under which it is made.
    ///   - name: tells this runtime's from others'.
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

    /// Where this process may make cgroups: root at the top, others where they were put.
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

    func place(of task: TaskID) -> String { "\(path)/\(task)" }

    /// Makes a replica's group with its limits.
    ///
    /// - Returns: the limits that nothing holds it to, in words.
    func make(_ task: TaskID, _ resources: ResourceRequirements) throws(ReplicaRefusal) -> [String]
    {
        let place = place(of: task)
        guard mkdir(place, 0o755) == 0 || errno == EEXIST else { throw .last(place) }
        return Self.settings(resources).filter { !Files.put($0.value, into: "\(place)/\($0.file)") }
            .map(\.words)
    }

    struct Setting: Equatable {
        var file: String
        var value: String
        var words: String
    }

    /// What the kernel is to be told; as with runc, it may swap as much again as it has memory.
    static func settings(_ resources: ResourceRequirements) -> [Setting] {
        let limits = resources.limits
        var settings: [Setting] = []
        if limits.nanoCPUs > 0 {
            // Microseconds in each tenth of a second.
            let quota = max(1_000, limits.nanoCPUs / 10_000)
            settings.append(.init(file: "cpu.max", value: "\(quota) 100000", words: "processors"))
        }
        if limits.memoryBytes > 0 {
            let bytes = limits.memoryBytes
            settings.append(.init(file: "memory.max", value: "\(bytes)", words: "memory"))
            let swap = resources.swapBytes ?? bytes
            let value = swap < 0 ? "max" : "\(swap)"
            settings.append(.init(file: "memory.swap.max", value: value, words: "swap"))
        }
        if limits.pids > 0 {
            settings.append(.init(file: "pids.max", value: "\(limits.pids)", words: "processes"))
        }
        return settings
    }

    /// Ends what a replica has left in its group, and removes that.
    func remove(_ task: TaskID) {
        creplica_end_group(place(of: task))
        rmdir(place(of: task))
    }

    /// Removes the group of all, if none is left in it.
    func removeAll() { rmdir(path) }
}
