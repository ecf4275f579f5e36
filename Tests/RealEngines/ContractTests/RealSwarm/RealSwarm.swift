import Basics
import ClusterSession
import EngineClient
import SuiteKit
import SwarmModel
import SwarmStore
import Testing
import UncheckedWrites

/// Tests that Docker and skep can take turns on a real swarm with identical results.
@Suite(
    .optIn(.real),
    .serialized,
    .enabled(
        if: Lab.obstacle == nil,
        "SKIPPED: cannot test skep on a real swarm: \(Lab.obstacle ?? "")"
    )
)
struct RealSwarm {
    private static let stack = """
        services:
          web:
            image: nginx:latest
            command: serve --port 80
            environment: {COLOR: green}
            deploy: {replicas: 2}
          db:
            image: busybox:latest
            command: ["sleep", "100000"]
            stop_grace_period: 1s
            networks: [back]
        networks:
          back:
        """

    @Test(.timeLimit(.minutes(10)), arguments: [1, 5])
    func `UPD-5 deploying with Docker, skep and Docker again keeps the same tasks`(nodes: Int)
        async throws
    {
        try await RealEngine.with(nodes) { engine in
            let file = try engine.file("shop.yml", Self.stack)
            try await engine.deployByDocker(file, as: "shop")
            try await engine.deployBySkep(file, as: "fair")
            for stack in ["shop", "fair"] {
                let tasks = try await engine.runningTasks(of: stack, count: 3)
                let versions = try await (
                    engine.version(of: "\(stack)_web"), engine.version(of: "\(stack)_db")
                )
                let lines = try await engine.deployBySkep(file, as: stack)
                #expect(!lines.contains { $0.hasPrefix("Updating") || $0.hasPrefix("Creating") })
                #expect(try await engine.version(of: "\(stack)_web") == versions.0)
                #expect(try await engine.version(of: "\(stack)_db") == versions.1)
                try await engine.deployByDocker(file, as: stack)
                #expect(try await engine.runningTasks(of: stack, count: 3) == tasks)
                try await engine.deployBySkep(file, as: stack)
                #expect(try await engine.runningTasks(of: stack, count: 3) == tasks)
            }
        }
    }

    private static func stack(constraint: String) -> String {
        """
        services:
          web:
            image: busybox:latest
            command: ["sleep", "100000"]
            stop_grace_period: 1s
            deploy: {placement: {constraints: [\(constraint)]}}
        """
    }

    /// A service without `Placement` can crash a manager permanently: moby#37883.
    @Test(.timeLimit(.minutes(10)))
    func `managers survive a placement change by any client`() async throws {
        try await RealEngine.with { engine in
            let bound = try engine.file("bound.yml", Self.stack(constraint: "node.role == manager"))
            let free = try engine.file("free.yml", Self.stack(constraint: ""))
            func mustLive(_ reason: Comment) async throws {
                try await engine.restart()
                let tasks = try await engine.runningTasks(of: "shop", count: 1)
                #expect(tasks.count == 1, reason)
            }
            try await engine.deployBySkep(bound, as: "shop")
            try await engine.deployBySkep(free, as: "shop")
            try await mustLive("after deploying with and then without a constraint")

            try await engine.docker(
                "service update -d --constraint-add node.role==manager shop_web"
            )
            try await engine.docker("service rollback -d shop_web")
            try await mustLive("after docker added a constraint and rolled it back")

            try await engine.deployBySkep(free, as: "shop")
            try await mustLive("after redeploying the same stack")

            try await engine.deployBySkep(bound, as: "shop")
            try await engine.withSession { session in
                let service = try #require(
                    await session.snapshot().store.service(named: "shop_web")
                )
                let json = try await engine.inspect("service", "shop_web")
                let before = try #require(json["Spec"])
                var task = try #require(before["TaskTemplate"])
                task["Placement"] = nil
                var after = before
                after["TaskTemplate"] = task
                _ = try await session.changeSpec(
                    of: .service(service.id),
                    version: service.meta.version,
                    by: SpecEdit(
                        before: try OrderedJSON.compact(before),
                        after: try OrderedJSON.compact(after)
                    )
                )
            }
            try await mustLive("after deleting the placement in an editor")
        }
    }

    /// Other clients can omit the placement.
    @Test(.timeLimit(.minutes(10)))
    func `a service created without a placement can be updated and rolled back`() async throws {
        try await RealEngine.with { engine in
            let spec: JSONValue = [
                "Name": "shop_web", "Labels": ["com.docker.stack.namespace": "shop"],
                "TaskTemplate": [
                    "ContainerSpec": [
                        "Image": "busybox:latest", "Args": ["sleep", "100000"],
                        "StopGracePeriod": 1_000_000_000,
                    ]
                ],
            ]
            try await engine.post("/services/create", spec)
            let tasks = try await engine.runningTasks(of: "shop", count: 1)
            func change(_ edit: (Service) -> ClusterCommand) async throws {
                try await engine.withSession { session in
                    let store = await session.snapshot().store
                    let service = try #require(store.service(named: "shop_web"))
                    _ = try await session.perform(edit(service))
                }
            }
            try await change { service in
                var spec = service.spec
                spec.task.placement.constraints = ["node.role==manager"]
                return .updateService(service.id, version: service.meta.version, spec: spec)
            }
            try await engine.restart()
            try await change { .rollbackService($0.id, version: $0.meta.version) }
            try await engine.restart()
            let service = try await engine.inspect("service", "shop_web")
            #expect(service["Spec"]?["TaskTemplate"]?["Placement"] == [:])
            #expect(try await engine.runningTasks(of: "shop", count: 1).count == tasks.count)
        }
    }

    @Test(.timeLimit(.minutes(60)))
    func `Docker and skep deploy identical specs`() async throws {
        try await RealEngine.with { engine in
            var compared = 0
            for item in StackCase.all {
                let files = item.files.map { "-c '\($0)'" }.joined(separator: " ")
                let deployed = try? await engine.docker(
                    "stack deploy --detach --resolve-image never \(files) shop",
                    environment: item.environment
                )
                // Other tests cover stacks that the engine rejects, such as one with a missing
                // external network.
                let desired = deployed == nil ? [:] : try await engine.specs(of: "shop")
                try await engine.remove("shop")
                guard deployed != nil else { continue }
                do {
                    try await engine.deployBySkep(
                        item.files,
                        as: "shop",
                        environment: item.environment
                    )
                } catch {
                    Issue.record(
                        "\(item.name): docker deployed the stack, but skep failed: \(error)"
                    )
                }
                let found = try await engine.specs(of: "shop")
                #expect(found == desired, "\(item.name)")
                try await engine.remove("shop")
                compared += 1
            }
            #expect(compared > 5)
        }
    }
}
