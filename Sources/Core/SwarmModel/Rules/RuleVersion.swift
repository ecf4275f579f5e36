/// The version of the simulation rules that a cluster uses.
///
/// The journal, a cluster's saved log of commands, is replayed from a snapshot. It refers to
/// objects by ID, and IDs depend on all earlier random draws. A journal is therefore replayed with
/// the rules that recorded it, and a cluster upgrades to the newest rules when it is opened. Add a
/// version for any rule change that can affect a saved cluster.
package enum RuleVersion: Int, Codable, Comparable, Sendable {
    /// Task specs are compared by their contents.
    case first = 1
    /// Task specs are compared as managers compare them, so an empty block differs from an absent
    /// block.
    ///
    /// The label values of a spread preference receive tasks in a random order.
    case second = 2
    /// Containers run their commands, as far as the simulated shell supports them.
    ///
    /// Nodes reject mounts with invalid paths.
    case third = 3
    /// A service's health check also applies to containers that run the image's own program.
    ///
    /// Nodes have all of dockerd's built-in log drivers.
    case fourth = 4

    /// A new leader rewrites the services that have a virtual IP, a restarted engine reports its
    /// ended tasks again, and a rollback restores the earlier registry credentials.
    case fifth = 5

    /// A container reaches itself at a loopback address and at its own addresses, also before it is
    /// healthy.
    case sixth = 6
    /// Load balancers keep the tasks of a lost or cut-off machine until gossip has noticed.
    case seventh = 7

    package static let newest = seventh

    package static func < (lhs: Self, rhs: Self) -> Bool { lhs.rawValue < rhs.rawValue }
}
