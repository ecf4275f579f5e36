import Basics
import ClusterSession
import Hosting
import Operations
import SuiteKit
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing
import UncheckedWrites

/// Tests `skep run`.
@Suite(.optIn(.system), .serialized) struct RunCommandTests {
    @Test func `prints each line once with the service's variables, and removes its job`()
        async throws
    {
        try await FastSwarm.play { swarm in
            try await swarm.create("web") { $0.task.container.environment = ["COLOR=blue"] }
            let tasks = await swarm.store.allTasks.map(\.id)
            let result = await swarm.skep(
                "run web -- sh -c 'echo $COLOR; echo $COLOR; sleep 20; echo end'"
            )
            #expect(result.output == ["blue", "blue", "end"])
            #expect(result.code == 0)
            #expect(await swarm.store.services.map(\.name) == ["web"])
            #expect(await swarm.store.allTasks.filter(\.isServing).map(\.id) == tasks)
        }
    }

    @Test func `fails with the command, also for a stopped service`() async throws {
        try await FastSwarm.play { swarm in
            try await swarm.create("web") { $0.mode = .replicated(replicas: 0) }
            let result = await swarm.skep("run web -- sh -c 'echo broken >&2; exit 3'")
            #expect(result.output == ["broken"])
            #expect(result.code == 1)
            #expect(result.text.contains("exited with 3"))
            #expect(await swarm.store.services.count == 1)
        }
    }

    @Test func `an interruption removes the job, which cleanup leaves alone while it runs`()
        async throws
    {
        try await FastSwarm.play { swarm in
            try await swarm.create("web")
            let run = Task { await swarm.skep("run web -- sleep 100000") }
            try await swarm.wait { $0.allTasks.count(where: { $0.state == .running }) == 2 }
            #expect(await swarm.skep("cleanup").text.contains("has not ended"))
            #expect(await swarm.store.services.count == 2)
            run.cancel()
            #expect(await run.value.code != 0)
            #expect(await swarm.store.services.count == 1)
        }
    }

    @Test func `cleanup removes the finished job of a killed run`() async throws {
        try await FastSwarm.play { swarm in
            try await swarm.create("web")
            let snapshot = await swarm.session.snapshot()
            let web = try #require(snapshot.store.service(named: "web"))
            let job = OneOffJob(["true"], in: web, tag: "abc", in: snapshot)
            _ = try await swarm.session.perform(.createService(job.spec))
            try await swarm.wait { $0.allTasks.contains { $0.state == .complete } }
            #expect(await swarm.skep("cleanup").code == 0)
            #expect(await swarm.store.services.map(\.name) == ["web"])
        }
    }

    @Test func `a run is the only writer of a stopped service's volume`() async throws {
        try await FastSwarm.play { swarm in
            try await swarm.create("files") {
                $0.task.container.mounts = [Mount(source: "files", target: "/files")]
            }
            #expect(await swarm.skep("run files -- true").code == 1)
            #expect(await swarm.skep("scale files=0").code == 0)
            let run = Task { await swarm.skep("run files -- sleep 100000") }
            try await swarm.wait { $0.allTasks.contains { $0.state == .running } }
            for line in ["run files -- true", "scale files=1"] {
                let result = await swarm.skep(line)
                #expect(result.code == 1 && result.text.contains("--accept data:files"), "\(line)")
            }
            run.cancel()
            _ = await run.value
            #expect(await !swarm.store.allTasks.contains(where: \.isLive))
        }
    }

    @Test func `a simulation says that it cannot run a program`() async throws {
        try await FastSwarm.play { swarm in
            try await swarm.create("web", image: "plain:1.0")
            for command in ["migrate", "sh -c 'echo start; migrate'"] {
                let result = await swarm.skep("run web -- \(command)")
                #expect(result.code == 1)
                #expect(result.text.contains("a simulated cluster cannot run"))
                #expect(await swarm.store.services.count == 1)
            }
        }
    }

    @Test func `a database's volume needs consent, and the job then runs on its node`() throws {
        var swarm = try TestSwarm()
        try swarm.create("db", image: "postgres:16") {
            $0.task.container.mounts = [Mount(source: "data", target: "/var/lib/postgresql/data")]
            $0.task.container.environment = ["POSTGRES_PASSWORD=x"]
        }
        let db = try #require(swarm.world.store.service(named: "db"))
        let home = try #require(swarm.world.store.tasks(of: db.id).last?.nodeID)
        let job = OneOffJob(["true"], in: db, tag: "abc", in: swarm.snapshot)
        #expect(job.refusals.map(\.override.description) == ["data:db"])
        #expect(job.spec.task.placement.constraints == ["node.id==\(home)"])
    }

    @Test func `the job has nothing through which requests find the service`() throws {
        var swarm = try TestSwarm()
        try swarm.perform(.createNetwork(NetworkSpec(name: "back")))
        let network = try #require(swarm.world.store.networks.first { $0.name == "back" }).id
        try swarm.create("web") {
            $0.labels = ["traefik.enable": "true", StackLabel.namespace: "shop"]
            $0.task.container.labels = ["traefik.enable": "true"]
            $0.task.container.hostname = "www"
            $0.task.networks = [NetworkAttachmentSpec(target: network, aliases: ["api"])]
            $0.endpoint = EndpointSpec(ports: [PortConfig(targetPort: 80, publishedPort: 8080)])
        }
        let web = try #require(swarm.world.store.service(named: "web"))
        let spec = OneOffJob(["true"], in: web, tag: "abc", in: swarm.snapshot).spec
        #expect(spec.labels.keys.allSatisfy { $0.hasPrefix("skep.") })
        #expect(spec.task.container.labels.isEmpty && spec.task.container.hostname.isEmpty)
        #expect(spec.task.networks == [NetworkAttachmentSpec(target: network)])
        #expect(spec.endpoint == nil)
    }
}
