package import Basics
package import SwarmModel

/// A label that records why skep paused a node, and which availability to restore.
///
/// Swarm's constraint enforcer does not evict tasks from paused nodes (ENF-1). A node must
/// therefore stay paused while any service has a temporary constraint against it.
package struct NodeMarker: Hashable, Sendable {
    /// Who runs a drain or a rebalance, and the options that another skep needs to resume it.
    package struct Run: Hashable, Codable, Sendable {
        package let owner: OperationOwner
        package var parallelism: UInt64?
        var accepted: [String] = []
        /// Set if a drain stops the tasks that cannot move, as it does without `--safe`.
        package var stopsRest: Bool?
        /// The only service that a rebalance may move.
        package var service: ServiceID?
        /// Counts the heartbeats.
        ///
        /// It is `nil` after the owner has released the ``Lease``.
        fileprivate var heartbeat: UInt64? = 0

        init(_ owner: OperationOwner) { self.owner = owner }

        package var acceptances: [RiskAcceptance] { accepted.compactMap { RiskAcceptance($0) } }
    }

    private static let kinds = [ServiceMarker.Kind.drain, .rebalance]
    static let runLabel = "skep.operation"

    package let kind: ServiceMarker.Kind
    package let availability: NodeAvailability
    /// Whether the operation is being canceled, which stops other skep processes from moving more
    /// services.
    package var isCanceling = false
    /// This is `nil` for the drain of a maintenance run, which has its own record.
    package let run: Run?

    fileprivate init?(of spec: NodeSpec) {
        guard let kind = Self.kinds.first(where: { spec.labels[$0.label] != nil }) else {
            return nil
        }
        let parts = (spec.labels[kind.label] ?? "").split(separator: ",")
        self.kind = kind
        availability = parts.first.flatMap { NodeAvailability(rawValue: String($0)) } ?? .active
        isCanceling = parts.contains("canceling")
        run = spec.labels[Self.runLabel].flatMap {
            try? JSONValue(bytes: Array($0.utf8)).decoded(Run.self)
        }
    }

    static func remove(from spec: inout NodeSpec) {
        for kind in kinds { spec.labels[kind.label] = nil }
        spec.labels[runLabel] = nil
    }
}

/// Keeps the ``Lease`` of a drain or a rebalance in the labels of the paused node.
struct NodeLease: Sendable {
    /// The run, or `nil` if the operation has no lease of its own.
    let run: NodeMarker.Run?
    private var isHeld = false

    init(_ run: NodeMarker.Run?) { self.run = run }

    /// Adds a heartbeat to an operation's commands, if one is due.
    mutating func renew(on node: Node, besides commands: [ClusterCommand], now: Moment)
        -> [ClusterCommand]
    {
        guard var run, let marker = node.marker, !marker.isCanceling else { return commands }
        // Two processes can run the same drain, so each takes the lease only once.
        if marker.run?.owner == run.owner { isHeld = true }
        let changesNode = commands.contains { if case .updateNode = $0 { true } else { false } }
        let isDue = !isHeld || node.lease.owner.isEmpty || node.lease.needsRenewal(at: now)
        guard isDue, !changesNode else { return commands }
        run.heartbeat = node.meta.version
        return commands + [node.recording(run)]
    }

    /// The command that shows the operation as interrupted, or `nil` if that is not necessary.
    func release(on node: Node) -> ClusterCommand? {
        guard var run, node.lease.owner == run.owner.id else { return nil }
        run.heartbeat = nil
        return node.recording(run)
    }
}

extension Node {
    package var marker: NodeMarker? { NodeMarker(of: spec) }

    /// The availability that the user chose, even if an operation has paused the node.
    package var userAvailability: NodeAvailability {
        spec.availability == .pause ? marker?.availability ?? .pause : spec.availability
    }

    func isPaused(for kind: ServiceMarker.Kind) -> Bool {
        spec.availability == .pause && marker?.kind == kind && marker?.isCanceling == false
    }

    var lease: Lease {
        let run = marker?.run
        let owner = run?.heartbeat == nil ? nil : run?.owner.id
        return Lease(owner: owner ?? "", renewedAt: meta.updatedAt)
    }

    fileprivate func recording(_ run: NodeMarker.Run) -> ClusterCommand {
        updating { $0.labels[NodeMarker.runLabel] = try? OrderedJSON.compact(run) }
    }

    func pausing(for kind: ServiceMarker.Kind, _ run: NodeMarker.Run?) -> ClusterCommand {
        updating {
            NodeMarker.remove(from: &$0)
            $0.labels[NodeMarker.runLabel] = run.flatMap { try? OrderedJSON.compact($0) }
            $0.labels[kind.label] = userAvailability.rawValue
            $0.availability = .pause
        }
    }

    func canceling(_ marker: NodeMarker) -> ClusterCommand {
        updating { $0.labels[marker.kind.label] = "\(marker.availability.rawValue),canceling" }
    }

    /// The command that removes the ``NodeMarker`` label and sets the availability.
    func unmarking(as availability: NodeAvailability) -> ClusterCommand {
        updating {
            NodeMarker.remove(from: &$0)
            $0.availability = availability
        }
    }
}
