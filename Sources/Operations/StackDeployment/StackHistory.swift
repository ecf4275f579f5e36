package import Basics
package import ClusterSession
import Operations
package import SwarmModel
package import SwarmStore

/// A stack's deployment history, which is stored in the swarm.
package struct StackHistory: Sendable {
    /// The number of records to keep.
    ///
    /// Older records are removed when a new one is added, except that of the last good deployment.
    package static let length = 10
    /// The maximum number of retries, a second apart, when saving a record.
    ///
    /// This outlasts a manager restart or an election.
    private static let retryLimit = 60

    package let stack: String
    /// The records, oldest first.
    package let records: [StackRecord]
    /// The cluster time at which each record was written, by number.
    private var times: [Int: Moment] = [:]

    package init(of stack: String, in store: Store) {
        self.stack = stack
        var records: [StackRecord] = []
        for config in store.configs where config.stack == stack {
            guard let record = StackRecord(config, in: store) else { continue }
            records.append(record)
            times[record.number] = config.meta.createdAt
        }
        self.records = records.sorted { $0.number < $1.number }
    }

    package func record(_ number: Int) -> StackRecord? { records.first { $0.number == number } }

    /// Returns the records, with each missing outcome derived from the release history of the
    /// deployed services.
    package func evaluated(in store: Store, now: Moment) -> [StackRecord] {
        evaluated(with: releases(in: store, now: now))
    }

    func releases(in store: Store, now: Moment) -> StackReleases {
        StackReleases(of: stack, recordedAt: times, in: store, now: now)
    }

    func evaluated(with releases: StackReleases) -> [StackRecord] {
        records.map { record in
            guard record.outcome == .unknown else { return record }
            var record = record
            let before = record.number == records.last?.number ? records.dropLast().last : nil
            let earlier = before?.specsByName ?? [:]
            let specs = record.services ?? []
            let outcomes = specs.map { spec -> ReleaseOutcome in
                if let release = releases.release(of: spec, in: record) { return release.outcome }
                // A service that was created again has lost its history. If it has the release from
                // before the deployment, then someone has undone that deployment.
                guard let before, let current = releases[spec.name]?.history.current.spec else {
                    return .unknown
                }
                return releases.matches(current, earlier[spec.name], of: before)
                    ? .incomplete : .unknown
            }
            let worstFirst: [ReleaseOutcome] = [.failed, .incomplete, .inProgress, .succeeded]
            record.outcome = worstFirst.first(where: outcomes.contains) ?? .unknown
            // If any service's outcome is unknown, only the latest deployment may count as
            // succeeded, and only with all of its services.
            if record.outcome == .succeeded, outcomes.contains(.unknown),
                record.number != records.last?.number
                    || specs.contains(where: { releases.wasRemoved($0.name, since: record) })
            {
                record.outcome = .unknown
            }
            return record
        }
    }

    /// Returns the user whose deployment created a service.
    package func creator(of service: String) -> String? {
        records.last { $0.hasCreated(service) }?.author
    }

    /// Stores the final outcomes of deployments, before the next deployment overwrites the service
    /// status that they are derived from.
    package static func storeOutcomes(of stack: String, in session: any ClusterSession) async {
        let snapshot = await session.snapshot()
        let store = snapshot.store
        for record in StackHistory(of: stack, in: store).evaluated(in: store, now: snapshot.now)
        where [.succeeded, .failed, .incomplete].contains(record.outcome) {
            guard let config = store.config(named: StackRecord.name(record.number, of: stack)),
                config.spec.labels[StackRecord.outcomeLabel] == nil
            else { continue }
            var labels = config.spec.labels
            labels[StackRecord.outcomeLabel] = record.outcome.rawValue
            // Without the label, the outcome is derived again the next time.
            _ = try? await session.submitUnlessCanceled(
                .updateConfig(config.id, version: config.meta.version, labels: labels)
            )
        }
    }

    /// Records a deployment with the stack's current services, and removes the oldest records.
    ///
    /// Undo depends on the record, so the write is retried while the cluster is unreachable.
    ///
    /// - Parameters:
    ///   - record: the deployment. Its number and services are filled in.
    ///   - stack: the stack's name.
    ///   - session: a cluster that already shows the deployment.
    ///   - beforeRetry: waits after a transient error. Returns false to stop retrying.
    /// - Returns: the record, or `nil` if the deployment changed nothing since the last record.
    /// - Throws: the engine's error.
    @discardableResult
    package static func note(
        _ record: StackRecord,
        of stack: String,
        in session: any ClusterSession,
        beforeRetry: (EngineError) async -> Bool = { _ in await waitBeforeRetry() }
    ) async throws(EngineError) -> StackRecord? {
        let snapshot = await session.snapshot()
        let store = snapshot.store
        let history = StackHistory(of: stack, in: store)
        var record = record
        let services = services(of: stack, after: record.deltas ?? [], in: store)
        record.services = services
        if record.changes.isEmpty, history.records.last?.services == record.services { return nil }
        let replaced = record.deltas?.compactMap(\.before) ?? []
        for id in (services + replaced).flatMap({ $0.task.networks.map(\.target) }) {
            record.networks["\(id)"] = store.network(id)?.name
        }
        record.number = history.nextNumber
        var (retries, mayExist) = (0, false)
        while true {
            do throws(EngineError) {
                let (config, parts) = record.configs(of: stack)
                for part in parts { try await create(part, in: session) }
                try await session.submit(.createConfig(config))
                break
            } catch {
                if error.isTransient {
                    guard retries < retryLimit, await beforeRetry(error) else { throw error }
                    (retries, mayExist) = (retries + 1, true)
                    continue
                }
                guard error.status == 409, record.number < history.nextNumber + length else {
                    throw error
                }
                // The name is taken, by an attempt whose response was lost or by another client.
                let stored = await StackHistory(of: stack, in: session.snapshot().store)
                    .record(record.number)
                if mayExist, stored?.moment ?? record.moment == record.moment { break }
                (record.number, mayExist) = (record.number + 1, false)
            }
        }
        for config in history.obsoleteConfigs(after: record.number, in: snapshot) {
            _ = try? await session.submit(.removeConfig(config.id))
        }
        return record
    }

    /// The specs to record, without the services that a canary removes after its last step.
    ///
    /// Swarm or another client can already have replaced a spec that the deployment sent.
    static func services(of stack: String, after deltas: [ServiceDelta], in store: Store)
        -> [ServiceSpec]
    {
        let services = StackContents(of: stack, in: store).services
        let pruned = Set(services.flatMap { $0.spec.canary?.deployment?.pruned ?? [] })
        let sent = Dictionary(deltas.compactMap(\.after).map { ($0.name, $0) }) { $1 }
        return services.filter { !pruned.contains($0.name) }.map(\.userSpec).map { live in
            guard let spec = sent[live.name], !live.hasNoDifferences(from: spec) else {
                return live
            }
            return spec
        }
    }

    /// Creates a part of a record, unless an earlier attempt has created it.
    private static func create(_ part: ConfigSpec, in session: any ClusterSession)
        async throws(EngineError)
    {
        do throws(EngineError) {
            try await session.submit(.createConfig(part))
        } catch {
            if error.status != 409 { throw error }
        }
    }

    /// The records that a new one pushes out, and the parts that no remaining record needs.
    private func obsoleteConfigs(after number: Int, in snapshot: ClusterSnapshot) -> [Config] {
        let store = snapshot.store
        let candidates = records.filter {
            $0.restores == nil && $0.deltas != [] && records.isGood($0)
        }
        let good = candidates.last { $0.outcome == .succeeded }?.number
        func configs(isKept: Bool) -> [Config] {
            records.filter { ($0.number > number - Self.length || $0.number == good) == isKept }
                .compactMap { store.config(named: StackRecord.name($0.number, of: stack)) }
        }
        let old = configs(isKept: false)
        let parts = store.configs.filter { $0.stack == stack && StackRecord.isPart($0) }
        guard !parts.isEmpty else { return old }
        let (kept, freed) = (
            configs(isKept: true).flatMap(StackRecord.parts), old.flatMap(StackRecord.parts)
        )
        // Another skep may be about to write the record of a new part.
        return old
            + parts.filter {
                freed.contains($0.name)
                    || !kept.contains($0.name) && snapshot.now - $0.meta.createdAt > .seconds(3_600)
            }
    }

    /// Waits for a second, and returns false if the task is canceled.
    package static func waitBeforeRetry() async -> Bool {
        (try? await Task.sleep(for: .seconds(1))) != nil
    }

    var nextNumber: Int { (records.last?.number ?? 0) + 1 }
}
