import Basics
import ClusterSession
import SwarmModel
import SwarmStore

extension ClusterSession {
    /// A snapshot that shows what was done to services already: an engine's lists come later.
    ///
    /// - Parameters:
    ///   - services: what was made or changed.
    ///   - gone: what was removed.
    ///   - progress: where it is said that the cluster does not answer.
    /// - Returns: the snapshot. A cluster that does not answer is waited for: by an older one, what was
    ///   done just now would be taken for somebody else's change.
    /// - Throws: `CancellationError` when nobody wants to know any more.
    func snapshot(
        showing services: [ServiceID],
        without gone: [ServiceID] = [],
        telling progress: ProgressLine? = nil
    ) async throws -> ClusterSnapshot {
        var wanted: [ServiceID: UInt64] = [:]
        for id in services { wanted[id] = try await version(of: id, telling: progress) }
        while true {
            let snapshot = await snapshot()
            let isNew = wanted.allSatisfy { id, version in
                snapshot.store.service(id).map { $0.meta.version >= version } ?? false
            }
            let isOver = isNew && gone.allSatisfy { snapshot.store.service($0) == nil }
            if isOver, snapshot.lostContact == nil { return snapshot }
            progress?.tellSilence(of: snapshot)
            // One that somebody has removed meanwhile is not waited for.
            for id in wanted.keys where snapshot.store.service(id) == nil {
                if try await version(of: id, telling: progress) == nil { wanted[id] = nil }
            }
            try await Task.sleep(for: .milliseconds(50))
        }
    }

    /// The version that a service has now; `nil` if there is no such service any more.
    private func version(
        of id: ServiceID,
        telling progress: ProgressLine?
    ) async throws -> UInt64? {
        var misses = 0
        // One answer may fall into the moment in which an engine comes back.
        while misses < 2 {
            if let text = await json(of: .service(id)) {
                let object = try? JSONValue(bytes: Array(text.utf8))
                return object?["Version"]?["Index"]?.integer.map { UInt64(clamping: $0) }
            }
            // A cluster in this process answers always.
            let snapshot = await snapshot()
            if snapshot.source.isEmbedded { return nil }
            progress?.tellSilence(of: snapshot)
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

extension ProgressLine {
    /// Says that a cluster does not answer, if that is so.
    fileprivate func tellSilence(of snapshot: ClusterSnapshot) {
        if let lost = snapshot.lostContact { show("the cluster does not answer: \(lost.reason)") }
    }
}
