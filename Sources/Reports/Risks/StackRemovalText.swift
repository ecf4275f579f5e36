import Basics
package import Localization
import Operations
import SwarmModel
import SwarmStore

/// What the removal of a stack does, for its dialog and for `skep stack rm`.
package struct StackRemovalText {
    package private(set) var lines: [LocalizedText] = []
    /// The objects that the engine does not remove, because other services use them.
    package private(set) var kept: [LocalizedText] = []

    /// Returns `nil` if the stack does not exist.
    package init?(of name: String, in cluster: ClusterState) {
        guard let members = cluster.stacks.members[name] else { return nil }
        let store = cluster.store
        var removed: Set<ObjectReference> = []
        for reference in members.references {
            let users = cluster.usage.users(of: reference).compactMap { store.service($0) }
            let others = users.filter { $0.stack != name }.map(\.name)
            guard !others.isEmpty else {
                removed.insert(reference)
                continue
            }
            let object = cluster.name(of: reference)
            let names = Amount.list(others)
            kept.append("\(object) is kept because it is used outside the stack by \(names)")
        }
        let names = members.services.compactMap { store.service($0)?.name }
        if !names.isEmpty {
            lines.append("\(Amount.count(names.count, "service")): \(Amount.list(names))")
        }
        let tasks = members.services.reduce(0) { $0 + store.tally(of: $1).live }
        let count = Amount.count(tasks, "task")
        lines.append(tasks == 1 ? "\(count) stops." : "\(count) stop.")
        let parts = [
            Amount.count(members.networks.count { removed.contains(.network($0)) }, "network"),
            Amount.count(members.configs.count { removed.contains(.config($0)) }, "config"),
            Amount.count(members.secrets.count { removed.contains(.secret($0)) }, "secret"),
        ]
        lines.append("This also removes \(Amount.list(parts)).")
        let records = members.services.compactMap { store.service($0) }.flatMap {
            store.recordsOutlasting($0)
        }
        if !records.isEmpty {
            lines.append(
                "skep keeps its records of where the volumes are. After you have deleted the volumes, run docker config rm \(records.uniqued().joined(separator: " "))"
            )
        }
    }
}
