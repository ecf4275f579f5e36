package import Basics
package import SwarmModel

/// The state of each manager, and the ways to restore a lost quorum.
package struct RecoveryPlan: Sendable {
    package struct Member: Sendable {
        package enum State: String, Sendable {
            case hasLeader = "has-leader"
            case noLeader = "no-leader"
            case locked
            /// The engine responds, but its manager does not run, as with an expired certificate.
            case failed
            /// The engine has left the swarm, or is a worker.
            case notManager = "not-manager"
            /// The manager runs, but skep cannot reach its Engine API.
            case running
            case unreachable
        }

        package let id: NodeID
        package var name: String
        /// The address of the manager's Raft port.
        package let address: String

        package var state = State.unreachable
        /// The engine's error, or the reason why it is unreachable.
        package var detail = ""

        package init(id: NodeID, name: String, address: String) {
            self.id = id
            self.name = name
            self.address = address
        }

        /// Updates the state from an `/info` response, or returns `false` if the response is from
        /// another node.
        package mutating func read(_ info: JSONValue) -> Bool {
            let swarm = info["Swarm"]
            // An engine that is locked or has failed to start its manager reports no ID.
            guard [id.description, ""].contains(swarm?["NodeID"]?.text ?? "") else { return false }
            name = info["Name"]?.text ?? name
            detail = swarm?["Error"]?.text ?? ""
            state =
                switch (swarm?["LocalNodeState"]?.text, swarm?["ControlAvailable"]?.flag) {
                case ("locked", _): .locked
                case ("inactive", _): .notManager
                case ("active", true) where detail.isEmpty: .hasLeader
                case ("active", true), ("pending", _): .noLeader
                case ("active", _): .notManager
                default: .failed
                }
            return true
        }
    }

    /// Why a new cluster must not be forced on a manager.
    package enum Rejection: Hashable, Sendable {
        case quorumExists
        /// Enough managers run to have a quorum, but skep cannot ask them whether they do.
        case quorumPossible
        case notSurvivor
        /// Docker restarts the manager without its unlock key, which fails and leaves it stopped (moby/moby#36852).
        case autolock
    }

    package let managers: [Member]

    /// Whether the swarm is known to use autolock.
    ///
    /// An engine without a leader does not report it.
    private let hasAutolock: Bool

    package init(_ managers: [Member], hasAutolock: Bool = false) {
        self.managers = managers.sorted { $0.name < $1.name }
        self.hasAutolock = hasAutolock || managers.contains { $0.state == .locked }
    }

    package var quorum: Int { managers.count / 2 + 1 }

    /// Whether the swarm has a leader, and no manager that responds is cut off from it.
    package var isHealthy: Bool { !managers(.hasLeader).isEmpty && managers(.noLeader).isEmpty }

    package func managers(_ states: Member.State...) -> [Member] {
        managers.filter { states.contains($0.state) }
    }

    /// The managers that run without a leader, or may, any of which can have the newest changes.
    ///
    /// The Engine API does not report a Raft index, and the last leader that skep has seen may have
    /// been cut off before the others stopped.
    package var survivors: [Member] { managers(.noLeader, .running) }

    package func rejection(ofForcing manager: Member?) -> Rejection? {
        if !managers(.hasLeader).isEmpty { return .quorumExists }
        if managers(.running).count >= quorum { return .quorumPossible }
        if hasAutolock { return .autolock }
        return manager?.state == .noLeader || manager?.state == .failed ? nil : .notSurvivor
    }
}
