import Foundation
import Basics
import ClusterSession
import EngineClient
import SuiteKit
import UncheckedWrites
@testable import NodeAccess
import ProgramKit
import SwarmModel
import SwarmStore
import Testing

/// Tests private images on a real swarm: skep behaves like the Docker CLI, and workers can pull.
///
/// The suite is skipped, with a message, where dockerd or the registry cannot be started.
@Suite(
    .optIn(.real),
    .serialized,
    .enabled(
        if: Lab.obstacle == nil && PrivateRegistry.obstacle == nil,
        "SKIPPED: cannot test with a private registry: \(Lab.obstacle ?? PrivateRegistry.obstacle ?? "")"
    )
)
struct RegistryTests {
    private static let image = PrivateRegistry.host + "/team/web:1"
    private static let all = RequestOptions(sendsRegistryAuth: true, resolvesImage: true)

    /// A manager, a worker, a registry and a session that is logged in to the registry.
    private struct Stage {
        let lab: Lab
        let registry: PrivateRegistry
        let session: EngineSession
        var socket: String { lab.machines[0].socket }

        @discardableResult
        func docker(_ message: String) async throws -> String {
            try await registry.succeed("docker -H unix://\(socket) \(message)")
        }

        func session(password: String) async throws -> EngineSession {
            try await EngineSession.attach(
                to: EngineTarget(
                    address: .socket(path: socket),
                    name: "lab",
                    environment: try registry.home(password: password)
                )
            )
        }

        /// Waits until Docker's output satisfies the condition.
        func await(
            _ message: String,
            _ isDesired: (String) -> Bool
        ) async throws {
            let deadline = ContinuousClock.now + .seconds(120)
            var text = ""
            repeat {
                try #require(
                    ContinuousClock.now < deadline,
                    "timed out; docker \(message) printed: \(text)"
                )
                text = try await docker(message)
            } while !isDesired(text)
        }

        func awaitRunning(_ service: String, _ count: Int = 1) async throws {
            let message =
                "service ps -f desired-state=running --format '{{.Node}} {{.CurrentState}}' \(service)"
            try await `await`(message) { text in
                text.split(separator: "\n").count { $0.hasPrefix("node2 Running") } == count
            }
        }

        func tasks(_ service: String) async throws -> Set<Substring> {
            Set(try await docker("service ps -q \(service)").split(separator: "\n"))
        }

        /// Returns a service's image and platforms as Docker reports them.
        func image(_ service: String) async throws -> String {
            let format =
                "{{.Spec.TaskTemplate.ContainerSpec.Image}} "
                + "{{json .Spec.TaskTemplate.Placement.Platforms}}"
            return try await docker("service inspect -f '\(format)' \(service)")
        }

        func service(_ name: String) async throws -> Service {
            let deadline = ContinuousClock.now + .seconds(60)
            while true {
                let store = await session.snapshot().store
                if let service = store.services.first(where: { $0.name == name }) { return service }
                try #require(
                    ContinuousClock.now < deadline,
                    "timed out waiting for service \(name)"
                )
                try await Task.sleep(for: .milliseconds(20))
            }
        }

        /// Changes a service's image with skep, as `:image SERVICE IMAGE --with-registry-auth`
        /// does.
        func update(_ name: String, to image: String) async throws -> CommandOutcome {
            // The session may not have seen Docker's latest change yet.
            for _ in 0..<100 {
                let service = try await service(name)
                var spec = service.spec
                spec.task.container.image = image
                do throws(EngineError) {
                    return try await session.perform(
                        .updateService(service.id, version: service.meta.version, spec: spec),
                        options: all
                    )
                } catch {
                    guard error == .outOfSequence else { throw error }
                    try await Task.sleep(for: .milliseconds(100))
                }
            }
            throw LabError(text: "the session did not load the latest version of \(name)")
        }
    }

    private static func spec(_ name: String) -> ServiceSpec {
        var spec = ServiceSpec(name: name)
        spec.task.container.image = image
        spec.task.placement.constraints = ["node.role==worker"]
        spec.mode = .replicated(replicas: 1)
        return spec
    }

    private static func withStage(_ body: (Stage) async throws -> Void) async throws {
        await ContractRun.gate.enter(2)
        let result: Result<Void, any Error>
        do {
            try await Lab.with(2) { lab in
                let registry = try await PrivateRegistry.start(on: lab.machines)
                let engines = lab.machines.map { "docker -H unix://\($0.socket)" }
                try await registry.succeed(
                    """
                    \(engines[0]) swarm init --advertise-addr 192.168.99.1 && \(engines[1]) swarm join \
                    --token $(\(engines[0]) swarm join-token -q worker) 192.168.99.1:2377
                    """
                )
                let session = try await EngineSession.attach(
                    to: EngineTarget(
                        address: .socket(path: lab.machines[0].socket),
                        name: "lab",
                        environment: try registry.home(password: "s3cret")
                    )
                )
                let stage = Stage(lab: lab, registry: registry, session: session)
                do { try await body(stage) } catch {
                    await session.close()
                    throw error
                }
                await session.close()
            }
            result = .success(())
        } catch {
            result = .failure(error)
        }
        await ContractRun.gate.leave(2)
        try result.get()
    }

    @Test(.timeLimit(.minutes(15)))
    func `workers pull private images and a moved tag rolls out, as with Docker`() async throws {
        try await Self.withStage { stage in
            let first = try await stage.registry.push("nginx:latest", as: Self.image)
            let outcome = try await stage.session.perform(
                .createService(Self.spec("ours")),
                options: Self.all
            )
            #expect(outcome.warnings == [])
            try await stage.docker(
                """
                service create -q --with-registry-auth --constraint node.role==worker --name theirs \
                \(Self.image)
                """
            )
            try await stage.awaitRunning("ours")
            #expect(try await stage.image("ours").hasPrefix(first + " "))
            #expect(try await stage.image("ours") == stage.image("theirs"))

            // While the tag has not moved, an update by either client keeps the same tasks.
            let before = try await stage.tasks("theirs").union(stage.tasks("ours"))
            #expect(try await stage.update("theirs", to: Self.image).warnings == [])
            let update = "service update -q --with-registry-auth --image \(Self.image)"
            try await stage.docker("\(update) ours")
            // A new replica proves that the orchestrator has processed the spec.
            for name in ["ours", "theirs"] {
                try await stage.docker("service scale -d \(name)=2")
                try await stage.awaitRunning(name, 2)
            }
            let after = try await stage.tasks("theirs").union(stage.tasks("ours"))
            #expect(before.isSubset(of: after) && after.count == before.count + 2)

            // Move the tag to another image.
            let second = try await stage.registry.push("diamol/numbers-web:v1", as: Self.image)
            #expect(first != second)
            #expect(try await stage.update("ours", to: Self.image).warnings == [])
            try await stage.docker("\(update) theirs")
            #expect(try await stage.image("ours").hasPrefix(second + " "))
            #expect(try await stage.image("ours") == stage.image("theirs"))
            try await stage.`await`(
                "service ps --no-trunc -f desired-state=running --format '{{.Image}} {{.CurrentState}}' ours"
            ) { text in
                text.split(separator: "\n").count { $0.hasPrefix(second + " Running") } == 2
            }
        }
    }

    @Test(.timeLimit(.minutes(15)))
    func `a constrained database keeps its task through a backup and new tokens`() async throws {
        try await Self.withStage { stage in
            _ = try await stage.registry.push("nginx:latest", as: Self.image)
            let directory = try ScratchDirectory("tokens")
            let stack = """
                version: "3.8"
                volumes: {data: {}}
                services:
                  db:
                    image: \(Self.image)
                    volumes: ["data:/data"]
                    deploy: {placement: {constraints: [node.hostname == node1]}}
                """
            try stack.write(
                toFile: directory.path + "/stack.yml",
                atomically: true,
                encoding: .utf8
            )

            func run(_ command: String, token: String) async throws -> String {
                try await stage.registry.accept(password: token)
                let result = try await ShellRun.run(
                    "cd \(directory.path) && DOCKER_HOST=unix://\(stage.socket) \(command)",
                    environment: try stage.registry.home(password: token)
                )
                try #require(result.code == 0, "\(command): \(result.text)")
                return try await stage.docker("service ps -q -f desired-state=running shop_db")
            }
            let options = "-c stack.yml shop --with-registry-auth"
            let bySkep = "\(Installed.skep) deploy \(options) --wait"
            let byDocker = "docker stack deploy --detach=false \(options)"

            _ = try await run(bySkep, token: "first")
            let backup = "\(Installed.skep) volume backup shop_data -o data.tar"
            let task = try await run(backup, token: "first")
            #expect(!task.isEmpty)
            #expect(try await run(byDocker, token: "second") == task)
            #expect(try await run(bySkep, token: "third") == task)
        }
    }

    @Test(.timeLimit(.minutes(15)))
    func `a pull through a task fails if the node keeps an old image with the tag`() async throws {
        try await Self.withStage { stage in
            _ = try await stage.registry.push("nginx:latest", as: Self.image)
            var found: NodeID?
            for await snapshot in await stage.session.snapshots() {
                found = snapshot.store.nodes.first { $0.manager == nil && $0.acceptsNewTasks }?.id
                if found != nil { break }
            }
            let worker = try #require(found)
            let pull = TaskPull(session: stage.session)
            try await pull.pull(Self.image, on: worker)
            try await stage.registry.succeed(
                "docker -H unix://\(stage.lab.machines[1].socket) pull \(Self.image)"
            )

            _ = try await stage.registry.push("diamol/numbers-web:v1", as: Self.image)
            try await stage.registry.close(stage.lab.machines[1])
            try await stage.`await`("service ls -q") { $0.isEmpty }
            let stale = await #expect(throws: EngineError.self) {
                try await pull.pull(Self.image, on: worker)
            }
            #expect(stale?.message.contains("No such image") == true)

            try await stage.registry.close(stage.lab.machines[0])
            let unverified = await #expect(throws: EngineError.self) {
                try await pull.pull(Self.image, on: worker)
            }
            #expect(unverified?.message.hasPrefix("cannot verify the pull") == true)
        }
    }

    @Test(.timeLimit(.minutes(15)))
    func `reports a registry that denies access or is down when Docker does`() async throws {
        try await Self.withStage { stage in
            _ = try await stage.registry.push("nginx:latest", as: Self.image)
            let stranger = try await stage.session(password: "wrong")
            let refused = try await stranger.perform(
                .createService(Self.spec("refused")),
                options: Self.all
            )
            await stranger.close()
            #expect(refused.warnings.first?.contains("unauthorized") == true)
            #expect(refused.warnings.first?.contains("wrong") == false)
            #expect(try await stage.image("refused").hasPrefix(Self.image + " "))
            try await stage.`await`("service ps --no-trunc --format '{{.Error}}' refused") {
                $0.contains("No such image")
            }

            try await stage.registry.close(stage.lab.machines[0])
            let outcome = try await stage.session.perform(
                .createService(Self.spec("alone")),
                options: Self.all
            )
            let reported = try await stage.docker(
                "service create -d --constraint node.role==worker --name theirs \(Self.image) 2>&1"
            )
            let message = reported.split(whereSeparator: \.isWhitespace).joined(separator: " ")
            let warning = try #require(outcome.warnings.first)
            #expect(message.contains("image \(Self.image) could not be accessed on a registry"))
            #expect(warning.hasPrefix("cannot resolve \(Self.image) to a digest"))
            // The worker can still reach the registry and has the credentials.
            try await stage.awaitRunning("alone")
            #expect(try await stage.image("alone").hasPrefix(Self.image + " "))
        }
    }
}
