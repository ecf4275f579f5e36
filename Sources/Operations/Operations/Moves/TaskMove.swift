package import Basics
import Scheduling
import SwarmModel
import SwarmStore

/// Moves tasks of one service off a paused node.
///
/// The move adds a constraint against the node, which makes Swarm replace only the tasks there
/// (UPD-2). The replacements keep their slot numbers. The original spec is then restored.
package struct TaskMove: Sendable {
    package enum State: Hashable, Sendable {
        case waiting, moving
        /// The original spec is being restored, after a complete move or because of an obstacle.
        case restoring(MoveObstacle?)
        case moved
        case blocked(MoveObstacle)

        /// The reason that the tasks cannot move, which is also reported while the original spec is
        /// being restored.
        package var obstacle: MoveObstacle? {
            switch self {
            case .restoring(let obstacle?), .blocked(let obstacle): obstacle
            case .waiting, .moving, .restoring, .moved: nil
            }
        }

        package var isOver: Bool {
            switch self {
            case .waiting, .moving, .restoring: false
            case .moved, .blocked: true
            }
        }
    }

    /// How long another update or operation may block the move without making progress.
    private static let waitTimeout = Duration.seconds(60)
    /// An update delay so long that Swarm replaces only one batch of tasks before skep restores the
    /// spec.
    private static let singleBatchDelay = Duration.seconds(24 * 3_600)

    package let service: ServiceID
    package let name: String
    package let node: NodeID
    /// The service's tasks on the node when the move was planned.
    package let count: Int
    package internal(set) var state = State.waiting
    package private(set) var allowsOverlap: Bool
    package private(set) var waitsForUpdate = false
    /// Whether a replacement that can start first is tried, although no node seems to have room.
    var triesWithoutRoom = true
    /// Whether Swarm has also replaced tasks on other nodes.
    package private(set) var replacedOtherTasks = false
    /// The tasks that are still on the node.
    package private(set) var left: Int
    /// The replacements that are running.
    package private(set) var healthy = 0
    /// The node of the newest replacement.
    package private(set) var destination: NodeID?

    private let kind: ServiceMarker.Kind
    private let parallelism: UInt64
    private var monitor: ReplacementMonitor?
    private var blockedSince: Moment?
    private var pending = PendingTaskTimer()

    /// Creates a move of all the service's tasks on the node for a drain, or of one task for a
    /// rebalance.
    init(
        _ kind: ServiceMarker.Kind,
        of service: Service,
        from node: NodeID,
        parallelism: UInt64 = 1,
        in store: Store
    ) {
        self.kind = kind
        self.service = service.id
        self.node = node
        self.parallelism = parallelism
        name = service.name
        count = store.tasks(of: service.id).count { $0.nodeID == node && $0.isLive && $0.isDesired }
        left = count
        allowsOverlap = DataUse(of: service, on: node, in: store).allowsOverlap
    }

    package var obstacle: MoveObstacle? { state.obstacle }
    package var lacksRoom: Bool { if case .noRoom? = obstacle { true } else { false } }

    private var needsMove: Bool { kind == .drain ? left > 0 : left >= count && left > 0 }

    mutating func updateProgress(_ store: Store) {
        let tasks = store.tasks(of: service).filter { $0.isLive && $0.isDesired }
        left = tasks.count { $0.nodeID == node }
        let starting = tasks.count { $0.nodeID != node && $0.state != .running }
        healthy = max(0, count - left - starting)
    }

    /// Returns the next command.
    ///
    /// With `mayStart` false, a waiting move keeps waiting.
    mutating func step(_ store: Store, now: Moment, mayStart: Bool = true) -> ClusterCommand? {
        guard let service = store.service(service) else {
            state = kind == .drain ? .moved : .blocked(.serviceRemoved)
            return nil
        }
        updateProgress(store)

        if let marker = service.spec.marker, marker.kind == kind, marker.node == node {
            return follow(service, store, now: now)
        }
        // The temporary change is no longer in the spec, possibly because another client replaced
        // the spec.
        switch state {
        case .restoring(let obstacle?): state = .blocked(obstacle)
        case .restoring(nil), .moving, .moved: state = needsMove ? .waiting : .moved
        case .waiting, .blocked: break
        }
        monitor = nil
        return state == .waiting ? start(service, store, now: now, mayStart: mayStart) : nil
    }

    private mutating func start(
        _ service: Service,
        _ store: Store,
        now: Moment,
        mayStart: Bool
    ) -> ClusterCommand? {
        waitsForUpdate = false
        guard needsMove else {
            state = .moved
            return nil
        }
        if Workload(of: service, in: store, now: now).exits {
            state = .blocked(kind == .drain ? .runInProgress : .job)
        } else if let obstacle = obstacleToStart(service, store, now: now) {
            state = .blocked(obstacle)
            blockedSince = nil
        }
        guard state == .waiting, !waitsForUpdate, mayStart else { return nil }
        allowsOverlap = DataUse(of: service, on: node, in: store).allowsOverlap
        var unpinned = service
        unpinned.spec = service.userSpec
        let room = TaskFit(unpinned, in: store).room(for: 1, excluding: [node])
        if !allowsOverlap || !triesWithoutRoom, let limit = room.limit {
            state = .blocked(.noRoom(limit, port: room.port))
            return nil
        }
        monitor = ReplacementMonitor(service, leaving: node, in: store)
        return service.updating(to: marked(service, in: store))
    }

    /// Whether replacing a task that need not move could lose data or stop a replica.
    private func isSensitive(_ service: Service, _ store: Store) -> Bool {
        !allowsOverlap || !service.userSpec.dataMounts(on: node, in: store).protected.isEmpty
    }

    private func marked(_ service: Service, in store: Store) -> ServiceSpec {
        let marker = ServiceMarker(
            kind,
            node: node,
            constraints: [ServiceMarker.constraint(avoiding: node)]
        )
        return marker.applied(to: service.spec) {
            $0.order = allowsOverlap ? .startFirst : .stopFirst
            $0.parallelism = parallelism
            $0.failureAction = .pause
            $0.maxFailureRatio = 0
            // Even if skep crashes now, Swarm replaces no more than one batch.
            if kind == .rebalance || isSensitive(service, store) {
                $0.delay = Self.singleBatchDelay
            }
        }
    }

    /// Returns why the move cannot start, if there is a reason.
    ///
    /// A move would take over an unfinished update, so it waits for that update or does not start.
    private mutating func obstacleToStart(
        _ service: Service,
        _ store: Store,
        now: Moment
    ) -> MoveObstacle? {
        if let obstacle = MoveObstacle(pausing: service) { return obstacle }
        if service.updateStatus?.state.isPaused == true { return .pausedByFailure }
        let marker = service.spec.marker
        if service.updateStatus?.state.isActive == true, marker?.kind.isMove != true {
            waitsForUpdate = true
            blockedSince = nil
            guard pending.obstacle(service, store, now: now) != nil else { return nil }
            let rollout = RolloutTracker(service: service, in: store, isSampled: true)
            if rollout.isBlocked || !rollout.stranded.isEmpty { return .updateStalled }
            return nil
        }
        guard marker != nil || store.hasOutdatedTasks(service) else {
            blockedSince = nil
            return nil
        }
        waitsForUpdate = true
        let since = blockedSince ?? now
        blockedSince = since
        guard now - since >= Self.waitTimeout else { return nil }
        return marker == nil ? .updateStalled : .otherOperation
    }

    private mutating func follow(
        _ service: Service,
        _ store: Store,
        now: Moment
    ) -> ClusterCommand? {
        if state == .waiting || state == .moved { state = .moving }
        if case .blocked(let obstacle) = state { state = .restoring(obstacle) }
        waitsForUpdate = false
        if state == .moving {
            var monitor =
                monitor ?? ReplacementMonitor(service, leaving: node, in: store, isResumed: true)
            let result = monitor.check(service, store, now: now)
            self.monitor = monitor
            destination = monitor.destination ?? destination
            replacedOtherTasks = replacedOtherTasks || monitor.hasReplacedOtherTasks
            let isSingleBatch = service.spec.update?.delay == Self.singleBatchDelay
            switch result {
            case .failed(let obstacle): state = .restoring(obstacle)
            case .specChanged: state = .restoring(nil)
            case _ where monitor.hasReplacedOtherTasks && isSensitive(service, store):
                state = .restoring(.replacesAllTasks)
            // If another client has removed the move's constraint, restore the spec so that the
            // move starts again.
            case .settled where !needsMove || service.spec.task == service.spec.lasting.task:
                state = .restoring(nil)
            case .settled where kind == .rebalance && monitor.hasReplacedOtherTasks:
                state = .restoring(.replacesAllTasks)
            // Restore the spec now. The next batch starts with a new temporary change.
            case .settled where isSingleBatch && monitor.hasReplacements: state = .restoring(nil)
            case .settled, .inProgress: return nil
            }
        }
        return Self.restore(service, in: store, now: now, waitsForStart: false)
    }

    /// The command that reverts a move's temporary spec change, or `nil` while that could harm the
    /// service.
    static func restore(
        _ service: Service,
        in store: Store,
        now: Moment,
        waitsForStart: Bool
    ) -> ClusterCommand? {
        for slot in store.slotKeys(of: service.id) {
            let tasks = store.tasks(of: service.id, in: slot).filter(\.isLive)
            guard tasks.count > 1, let newest = tasks.last, newest.isDesired else { continue }
            let old = tasks.dropLast().filter { task in
                task.state == .running
                    && task.nodeID.flatMap { store.node($0) }?.status.state == .ready
            }
            // Restoring the spec starts a new update, which would replace an unassigned task
            // without waiting for the old task.
            if newest.nodeID == nil, old.contains(where: { !$0.isDesired }) { return nil }
            // Of two current tasks in a slot, Swarm may keep the one that is not running yet.
            let isStarting = newest.state < .running && !newest.isRefused
            if waitsForStart, isStarting, old.contains(where: \.isDesired) { return nil }
        }
        var spec = service.userSpec
        let hasNewRelease = store.tasks(of: service.id).contains {
            $0.isDesired && !$0.spec.value.runsSameContainers(as: spec.task)
        }
        if hasNewRelease || service.previousSpec?.task.runsSameContainers(as: spec.task) == false {
            spec = UpdatePause.supervised(spec, of: service, in: store, now: now)
        }
        return service.updating(to: spec)
    }
}
