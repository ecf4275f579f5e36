import Basics
import SwarmModel

/// Decides when each part of the cluster's state is read.
///
/// Tasks have no events, and listing all of them is expensive. A service's tasks are therefore read
/// after an event or after its task count changes in the service list. The tasks of converging
/// services are read every 150 ms, with backoff while they do not change. The service list is small
/// and is read every 400 ms, the nodes and the swarm every 5 s, and everything once a minute.
/// Volumes and standalone containers are read after an event, at most once a second. Services that
/// replace tasks too quickly for the counts to change are read in rotation
/// (``FastRestartingServices``). A slow engine is polled less often, so that each kind of request
/// uses only a fraction of its time.
struct ReadSchedule: Sendable {
    typealias Instant = ContinuousClock.Instant

    static let busyPace = Duration.milliseconds(150)
    static let calmPace = Duration.milliseconds(400)
    static let longestPace = Duration.seconds(2)
    static let nodesPace = Duration.seconds(5)
    static let volumesPace = Duration.seconds(1)
    static let fullPace = Duration.seconds(60)
    static let longestPause = Duration.seconds(5)
    /// How long a service is polled after it changes.
    static let warmth = Duration.seconds(2)
    /// The maximum number of objects in one filter.
    ///
    /// Beyond that, all tasks are listed.
    static let mostNamed = 50
    /// In bytes, which is about 200 services.
    static let largeList = 256 * 1_024

    private var marked = Set(EngineList.allCases)
    /// When each list last changed, because a read that began earlier may not show the change.
    private var changedAt: [EngineList: Instant] = [:]
    private var touched: Set<ServiceID> = []
    /// The nodes whose tasks may have changed, with the time of the change.
    private var shaken: [NodeID: Instant] = [:]
    private var warm: [ServiceID: Instant] = [:]
    private var restless: Set<ServiceID> = []
    private var orphans: Set<TaskID> = []
    private var pace = Self.busyPace
    private var servicesDue: Instant
    private var nodesDue: Instant
    private var tasksDue: Instant
    private var fullDue: Instant
    /// The time at which to read volumes after an event, or `nil` if there was no event.
    private var volumesDue: Instant?
    private var volumesFrom: Instant
    /// The time at which to read standalone containers after an event, or `nil` if there was no
    /// event.
    private var containersDue: Instant?
    private var containersFrom: Instant
    /// The earliest time at which all tasks may be listed again.
    private var allTasksFrom: Instant
    private var pauseUntil: Instant?
    private(set) var failures = 0
    private var hearing = EventStreamHealth()
    private var quick: FastRestartingServices

    init(now: Instant) {
        servicesDue = now
        nodesDue = now
        tasksDue = now
        quick = FastRestartingServices(now: now)
        allTasksFrom = now
        volumesFrom = now
        containersFrom = now
        fullDue = now + Self.fullPace
    }

    // MARK: - Due reads

    /// The time of the next read.
    var next: Instant {
        if let pauseUntil { return pauseUntil }
        if !marked.isEmpty { return .now }
        if hasTooMany { return max(tasksDue, allTasksFrom) }
        if !touched.isEmpty || !shaken.isEmpty { return .now }
        let seldom = min(fullDue, volumesDue ?? fullDue, containersDue ?? fullDue)
        let lists = min(servicesDue, nodesDue, seldom, quick.next ?? fullDue)
        return isConverging ? min(lists, tasksDue) : lists
    }

    private var isConverging: Bool { !restless.isEmpty || !warm.isEmpty || !orphans.isEmpty }

    /// The services whose tasks are polled, or must be read once more.
    var polled: Set<ServiceID> { restless.union(touched).union(warm.keys) }

    private var hasTooMany: Bool { max(polled.count, orphans.count, shaken.count) > Self.mostNamed }

    /// Returns the reads that are due, with services before their tasks.
    mutating func due(at now: Instant) -> [EngineRead] {
        if let pauseUntil, pauseUntil > now { return [] }
        pauseUntil = nil
        warm = warm.filter { $0.value > now }
        if fullDue <= now { readEverything() }
        if servicesDue <= now { marked.insert(.services) }
        if let volumesDue, volumesDue <= now { marked.insert(.volumes) }
        if let containersDue, containersDue <= now { marked.insert(.containers) }
        if nodesDue <= now { marked.formUnion([.nodes, .cluster]) }
        if hasTooMany, allTasksFrom <= now, tasksDue <= now { marked.insert(.tasks) }
        if marked.contains(.tasks) { fullDue = max(fullDue, now + Self.fullPace) }
        return EngineList.allCases.filter { marked.contains($0) }.map { .list($0) }
            + tasksDue(at: now)
    }

    private mutating func tasksDue(at now: Instant) -> [EngineRead] {
        guard !marked.contains(.tasks), !hasTooMany else { return [] }
        touched.formUnion(quick.due(at: now, atMost: Self.mostNamed - polled.count))
        var services = touched
        var gone: Set<TaskID> = []
        if tasksDue <= now {
            services.formUnion(restless)
            services.formUnion(warm.keys)
            gone = orphans
        }
        var reads: [EngineRead] = []
        if !services.isEmpty { reads.append(.tasksOf(services.sorted())) }
        if !shaken.isEmpty { reads.append(.tasksOn(shaken.keys.sorted())) }
        if !gone.isEmpty { reads.append(.tasks(gone.sorted())) }
        return reads
    }

    // MARK: - Results

    mutating func wasRead(_ read: EngineRead, at start: Instant, took: Duration, differs: Bool) {
        failures = 0
        switch read {
        case .list(let kind):
            let isCurrent = changedAt[kind] ?? start <= start
            if isCurrent || kind == .volumes || kind == .containers { marked.remove(kind) }
            switch kind {
            case .services: servicesDue = start + max(Self.calmPace, Self.backoff(took, times: 20))
            case .nodes: nodesDue = start + max(Self.nodesPace, Self.backoff(took, times: 20))
            case .volumes:
                volumesFrom = start + max(Self.volumesPace, Self.backoff(took, times: 20))
                volumesDue = isCurrent ? nil : volumesFrom
            case .containers:
                containersFrom = start + max(Self.volumesPace, Self.backoff(took, times: 20))
                containersDue = isCurrent ? nil : containersFrom
            case .tasks:
                allTasksFrom = start + Self.backoff(took, times: 10)
                touched = touched.filter { isTouched($0, after: start) }
                shaken = shaken.filter { $0.value > start }
                setPace(at: start, took: took, differs: differs)
            default: break
            }
        case .tasksOf(let ids):
            touched.subtract(ids.filter { !isTouched($0, after: start) })
            setPace(at: start, took: took, differs: differs)
        case .tasksOn(let ids): shaken = shaken.filter { $0.value > start || !ids.contains($0.key) }
        case .tasks: setPace(at: start, took: took, differs: differs)
        }
    }

    /// The time between two requests.
    ///
    /// It has a limit, so that one slow response delays no later change.
    private static func backoff(_ took: Duration, times factor: Int) -> Duration {
        min(took * factor, took + longestPause)
    }

    private func isTouched(_ service: ServiceID, after time: Instant) -> Bool {
        warm[service].map { $0 > time + Self.warmth } ?? false
    }

    private mutating func setPace(at start: Instant, took: Duration, differs: Bool) {
        pace = differs || !warm.isEmpty ? Self.busyPace : min(pace * 2, Self.longestPace)
        tasksDue = start + max(pace, Self.backoff(took, times: 8))
    }

    /// Records the services with tasks in transition, and the tasks whose service no longer exists.
    mutating func settle(restless services: Set<ServiceID>, orphans tasks: Set<TaskID>) {
        if !services.isSubset(of: restless) || !tasks.isSubset(of: orphans) { hurry(from: .now) }
        restless = services
        orphans = tasks
    }

    /// Records the services that replace tasks quickly, with their task counts.
    mutating func watch(quick services: [ServiceID: Int]) { quick.services = services }

    /// Pauses after a large list that has already changed again.
    ///
    /// Each write of a large deployment would otherwise make the engine send the whole list again.
    mutating func rest(after read: EngineRead, bytes: Int, took: Duration, at now: Instant) {
        guard bytes > Self.largeList, case .list(let kind) = read, marked.contains(kind) else {
            return
        }
        pauseUntil = min(max(pauseUntil ?? now, now) + took * 10, now + Self.longestPause)
    }

    /// Backs off after a failed read, up to five seconds.
    mutating func failed(at now: Instant) {
        failures += 1
        pauseUntil = now + min(.milliseconds(250 * (1 << min(failures, 5))), Self.longestPause)
    }

    // MARK: - Triggers

    mutating func readEverything() { marked = Set(EngineList.allCases) }

    /// Reloads everything, including the lists that are being read, because events were missed.
    mutating func missedEvents(until time: Instant) {
        for list in EngineList.allCases { reload(list, changedAt: time) }
    }

    /// Schedules a reload of the lists that a command may have changed.
    mutating func expectChange(at time: Instant = .now) {
        for list in [EngineList.services, .nodes, .cluster, .volumes] {
            reload(list, changedAt: time)
        }
    }

    /// Schedules a reload of a list, which a request that is already in progress does not satisfy.
    mutating func reload(_ list: EngineList, changedAt time: Instant) {
        marked.insert(list)
        changedAt[list] = time
    }

    /// Schedules a changed service's tasks to be read now and polled for a while.
    mutating func touch(_ service: ServiceID, at now: Instant) {
        touched.insert(service)
        warm[service] = max(warm[service] ?? now, now + Self.warmth)
        hurry(from: now)
    }

    private mutating func hurry(from now: Instant) {
        pace = Self.busyPace
        tasksDue = min(tasksDue, now + Self.busyPace)
    }

    /// Handles an event.
    ///
    /// - Returns: whether the event scheduled a read.
    mutating func record(_ event: EngineEventHint, at now: Instant) -> Bool {
        switch event.type {
        case "node":
            reload(.nodes, changedAt: now)
            reload(.services, changedAt: now)
            if event.action != "remove", let node = NodeID(event.id) { shaken[node] = now }
        case "service":
            hearing.heard(at: now)
            reload(.services, changedAt: now)
            if event.action != "remove", let id = ServiceID(event.id) { touch(id, at: now) }
        case "network" where ["create", "remove", "destroy", "update"].contains(event.action):
            reload(.networks, changedAt: now)
        case "secret": reload(.secrets, changedAt: now)
        case "config": reload(.configs, changedAt: now)
        case "volume" where ["create", "destroy"].contains(event.action):
            (volumesDue, changedAt[.volumes]) = (max(now, volumesFrom), now)
        // Ignore exec events, which health checks generate constantly.
        case "container" where !event.action.hasPrefix("exec_"):
            guard let id = ServiceID(event.service) else {
                (containersDue, changedAt[.containers]) = (max(now, containersFrom), now)
                return true
            }
            touch(id, at: now)
        default: return false
        }
        return true
    }

    /// Records a change of a service's version and returns whether the event stream appears
    /// stalled.
    mutating func sawChange(at now: Instant) -> Bool { hearing.sawChange(at: now) }
}

/// Detects an event stream that has stopped delivering events.
struct EventStreamHealth: Sendable {
    typealias Instant = ContinuousClock.Instant

    private static let timeout = Duration.seconds(2)
    private var lastHeard: Instant?
    private var firstMissed: Instant?

    mutating func heard(at now: Instant) {
        lastHeard = now
        firstMissed = nil
    }

    /// Records a change that the event stream should have reported.
    ///
    /// - Returns: whether the stream has missed changes for so long that it must be stalled.
    mutating func sawChange(at now: Instant) -> Bool {
        if let lastHeard, now - lastHeard < Self.timeout { return false }
        guard let missed = firstMissed else {
            firstMissed = now
            return false
        }
        guard now - missed >= Self.timeout else { return false }
        firstMissed = nil
        return true
    }
}
