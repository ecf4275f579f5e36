package import Basics
package import ClusterSession
package import SwarmModel
import SwarmStore

/// Follows a service until it is as it was told, or never will be.
///
/// It is bound to the revision that it begins with: a later one is somebody else's, and ends it.
package struct ServiceWatch: Sendable {
    package enum State: Hashable, Sendable {
        /// So many places are as they should be, and why the others may stay as they are.
        case turning(up: Int, wanted: Int, obstacle: String?)
        /// All are; they are watched for so long still.
        case settling
        case done
        /// Swarm goes back to the spec before, for this reason.
        case rollingBack(String)
        case failed(String)
        case superseded(String)

        package var isOver: Bool {
            switch self {
            case .done, .failed, .superseded: true
            case .turning, .settling, .rollingBack: false
            }
        }

        package var words: String {
            switch self {
            case .turning(let up, let wanted, nil) where up > wanted:
                "\(up - wanted) more than wanted run still"
            case .turning(let up, let wanted, nil) where up == wanted:
                "all \(wanted) are as they should be, and Swarm watches the last ones"
            case .turning(let up, let wanted, nil): "\(up) of \(wanted) are as they should be"
            case .turning(let up, let wanted, let obstacle?): "\(up) of \(wanted); \(obstacle)"
            case .settling: "all run, and are watched for a while"
            case .done: "done"
            case .rollingBack(let reason): "is rolled back: \(reason)"
            case .failed(let reason): reason
            case .superseded(let by): "superseded by \(by)"
            }
        }
    }

    /// How the wait came about.
    package enum Occasion: Hashable, Sendable {
        /// The service was changed just now, so that nothing of it may have begun yet.
        case change
        /// Nothing was changed: what became of earlier updates is no matter.
        case presence
        /// Whatever was done to it last; a rollback by itself is a failure.
        case lastUpdate
    }

    /// What a manager may have written of a service since somebody changed it.
    private static let lateness = Duration.seconds(5)
    /// What nothing comes any more for must be so for a moment: lists of an engine come one by one.
    private static let doubt = Duration.seconds(2)

    package let id: ServiceID
    package let name: String
    package private(set) var state: State
    package private(set) var up = 0
    package private(set) var wanted = 0
    /// How long it still takes, as far as one can tell.
    package private(set) var remaining: Duration?
    /// What failed of the revision, the newest last.
    package private(set) var failures: [TaskFailure] = []

    /// Whether an operator has paused the update.
    package private(set) var isPaused = false

    private let text: any RolloutDescribing
    /// Set when skep has rolled the update back.
    private var rollbackReason: String?
    private let revision: Shared<TaskSpec>
    private let endpoint: EndpointSpec?
    /// Another number ends the wait; `nil` = it is followed.
    private let replicas: UInt64?
    private let occasion: Occasion
    /// Tasks that are older are not told of; by the managers' clock, as tasks have it.
    private let beganAt: Moment
    private var hasLooked = false
    private var toldRunning: Set<TaskID> = []
    private var filledSince: Moment?
    private var lostSince: Moment?
    private var behindSince: Moment?

    /// - Parameters:
    ///   - service: with the revision that is waited for.
    ///   - occasion: how the wait came about.
    ///   - replicas: the number that somebody asked for, if that is what is waited for.
    ///   - now: the cluster's time.
    ///   - text: describes the states.
    package init(
        _ service: Service,
        after occasion: Occasion,
        replicas: UInt64? = nil,
        now: Moment,
        describedBy text: any RolloutDescribing
    ) {
        self.text = text
        id = service.id
        name = service.name
        revision = service.taskSpec
        endpoint = service.spec.endpoint
        self.replicas = replicas
        self.occasion = occasion
        let change = service.meta.updatedAt + (.zero - Self.lateness)
        beganAt =
            switch occasion {
            case .change: change
            case .lastUpdate: service.updateStatus?.startedAt ?? change
            case .presence: now
            }
        state = .turning(up: 0, wanted: 0, obstacle: nil)
    }

    /// Looks at the service again.
    ///
    /// - Returns: what has changed since the last look.
    package mutating func look(at snapshot: ClusterSnapshot) -> [RolloutEvent] {
        if state.isOver { return [] }
        var events: [RolloutEvent] = []
        let before = state
        let isFirst = !hasLooked
        hasLooked = true
        if let service = snapshot.store.service(id) {
            let places = ServicePlaces(of: service, in: snapshot.store, now: snapshot.now)
            if isFirst, occasion == .lastUpdate { recordTakenBack(of: service, snapshot.store) }
            events = record(snapshot.store, places)
            // What was there before anybody waited is no news.
            if isFirst, occasion != .change { events = [] }
            (up, wanted) = (places.up + places.complete, places.wanted)
            state = state(of: service, places, in: snapshot)
        } else {
            state = end(.superseded("its removal"))
        }
        if isNews(after: before) { events.append(.turned(service: name, state)) }
        return events
    }

    /// Records that a ``RolloutSupervisor`` is rolling this update back.
    mutating func noteRollback(of service: Service, in snapshot: ClusterSnapshot) {
        let isPausedByFailure = service.updateStatus?.state.isPaused == true
        let reason =
            isPausedByFailure
            ? text.updateMessage(of: service, in: snapshot) : failures.last?.words
        rollbackReason = reason ?? "its new tasks failed"
        // The next look reports the rollback, even if the failure had ended the wait.
        state = .turning(up: up, wanted: wanted, obstacle: nil)
    }

    /// Numbers alone are told by the tasks.
    private func isNews(after before: State) -> Bool {
        if case .turning(_, _, let old) = before, case .turning(_, _, let new) = state {
            return new != nil && new != old
        }
        if case .turning(_, _, nil) = state { return false }
        return state != before
    }

    /// Who comes after a rollback by itself finds the failures among the tasks of the spec that is gone.
    private mutating func recordTakenBack(of service: Service, _ store: Store) {
        guard service.updateStatus?.state.isRollback == true, service.previousSpec == nil else {
            return
        }
        let others = store.tasks(of: id).filter { $0.spec != revision }
            .sorted { $0.meta.createdAt < $1.meta.createdAt }
        for task in others where task.spec == others.last?.spec && Self.hasFailed(task) {
            failures.append(TaskFailure(task, in: store))
        }
    }

    private static func hasFailed(_ task: SwarmTask) -> Bool {
        [.failed, .rejected, .orphaned].contains(task.state)
    }

    private mutating func record(_ store: Store, _ places: ServicePlaces) -> [RolloutEvent] {
        var events: [RolloutEvent] = []
        var risen: [SwarmTask] = []
        for task in store.tasks(of: id)
        where task.spec == revision && task.meta.createdAt >= beganAt {
            if Self.hasFailed(task) {
                if failures.contains(where: { $0.task == task.id }) { continue }
                let failure = TaskFailure(task, in: store)
                failures.append(failure)
                events.append(.failed(failure))
            } else if task.state == .running, task.desiredState == .running,
                toldRunning.insert(task.id).inserted
            {
                risen.append(task)
            }
        }
        let before = places.up - risen.count
        return events
            + risen.enumerated().map { index, task in
                .up(
                    place: task.placeName,
                    node: task.nodeID.flatMap { store.node($0) }?.displayName ?? "",
                    count: max(1, before + index + 1),
                    wanted: places.wanted
                )
            }
    }
}

// MARK: - What it has come to

extension ServiceWatch {
    private mutating func state(
        of service: Service,
        _ places: ServicePlaces,
        in snapshot: ClusterSnapshot
    ) -> State {
        let status = status(of: service)
        isPaused = service.spec.isPausedByOperator
        if let rollbackReason {
            if service.spec.marker?.kind == .rollback, status?.state.isPaused == true {
                let message = text.updateMessage(of: service, in: snapshot)
                return .failed("\(rollbackReason); the rollback failed too: \(message)")
            }
            return service.spec.marker == nil && status?.state.isActive != true
                ? .failed("was rolled back: \(rollbackReason)") : .rollingBack(rollbackReason)
        }
        if let status, isBehind(status, in: snapshot) {
            return .turning(up: up, wanted: wanted, obstacle: nil)
        }
        if let status, status.state.isRollback, service.previousSpec == nil {
            return rollback(status, of: service, in: snapshot)
        }
        guard service.taskSpec == revision, service.spec.endpoint == endpoint,
            replicas == nil || replicas == service.spec.mode.replicas
        else { return end(.superseded(Self.successor(service, in: snapshot))) }
        if let status, status.state.isPaused {
            return .failed(text.updateMessage(of: service, in: snapshot))
        }
        if isPaused {
            return .turning(up: up, wanted: wanted, obstacle: "the update is paused")
        }
        let obstacle = places.obstacle(in: snapshot.store, text)
        if let status, status.state.isActive {
            let outlook = text.outlook(of: service, in: snapshot)
            remaining = outlook.remaining
            // With start-first, a stalled updater can leave old tasks running beside the new ones.
            if places.areFilled, !snapshot.store.hasOutdatedTasks(service),
                RolloutTracker(service: service, in: snapshot.store, isSampled: true)
                    .standstill(at: snapshot.now) == .lostTask
            {
                return .done
            }
            return .turning(up: up, wanted: wanted, obstacle: outlook.stall ?? obstacle)
        }
        remaining = nil
        guard places.areFilled else { return shortage(places, obstacle, now: snapshot.now) }
        // Swarm has not monitored a task that started after the update ended.
        let isWatched =
            (status?.state == .completed || status?.state == .rollbackCompleted)
            && places.lastUp ?? .zero <= status?.completedAt ?? snapshot.now
        // A global job without tasks may be one whose tasks are not listed yet.
        if isWatched || service.spec.mode.isJob && wanted > 0 { return .done }
        return settled(service, places, now: snapshot.now)
    }

    /// Whether the task that has stopped an update is still shown as living: lists of an engine come one
    /// by one, and the reason is worth a moment.
    private mutating func isBehind(_ status: UpdateStatus, in snapshot: ClusterSnapshot) -> Bool {
        guard status.state.isPaused || status.state == .rollbackStarted,
            let task = status.culprit.flatMap({ snapshot.store.task($0) }), task.isLive
        else {
            behindSince = nil
            return false
        }
        let since = behindSince ?? snapshot.now
        behindSince = since
        return snapshot.now - since < Self.doubt
    }

    /// The state of an update that is of interest.
    private func status(of service: Service) -> UpdateStatus? {
        guard let status = service.updateStatus else { return nil }
        let isPast = status.state == .completed || status.state == .rollbackCompleted
        return occasion == .presence && isPast ? nil : status
    }

    /// Removes Swarm's leading rollback status from an update message, so that it is not repeated.
    private static func cause(in message: String) -> String {
        let prefixes = ["update rolled back", "rollback paused"].flatMap { status in
            ["\(status): ", "\(status) due to "]
        }
        guard let prefix = prefixes.first(where: { message.hasPrefix($0) }) else { return message }
        return String(message.dropFirst(prefix.count))
    }

    private func rollback(
        _ status: UpdateStatus,
        of service: Service,
        in snapshot: ClusterSnapshot
    ) -> State {
        let cause = Self.cause(in: text.updateMessage(of: service, in: snapshot))
        var reason = cause
        // Its end says nothing of its beginning.
        if case .rollingBack(let words) = state { reason = words }
        switch status.state {
        case .rollbackStarted: return .rollingBack(reason)
        case .rollbackPaused:
            let paused = "the rollback is paused: \(cause)"
            return .failed(reason == cause ? paused : "\(reason); \(paused)")
        default: return .failed("was rolled back: \(reason)")
        }
    }

    /// What a later change means: nothing where it was over already.
    private func end(_ next: State) -> State {
        guard case .rollingBack(let reason) = state, case .superseded(let by) = next else {
            return next
        }
        return .failed("was rolled back: \(reason); then came \(by)")
    }

    private mutating func shortage(
        _ places: ServicePlaces,
        _ obstacle: String?,
        now: Moment
    ) -> State {
        filledSince = nil
        guard let lost = places.lost, let end = RestartEnd(lost) else {
            lostSince = nil
            return .turning(up: up, wanted: wanted, obstacle: obstacle)
        }
        let since = lostSince ?? now
        lostSince = since
        guard now - since >= Self.doubt else {
            return .turning(up: up, wanted: wanted, obstacle: obstacle)
        }
        let error = lost.status.error.isEmpty ? lost.state.word : lost.status.error
        return .failed("\(lost.placeName) has ended (\(error)), and \(text.explanation(of: end))")
    }

    /// Whether all have run for long enough: as long as Swarm would watch an update.
    private mutating func settled(
        _ service: Service,
        _ places: ServicePlaces,
        now: Moment
    ) -> State {
        let monitor = service.spec.update?.effectiveMonitor ?? UpdateConfig.standardMonitor
        let since = filledSince ?? now
        filledSince = since
        if now - since >= monitor { return .done }
        // What was there before anybody waited has been watched already.
        let lastChange = max(places.lastUp ?? .zero, service.meta.updatedAt)
        return occasion != .change && now - lastChange >= monitor ? .done : .settling
    }

    private static func successor(_ service: Service, in snapshot: ClusterSnapshot) -> String {
        let time = snapshot.wallTime(of: service.meta.updatedAt).toTheSecond.rfc3339
        let kind = service.updateStatus?.state.isRollback == true ? "a rollback" : "another change"
        return "\(kind) of \(time) (image \(ImageWords.short(service.spec.task.container.image)))"
    }
}

extension WallTime {
    /// Without the fraction, as readers have it.
    package var toTheSecond: WallTime {
        WallTime(nanoseconds: nanoseconds - nanoseconds % 1_000_000_000)
    }
}
