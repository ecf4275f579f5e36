import Basics
import ClusterSession
import Operations
import Sending
import SwarmModel
import SwarmStore

/// What a console's maintenance does at a drained node if the user has given no command.
struct NodeWorkWithoutCommand {
    /// How long a simulated node stays off, which is enough for the managers to notice (DIS-2).
    private static let rebootTime = Duration.seconds(20)

    let node: Node
    let nodes: NodeRunner
    let channel: RunChannel

    func run() async throws {
        if await nodes.session.snapshot().source.isEmbedded { return try await reboot() }
        let owner = await claim?.owner
        let question = RunQuestion(.nodeWork(node.id), "")
        // Another client can cancel the run during a long wait.
        _ = try await channel.ask(question) { await claim.map { $0.owner == owner } ?? false }
    }

    private var claim: Claim? {
        get async {
            let snapshot = await nodes.session.snapshot()
            return Claim(ofMaintenanceIn: snapshot.store, now: snapshot.now)
        }
    }

    private func reboot() async throws {
        nodes.progress.note("\(node.displayName): rebooting the simulated machine")
        nodes.progress.show("\(node.displayName): rebooting")
        let end = await nodes.session.snapshot().now + Self.rebootTime
        _ = try await nodes.session.submit(.fault(.powerOff(node.id)))
        try? await nodes.wait { $0.now >= end || $0.store.node(node.id)?.status.state == .down }
        // An interrupted run must not leave the machine off.
        _ = try await Task { try await nodes.session.submit(.fault(.powerOn(node.id))) }.value
        try Task.checkCancellation()
    }
}
