package import SwarmModel

/// An action that a user performs with skep in a scenario.
package enum OperatorAction: Hashable, Codable, Sendable {
    case edit(service: String, SpecChange)
    case pause(service: String)
    case resume(service: String)
    case rollBack(service: String)
    case drain(node: String)
    case rebalance(service: String?)
    case maintain(nodes: [String], stopInPlace: [String])
    case release(ReleaseAction)
    case moveVolume(String, to: String)
    case rotate(config: String)
    case backUp
    /// Restores the latest backup.
    case restore
    /// Cancels the drains and rebalances that are running.
    case cancel
    /// skep exits without any cleanup after it has sent this many more requests.
    case crash(afterRequests: Int)
    /// A new skep process, which knows only the cluster state, resumes or cancels unfinished
    /// operations.
    case recover(cancels: Bool)
}

/// A change to a service, by skep or by another client.
package enum SpecChange: Hashable, Codable, Sendable {
    case image(String)
    case scale(UInt64)
    /// A new image together with one more replica.
    case growingRelease(String)
    case label(String)
    case updateDelay(seconds: Int)
    /// `docker stack deploy`, which replaces the whole spec, including skep's temporary changes.
    case redeploy(ServiceSpec)

    func applied(to old: ServiceSpec) -> ServiceSpec {
        var spec = old
        switch self {
        case .image(let image): spec.task.container.image = image
        case .scale(let count): if old.mode != .global { spec.mode = .replicated(replicas: count) }
        case .growingRelease(let image):
            spec.task.container.image = image
            if let count = old.mode.replicas { spec.mode = .replicated(replicas: count + 1) }
        case .label(let value): spec.labels["team"] = value
        case .updateDelay(let seconds):
            spec.update = old.update ?? .standard
            spec.update?.delay = .seconds(seconds)
        case .redeploy(let whole): spec = whole
        }
        return spec
    }
}
