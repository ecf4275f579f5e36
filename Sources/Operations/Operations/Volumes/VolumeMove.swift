package import Basics
package import SwarmModel
package import SwarmStore

/// Stops a service, lets the caller copy its volumes, and starts it on the node with the copy.
///
/// Every intermediate spec pins the service to a node that has the complete data, and one update
/// switches that node. After a crash, the service can therefore start only on complete data.
package struct VolumeMove: ClusterOperation {
    package enum Phase: Hashable, Sendable {
        case stopping
        /// The caller copies the volumes, and then calls ``finishCopy()`` or ``abort(because:)``.
        case copying
        case switching
        case starting
        case over
    }

    package let service: ServiceID
    package private(set) var phase = Phase.stopping
    /// Why the move was aborted.
    package private(set) var failure: String?
    /// The node that the service is started on, or `nil` if another client took control first.
    package private(set) var home: NodeID?
    /// Whether the service may have written to the copy, which must then never be removed.
    package private(set) var mayUseCopy = false

    private let plan: VolumeMovePlan?
    private let owner: String
    private var isOwner = false
    /// The version of the stopped service when the copy began.
    private var copiedVersion: UInt64?
    private var gate = CommandGate()

    /// Starts a move, or takes over an interrupted move.
    ///
    /// `owner` must be unique to this process.
    package init(_ plan: VolumeMovePlan, owner: String) {
        (service, self.plan, self.owner) = (plan.service.id, plan, owner)
        if plan.isSwitched { (phase, mayUseCopy) = (.starting, true) }
    }

    /// Ends an interrupted move by starting the service on the node that has the complete data.
    package init(aborting service: Service, owner: String) {
        (self.service, plan, self.owner, phase) = (service.id, nil, owner, .starting)
    }

    package var isOver: Bool { phase == .over }
    package var lastError: String? { gate.lastError }

    package mutating func finishCopy() {
        if phase == .copying { phase = .switching }
    }

    /// Starts the service on the source again, unless it has been switched to the target.
    package mutating func abort(because reason: String) {
        guard phase != .starting, !isOver else { return }
        (failure, phase) = (reason, .starting)
    }

    package mutating func receive(_ result: Result<CommandOutcome, EngineError>, now: Moment) {
        gate.receive(result, now: now)
    }

    package mutating func step(_ store: Store, now: Moment) -> [ClusterCommand] {
        guard !isOver, gate.isOpen(store, now: now) else { return [] }
        guard let service = store.service(service) else { return end("the service was removed") }
        return gate.send(next(service, store), now: now)
    }

    private mutating func next(_ service: Service, _ store: Store) -> [ClusterCommand] {
        let marker = service.spec.marker.flatMap { $0.kind == .volume ? $0 : nil }
        if marker?.owner == owner { isOwner = true }
        if isOwner, marker?.owner != owner {
            return end(home != nil && marker == nil ? nil : "another client changed the service")
        }
        guard let plan, phase != .starting else {
            // A move that never stopped the service must not end another process's move.
            guard let marker, isOwner || failure == nil else { return end(nil) }
            return start(service, marker, store)
        }
        guard let marker, isOwner else {
            guard service.spec == plan.service.spec else {
                return end("another client changed the service")
            }
            return [
                service.updating(to: pinned(service.userSpec, to: plan.source.id, isStopped: true))
            ]
        }
        if marker.node == plan.target.id {
            phase = .starting
            return start(service, marker, store)
        }
        if service.spec.mode.replicas != 0
            || copiedVersion ?? service.meta.version != service.meta.version
        {
            abort(because: "another client changed the service")
        } else if store.node(plan.target.id)?.acceptsNewTasks != true {
            abort(because: "\(plan.target.displayName) no longer accepts tasks")
        } else if phase == .stopping,
            !store.tasks(of: service.id).contains(where: { $0.isLive && $0.nodeID != nil })
        {
            (phase, copiedVersion) = (.copying, service.meta.version)
        } else if phase == .switching {
            // Swarm rejects this update if the service has changed since the copy began. The marker
            // stays for one more update, so that `docker service rollback` keeps the target.
            mayUseCopy = true
            var marker = ServiceMarker(.volume, node: plan.target.id)
            marker.owner = owner
            return [service.updating(to: marker.applied(to: plan.moved(service.userSpec)) { _ in })]
        }
        return []
    }

    private mutating func start(_ service: Service, _ marker: ServiceMarker, _ store: Store)
        -> [ClusterCommand]
    {
        guard let node = marker.node else { return end("the label of the move is invalid") }
        home = node
        if marker.stoppedReplicas != nil {
            return [service.updating(to: pinned(service.userSpec, to: node, isStopped: false))]
        }
        return Self.isRunning(service, in: store) ? [service.updating(to: service.userSpec)] : []
    }

    /// Whether the service has all its replicas again, so that it no longer needs the marker.
    static func isRunning(_ service: Service, in store: Store) -> Bool {
        let running = store.tasks(of: service.id).count { $0.state == .running && $0.isDesired }
        return service.spec.marker?.stoppedReplicas == nil
            && running >= service.spec.mode.replicas ?? 0
    }

    private func pinned(_ spec: ServiceSpec, to node: NodeID, isStopped: Bool) -> ServiceSpec {
        var marker = ServiceMarker(.volume, node: node, constraints: ["node.id == \(node)"])
        (marker.owner, marker.stoppedReplicas) = (owner, isStopped ? spec.mode.replicas : nil)
        marker.destination = plan?.target.id
        var spec = marker.applied(to: spec) { _ in }
        if isStopped { spec.mode = .replicated(replicas: 0) }
        return spec
    }

    private mutating func end(_ reason: String?) -> [ClusterCommand] {
        (failure, phase) = (failure ?? reason, .over)
        return []
    }
}
