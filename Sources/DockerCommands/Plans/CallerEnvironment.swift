package import Basics
import SwarmModel
package import SwarmStore

/// What docker would find where the line is typed: a cluster, an engine, files and variables.
package struct CallerEnvironment: Sendable {
    package var store: Store
    /// Whose volumes are meant; `nil` = those of ``engine``.
    package var volumeNode: NodeID?
    /// The folder that relative paths begin at.
    package var folder: String
    /// The bytes of a file, or of standard input for `-`.
    ///
    /// Throws the reason as Go words it: `open x: no such file or directory`.
    package var file: @Sendable (String) throws(CommandFailure) -> [UInt8]
    /// The value of an environment variable; `nil` if there is none.
    package var variable: @Sendable (String) -> String?
    /// Networks that the cluster does not list but an engine knows by these names.
    package var unlistedNetworks: [String: NetworkID]
    /// The machines that were in no swarm at first, by name: the lines of a new swarm are typed there.
    package var machines: [String] = []

    package init(
        store: Store,
        volumeNode: NodeID? = nil,
        folder: String = "/",
        unlistedNetworks: [String: NetworkID] = [:],
        file: @escaping @Sendable (String) throws(CommandFailure) -> [UInt8] = Self.noFile,
        variable: @escaping @Sendable (String) -> String? = { _ in nil }
    ) {
        self.store = store
        self.volumeNode = volumeNode
        self.folder = folder
        self.unlistedNetworks = unlistedNetworks
        self.file = file
        self.variable = variable
    }

    /// For a caller without files.
    @Sendable package static func noFile(_ path: String) throws(CommandFailure) -> [UInt8] {
        throw CommandFailure("open \(path): no such file or directory")
    }

    var lookup: ObjectLookup { ObjectLookup(store: store) }

    /// The node whose engine does what one machine does: the leader, as in ``AskedEngine``.
    var engine: NodeID? {
        let managers = store.nodes.filter { $0.manager != nil }
        return (managers.first { $0.manager?.isLeader == true } ?? managers.first)?.id
    }
}
