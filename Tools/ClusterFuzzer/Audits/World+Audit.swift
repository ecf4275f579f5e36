import SwarmModel
@testable import SwarmWorld
import Allocation
import Basics
import RaftCore
import Scheduling
import SwarmStore

extension World {
    /// Verifies the scheduler's and allocator's caches against the store.
    ///
    /// O(all objects).
    ///
    /// - Returns: A description of each mismatch, or an empty list if the caches are correct.
    func auditMirrors() -> [String] {
        scheduler.audit(against: store) + allocator.audit(against: store)
    }

    /// The number of log entries that each manager has applied, and the resulting state.
    var executed: [AppliedIndex] {
        managers.managers.map {
            AppliedIndex(manager: $0.node, entries: $0.appliedIndex, state: $0.applied)
        }
    }

    /// The term in which the leader was elected, or `nil` if there is no leader.
    var leaderTerm: UInt64? { managers.leadership?.term }
}

/// A manager's progress in applying the log.
struct AppliedIndex: Sendable {
    let manager: NodeID
    let entries: UInt64
    /// The ``ProposalID`` of the store state that the manager has applied.
    ///
    /// Equal IDs mean equal states.
    let state: UInt64
}

extension World {
    /// Returns the cluster state that a node's engine would return now, or its error.
    ///
    /// Every manager forwards reads to the leader (RFT-6).
    ///
    /// - Parameter node: The node to read from, or `nil` for any available manager.
    /// - Returns: The leader's state.
    func servedStore(by node: NodeID?) -> Result<Store, EngineError> {
        if let rejection = readingRejection(by: node) { return .failure(rejection) }
        return .success(store)
    }
}
