import Basics
import ClusterSession
import NodeAccess
import NodeCalls
import Operations
import SwarmModel
import SwarmStore

/// Checks that a node works after maintenance: its engine version, and its service discovery.
struct NodeVerification: Sendable {
    /// Engines also exchange all records every 30 s, which repairs lost messages.
    ///
    /// - Source: moby: daemon/libnetwork/networkdb/cluster.go (`bulkSyncTables`).
    private static let timeout = Duration.seconds(45)

    let node: NodeID
    let drainOptions: MaintenancePlan.DrainSettings
    let nodes: NodeRunner

    /// Returns what is still wrong with the node after the timeout, or `nil`.
    func problem() async throws -> String? {
        try await NodeEngines.using(nodes.session) { engines in
            let speed = await nodes.session.snapshot().clock.speed
            let deadline = ContinuousClock.now + Self.timeout / max(1, speed)
            while let problem = try await check(engines) {
                guard .now < deadline else { return problem }
                nodes.progress.show("checking again: \(problem)")
                for _ in 0..<4 { try await nodes.pause() }
            }
            return nil
        }
    }

    private func check(_ engines: NodeEngines) async throws -> String? {
        let store = await nodes.session.snapshot().store
        guard let current = store.node(node) else { return nil }
        let name = current.displayName
        let version = current.description.engineVersion
        if let expected = drainOptions.expectedVersion,
            DockerVersion(version)?.description != expected
        {
            return "\(name) runs Docker \(version), not \(expected)"
        }
        guard drainOptions.skipsDiscovery != true else { return nil }
        let report: NetworkReport
        do throws(EngineError) {
            report = try await engines.check(NetworkCall(focus: node))
        } catch {
            return error.message
        }
        try Task.checkCancellation()
        if report.findings.contains(where: {
            $0.cause == .discovery && ($0.node == node || $0.peers == [node])
        }) {
            return "\(name) is not back in service discovery. Run skep network check for details."
        }
        if store.nodes.count > 1,
            !report.checked.contains(where: { $0.from != $0.to && $0.to == node })
        {
            nodes.progress.warn(
                "\(name): service discovery was not checked. Run skep network check for the reason."
            )
        }
        return nil
    }
}
