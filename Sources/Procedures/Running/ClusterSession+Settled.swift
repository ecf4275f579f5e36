import Basics
import ClusterSession
import Stacks
import SwarmModel
import SwarmStore

extension ClusterSession {
    /// Waits for a snapshot that includes recent changes to services.
    ///
    /// An engine's lists lag behind its writes.
    ///
    /// - Parameters:
    ///   - services: the services that were created or updated.
    ///   - progress: receives a message while the cluster is unreachable.
    /// - Returns: the snapshot. The call waits while the cluster is unreachable, because a stale
    ///   snapshot would make this client's change look like another client's.
    /// - Throws: `CancellationError` if the task is canceled.
    func snapshot(
        showing services: [ServiceID],
        reporting progress: (any FrontEnd)? = nil
    ) async throws -> ClusterSnapshot {
        var desired: [ServiceID: UInt64] = [:]
        let versions = await services.mapAtOnce(atMost: snapshot().concurrentRequests) {
            try? await self.version(of: $0, reporting: progress)
        }
        if versions.count < services.count { throw CancellationError() }
        for (id, version) in zip(services, versions) { desired[id] = version }
        while true {
            let snapshot = await snapshot()
            let isNew = desired.allSatisfy { id, version in
                snapshot.store.service(id).map { $0.meta.version >= version } ?? false
            }
            if isNew, snapshot.lostContact == nil { return snapshot }
            progress?.reportSilence(of: snapshot)
            // Stop waiting for a service that has been removed in the meantime.
            for id in desired.keys where snapshot.store.service(id) == nil {
                if try await version(of: id, reporting: progress) == nil { desired[id] = nil }
            }
            try await Task.sleep(for: .milliseconds(50))
        }
    }

    /// Returns the service's current version, or `nil` if the service no longer exists.
    private func version(
        of id: ServiceID,
        reporting progress: (any FrontEnd)?
    ) async throws -> UInt64? {
        var misses = 0
        // Treat the service as removed only after two failed lookups, because one can fail while
        // the engine is reconnecting.
        while misses < 2 {
            if let version = await currentVersion(of: id) { return version }
            // A cluster that runs in this process is always reachable, so the service no longer
            // exists.
            let snapshot = await snapshot()
            if snapshot.source.isEmbedded { return nil }
            progress?.reportSilence(of: snapshot)
            if await swarmJSON() != nil {
                misses += 1
            } else {
                misses = 0
                try await Task.sleep(for: .milliseconds(500))
            }
        }
        return nil
    }
}

extension FrontEnd {
    /// Shows a message if the cluster is unreachable.
    func reportSilence(of snapshot: ClusterSnapshot) {
        if let lost = snapshot.lostContact { show("the cluster is unreachable: \(lost.reason)") }
    }
}
