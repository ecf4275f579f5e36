import Basics
import SwarmModel
import SwarmStore

/// How many places of a service are as its newest spec wants them.
///
/// A place counts whose task is up to date, runs, and is on no node that is down; so does one whose
/// task has ended as it was meant to.
///
/// - Source: LIF-63, RST-10 to RST-14.
struct ServicePlaces: Sendable {
    private(set) var up = 0
    /// Places whose task has ended well, and where nothing comes any more.
    private(set) var complete = 0
    private(set) var wanted = 0
    /// The last task of a place where it ended badly, and nothing comes any more.
    private(set) var lost: SwarmTask?
    /// When the last of those that run began to.
    private(set) var lastUp: Moment?
    /// The tasks that are not running although they should be by now.
    private var waiting: [SwarmTask] = []

    /// Those that are given up must have gone, too.
    var areFilled: Bool { up + complete >= wanted && up <= wanted }

    init(of service: Service, in store: Store, now: Moment) {
        var dirtiness = TaskDirtiness(service: service, rules: store.rules)
        var places = 0
        for place in store.shownPlaces(of: service.id) {
            let tasks = store.tasks(of: service.id, shownIn: place)
                .filter { $0.jobIteration == service.jobStatus?.iteration }
            let living = tasks.filter { $0.desiredState <= .complete }
            let current = (living.isEmpty ? tasks.suffix(1) : living[...]).filter { task in
                !dirtiness.isDirty(task, on: task.nodeID.flatMap { store.node($0) })
                    && !service.wantsOtherEndpoint(than: task)
            }
            if living.isEmpty {
                guard let last = current.last, !store.isGivenUp(place, by: service), note(end: last)
                else { continue }
            } else {
                note(living: current, in: store, now: now)
            }
            places += 1
        }
        switch service.spec.mode {
        case .replicated(let replicas): wanted = Int(clamping: replicas)
        case .replicatedJob(_, let total): wanted = Int(clamping: total)
        case .global, .globalJob: wanted = places
        }
    }

    private mutating func note(living tasks: [SwarmTask], in store: Store, now: Moment) {
        if tasks.contains(where: { $0.state == .complete && $0.desiredState == .complete }) {
            complete += 1
            return
        }
        let running = tasks.filter { task in
            task.state == .running && task.desiredState == .running
                && task.nodeID.flatMap { store.node($0) }?.status.state != .down
        }
        if let task = running.last {
            up += 1
            lastUp = max(lastUp ?? .zero, task.milestones.running ?? task.status.timestamp)
        }
        // Each task waits a moment for its addresses.
        waiting += tasks.filter { $0.isRefused || now - $0.meta.createdAt > .seconds(2) }
            .filter { !running.contains($0) }
    }

    /// Why a task finds no node, or no address, or stays on a node that is down.
    func obstacle(in store: Store, _ text: some RolloutDescribing) -> String? {
        waiting.lazy.compactMap {
            $0.isRefused ? $0.status.error : text.waitReason(of: $0, in: store)
        }.first
    }

    /// Takes a place in which nothing lives.
    ///
    /// - Returns: whether the place is still the service's.
    private mutating func note(end task: SwarmTask) -> Bool {
        // Tasks also stop where their place is not wanted any more.
        guard task.state != .shutdown else { return false }
        switch RestartEnd(task) {
        case .complete: complete += 1
        case .attemptsUsed, .never: lost = lost ?? task
        case nil: break
        }
        return true
    }
}
