import Basics
import ClusterSession

// Starts a session and waits for the cluster's state.
extension EngineSession {
    /// Attaches to the engine and reads the whole cluster once.
    ///
    /// The call waits for a slow manager and for a leader election. Attaching to a locked engine
    /// succeeds only without `needsState`. Use ``unlock(key:)`` to unlock it.
    ///
    /// - Throws: ``AttachError`` with a suggested fix.
    /// - Parameters:
    ///   - target: the engine and its connection settings.
    ///   - timeout: the longest time that a healthy engine takes to respond.
    ///   - needsState: false to return as soon as the manager is slow or has no leader. The session
    ///     then reports the reason until it has loaded the state.
    ///   - findRoutes: gives the routes that a failover tries before the advertised addresses.
    ///   - onDelay: receives a message if the state is late, and when the likely cause changes.
    /// - Returns: the session.
    package static func attach(
        to target: EngineTarget,
        timeout: Duration = .seconds(3),
        needsState: Bool = true,
        findRoutes: @escaping RouteFinder = { _, _ in [] },
        onDelay: @Sendable (String) -> Void = { _ in }
    ) async throws(AttachError) -> EngineSession {
        // The user has named this engine, and may just have loaded a key.
        LoginRecord(of: target)?.clear()
        let session = EngineSession(try await EngineConnection.open(target), timeout, findRoutes)
        do throws(AttachError) {
            try await session.begin(needsState: needsState, onDelay: onDelay)
        } catch {
            await session.close()
            throw error
        }
        return session
    }

    private func begin(needsState: Bool, onDelay: (String) -> Void) async throws(AttachError) {
        work = Task {
            let start = await readFirstState()
            guard !Task.isCancelled else { return }
            events = Task { await followEvents(since: start) }
            await readAgainAndAgain()
        }
        let start = ContinuousClock.now
        var reported: [String]?
        let timer = Task {
            guard (try? await Task.sleep(for: timeout * 2 / 3)) != nil else { return }
            publisher.publish(current)
        }
        defer { timer.cancel() }
        for await _ in publisher.join(current) {
            if hasLoaded { return }
            if failure == EngineStatus.lockedText {
                guard needsState else { return }
                throw .locked("\(attached.address)")
            }
            if let startFailure { throw startFailure }
            if let quorum, needsState { throw .noLeader(quorum) }
            if quorum != nil { return }
            guard let failure, .now - start >= timeout * 2 / 3 else { continue }
            guard needsState else { return }
            if reported == nil {
                onDelay(
                    "waiting for the manager (\(failure)). It may be busy, or the managers may be "
                        + "electing a leader or have lost their quorum."
                )
            }
            if !missingManagers.isEmpty, missingManagers != reported {
                onDelay(
                    "the manager has no contact with managers "
                        + missingManagers.joined(separator: ", ")
                        + ". Check that Docker runs on them and that they are connected."
                )
            }
            reported = missingManagers
        }
        throw .unreachable("\(attached.address)", "the request was canceled")
    }

    /// Returns the engine's time before the first list was read, if the engine reports it.
    private func readFirstState() async -> WallTime? {
        var start: WallTime?
        do throws(AttachError) {
            // On a manager, `/info` also waits for a leader.
            let watch = watchForSilence(timeout * 2 / 3)
            defer { watch.cancel() }
            let status = try await EngineStatus(of: connection.unverified)
            take(status)
            start = status.clock?.time
            if status.isLocked { failure = EngineStatus.lockedText }
        } catch {
            (startFailure, failure) = (error, "\(error)")
        }
        if startFailure == nil, failure != EngineStatus.lockedText {
            await readWhatIsDue()
        } else {
            publisher.publish(current)
        }
        return start
    }
}
