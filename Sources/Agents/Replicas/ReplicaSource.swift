/// Who decides how a cluster's containers fare.
package enum ReplicaSource: UInt8, Codable, Sendable {
    /// Chance and the image: nothing runs.
    case simulation
    /// A runtime outside, by its reports.
    case runtime
    /// Nobody any more: a copy of a cluster with a runtime, which is run ahead to see what would come.
    case forecast
}
