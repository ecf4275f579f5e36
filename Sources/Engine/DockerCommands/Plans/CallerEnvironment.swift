package import Basics
import SwarmModel
package import SwarmStore

/// The environment that a docker command runs in: the cluster, the engine, files and variables.
package struct CallerEnvironment: Sendable {
    package var store: Store
    /// The node that volume commands apply to; `nil` selects the leader, ``engine``.
    package var volumeNode: NodeID?
    /// The base directory for relative paths.
    package var directory: String
    /// Reads a file, or stdin for `-`.
    ///
    /// Errors use Go's wording, such as `open x: no such file or directory`.
    package var file: @Sendable (String) throws(DockerCommandError) -> [UInt8]
    /// Returns the value of an environment variable, or `nil` if it is not set.
    package var variable: @Sendable (String) -> String?
    /// The IDs, by name, of networks that the engine has but the swarm does not list, such as
    /// `host`.
    package var unlistedNetworks: [String: NetworkID]
    /// The names of the hosts that started outside any swarm, where `swarm init` and `swarm join`
    /// run.
    package var machines: [String] = []

    package init(
        store: Store,
        volumeNode: NodeID? = nil,
        directory: String = "/",
        unlistedNetworks: [String: NetworkID] = [:],
        file: @escaping @Sendable (String) throws(DockerCommandError) -> [UInt8] = Self.noFile,
        variable: @escaping @Sendable (String) -> String? = { _ in nil }
    ) {
        self.store = store
        self.volumeNode = volumeNode
        self.directory = directory
        self.unlistedNetworks = unlistedNetworks
        self.file = file
        self.variable = variable
    }

    /// A file reader for callers that have no files.
    @Sendable package static func noFile(_ path: String) throws(DockerCommandError) -> [UInt8] {
        throw DockerCommandError("open \(path): no such file or directory")
    }

    var lookup: StoreLookup { StoreLookup(store: store) }

    /// The node that runs node-local commands, which is the leader, as in ``TargetEngineState``.
    var engine: NodeID? {
        let managers = store.nodes.filter { $0.manager != nil }
        return (managers.first { $0.manager?.isLeader == true } ?? managers.first)?.id
    }
}
