import SwarmModel

/// The known state of a container in a real runtime.
struct ObservedContainerState: Codable, Sendable {
    /// A request to stop the container, from the swarm, a user or a failed health check.
    struct Stop: Codable, Sendable {
        enum Reason: UInt8, Codable, Sendable {
            case shutdown, byHand, unhealthy
        }

        var reason: Reason
        /// The stop signal, or `nil` for the default.
        var signal: UInt8?
        /// The grace period in nanoseconds.
        var grace: Int64
        /// Whether to send the signal now.
        ///
        /// This is false while the container is leaving the load balancers.
        var isDue: Bool
    }

    /// A number that is unique to each container, even among containers of the same task.
    let number: UInt32
    /// `starting` until the runtime reports the container as healthy, or `none` without a health
    /// check.
    var health: ContainerHealth
    /// The engine's container ID, or `nil` for a plain process.
    var id: ContainerID?
    var pid: Int32 = 0
    var endpoints: [ReplicaReport.Endpoint] = []
    var stop: Stop?
}
