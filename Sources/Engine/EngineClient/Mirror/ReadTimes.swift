import Basics
import SwarmModel

/// Tracks how current the mirrored services and tasks are, by the engine's clock.
struct ReadTimes: Sendable {
    /// When the service list was requested.
    ///
    /// It shows which services have other tasks than before.
    private var services = Moment.zero
    /// When the tasks were last known, for the services that are changing.
    private var tasks: [ServiceID: Moment] = [:]

    /// The mirror shows what happened before this time.
    var oldest: Moment { tasks.values.reduce(services, min) }

    /// Records a request that was sent at `time`, and the services that its response has changed.
    mutating func record(_ read: EngineRead, at time: Moment, changed: [ServiceID]) {
        switch read {
        case .list(.services):
            for id in changed where tasks[id] == nil { tasks[id] = services }
            services = time
        case .list(.tasks): tasks = tasks.mapValues { _ in time }
        case .tasksOf(let ids): for id in ids { tasks[id] = time }
        case .list, .tasksOn, .tasks: break
        }
    }

    /// Forgets the services whose tasks are no longer polled.
    mutating func keep(_ polled: Set<ServiceID>) {
        tasks = tasks.filter { polled.contains($0.key) }
    }
}
