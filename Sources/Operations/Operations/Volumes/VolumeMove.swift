package import Basics
package import ClusterSession
package import SwarmModel
import SwarmStore

/// Stops a service, has its volumes copied, and starts it on the node with the copy.
///
/// Every intermediate spec pins the service to a node that has the complete data, and one update
/// switches that node. After a crash, the service can therefore start only on complete data.
/// A backup or a restore is a move whose other end is a file (``VolumeTransfer``).
package struct VolumeMove: ClusterOperation {
    package enum Phase: Hashable, Sendable {
        case stopping, copying, switching, starting
        /// The service needs no further change, but the records or a partial copy may.
        case ending
        case over
    }

    package enum PartialCopy: Hashable, Sendable {
        case removing, removed
        /// The copy could not be removed, for this reason.
        case left(String)
    }

    /// How long a task must run before it counts as started, because a crash takes a moment.
    private static let steadyTime = Duration.seconds(2)
    /// How long a task that cannot be scheduled or restarted may wait on the target.
    private static let problemTimeout = Duration.seconds(15)
    private static let copyStallTimeout = Duration.seconds(30)
    private static let startTimeout = Duration.seconds(300)

    package let service: ServiceID
    /// The plan, or `nil` if this process only aborts a move.
    package let plan: VolumeMovePlan?
    package private(set) var phase = Phase.stopping
    /// Why the move was aborted.
    package private(set) var failure: String?
    /// The node on which the service runs at the end, or `nil` if it did not start.
    package private(set) var home: NodeID?
    /// The state of the copy, after the move was aborted before the switch.
    package private(set) var partialCopy: PartialCopy?
    /// Whether the copy has ended while the service was still stopped.
    package private(set) var hasCopied = false
    /// Whether another skep now runs or aborts the move.
    package private(set) var isTakenOver = false
    /// The bytes that were copied and verified so far, which the front end reports.
    package var transferredBytes: Int64 = 0

    /// Whether another user of the volume has yet to stop.
    var waitsForOthers = false

    private let name: String
    private let owner: OperationOwner
    /// The latest spec with this move's marker.
    private var marked: ServiceSpec?
    /// The stopped service when the copy began.
    ///
    /// Its version is no evidence, because an election changes it.
    private var copied: Service?
    /// Whether the volume that a restore has marked as overwritten is complete.
    private var isVolumeComplete = false
    /// Whether an earlier restore had left the volume incomplete.
    private var wasIncomplete = false
    private var acceptsDataLoss = false
    private var stopReason: StopReason?
    private var canWriteRecords = true
    private var runningSince: Moment?
    private var problemSince: Moment?
    /// When this process last saw that no task had run on the target for the steady time.
    private var unusedAt: Moment?

    /// Starts a move, or takes over an interrupted move.
    package init(_ plan: VolumeMovePlan, owner: OperationOwner) {
        service = plan.service.id
        name = plan.service.name
        self.plan = plan
        self.owner = owner
        if plan.isSwitched {
            phase = .starting
            marked = plan.service.spec
        }
    }

    /// Ends an unfinished move by starting the service on a node that has the complete data.
    ///
    /// With `acceptsDataLoss`, a service that fails on the target returns to the source even if it
    /// may have written to the copy.
    package init(aborting service: Service, acceptsDataLoss: Bool = false, owner: OperationOwner) {
        self.service = service.id
        name = service.name
        plan = nil
        self.owner = owner
        self.acceptsDataLoss = acceptsDataLoss
        phase = .starting
        stopReason = .canceled
        marked = service.spec
    }

    // MARK: - Progress

    package var claim: Claim.Kind? { .volumeMove }
    package var isOver: Bool { phase == .over }
    package var cleanupTime: Duration { Self.startTimeout + .seconds(10) }

    /// Whether the service's marker still says that the volume is incomplete.
    var isOverwriting: Bool { marked?.marker?.transfer?.stage == .overwriting }

    func hasStopped(in store: Store) -> Bool {
        guard let spec = store.service(service)?.spec else { return false }
        let hosts = store.tasks(of: service).filter(\.isLive).compactMap(\.nodeID)
        guard spec.mode == .global else {
            return spec.mode.replicas == 0
                && hosts.allSatisfy { store.node($0)?.status.state == .down }
        }
        return spec.marker?.stoppedReplicas != nil && !hosts.contains { $0 == spec.marker?.node }
    }

    package var status: String {
        switch phase {
        case .stopping: "\(name): stopping"
        case .copying: "\(name): transferred \(transferredBytes) bytes"
        case .switching, .starting: "\(name): starting"
        case .ending, .over: "\(name): finishing"
        }
    }

    package var effects: [OperationEffect] {
        if phase == .copying { return [.copyVolumes] }
        return partialCopy == .removing ? [.removePartialCopy] : []
    }

    package var stallTimeout: Duration? {
        switch phase {
        // The requests before the first byte have their own timeouts.
        case .copying: transferredBytes > 0 ? Self.copyStallTimeout : nil
        case .switching, .starting: Self.startTimeout
        case .stopping, .ending, .over: nil
        }
    }

    // MARK: - Input from the runner

    package mutating func finish(
        _ effect: OperationEffect,
        _ result: OperationEffect.Result,
        now: Moment
    ) {
        switch (effect, result) {
        case (.copyVolumes, .failed(let reason)) where phase == .copying: abort(because: reason)
        case (.copyVolumes, .declined(let reason)) where phase == .copying:
            isVolumeComplete = !wasIncomplete
            abort(because: reason)
        case (.copyVolumes, .succeeded) where phase == .copying:
            isVolumeComplete = true
            phase = .switching
        case (.removePartialCopy, .failed(let reason)): partialCopy = .left(reason)
        case (.removePartialCopy, .succeeded): partialCopy = .removed
        default: break
        }
    }

    /// Starts the service on the source again, unless it has been switched to the target.
    package mutating func stop(_ reason: StopReason) {
        if case .failed(let message) = reason {
            // The service must start again even if the cluster rejects the records.
            if !canWriteRecords { end(message) }
            canWriteRecords = false
        }
        if phase == .starting { stopReason = reason }
        abort(because: reason.description)
    }

    /// Cancels a copy that has not ended, because another user of the volume cannot take part.
    mutating func abandon(because reason: String, isVolumeUntouched: Bool) {
        guard phase == .stopping || phase == .copying else { return }
        if isVolumeUntouched { isVolumeComplete = !wasIncomplete }
        abort(because: reason)
    }

    private mutating func abort(because reason: String) {
        guard phase == .stopping || phase == .copying || phase == .switching else { return }
        if phase == .stopping { isVolumeComplete = !wasIncomplete }
        failure = reason
        phase = .starting
    }

    private mutating func end(_ reason: String?) {
        guard phase != .over else { return }
        failure = failure ?? reason
        phase = .ending
    }

    // MARK: - Steps

    package mutating func step(_ snapshot: ClusterSnapshot) -> [ClusterCommand] {
        guard !isOver else { return [] }
        let current = snapshot.store.service(service)
        if phase != .ending { followOtherClients(current, in: snapshot.store) }
        if phase != .ending, let current, let spec = nextSpec(of: current, snapshot) {
            return [current.updating(to: spec)]
        }
        if phase == .ending { removePartialCopyIfNeeded() }
        let updates = recordUpdates(snapshot)
        if phase == .ending, updates.isEmpty, partialCopy != .removing { phase = .over }
        return updates
    }

    private mutating func followOtherClients(_ current: Service?, in store: Store) {
        guard let current else { return end("the service was removed") }
        let marker = current.spec.marker.flatMap { $0.kind == .volume ? $0 : nil }
        let isAdopted = marked != nil && marker?.owner == marked?.marker?.owner
        if let marker, marker.owner == owner.id || isAdopted {
            marked = current.spec
            return
        }
        guard let marked else { return }
        isTakenOver = marker != nil
        if isTakenOver { return end("another skep has taken over the move") }
        // This process or `skep cleanup` removes the marker once the service runs.
        let isStarted = runningSince != nil || StopInPlace.isRunning(current, in: store)
        guard phase == .starting, isStarted,
            current.userSpec.task.placement == marked.withoutMarker.task.placement
        else { return end("another client changed the service") }
        home = marked.marker?.node
        end(nil)
    }

    private func recordUpdates(_ snapshot: ClusterSnapshot) -> [ClusterCommand] {
        guard canWriteRecords, !isTakenOver, let marked, let marker = marked.marker else {
            return []
        }
        return VolumeRecord.updates(
            for: marked,
            after: marker,
            owner: phase == .ending ? nil : owner.id,
            isCopyRemoved: partialCopy == .removed,
            in: snapshot
        )
    }

    private mutating func removePartialCopyIfNeeded() {
        guard partialCopy == nil, let marker = marked?.marker, marker.source == nil,
            let destination = marker.destination, destination != marker.node
        else { return }
        partialCopy = .removing
    }

    private mutating func nextSpec(of service: Service, _ snapshot: ClusterSnapshot) -> ServiceSpec?
    {
        guard let marker = marked?.marker else {
            // A move that never stopped the service must not end another process's move.
            guard let plan, phase == .stopping, service.spec == plan.service.spec else {
                end("another client changed the service")
                return nil
            }
            // A drain or a crash changes no spec, and the source then lacks the newest writes.
            let hosts = snapshot.store.tasks(of: service.id).filter { $0.isLive && $0.isDesired }
                .compactMap { $0.nodeID.flatMap { snapshot.store.node($0) } }
            if plan.transfer?.stage != .restore,
                let other = hosts.first(where: { $0.id != plan.source.id })
            {
                end("\(name) has left \(plan.source.displayName) for \(other.displayName)")
                return nil
            }
            var marker = ServiceMarker(.volume, node: plan.source.id)
            marker.destination = plan.isInPlace ? nil : plan.target.id
            marker.transfer = plan.transfer
            wasIncomplete =
                service.spec.marker?.transfer?.stage == .overwriting
                || plan.volumes.contains {
                    VolumeRecord(of: $0, in: snapshot.store)?.isRestoring == true
                }
            if wasIncomplete { marker.transfer?.stage = .overwriting }
            return pinned(service.userSpec, by: marker, isStopped: true)
        }
        if marker.source != nil { phase = .starting }
        guard let plan, phase != .starting else { return start(service, marker, snapshot) }
        return copy(service, marker, plan, snapshot)
    }

    private mutating func copy(
        _ service: Service,
        _ current: ServiceMarker,
        _ plan: VolumeMovePlan,
        _ snapshot: ClusterSnapshot
    )
        -> ServiceSpec?
    {
        let store = snapshot.store
        let isChanged =
            copied.map { $0.spec != service.spec || $0.previousSpec != service.previousSpec }
            ?? false
        let isRestore = plan.transfer?.stage == .restore
        let isSourceDown = store.node(plan.source.id)?.status.state == .down
        // A restore on another node replaces a source that may be lost.
        let needsSource = !isRestore || plan.isInPlace
        if (service.spec.mode.replicas ?? 0) != 0 || isChanged {
            abort(because: "another client changed the service")
        } else if !plan.isInPlace, store.node(plan.target.id)?.acceptsNewTasks != true {
            abort(because: "\(plan.target.displayName) no longer accepts tasks")
        } else if isSourceDown, needsSource, phase != .switching {
            abort(because: "\(plan.source.displayName) is down")
        } else if phase == .stopping {
            guard hasStopped(in: store), !waitsForOthers, recordUpdates(snapshot).isEmpty else {
                return nil
            }
            if plan.isInPlace, current.transfer?.stage == .restore {
                var marker = current
                marker.transfer?.stage = .overwriting
                return pinned(service.userSpec, by: marker, isStopped: true)
            }
            phase = .copying
            copied = service
        } else if phase == .switching, plan.isInPlace {
            hasCopied = true
            phase = .starting
        } else if phase == .switching {
            // Swarm rejects this update if the service has changed since the copy began. Later
            // updates start it and remove the marker, so `docker service rollback` keeps the target.
            var marker = ServiceMarker(.volume, node: plan.target.id)
            marker.source = plan.source.id
            marker.transfer = plan.transfer
            marker.transfer?.stage = .restored
            marker.sourceConstraints = service.userSpec.task.placement.constraints
            marker.switchedAfter = store.tasks(of: service.id).map(\.meta.version).max() ?? 0
            unusedAt = snapshot.now
            return pinned(plan.moved(service.userSpec), by: marker, isStopped: true)
        }
        return nil
    }

    private func pinned(_ spec: ServiceSpec, by old: ServiceMarker, isStopped: Bool) -> ServiceSpec
    {
        var marker = ServiceMarker(.volume, node: old.node)
        let avoidance = old.node.map(ServiceMarker.constraint(avoiding:))

        // Even `docker service scale` must not start the service on a partial restore. A global
        // service stops only on this node.
        if let avoidance, old.transfer?.stage == .overwriting || isStopped && spec.mode == .global {
            marker.constraints.append(avoidance)
        }
        marker.sourceConstraints = old.sourceConstraints
        marker.switchedAfter = old.switchedAfter
        marker.transfer = old.transfer
        marker.owner = owner.id
        marker.startedBy = owner
        marker.source = old.source
        marker.destination = old.destination
        marker.stoppedReplicas = isStopped ? spec.mode.replicas ?? 0 : nil
        var spec = marker.applied(to: spec) { _ in }
        if isStopped, spec.mode != .global { spec.mode = .replicated(replicas: 0) }
        return spec
    }
}

// MARK: - Starting the service

extension VolumeMove {
    private mutating func start(
        _ service: Service,
        _ marker: ServiceMarker,
        _ snapshot: ClusterSnapshot
    )
        -> ServiceSpec?
    {
        let store = snapshot.store
        guard let node = marker.node.flatMap({ store.node($0) }) else {
            end("the node with the data is no longer in the swarm")
            return nil
        }
        if let transfer = marker.transfer, transfer.stage == .overwriting {
            guard isVolumeComplete else {
                end("volume \(transfer.volume) is only partly restored")
                return nil
            }
            var marker = marker
            marker.transfer?.stage = .restored
            return pinned(service.userSpec, by: marker, isStopped: true)
        }
        if marker.stoppedReplicas != nil {
            // A new task would share the volume with one that is still shutting down.
            let isStopping = !store.endingTasks(of: service).isEmpty
            // Once the service runs, only the records keep a deployment from taking it back.
            if marker.source != nil || marker.transfer != nil, !recordUpdates(snapshot).isEmpty {
                return nil
            }
            var marker = marker
            // A rollback to 0 replicas removes the tasks that would show writes on the target.
            if service.previousSpec?.marker?.source != nil { marker.sourceConstraints = nil }
            return isStopping ? nil : pinned(service.userSpec, by: marker, isStopped: false)
        }
        removePartialCopyIfNeeded()
        guard StopInPlace.isRunning(service, in: store) else {
            runningSince = nil
            return handleDelay(of: service, marker, on: node, snapshot)
        }
        let since = runningSince ?? snapshot.now
        runningSince = since
        let tasks = store.tasks(of: service.id).filter { $0.isLive && $0.isDesired }
        guard
            Readiness(
                of: tasks,
                monitor: Self.steadyTime,
                observed: snapshot.observed,
                since: since
            ) == .ready
        else { return nil }
        unusedAt = nil
        let isDone = partialCopy != .removing && recordUpdates(snapshot).isEmpty
        return isDone ? service.userSpec : nil
    }

    /// Returns the spec that takes a service back to the source, if it does not start on the target.
    private mutating func handleDelay(
        of service: Service,
        _ marker: ServiceMarker,
        on node: Node,
        _ snapshot: ClusterSnapshot
    ) -> ServiceSpec? {
        let now = snapshot.now
        let attempt = StartAttempt(
            of: service,
            on: node,
            after: marker.switchedAfter ?? (marker.transfer == nil ? .max : 0),
            in: snapshot.store
        )
        // A task could have started and ended unnoticed while the cluster was unreachable.
        unusedAt = unusedAt.flatMap { now - $0 < Self.problemTimeout ? now : nil }
        var problem = attempt.problem
        if case .stalled = stopReason { problem = problem ?? stopReason?.description }
        problemSince = problem == nil ? nil : problemSince ?? now
        guard let problem, let problemSince else {
            if stopReason == .interrupted { end(stopReason?.description) }
            return nil
        }
        let hasWaited = now - problemSince >= Self.problemTimeout
        guard attempt.isHopeless || hasWaited || stopReason != nil else { return nil }

        let reason = "\(name) does not start on \(node.displayName): \(problem)"
        if marker.transfer != nil, marker.source == nil {
            // The marker would block the repair of a service that keeps crashing.
            failure = failure ?? reason
            return service.userSpec
        }
        guard let constraints = marker.sourceConstraints else {
            end(reason)
            return nil
        }
        guard attempt.neverStarted || (attempt.hasOnlyCrashes && unusedAt != nil) || acceptsDataLoss
        else {
            end(
                "\(reason). It may have written to its data there, so skep does not return it to the source. "
                    + "To discard those writes, abort the move with --accept data"
            )
            return nil
        }
        failure = failure ?? reason
        // The service gets the full time to start on the source.
        stopReason = nil
        self.problemSince = nil
        var spec = service.userSpec
        spec.task.placement.constraints = constraints
        var back = ServiceMarker(.volume, node: marker.source)
        back.source = node.id
        return pinned(spec, by: back, isStopped: true)
    }
}
