import Basics
import Operations
package import SwarmModel
import SwarmStore

/// The release histories of a stack's services, from which its deployments get their outcomes.
struct StackReleases {
    struct Entry {
        let service: Service
        let history: ReleaseHistory

        /// When a release was first deployed.
        func start(of release: Release) -> Moment {
            let origin = history.origin(of: release)
            // If Swarm has removed its tasks, only the start of the next release is known.
            let start = history.releases.drop { $0.number < origin.number }.lazy.compactMap(
                \.startedAt
            ).first
            guard origin.number > 1, let start else { return service.meta.createdAt }
            return min(start, lastUpdate)
        }

        /// The time of the last update by a client, as closely as Swarm reports it.
        var lastUpdate: Moment { service.updateStatus?.startedAt ?? service.meta.updatedAt }
    }

    /// The services, sorted by name.
    let entries: [Entry]
    private let indices: [String: Int]
    private let store: Store
    private let times: [Int: Moment]

    /// `times` has the time at which each deployment was recorded, by number.
    init(of stack: String, recordedAt times: [Int: Moment], in store: Store, now: Moment) {
        self.store = store
        self.times = times
        entries = store.services.filter { $0.stack == stack }.map {
            Entry(service: $0, history: ReleaseHistory(of: $0, in: store, now: now))
        }
        indices = Dictionary(zip(entries.map(\.service.name), entries.indices)) { first, _ in first
        }
    }

    subscript(name: String) -> Entry? { indices[name].map { entries[$0] } }

    func time(of record: StackRecord) -> Moment { times[record.number] ?? .zero }

    /// Whether a service was removed since a deployment, and so has lost its history.
    func wasRemoved(_ name: String, since record: StackRecord) -> Bool {
        self[name].map { $0.service.meta.createdAt > time(of: record) } ?? true
    }

    /// Finds the release of a spec that a service had no later than a deployment.
    func release(of spec: ServiceSpec, in record: StackRecord) -> Release? {
        guard let history = self[spec.name]?.history else { return nil }
        return history.release(of: spec, at: time(of: record))
            ?? history.release(of: adapted(spec, of: record), at: time(of: record))
    }

    /// Whether two specs are the same release, apart from moved volumes and recreated objects.
    func matches(_ spec: ServiceSpec, _ recorded: ServiceSpec?, of record: StackRecord) -> Bool {
        guard let recorded else { return false }
        return spec.isSameRelease(as: recorded)
            || adapted(spec, of: record).hasRelease(of: adapted(recorded, of: record))
    }

    private func adapted(_ spec: ServiceSpec, of record: StackRecord) -> ServiceSpec {
        spec.adapted(to: self[spec.name]?.service, networks: record.networks, in: store)
    }
}

extension StackRecord {
    package var specsByName: [String: ServiceSpec] {
        Dictionary((services ?? []).map { ($0.name, $0) }) { first, _ in first }
    }
}
