import Basics
import Operations
package import SwarmModel
import SwarmStore

/// The release histories of a stack's services, from which its deployments get their outcomes.
struct StackReleases {
    private let store: Store
    private let times: [Int: Moment]
    private var services: [String: (service: Service, history: ReleaseHistory)] = [:]

    /// `times` has the time at which each deployment was recorded, by number.
    init(of stack: String, recordedAt times: [Int: Moment], in store: Store, now: Moment) {
        (self.store, self.times) = (store, times)
        for service in store.services where service.stack == stack {
            services[service.name] = (service, ReleaseHistory(of: service, in: store, now: now))
        }
    }

    func exists(_ spec: ServiceSpec) -> Bool { services[spec.name] != nil }

    /// Finds the release that a service had after a deployment.
    func release(of spec: ServiceSpec, in record: StackRecord) -> Release? {
        guard let (service, history) = services[spec.name], let time = times[record.number] else {
            return nil
        }
        return history.release(of: spec, at: time)
            ?? history.release(
                of: spec.adapted(to: service, networks: record.networks, in: store),
                at: time
            )
    }

    /// Whether a service has the release that it had in a deployment.
    func isCurrent(_ spec: ServiceSpec, of record: StackRecord) -> Bool {
        guard let (service, history) = services[spec.name] else { return false }
        return spec.adapted(to: service, networks: record.networks, in: store)
            .isSameRelease(as: history.current.spec)
    }

    /// Whether a service that was added or given another release since the deployment could be undone.
    func hasChanged(since record: StackRecord, to specs: [ServiceSpec]) -> Bool {
        let recorded = record.specsByName
        return services.keys.contains { recorded[$0] == nil }
            || specs.contains { spec in
                guard exists(spec), let old = recorded[spec.name] else { return false }
                return !isCurrent(old, of: record) && !isCurrent(spec, of: record)
            }
    }

    /// Returns the spec that a service gets when its stack returns to a deployment.
    ///
    /// That is its last good release before the next deployment, which another client may have
    /// deployed. Without such a release, it gets its first one unless that is known to be worse.
    ///
    /// - Parameters:
    ///   - spec: The service's spec in `record`.
    ///   - record: The deployment.
    ///   - next: The next deployment with the service's spec, or `nil` if there was none.
    /// - Returns: The spec.
    func restored(
        _ spec: ServiceSpec,
        of record: StackRecord,
        before next: (record: StackRecord, spec: ServiceSpec?)?
    ) -> ServiceSpec {
        guard let history = services[spec.name]?.history else { return spec }
        let (releases, current) = (history.releases, history.current)
        let successor =
            next == nil
            ? current
            : next.flatMap { next in next.spec.flatMap { release(of: $0, in: next.record) } }
        guard let own = release(of: spec, in: record) else {
            if next == nil, current.restores != nil { return current.spec }
            // Swarm has removed the tasks that showed this release, so only later ones are known.
            let (end, time) = (
                min(successor?.number ?? 0, releases.position), times[record.number] ?? .zero
            )
            let later = releases.filter { release in
                release.startedAt.map { $0 > time } ?? (release.number > 1)
            }
            return later.last { $0.number < end && releases.isGood($0) }?.spec ?? spec
        }
        let isCurrent = own.spec.isSameRelease(as: current.spec)
        if isCurrent, !history.isUnfinished || current.restores != nil { return spec }
        let end = next == nil ? current.number : max(successor?.number ?? 0, own.number + 1)
        // The service alone has already been rolled back that far.
        if current.restores != nil, releases.position < end { return current.spec }
        let good = releases.last { $0.number < end && releases.isGood($0) }
        guard let good else {
            let isNoWorse = own.outcome != .failed || current.outcome == .failed
            return own.number == 1 && isNoWorse ? spec : current.spec
        }
        return good.spec.isSameRelease(as: own.spec) ? spec : good.spec
    }
}

extension StackRecord {
    package var specsByName: [String: ServiceSpec] {
        Dictionary((services ?? []).map { ($0.name, $0) }) { first, _ in first }
    }
}
