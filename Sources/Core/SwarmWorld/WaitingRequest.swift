import Agents
package import Basics
package import SwarmModel
import SwarmStore

/// A request that is blocked until a leader can process it.
///
/// - Source: timelines (h) and (i) in docs/dev/rules/timelines.md: such calls block for up to 20
///   seconds.
struct WaitingRequest: Codable, Sendable {
    static let timeout = Duration.seconds(20)

    let id: RequestID
    let command: ClusterCommand
    let deadline: Moment
    /// The node whose engine received the request, or `nil` for any available manager.
    var node: NodeID?
    /// The earliest time for the round trip to the leader to complete, or `nil` for no delay.
    var arrival: Moment?
    /// Whether the request is known to be below the ``TransactionLimit``, so that it need not be
    /// measured.
    ///
    /// This is only an optimization, so it is not saved.
    var isSmall = false

    private enum CodingKeys: CodingKey { case id, command, deadline, node, arrival }
}

extension World {
    /// Queues a command for ``settle()``, or runs it immediately if it needs no leader.
    mutating func receive(
        _ command: ClusterCommand,
        as id: RequestID,
        via node: NodeID?,
        isSmall: Bool
    ) {
        if managers.isEmpty {
            let result = execute(command)
            if !store.changes.isEmpty { commit(over: nil) }
            return respond(id, result)
        }
        if Self.needsNoLeader(command) { return respond(id, execute(command)) }
        if let node, let rejection = rejection(by: node) { return respond(id, .failure(rejection)) }
        if let since = leaderlessSince(at: node), now - since >= WaitingRequest.timeout {
            return respond(id, .failure(.noLeader))
        }
        waiting.append(
            WaitingRequest(
                id: id,
                command: command,
                deadline: now + WaitingRequest.timeout,
                node: node,
                arrival: detour(of: node).map { now + $0 },
                isSmall: isSmall
            )
        )
    }

    /// Returns the error if a node's engine cannot forward requests at all, or `nil` if it can.
    ///
    /// - Source: Timeline (i), LCK-3.
    package func rejection(by node: NodeID) -> EngineError? {
        if managers.isLocked(node) { return .locked }
        guard agents.isPoweredOn(node) else {
            return .refusedConnection(to: store.node(node)?.status.address ?? "\(node)")
        }
        return managers.isVoter(node) ? nil : .notAManager
    }

    /// Returns the error with which a node's engine would fail a read now, or `nil` if it would
    /// succeed.
    ///
    /// An engine that knows no leader fails all reads. ``store`` still provides the last state.
    ///
    /// - Parameter node: The node to read from, or `nil` for any available manager.
    /// - Returns: The immediate error, or the error with which a blocked call would end.
    /// - Source: RFT-6, timeline (i).
    package func readingRejection(by node: NodeID?) -> EngineError? {
        if let node, let rejection = rejection(by: node) { return rejection }
        guard let since = leaderlessSince(at: node) else { return nil }
        return now - since >= WaitingRequest.timeout ? .noLeader : .deadlineExceeded
    }

    private func leaderlessSince(at node: NodeID?) -> Moment? {
        guard let node else { return managers.leaderlessSince }
        return managers.manager(node)?.leaderlessSince
    }

    /// Returns the extra latency of a request that another manager forwards to the leader.
    private func detour(of node: NodeID?) -> Duration? {
        guard let node, let leader = managers.leader, node != leader else { return nil }
        return topology.quality(between: node, and: leader).roundTrip
    }

    /// Removes and returns the first request that can run now.
    mutating func takeRequest() -> WaitingRequest? {
        guard let leader = managers.leader else { return nil }
        let first = waiting.firstIndex { request in
            guard request.arrival.map({ $0 <= now }) ?? true else { return false }
            guard let node = request.node, node != leader else { return true }
            return managers.isUp(node)
                && topology.quality(between: node, and: leader).carriesSessions
        }
        return first.map { waiting.remove(at: $0) }
    }

    /// The next time at which a waiting request arrives or times out.
    var nextRequestDeadline: Moment? {
        waiting.flatMap { [$0.deadline, $0.arrival ?? .zero] }.filter { $0 > now }.min()
    }

    /// Fails the requests that have timed out.
    mutating func expireWaiting() {
        while let first = waiting.first, first.deadline <= now {
            waiting.removeFirst()
            respond(first.id, .failure(.deadlineExceeded))
        }
    }

    /// Fails the requests that were waiting when the leader stepped down.
    mutating func failWaitingOfLostLeader() {
        let requests = waiting
        waiting = []
        for request in requests { respond(request.id, .failure(.lostLeader)) }
    }

    /// Whether the command acts only on one node or on the simulated machines.
    static func needsNoLeader(_ command: ClusterCommand) -> Bool {
        switch command {
        case .fault, .removeContainer, .stopContainer, .signalContainer, .changeFiles,
            .sendRequests, .request, .leaveSwarm, .unlockSwarm, .forceNewCluster,
            .reportReplica, .reportRuntime:
            true
        case .createService, .updateService, .rollbackService, .removeService, .updateNode,
            .removeNode, .createNetwork, .removeNetwork, .attachNetwork, .detachNetwork,
            .removeTask, .createSecret, .updateSecret, .removeSecret, .createConfig, .updateConfig,
            .removeConfig, .removeVolume, .updateCluster, .rotateJoinToken, .rotateUnlockKey,
            .createVolume, .addNode, .joinSwarm, .setRegistryAuth:
            false
        }
    }
}
