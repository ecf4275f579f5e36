import Basics
import SwarmModel
import SwarmStore

/// All the invariant checks that run after every request or timer.
struct Watches {
    private var lives = LifeWatch()
    private var slots = SlotWatch()
    private var placement = PlacementWatch()
    private var addresses = AddressWatch()
    private(set) var updates = UpdateWatch()
    private var restarts = RestartWatch()
    private var jobs = JobWatch()
    private var requests = RequestWatch()
    private var references = ReferenceWatch()
    private var managers = ManagerWatch()
    private var agreement = AgreementWatch()
    private var history = HistoryWatch()
    /// An upper bound on the number of tasks that each service's slots may keep.
    private(set) var historyLimits = HistoryLimits()
    private(set) var specChanges = SpecChanges()

    mutating func check(
        _ sight: StepChanges,
        outstanding: [SentRequest],
        read store: Store?,
        _ findings: inout Findings
    ) {
        managers.check(sight, &findings)
        agreement.check(sight, &findings)
        requests.check(sight, outstanding: outstanding, &findings)
        history.check(sight, read: store, &findings)
        lives.check(sight, &findings)
        slots.check(sight, &findings)
        placement.check(sight, &findings)
        addresses.check(sight, &findings)
        references.check(sight, &findings)
        jobs.check(sight, &findings)
        restarts.check(sight, &findings)
        updates.check(sight, &findings)
        historyLimits.check(sight)
        specChanges.check(sight)
    }
}

/// Tracks the highest history limits so far, because lowering a limit does not affect existing
/// tasks.
struct HistoryLimits {
    private var cluster = 0
    /// The lowest task history limit that the cluster has had.
    private(set) var lowest = Int.max
    private var attempts: [ServiceID: Int] = [:]
    /// Services that have had a restart policy that can leave a slot without a replacement task.
    private(set) var mayGiveUp: Set<ServiceID> = []
    /// Whether history was unlimited, or a leader change lost track of the slots to trim.
    private(set) var isUnknown = false

    mutating func check(_ sight: StepChanges) {
        let limit = sight.after.cluster.spec.taskHistoryRetentionLimit
        cluster = max(cluster, limit)
        lowest = min(lowest, limit)
        if limit < 0 || sight.leaderChanged && sight.leadership.before.leader != nil {
            isUnknown = true
        }
        for service in sight.differences.services.compactMap(\.after) {
            let most = Int(service.spec.task.restart?.maxAttempts ?? 0)
            attempts[service.id] = max(attempts[service.id] ?? 0, most)
            if most > 0 || service.spec.task.restart?.condition ?? .any != .any {
                mayGiveUp.insert(service.id)
            }
        }
    }

    func limit(of service: ServiceID) -> Int {
        max(cluster, (attempts[service] ?? 0) + 1)
    }
}

/// The time of each service's last spec change.
struct SpecChanges {
    private var moments: [ServiceID: Moment] = [:]

    mutating func check(_ sight: StepChanges) {
        for change in sight.differences.services
        where change.before != nil && change.before?.specVersion != change.after?.specVersion {
            if let id = change.after?.id { moments[id] = sight.now }
        }
    }

    /// Returns the time of the last spec change, or a negative time if the spec never changed.
    func last(of service: ServiceID) -> Moment {
        moments[service] ?? Moment(nanoseconds: -1)
    }
}

extension SwarmTask {
    /// Whether the task is live and desired to run.
    var isDesired: Bool { isLive && desiredState <= .complete }
    /// Whether the task uses resources on its node.
    var takesRoom: Bool { nodeID != nil && state >= .assigned && state <= .running }

    /// A short description for messages.
    var text: String { "\(rowName) (\(id.short), \(state), desired \(desiredState))" }
}
