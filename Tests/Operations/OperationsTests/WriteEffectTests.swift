import ClusterSession
import Basics
import Localization
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

@testable import Operations

struct WriteEffectTests {
    /// Changes one setting at random.
    private static func change(
        _ spec: inout ServiceSpec,
        in store: Store,
        using random: inout SeededGenerator
    ) {
        let nodes = store.nodes.sorted { $0.displayName < $1.displayName }
        let node = nodes[Int.random(in: nodes.indices, using: &random)]
        let number = UInt64.random(in: 0...5, using: &random)
        switch Int.random(in: 0..<8, using: &random) {
        case 0: spec.task.container.environment = ["N=\(number % 2)"]
        case 1: spec.labels["n"] = "\(number)"
        case 2: if spec.mode != .global { spec.mode = .replicated(replicas: number) }
        case 3: spec.task.placement.constraints = ["node.id != \(node.id)"]
        case 4: spec.task.placement.constraints = ["node.id == \(node.id)"]
        case 5: spec.task.placement.constraints = []
        case 6: spec.task.forceUpdate += 1
        default:
            spec.endpoint = EndpointSpec(ports: [
                PortConfig(targetPort: 80, publishedPort: 8_080 + UInt32(number % 2))
            ])
        }
    }

    @Test(arguments: 1...24 as ClosedRange<UInt64>)
    func `equals what the orchestrator does`(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        var cluster = try TestCluster(seed: seed)
        try cluster.create { if seed % 4 == 0 { $0.mode = .global } }
        for _ in 1...8 {
            let service = try cluster.service()
            var spec = service.spec
            Self.change(&spec, in: cluster.store, using: &random)
            // Only the managers know the ports with which a task has started.
            let effect = WriteEffect(
                of: service,
                sending: spec,
                in: cluster.world.store,
                now: cluster.now
            )
            let before = Set(cluster.running().map(\.id))

            try cluster.docker(service.updating(to: spec))
            cluster.run(.seconds(90))

            let stopped = before.subtracting(cluster.running().map(\.id))
            let started = cluster.running().filter { !before.contains($0.id) }
            let change = SpecDifference.between(service.spec, spec) { $0.short }.map(\.summary)
            let tasks = cluster.store.tasks(of: service.id).map {
                "\($0.slot) \($0.state) \($0.status.error)"
            }
            #expect(effect.stoppedCount() == stopped.count, "\(change): \(tasks)")
            #expect(effect.possibleNodes.isSuperset(of: started.compactMap(\.nodeID)))
            if effect.addedSlots >= 0 { #expect(Set(effect.replaced.map(\.id)) == stopped) }
            if spec.mode != .global { #expect(started.count - stopped.count == effect.addedSlots) }
        }
    }

    @Test(arguments: [true, false])
    func `predicts the tasks that new credentials replace`(hasOldConstraint: Bool) throws {
        var cluster = try TestCluster()
        try cluster.create(replicas: 2) { $0.task.placement.constraints = ["node.role == worker"] }
        if hasOldConstraint {
            try cluster.docker(cluster.update { $0.task.placement.constraints = [] })
        }
        cluster.run(.seconds(10))

        let service = try cluster.service()
        let effect = WriteEffect(
            of: service,
            sending: service.spec,
            in: cluster.store,
            now: cluster.now
        )
        #expect(effect.stoppedCount() == 0)
        #expect(effect.stoppedCount(sendsLogin: true) == (hasOldConstraint ? 2 : 0))
    }

    @Test(arguments: [("plain:crash", true), ("plain:2.0", false)])
    func `refuses a rotation that spreads a failing release`(image: String, isRefused: Bool) throws
    {
        var cluster = try TestCluster()
        try cluster.docker(.createSecret(SecretSpec(name: "tls", data: .sealed([1], size: 1))))
        let secret = try #require(cluster.store.secret(named: "tls"))
        try cluster.create()
        try cluster.skep(cluster.update { $0.task.container.image = image })
        cluster.run(.seconds(60))

        let rotation = try cluster.update {
            $0.task.container.secrets = [
                SecretReference(id: secret.id, name: "tls", file: FileTarget(name: "tls"))
            ]
        }
        #expect(
            ChangePlan([rotation], in: cluster.snapshot).refusals.map(\.override.kind)
                == (isRefused ? [.release] : [])
        )
        let deployment = ChangePlan([rotation], by: Requester(.deployment), in: cluster.snapshot)
        #expect(deployment.refusals.map(\.override.kind) == (isRefused ? [.release] : []))
    }
}
