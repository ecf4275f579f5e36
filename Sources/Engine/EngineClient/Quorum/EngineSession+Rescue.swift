import Basics
import ClusterSession
import SwarmModel
import SwarmStore

// Retries and failover while the engine is unreachable.
extension EngineSession {
    /// The status message for a manager that has been demoted to a worker.
    package static let demotedText =
        "the engine is no longer a manager: attach to another manager"

    /// Handles a failed read by retrying with backoff and trying other managers.
    func fail(_ error: EngineError) {
        schedule.failed(at: .now)
        let message = Self.text(for: error)
        // The first state is worth waiting for only during an election.
        let isElection = error.isFromLeaderlessManager
        if !hasLoaded, !isElection || Self.wallNow - lastContact > timeout * 15 {
            startFailure = .helpless("\(connection.target.address)", message)
        }
        begin(problem: message)
        if isElection { checkLeader() } else { endLeaderCheck() }
    }

    /// Marks the engine as unreachable when a response takes longer than a healthy engine would.
    ///
    /// The response may still arrive.
    func watchForSilence(_ timeout: Duration) -> Task<Void, Never> {
        Task { [generation] in
            guard (try? await Task.sleep(for: timeout)) != nil, generation == self.generation,
                !isClosed
            else { return }
            if failure == nil { begin(problem: "no response for \(timeout.components.seconds)s") }
            checkLeader()
        }
    }

    private func begin(problem message: String) {
        if failure == nil {
            managerRoutes = findRoutes(attached, mirror.store.nodes.filter { $0.manager != nil })
        }
        failure = message
        publisher.publish(current)
        guard rescue == nil, !otherTargets.isEmpty else { return }
        rescue = Task { await lookElsewhere() }
    }

    /// Returns the engine's error message, or a message with the next step for known errors.
    static func text(for error: EngineError) -> String {
        if error.message.contains("needs to be unlocked") { return EngineStatus.lockedText }
        // These errors all start with "not a swarm manager" (moby: daemon/cluster/cluster.go,
        // `errNoManager`).
        if error.message.contains("Manager is being prepared") {
            return "the manager is starting, or cannot reach the other managers"
        }
        if error.message.contains("to connect this node to swarm") {
            return "the engine has left its swarm or cannot start it: run docker info on it"
        }
        if error.message.contains("not a swarm manager") { return demotedText }
        if error.message.contains("not part of a swarm") { return "the engine has left its swarm" }
        guard error.isFromLeaderlessManager else { return error.message }
        return error.isLastingLossOfLeader
            ? "the manager has no leader" : "the manager gets no response from a leader"
    }

    // MARK: - Other managers

    /// The original engine and the managers that it listed, except for the engine in use.
    private var otherTargets: [EngineTarget] {
        let advertised = mirror.managerHosts.compactMap { attached.on(host: $0) }
        var seen = Set([connection.target.address])
        return ([attached] + managerRoutes + advertised).filter { seen.insert($0.address).inserted }
    }

    /// A message suffix that describes the reconnection attempts.
    var searchText: String {
        if case .socket = attached.address { return "; retrying this socket only" }
        let addresses = otherTargets.map(\.address)
        let skipped = addresses.filter(foreignAddresses.contains)
            .map { "; skipping \($0) (different swarm)" }.joined()
        let hosts = addresses.filter { !foreignAddresses.contains($0) }.map { "\($0)" }
        guard !hosts.isEmpty else { return skipped + "; retrying" }
        return skipped + "; retrying, and also trying " + hosts.prefix(4).joined(separator: ", ")
    }

    private func lookElsewhere() async {
        var pause = Duration.milliseconds(500)
        var isQuick = true
        while !Task.isCancelled, failure != nil {
            for target in otherTargets {
                guard !Task.isCancelled, failure != nil else { return }
                guard let found = await answering(target, isQuick: isQuick) else { continue }
                guard failure != nil, !isClosed, !Task.isCancelled else {
                    await found.connection.close()
                    return
                }
                return await goOver(to: found.connection, status: found.status)
            }
            guard (try? await Task.sleep(for: pause)) != nil else { return }
            pause = min(pause * 2, ReadSchedule.longestPause)
            // An SSH login to a busy manager can take longer than a quick attempt allows.
            if case .ssh = attached.address { isQuick.toggle() }
        }
    }

    /// Connects to `target` if it is a manager of this swarm and has a leader.
    private func answering(
        _ target: EngineTarget,
        isQuick: Bool
    ) async -> (connection: EngineConnection, status: EngineStatus)? {
        guard let connection = try? await EngineConnection.open(target, isQuick: isQuick).quick
        else { return nil }
        guard let status = try? await EngineStatus(of: connection), !status.isLocked,
            await isOwnSwarm(connection),
            (try? await connection.send(EngineRead.list(.services).request)) != nil
        else {
            await connection.close()
            return nil
        }
        return (connection, status)
    }

    private func isOwnSwarm(_ candidate: EngineConnection) async -> Bool {
        let address = candidate.target.address
        do throws(EngineError) {
            try await pin.verify(candidate)
            foreignAddresses.remove(address)
            return true
        } catch {
            if ClusterPin.isMismatch(error), foreignAddresses.insert(address).inserted {
                publisher.publish(current)
            }
            return false
        }
    }

    private func goOver(to found: EngineConnection, status: EngineStatus) async {
        let last = connection
        generation += 1
        endLeaderCheck()
        connection = found
        connection.writeGate = last.writeGate
        connection.identityCheck = last.identityCheck
        connection.setTimeout(timeout * 10)
        take(status)
        rescue = nil
        schedule = ReadSchedule(now: .now)
        events?.cancel()
        events = Task { await followEvents() }
        nudge.yield()
        // Closing fails the requests that are still waiting for the previous engine.
        await last.close()
    }
}
