import Basics
package import SwarmModel
import SwarmStore

/// The state that a rollback returns one service to.
package struct ServiceBaseline: Hashable, Codable, Sendable {
    package let name: String
    /// The last good spec, or `nil` if the deployment created the service.
    package private(set) var spec: ServiceSpec?
    /// The images that the service had or was given.
    private var images: [String]
    /// The releases besides ``spec`` that the service had or was given.
    ///
    /// Large records and those of release 0.2.0 omit them.
    var releases: [ServiceSpec]?
    /// The settings that the deployment sent.
    ///
    /// Any other value is a later change, and stays.
    var sent: ServiceSettings?

    /// Returns a service from its live state to a spec, or removes it.
    package init(returning service: Service, to spec: ServiceSpec?) {
        self.init(service.name, spec)
        // Swarm's automatic rollback can coincide with this one.
        if let previous = service.previousSpec { add(previous) }
        add(service.userSpec)
        sent = ServiceSettings(service.userSpec)
    }

    /// The baseline of a service that a deployment is about to change.
    init(before target: ServiceSpec, in store: Store, now: Moment) {
        let change = ServiceChange(target.name, sending: target, in: store, now: now)
        self.init(target.name, change.lastGood ?? change.before)
        if let service = store.service(named: target.name) {
            images.append(service.spec.task.container.image)
            add(service.userSpec)
        }
        prepare(toSend: target, in: store)
    }

    private init(_ name: String, _ spec: ServiceSpec?) {
        self.name = name
        self.spec = spec
        images = spec.map { [$0.task.container.image] } ?? []
        releases = []
    }

    mutating func prepare(toSend target: ServiceSpec, in store: Store) {
        if let service = store.service(named: name) { spec = restoredSpec(of: service) }
        add(target)
        sent = ServiceSettings(target.withoutMarker)
    }

    /// Records a spec that the service can have without a release by another client.
    mutating func add(_ target: ServiceSpec) {
        images = (images + [target, target.withoutMarker].map(\.task.container.image)).uniqued()
        // Another client can end a canary without its deferred changes.
        for release in [target.withoutMarker, target.withoutDeferredChanges] {
            if knownReleases.contains(where: release.isSameRelease) { continue }
            releases = (releases ?? []) + [release]
        }
    }

    var knownReleases: [ServiceSpec] { [spec].compactMap(\.self) + (releases ?? []) }

    /// Whether another client has deployed the service since.
    func isSuperseded(in store: Store) -> Bool {
        guard let service = store.service(named: name) else { return false }
        guard images.contains(service.spec.task.container.image) else { return true }
        guard releases != nil else { return false }
        let current = service.userSpec
        return !knownReleases.contains {
            current.isSameRelease(as: $0)
                || current.isSameRelease(as: $0.adapted(to: service, in: store))
        }
    }

    /// Whether one of the releases to revert was a canary.
    func revertsCanary(in store: Store, now: Moment) -> Bool {
        guard let service = store.service(named: name), !isSuperseded(in: store) else {
            return false
        }
        return ReleaseHistory(of: service, in: store, now: now).releases.contains { release in
            release.canary != nil && releases?.contains(where: release.spec.isSameRelease) == true
        }
    }

    /// The last good spec, with the settings that have changed since the deployment.
    func restoredSpec(of service: Service) -> ServiceSpec? {
        guard let spec, let sent else { return spec }
        var restored = service.userSpec
        sent.revert(&restored, to: spec)
        return restored.withRelease(of: spec)
    }
}
