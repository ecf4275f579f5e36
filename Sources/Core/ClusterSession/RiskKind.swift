/// The risks that stop a change unless the user accepts them.
///
/// The raw values are the arguments of `--accept`.
package enum RiskKind: String, Hashable, Sendable, CaseIterable {
    /// The other nodes have no room.
    case capacity
    /// No other node meets the service's constraints.
    case constraint
    /// A service can start on missing, partial or stale data, or the data gets a second writer.
    case data
    /// The build that a rollback returns to no longer exists.
    case image
    /// A run of a one-shot service or a cron job would be stopped.
    case job
    /// The change can disrupt another skep operation.
    case operation
    /// The managers would lose their quorum without this node.
    case quorum
    /// A failed, paused or unpromoted release would reach more tasks.
    case release
    /// The service cannot move for another reason, such as a paused update.
    case service
    /// A task stops before its replacement starts. This is announced but does not block a drain.
    case downtime
}
