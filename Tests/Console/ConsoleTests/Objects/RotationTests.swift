import Basics
import Cells
import ClusterSession
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

@testable import Console

struct RotationTests {
    private var live: LiveCluster

    init() throws {
        live = try LiveCluster(workers: 2)
        try live.perform(.createConfig(ConfigSpec(name: "site", data: [1])))
        let id = try #require(live.store.config(named: "site")).id
        let site = ConfigReference(id: id, name: "site", file: FileTarget(name: "/site"))
        for name in ["api", "cart", "web"] {
            try live.create(name, replicas: 2) { $0.task.container.configs = [site] }
        }
        try live.create("migrate", image: "plain:oneshot") { spec in
            spec.task.container.configs = [site]
            spec.task.restart = RestartPolicy(condition: .none)
        }
        live.skip(.seconds(90))
    }

    private var configs: [String] {
        live.store.services.flatMap { $0.spec.task.container.configs.map(\.name) }
    }

    private func rotation() -> DataRotation {
        DataRotation(kind: .config, name: "site", newName: nil, path: "/x", in: live.store)
    }

    /// Runs a rotation whose file crashes one service, and with a seed, loses requests and responses.
    private mutating func run(
        _ rotation: DataRotation,
        crashing: String? = nil,
        seed: UInt64? = nil
    ) throws -> RotationRun {
        var random = SeededGenerator(seed: seed ?? 0)
        var runner = OperationRunner(
            RotationRun(rotation, data: [2], in: live.store, describedBy: RolloutDescriber())
        )
        for _ in 0..<600 where !runner.isOver {
            for admitted in runner.step(ClusterSnapshot(of: live.store, now: live.world.now)) {
                let luck = seed == nil ? 2 : Int.random(in: 0..<4, using: &random)
                var result: Result<CommandOutcome, EngineError> = .failure(
                    EngineError(status: 0, message: "lost")
                )
                if luck > 0 {
                    let response = Result { try live.perform(admitted.command) }
                    if luck > 1 {
                        result = response.mapError {
                            $0 as? EngineError ?? EngineError(status: 500, message: "\($0)")
                        }
                    }
                }
                runner.receive(result, now: live.world.now)
            }
            #expect(live.store.services.count { $0.updateStatus?.state == .updating } <= 1)
            if let crashing { try crash(crashing, on: rotation.newName) }
            live.skip(.seconds(1))
        }
        try #require(runner.isOver)
        return runner.operation
    }

    private mutating func crash(_ name: String, on config: String) throws {
        for task in live.store.tasks(of: try live.service(name).id)
        where task.state == .running && task.spec.value.container.configs[0].name == config {
            _ = try? live.perform(.signalContainer(task.id, signal: "KILL"))
        }
    }

    @Test(arguments: [nil, 1, 2, 3, 4, 5, 6] as [UInt64?])
    mutating func `the first failure is rolled back, and later services are not touched`(
        seed: UInt64?
    ) throws {
        let web = try live.service("web").meta.version
        let run = try run(rotation(), crashing: "cart", seed: seed)
        #expect(run.outcome == .failed && run.failure?.hasPrefix("cart: ") == true)
        #expect(configs == ["site-v2", "site", "site", "site"])
        #expect(try live.service("web").meta.version == web)
        #expect(try live.service("cart").spec.marker == nil)
        #expect(live.findings.filter(\.isProblem).map(\.message) == [])
    }

    @Test
    mutating func `a second rotation gets a free name, and includes the services of the first`()
        throws
    {
        _ = try run(rotation(), crashing: "cart")
        #expect(try run(rotation()).outcome == .done)
        #expect(configs == ["site-v3", "site-v3", "site", "site-v3"])
    }

    @Test mutating func `a config that only looks like a later version is left alone`() throws {
        try live.perform(.createConfig(ConfigSpec(name: "site-v2", data: [9])))
        let id = try #require(live.store.config(named: "site-v2")).id
        try live.create("other") {
            $0.task.container.configs = [
                ConfigReference(id: id, name: "site-v2", file: FileTarget(name: "/site"))
            ]
        }
        #expect(rotation().newName == "site-v3")
        #expect(rotation().users(in: live.store).map(\.name) == ["api", "cart", "web"])
    }

    @Test mutating func `a migration runs again only on request`() throws {
        live.command("rotate config site /x")
        #expect(live.details.contains("an update would run them again: migrate"))
        guard case .rotateData(let rerun)? = live.driver.dialog?.contents.offers.first?.change
        else {
            Issue.record("the dialog does not offer the jobs")
            return
        }
        live.type("<esc>")
        #expect(try run(rerun).outcome == .done)
        #expect(configs == ["site-v2", "site-v2", "site-v2", "site-v2"])
    }

    @Test(arguments: [FileObjectKind.config, .secret], [true, false])
    mutating func `the dialog warns of a failing deployment only for a stack's own object`(
        kind: FileObjectKind,
        isOwn: Bool
    ) throws {
        let labels = isOwn ? [StackLabel.namespace: "shop"] : [:]
        let secret = SecretSpec(name: "shop_tls", labels: labels, data: .sealed([1], size: 1))
        try live.perform(.createSecret(secret))
        try live.perform(.createConfig(ConfigSpec(name: "shop_tls", labels: labels, data: [1])))
        live.command("rotate \(kind.rawValue) shop_tls /x")
        let advice = try #require(live.driver.dialog).contents.suggestions.map(\.english)
        #expect(advice.count == (isOwn ? 1 : 0))
        #expect(
            advice.allSatisfy {
                $0.hasPrefix("docker stack deploy of shop fails if")
                    && $0.contains("set name: shop_tls-v2 ")
            }
        )
    }
}
