import Scheduling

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

    /// Classifies a message of Swarm's scheduler.
    package init(message: String) {
        if message.hasSuffix(MoveObstacle.runInProgress.message) {
            self = .job
            return
        }
        let isFull = ["insufficient resources", "max replicas", "host-mode port"]
            .contains { message.contains($0) }
        self = isFull ? .capacity : message.contains("constraints") ? .constraint : .service
    }

    package init(_ obstacle: MoveObstacle) {
        switch obstacle {
        case .unschedulable(let message): self.init(message: message)
        case .noRoom(.notReady, _): self = .capacity
        case .noRoom(let limit, _): self.init(message: limit.explanation(nodes: 1))
        case .localVolume: self = .data
        case .runInProgress: self = .job
        default: self = .service
        }
    }
}

/// An argument of `--accept`: `RISK`, or `RISK:NAME` for one service or node.
package struct RiskAcceptance: Hashable, Sendable, CustomStringConvertible {
    package let kind: RiskKind
    package let name: String?

    package init(_ kind: RiskKind, name: String? = nil) {
        self.kind = kind
        self.name = name
    }

    package init?(_ text: String) {
        let parts = text.split(separator: ":", maxSplits: 1, omittingEmptySubsequences: false)
        guard let kind = RiskKind(rawValue: String(parts[0])), parts.last != "" else { return nil }
        self.init(kind, name: parts.dropFirst().first.map(String.init))
    }

    package var description: String { kind.rawValue + (name.map { ":\($0)" } ?? "") }
}

extension Sequence<RiskAcceptance> {
    package func accepts(_ kind: RiskKind, service: String?, node: String) -> Bool {
        kind == .downtime || contains { $0.kind == kind && [nil, service, node].contains($0.name) }
    }
}
