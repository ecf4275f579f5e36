import Basics
import ClusterSession
import SwarmModel

// Distinguishes a manager without a leader from a slow one.
extension EngineSession {
    /// Keeps ``quorum`` current until the engine reports a leader or stops responding.
    func checkLeader() {
        guard leaderCheck == nil else { return }
        leaderCheck = Task {
            async let _ = followMissingManagers()
            while let pause = await updateQuorum(), (try? await Task.sleep(for: pause)) != nil {}
            if !Task.isCancelled { endLeaderCheck() }
        }
    }

    func endLeaderCheck() {
        leaderCheck?.cancel()
        leaderCheck = nil
        guard quorum != nil || !missingManagers.isEmpty else { return }
        (quorum, missingManagers) = (nil, [])
        publisher.publish(current)
    }

    /// Remembers the managers in the current state for a later loss of the quorum.
    func rememberManagers() {
        let known = KnownManagers(in: mirror.store)
        guard known != knownManagers else { return }
        knownManagers = known
        if known.managers.count > 1 { known.cache(for: attached) }
    }

    /// Returns the managers that the engine lists, or else the managers that skep remembers.
    ///
    /// This works without a leader, and on a locked engine.
    package func listManagers() async -> [QuorumReport.Member] {
        let connection = connection.unverified
        if let status = await Self.firstStatus(of: connection, every: timeout / 2),
            !status.managers.isEmpty
        {
            return await ManagerProbe(connection: connection, status: status).report(
                known: knownManagers
            ).managers
        }
        return knownManagers.managers.map {
            QuorumReport.Member(
                id: $0.id,
                address: $0.address,
                hostname: $0.hostname
            )
        }
    }

    private func followMissingManagers() async {
        repeat {
            guard quorum == nil else { continue }
            let missing = await ManagerProbe.missing(knownManagers, from: connection.unverified)
            guard !Task.isCancelled, missing != missingManagers else { continue }
            missingManagers = missing
            publisher.publish(current)
        } while (try? await Task.sleep(for: timeout / 3)) != nil
    }

    /// Returns the time until the next check, or `nil` if none is needed.
    private func updateQuorum() async -> Duration? {
        let connection = connection.unverified
        // The swarm's ID is not available without a leader, but a node's ID is unique to its swarm.
        guard let status = await Self.firstStatus(of: connection, every: timeout / 2),
            let error = status.error, error.isLossOfLeader, !Task.isCancelled,
            mirror.ownNode ?? status.node == status.node
        else { return nil }
        guard error.isLastingLossOfLeader else { return timeout / 3 }
        let report = await ManagerProbe(connection: connection, status: status)
            .report(known: knownManagers)
        guard !Task.isCancelled else { return nil }
        take(status)
        quorum = report
        publisher.publish(current)
        return ReadSchedule.longestPause
    }

    /// Repeats `/info` without canceling earlier requests, and returns the first result.
    ///
    /// A request that arrives during an election waits for 20 s, even after the manager has started
    /// to reject new requests immediately.
    private static func firstStatus(
        of connection: EngineConnection,
        every interval: Duration
    ) async -> EngineStatus? {
        await withTaskGroup(of: EngineStatus?.self) { group in
            for attempt in 0..<14 {
                group.addTask {
                    guard (try? await Task.sleep(for: interval * attempt)) != nil else {
                        return nil
                    }
                    return try? await EngineStatus(of: connection)
                }
            }
            defer { group.cancelAll() }
            return await group.next() ?? nil
        }
    }
}
