package import Basics
import SwarmModel

// How containers respond to connections. Load balancing uses the actual container state, not the
// store.
extension Agents {
    /// Whether a task's container accepts connections.
    ///
    /// Its process must be running, healthy if it has a health check, and not about to stop
    /// (AGT-26, AGT-29).
    package func serves(_ task: TaskID, now: Moment) -> Bool {
        guard let slot = containerSlot(of: task), let container = containers[slot],
            container.phase == .started, let runningAt = container.runningAt, runningAt <= now
        else { return false }
        return container.ending.map { $0.moment > now } ?? true
    }

    /// Whether a task's container has a process, healthy or not, that is not being stopped.
    package func hasProcess(_ task: TaskID) -> Bool {
        containerSlot(of: task).flatMap { containers[$0] }?.phase == .started
    }

    /// The main request path of a task's application, and the ports that its image exposes.
    ///
    /// - Returns: `nil` if the task has no container. The port list is empty if the ports are
    ///   unknown.
    package func front(of task: TaskID) -> (path: String, ports: [UInt32])? {
        guard let profile = profile(of: task) else { return nil }
        let ports = profile.exposedPorts.filter { $0.hasSuffix("/tcp") || !$0.contains("/") }
            .compactMap { UInt32($0.prefix { $0 != "/" }) }
        return (Self.mainResponse(of: profile)?.path ?? "/", ports)
    }

    /// The HTTP status of the next request, assuming that `others` requests are sent before it.
    ///
    /// - Returns: `nil` if the task has no running process.
    package func status(of task: TaskID, after others: Int, now: Moment) -> Int? {
        guard let slot = containerSlot(of: task), let container = containers[slot],
            let age = container.age(at: now), let profile = profile(of: task)
        else { return nil }
        let response = Self.mainResponse(of: profile)
        let extra = container.extraRequests + Int64(others) + 1
        let isHealthy = container.health?.isHealthy(at: age, extra: extra) ?? true
        return isHealthy ? response?.status ?? 200 : response?.failingStatus ?? 500
    }

    private func profile(of task: TaskID) -> ImageProfile? {
        guard let slot = containerSlot(of: task), let container = containers[slot],
            container.image >= 0
        else { return nil }
        return images.profiles[Int(container.image)]
    }

    /// The application's main response, as opposed to its health check endpoint.
    private static func mainResponse(of profile: ImageProfile) -> HTTPResponse? {
        let test = profile.healthCheck?.test.joined(separator: " ") ?? ""
        return profile.answers.first { $0.path == "/" || !test.contains($0.path) }
            ?? profile.answers.first
    }
}
