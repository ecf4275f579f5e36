import ClusterSession
import Compose
package import Operations
import SwarmModel

/// A warning about a stack that does not prevent its deployment.
package enum StackNote: Hashable, Sendable {
    /// The tag points to a different image than at the service's last deployment.
    case moved(String)
    /// The registry lookup failed for at least one image.
    ///
    /// Carries the warning.
    case unknown(String)
    /// The update stops monitoring a task before its health check can declare it unhealthy.
    case shortMonitor(service: String, monitor: Duration, needed: Duration)
    case wave(Int, services: [String])
    case canary(service: String, steps: String)
    /// The deployment gives all tasks the release of an unfinished canary.
    case endsCanary(service: String)
    /// A warning that concerns another operation or the service's data.
    case hazard(String)
    case downtime(DowntimeRisk, services: [String])

    /// Returns a warning if the spec's monitor period is too short for its health check.
    ///
    /// Monitoring starts when a task is running, which it is after its first successful check
    /// (swarmkit: manager/orchestrator/update/updater.go). From then on, failures count even during
    /// the start period (moby: daemon/health.go, `handleProbeResult`).
    init?(monitorOf spec: ServiceSpec) {
        let update = spec.update ?? .standard
        guard let check = spec.task.container.healthCheck, !check.isDisabled, !spec.mode.isJob,
            update.failureAction != .continue
        else { return nil }
        let interval = check.interval > .zero ? check.interval : HealthConfig.defaultInterval
        let retries = check.retries > 0 ? check.retries : HealthConfig.defaultRetries
        let needed = interval * min(retries, 1_000_000)
        guard update.effectiveMonitor < needed else { return nil }
        self = .shortMonitor(service: spec.name, monitor: update.effectiveMonitor, needed: needed)
    }
}

extension StackSteps {
    /// The warnings from registry lookups: one for all failures, and one for each moved tag.
    var notes: [StackNote] { (failedLookups.map { [.unknown($0)] } ?? []) + movedTags }

    /// The warning about the unresolved images of new and changed services.
    private var failedLookups: String? {
        var reasons: [String: String] = [:]
        for case (let image, .unknown(let reason)) in request.facts.images {
            reasons[image] = reason
        }
        guard !reasons.isEmpty else { return nil }
        let items = services(resolver: nil).map(\.item)
        let changed = Set(
            items.filter { ![.unchanged, .credentials].contains($0.change) }.map(\.name)
        )
        let specs = (try? request.stack.serviceSpecs(of: name, resolver: planned)) ?? []
        let images = Set(specs.filter { changed.contains($0.name) }.map(\.task.container.image))
        let failed = reasons.filter { images.contains($0.key) }
        guard let (image, reason) = failed.min(by: { $0.key < $1.key }) else { return nil }
        return failed.count == 1
            ? "cannot resolve \(image) to a digest, so nodes may run different versions (\(reason))"
            : "cannot resolve \(failed.count) images to digests, so nodes may run different "
                + "versions (\(image): \(reason))"
    }

    private var movedTags: [StackNote] {
        let deployed = StackContents(of: name.text, in: store).services.map(
            \.spec.task.container.image
        )
        let pinned = Dictionary(grouping: deployed.filter { $0.contains("@") }) {
            String($0.prefix { $0 != "@" })
        }
        return request.facts.images.sorted { $0.key < $1.key }.compactMap { image, response in
            switch response {
            case .unknown, .unregistered: return nil
            case .resolved(let resolved):
                let isMoved = pinned[image]?.contains { $0 != resolved.reference } ?? false
                return isMoved ? .moved(image) : nil
            }
        }
    }
}
