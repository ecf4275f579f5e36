import Basics
import SwarmModel

/// The network as the load balancers still see it just after a fault.
///
/// Engines learn of a lost machine through gossip, and send connections to it until then.
struct StaleRoutes: Codable, Sendable {
    /// About the time that gossip takes to probe a machine, suspect it and declare it dead.
    static let lifetime = Duration.seconds(6)

    let topology: Topology
    /// The machines that lost their power, and the tasks that they served.
    var nodes: [NodeID] = []
    var tasks: [TaskID] = []
    var until: Moment
}
