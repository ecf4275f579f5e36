package import Basics
package import SwarmModel

/// A temporary change to a service spec, stored in a label so that any skep can revert it.
///
/// A service has at most one marker.
package struct ServiceMarker: Hashable, Codable, Sendable {
    package enum Kind: String, Hashable, Codable, Sendable {
        case drain, rebalance
        /// The service is stopped in place while one of its nodes is under maintenance.
        case maintenance
        case pause
        /// Swarm's automatic rollback is disabled, because it would restore a spec that is not
        /// known to work.
        ///
        /// ``RolloutSupervisor`` rolls back instead.
        case supervise
        /// The update is a rollback and uses the rollback config.
        case rollback
        /// The update is a ``Canary``.
        case canary
        /// A ``VolumeMove`` keeps the service on the node that has the complete data.
        case volume
        /// Releases up to 8988094b kept a restored service on its nodes with this marker.
        case restore

        /// Whether the marker keeps a service on the nodes that have its data.
        package var isPin: Bool { self == .maintenance || self == .volume || self == .restore }
        package var isMove: Bool { self == .drain || self == .rebalance }
        package var isRollout: Bool { self == .pause || self == .supervise || self == .rollback }

        /// Whether the marker ends with an update.
        var isUpdate: Bool { isRollout || self == .canary }

        var label: String {
            switch self {
            case .drain: "skep.safe-drain"
            case .rebalance: "skep.rebalance"
            case .maintenance: "skep.maintenance"
            case .pause, .supervise, .rollback: "skep.rollout"
            case .canary: "skep.canary"
            case .volume: "skep.volume-move"
            case .restore: "skep.restore"
            }
        }
    }

    /// The update delay that pauses an update.
    ///
    /// The Engine API has no request to pause an update.
    package static let pauseDelay = Duration.seconds(30 * 24 * 3_600)
    /// The marker labels in order of precedence.
    ///
    /// skep's first release wrote both the rebalance label and the drain label during a rebalance.
    static let labels = [
        Kind.rebalance, .drain, .maintenance, .pause, .canary, .volume, .restore,
    ]
    .map(\.label)

    package let kind: Kind
    package var node: NodeID?
    /// The placement constraints that the operation added.
    package var constraints: [String] = []
    var canary: CanaryState?
    var savedUpdate: UpdateConfig?
    var appliedUpdate: UpdateConfig?
    var savedMaxReplicas: UInt64?
    /// Set if the spec had no placement block before the operation.
    var addedPlacement: Bool?
    /// The replica count to restore.
    ///
    /// Only skep's first release added a replica during a rebalance.
    var savedReplicas: UInt64?
    /// The replica count of a service that a volume move has stopped.
    package internal(set) var stoppedReplicas: UInt64?
    /// The node that the volumes are copied to, which may have an incomplete copy.
    package internal(set) var destination: NodeID?
    /// The node that a volume move has switched the service away from.
    var source: NodeID?
    /// The user's constraints before the switch, for a return to the source.
    var sourceConstraints: [String]?
    /// The highest version of the service's tasks at the switch.
    var switchedAfter: UInt64?
    package internal(set) var transfer: VolumeTransfer?
    /// The skep process that runs the volume move.
    package internal(set) var owner: String?
    var startedBy: OperationOwner?
    /// The number of slots that a pause expects to have the new release.
    var pausedAt: Int?

    init(_ kind: Kind, node: NodeID? = nil, constraints: [String] = []) {
        self.kind = kind
        self.node = node
        self.constraints = constraints
    }

    fileprivate init?(label: String, of spec: ServiceSpec) {
        guard let text = spec.labels[label],
            let marker = (try? JSONValue(bytes: Array(text.utf8)).decoded(Self.self))
                ?? Self(legacyLabel: label, of: spec),
            marker.kind.label == label, marker.isValid
        else { return nil }
        self = marker
    }

    /// Whether skep could have written this marker, because any client can edit a label.
    private var isValid: Bool {
        guard kind == .canary ? canary?.isValid == true : canary == nil else { return false }
        if let staged = transfer?.staged,
            VolumeTransfer.volume(stagedAs: staged) != transfer?.volume
        {
            return false
        }
        return (stoppedReplicas ?? 0) <= Int32.max && (savedUpdate ?? .standard).isValid
    }

    package static func constraint(avoiding node: NodeID) -> String { "node.id != \(node)" }

    /// Adds this marker to a spec that has none.
    func applied(
        to spec: ServiceSpec,
        maxReplicas: UInt64? = nil,
        _ change: (inout UpdateConfig) -> Void
    ) -> ServiceSpec {
        var marker = self
        var marked = spec
        var update = spec.update ?? .standard
        change(&update)
        // Disable automatic rollback. Swarm would roll back to the previous spec, which this update
        // overwrites.
        if update.failureAction == .rollback { update.failureAction = .pause }
        marker.savedUpdate = spec.update
        marker.appliedUpdate = update
        marked.update = update
        marked.task.placement.constraints += constraints
        if let maxReplicas {
            marker.savedMaxReplicas = spec.task.placement.maxReplicas
            marked.task.placement.maxReplicas = maxReplicas
        }
        // A stored spec keeps its placement block when the block becomes empty. Record a new block,
        // so that removing the marker can remove the block too.
        if marked.task.blocks.contains(.placement) {
            marked.task.emptyBlocks.shown.insert(.placement)
            if !spec.task.blocks.contains(.placement) { marker.addedPlacement = true }
        }
        marked.labels[kind.label] = try? OrderedJSON.compact(marker)
        return marked
    }

    /// Reverts only this marker's changes, so that other clients' changes are kept.
    fileprivate func removed(from marked: ServiceSpec) -> ServiceSpec {
        var spec = marked
        spec.labels[kind.label] = nil
        if kind == .rebalance { spec.labels[Kind.drain.label] = nil }
        for constraint in constraints {
            if let index = spec.task.placement.constraints.lastIndex(of: constraint) {
                spec.task.placement.constraints.remove(at: index)
            }
        }
        if let appliedUpdate {
            spec.update = spec.update?.reverting(appliedUpdate, to: savedUpdate)
        }
        if let savedMaxReplicas { spec.task.placement.maxReplicas = savedMaxReplicas }
        // A leftover empty block is a placement change, which can replace all tasks (UPD-3).
        if addedPlacement == true, spec.task.placement == Placement() {
            spec.task.emptyBlocks.shown.remove(.placement)
        }
        if let savedReplicas, let replicas = spec.mode.replicas, replicas > 0,
            replicas - 1 == savedReplicas
        {
            spec.mode = .replicated(replicas: savedReplicas)
        }
        if let stoppedReplicas, spec.mode.replicas == 0 {
            spec.mode = .replicated(replicas: stoppedReplicas)
        }
        if let canary, !canary.isAtLastStep { canary.deferred?.apply(to: &spec) }
        return spec
    }
}

extension ServiceSpec {
    package var marker: ServiceMarker? {
        for label in ServiceMarker.labels where labels[label] != nil {
            if let marker = ServiceMarker(label: label, of: self) { return marker }
        }
        return nil
    }

    /// A marker label that skep ignores, because its value is invalid.
    package var invalidMarkerLabel: String? {
        ServiceMarker.labels.first {
            labels[$0] != nil && ServiceMarker(label: $0, of: self) == nil
        }
    }

    /// The spec without skep's additions, which are its marker and its ``DataPin``.
    package var withoutMarker: ServiceSpec {
        let unpinned = pinned(by: nil)
        return marker?.removed(from: unpinned).withoutMarker ?? unpinned
    }

    /// The spec that is in effect, without its marker.
    package var withoutDeferredChanges: ServiceSpec {
        guard var marker else { return withoutMarker }
        marker.canary?.deferred = nil
        return marker.removed(from: pinned(by: nil)).withoutMarker
    }

    /// Returns a spec that replaces this one, with this one's pin, pause or canary.
    func keepingMarker(in replacement: ServiceSpec) -> ServiceSpec {
        guard var marker else { return replacement }
        marker.addedPlacement = nil
        let limit = marker.savedMaxReplicas == nil ? nil : task.placement.maxReplicas
        var spec = replacement.withoutMarker
        if var canary = marker.canary {
            spec = spec.deferringChanges(in: &canary, replacing: self)
            marker.canary = canary
        }
        return marker.applied(to: spec, maxReplicas: limit) { update in
            if marker.kind.isPin {
                update.order = .stopFirst
                update.parallelism = 1
            } else if isPausedByOperator {
                update.delay = ServiceMarker.pauseDelay
                update.parallelism = 1
            }
        }
    }

    /// Whether the spec has a temporary update config, which skep must stay running to remove.
    package var needsSupervision: Bool { [.supervise, .rollback].contains(marker?.kind) }

    /// Whether an operator has paused the update, with any release of skep or with docker.
    package var isPausedByOperator: Bool {
        update.map { $0.delay >= ServiceMarker.pauseDelay } ?? false
    }
}

extension Service {
    /// The spec as the user wrote it, without any temporary change and without its pin.
    package var userSpec: ServiceSpec {
        var spec = spec.withoutMarker
        guard spec.isPausedByOperator, let paused = spec.update else { return spec }
        // An update that was paused without a marker has a changed delay and parallelism. Only the
        // previous spec has the original values.
        let previous = previousSpec.map(\.withoutMarker)
        let saved = previous?.isPausedByOperator == false ? previous?.update : nil
        var applied = saved ?? .standard
        applied.delay = paused.delay
        applied.parallelism = paused.parallelism
        spec.update = paused.reverting(applied, to: saved)
        return spec
    }
}

extension UpdateConfig {
    var isValid: Bool {
        (0...1).contains(maxFailureRatio) && delay >= .zero && (monitor ?? .zero) >= .zero
    }

    /// Restores each field that still has its applied value.
    func reverting(_ applied: UpdateConfig, to saved: UpdateConfig?) -> UpdateConfig? {
        if self == applied { return saved }
        var config = self
        func revert<Value: Equatable>(_ field: WritableKeyPath<UpdateConfig, Value>) {
            guard config[keyPath: field] == applied[keyPath: field] else { return }
            config[keyPath: field] = (saved ?? .standard)[keyPath: field]
        }
        revert(\.parallelism)
        revert(\.delay)
        revert(\.failureAction)
        revert(\.monitor)
        revert(\.maxFailureRatio)
        revert(\.order)
        return config
    }
}

extension Service {
    /// Returns a spec from a file, with the marker that holds its release in a pause or a canary.
    ///
    /// Removing that marker would give the release to every task.
    package func keepingRollout(in new: ServiceSpec) -> ServiceSpec {
        let isHeld = [.pause, .canary].contains(spec.marker?.kind)
        return isHeld && new.withoutMarker.isSameRelease(as: userSpec)
            ? spec.keepingMarker(in: new) : new
    }
}
