import Basics
import Replicas
import SwarmModel

/// The environment that a replica starts with.
struct ReplicaEnvironment {
    /// The host's variables, which every replica gets.
    var common: [String: String]
    var home: ReplicaAssignment
    var account: Account?
    /// The directory of the replica's secrets and configs, or `nil` if it has none.
    var files: String?
    var directories: [MountedDirectory]

    /// The variable that marks a task's process and all its descendants.
    static func mark(_ task: TaskID) -> String { "SKEP_TASK=\(task)" }

    /// Returns sorted `KEY=value` entries.
    ///
    /// The service's variables override the host's. Addresses, ports and paths override both,
    /// because only the runtime knows which are free.
    func variables(for replica: Replica) -> [String] {
        var values = common
        if let account {
            values["HOME"] = account.home ?? "/"
            values["USER"] = account.name
            values["LOGNAME"] = account.name
        }
        if !replica.container.hostname.isEmpty { values["HOSTNAME"] = replica.container.hostname }
        for entry in replica.container.environment {
            guard let equals = entry.firstIndex(of: "=") else {
                values[entry] = nil
                continue
            }
            values[String(entry[..<equals])] = String(entry[entry.index(after: equals)...])
        }
        for (name, value) in locations(for: replica) { values[name] = value }
        return values.sorted { $0.key < $1.key }.map { "\($0.key)=\($0.value)" }
    }

    private func locations(for replica: Replica) -> [(String, String)] {
        var locations = [("HOST", home.address)]
        if let first = home.ports.first { locations.append(("PORT", "\(first.localPort)")) }
        locations += home.ports.map { ("PORT_\($0.port)", "\($0.localPort)") }
        locations += [
            ("SKEP_TASK", "\(replica.task)"), ("SKEP_TASK_NAME", replica.name),
            ("SKEP_NODE", replica.node), ("SKEP_SERVICE", Self.service(of: replica.name)),
        ]
        if let files {
            locations += [("SKEP_FILES", files), ("SKEP_SECRETS", files + "/run/secrets")]
        }
        return locations + directories.map { ("SKEP_MOUNT_" + Self.variable($0.target), $0.path) }
    }

    /// Extracts the service name from a task name, which also contains the slot or node and the
    /// task ID.
    private static func service(of name: String) -> String {
        name.split(separator: ".").dropLast(2).joined(separator: ".")
    }

    /// Converts a path to a variable name, such as `/var/lib/data` to `VAR_LIB_DATA`.
    private static func variable(_ path: String) -> String {
        let parts = path.uppercased().split { !($0.isASCII && ($0.isLetter || $0.isNumber)) }
        return parts.joined(separator: "_")
    }
}
