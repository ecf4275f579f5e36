import Basics
import SwarmModel

/// Polls services that replace a task faster than the service list is polled.
///
/// Between two polls, one task can end and its replacement can start without changing the counts.
/// Nodes other than the attached one send no event for this. The tasks of these services are
/// therefore read in rotation: a few services every five seconds, and at most 1,000 tasks a minute.
struct FastRestartingServices: Sendable {
    typealias Instant = ContinuousClock.Instant

    static let pace = Duration.seconds(5)
    /// How much each task in a response delays the next request, which limits the load on the
    /// engine.
    static let timeATask = Duration.milliseconds(60)
    /// Services are batched until they have this many tasks in total.
    static let tasksATurn = 80
    /// The restart delay below which a service needs this polling.
    ///
    /// With a longer delay, the missing task shows in the service's task counts.
    static let delay = Duration.seconds(1)

    /// The number of tasks of each service.
    var services: [ServiceID: Int] = [:]
    private var last: ServiceID?
    private var dueAt: Instant

    init(now: Instant) { dueAt = now + Self.pace }

    /// The time of the next read, or `nil` if there are no such services.
    var next: Instant? { services.isEmpty ? nil : dueAt }

    /// Returns up to `limit` services whose tasks are due to be read.
    mutating func due(at now: Instant, atMost limit: Int) -> [ServiceID] {
        guard dueAt <= now, !services.isEmpty else { return [] }
        let order = services.keys.sorted()
        let start = last.flatMap { last in order.firstIndex { last < $0 } } ?? 0
        var turn: [ServiceID] = []
        var tasks = 0
        for id in order[start...] + order[..<start] {
            guard turn.count < limit, tasks < Self.tasksATurn else { break }
            turn.append(id)
            tasks += services[id] ?? 0
        }
        last = turn.last ?? last
        dueAt = now + max(Self.pace, Self.timeATask * tasks)
        return turn
    }
}
