import Basics
import ClusterSession
import SuiteKit
import SwarmModel
import SwarmStore
import Testing

@testable import Console

/// Applies random changes and node failures, then checks that an idle rollout predicts no progress.
enum RandomStatusTests {
    @Suite(.optIn(.long)) struct Long {
        private static let port = PortConfig(
            targetPort: 80,
            publishedPort: 9002,
            publishMode: .host
        )
        /// Text that predicts progress.
        private static let promises = [
            "UPDATING", "ROLLING BACK", "about 0",
            "completes in", "assigning", "preparing", "in restart delay", "waiting for old task",
        ]
        /// Seeds in which a node is lost or drained during an update.
        private static let losses: [UInt64] = [
            20, 29, 33, 114, 116, 185, 237, 251, 302, 354, 383, 398, 547,
        ]

        @Test(arguments: losses + Array(40...70))
        func `an idle rollout predicts no progress on existing, new and attached consoles`(
            seed: UInt64
        )
            throws
        {
            var random = SeededGenerator(seed: seed)
            var live = try LiveCluster(workers: 2)
            try live.create("web", replicas: Bool.random(using: &random) ? 3 : nil) {
                if Bool.random(using: &random) { $0.update = UpdateConfig(order: .startFirst) }
                if seed % 5 == 0 {
                    $0.update = UpdateConfig(failureAction: seed % 2 == 0 ? .rollback : .continue)
                }
                // Limiting restarts lets crashing tasks settle too.
                $0.task.restart = RestartPolicy(delay: .seconds(1), maxAttempts: 1)
            }
            for _ in 0..<4 {
                try Self.change(&live, using: &random)
                live.run(.seconds([1, 5, 60].randomElement(using: &random) ?? 0))
            }
            live.run(.seconds(120))
            var (late, attached) = (live, live)
            late.attachAgain()
            attached.attachToEngine()
            for var console in [live, late, attached] {
                console.command("rollout web")
                #expect(Self.promises.filter { console.text.contains($0) } == [], "\(console.text)")
            }
            let version = live.store.version
            live.run(.seconds(60))
            #expect(live.store.version == version, "it was at rest")
        }

        private static func change(_ live: inout LiveCluster, using random: inout SeededGenerator)
            throws
        {
            let number = UInt64.random(in: 1...5, using: &random)
            let node = "node\(number % 2 + 2)"
            switch Int.random(in: 0..<12, using: &random) {
            case 0: try live.set(.drain, of: node)
            case 1: try live.set(.active, of: node)
            case 2: try live.update("web") { $0.task.container.image = "plain:\(number).1" }
            case 3: try live.update("web") { $0.task.container.image = "plain:crash" }
            case 4:
                try live.update("web") {
                    $0.task.placement.constraints = ["node.hostname != \(node)"]
                }
            case 5: try live.update("web") { $0.endpoint = EndpointSpec(ports: [port]) }
            case 6:
                try live.update("web") {
                    if $0.mode != .global { $0.task.placement.maxReplicas = 1 }
                }
            case 7:
                try live.update("web") {
                    $0.task.resources.reservations.memoryBytes = Int64(number) << 31
                }
            case 8:
                let web = try live.service("web")
                guard web.previousSpec != nil else { return }
                try live.perform(.rollbackService(web.id, version: web.meta.version))
            case 9: try live.perform(.fault(.powerOff(live.node(node).id)))
            case 10: try live.set(.pause, of: node)
            default:
                try live.update("web") {
                    if $0.mode != .global { $0.mode = .replicated(replicas: number) }
                }
            }
        }
    }
}
