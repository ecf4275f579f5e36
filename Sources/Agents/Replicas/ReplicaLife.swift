import SwarmModel

/// What is known of a container that a runtime has.
struct ReplicaLife: Codable, Sendable {
    /// An order to stop, from whoever gave it.
    struct Stop: Codable, Sendable {
        enum Reason: UInt8, Codable, Sendable {
            case shutdown, byHand, unhealthy
        }

        var reason: Reason
        /// `nil` = the usual one.
        var signal: UInt8?
        /// In nanoseconds.
        var grace: Int64
        /// Whether the signal is to be sent now; before that it leaves the load balancers.
        var isDue: Bool
    }

    /// Another one for each container, also of the same task.
    let number: UInt32
    /// `starting` until the runtime says that it is well; `none` if nobody asks.
    var health: ContainerHealth
    /// As its engine calls it; `nil` for a process.
    var id: ContainerID?
    var pid: Int32 = 0
    var endpoints: [ReplicaReport.Endpoint] = []
    var stop: Stop?
}
