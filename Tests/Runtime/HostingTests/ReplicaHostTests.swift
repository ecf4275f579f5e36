import Agents
import Basics
import ClusterSession
import Replicas
import SuiteKit
import SwarmModel
import SwarmStore
import Synchronization
import Testing

@testable import Hosting

/// Checks that Swarm's rules hold for a cluster whose replicas are run by a runtime.
@Suite(.optIn(.system)) struct ReplicaHostTests {
    private final class Count: Sendable { let lines = Atomic(0) }

    /// A cluster with a runtime, on a clock that advances while the test waits.
    private final class Bench {
        let kit: HostKit
        let runtime: TableRuntime
        private var current: ClusterHost?
        private var replicas: ReplicaHost?

        init(_ directory: TemporaryDirectory? = nil, nodes: Int = 3) async throws {
            kit = HostKit(directory)
            runtime = TableRuntime()
            current = try await kit.open(replicas: .runtime)
            await begin()
            for number in 1...nodes {
                try await host.addNode("node\(number)", number == 1 ? .manager : .worker)
            }
            await kit.run(host, .seconds(5))
        }

        var host: ClusterHost {
            guard let current else { preconditionFailure("the program is not running") }
            return current
        }

        private func begin() async {
            replicas = await ReplicaHost.begin(host, runtime) { [runtime] snapshot, endpoints in
                runtime.note("\(endpoints.values.count { !$0.isEmpty }) behind ports")
            }
        }

        /// Advances time until the condition is true.
        func wait(
            _ what: Comment,
            _ location: SourceLocation = #_sourceLocation,
            until isSo: () async -> Bool
        ) async {
            for _ in 0..<4_000 {
                if await isSo() { return }
                kit.clock.advance(by: .milliseconds(50))
                _ = await host.snapshot()
                for _ in 0..<20 { await Task.yield() }
            }
            Issue.record(what, sourceLocation: location)
        }

        /// Simulates a crash and restart of skep.
        func crash() async throws {
            await replicas?.stop()
            await host.use(nil)
            replicas = nil
            current = nil
            runtime.revive()
            kit.clock.advance(by: .seconds(30))
            current = try await kit.reopen(replicas: .runtime)
            await begin()
        }

        /// Makes every write to the journal fail, or succeed again.
        func setDisk(isWritable: Bool) async throws {
            try await host.keeper.journal.read {
                try $0.execute("PRAGMA query_only = \(isWritable ? 0 : 1)")
            }
        }

        func tasks(_ service: String) async -> [SwarmTask] {
            let store = await host.store
            return store.service(named: service).map { store.tasks(of: $0.id) } ?? []
        }

        /// Returns whether exactly `count` replicas of the image are running, and the runtime runs
        /// no others.
        func runs(_ count: Int, _ service: String, image: String = "app") async -> Bool {
            let running = await tasks(service).filter { $0.state == .running }
            guard running.count == count, running.allSatisfy({ $0.image == image }) else {
                return false
            }
            return runtime.running == Set(running.map(\.id))
        }

        func update(_ name: String, _ change: (inout ServiceSpec) -> Void) async throws {
            let service = try #require(await host.store.service(named: name))
            var spec = service.spec
            change(&spec)
            _ = try await host.perform(
                .updateService(service.id, version: service.meta.version, spec: spec)
            )
        }
    }

    private static func spec(_ replicas: UInt64, port: UInt32? = nil) -> ServiceSpec {
        var spec = ServiceSpec(
            name: "web",
            task: TaskSpec(container: ContainerSpec(image: "app")),
            mode: .replicated(replicas: replicas)
        )
        spec.task.container.environment = ["SLOT={{.Task.Slot}}"]
        if let port {
            spec.endpoint = EndpointSpec(ports: [PortConfig(targetPort: 80, publishedPort: port)])
        }
        return spec
    }

    @Test func `runs a service's replicas with secrets decrypted and templates expanded`()
        async throws
    {
        let bench = try await Bench()
        try await bench.host.createSecret("key", "open sesame")
        let secret = try #require(await bench.host.store.secrets.first)
        var spec = Self.spec(3, port: 8_080)
        spec.task.container.secrets = [
            SecretReference(id: secret.id, name: "key", file: FileTarget(name: "key"))
        ]
        _ = try await bench.host.perform(.createService(spec))
        await bench.wait("three replicas run") { await bench.runs(3, "web") }
        let replicas = bench.runtime.rows.values.map(\.replica)
        #expect(Set(replicas.flatMap(\.container.environment)) == ["SLOT=1", "SLOT=2", "SLOT=3"])
        #expect(replicas.allSatisfy { $0.ports == [80] && $0.name.hasPrefix("web.") })
        #expect(Set(replicas.map(\.node)).count == 3)
        let file = try #require(replicas.first?.files.first)
        #expect(file.path == "/run/secrets/key")
        #expect(file.data == Array("open sesame".utf8))
        await bench.wait("all are behind the port") {
            bench.runtime.deeds.contains("3 behind ports")
        }
        let task = try #require(await bench.tasks("web").first)
        #expect(task.status.container?.pid == 4_711)
        await bench.host.close()
    }

    @Test func `replaces a replica that is killed externally`() async throws {
        let bench = try await Bench()
        _ = try await bench.host.perform(.createService(Self.spec(2)))
        await bench.wait("two replicas run") { await bench.runs(2, "web") }
        let victim = try #require(bench.runtime.running.min())
        bench.runtime.end(victim, code: 137)
        await bench.wait("another one runs in its place") {
            await bench.runs(2, "web") && !bench.runtime.running.contains(victim)
        }
        let task = try #require(await bench.host.store.task(victim))
        #expect(task.state == .failed)
        #expect(task.status.error == "task: non-zero exit (137)")
        await bench.host.close()
    }

    @Test(arguments: [false, true])
    func `reports a killed replica while the disk fails and replaces it afterward`(
        crashes: Bool
    ) async throws {
        let directory = try TemporaryDirectory()
        defer { withExtendedLifetime(directory) {} }
        let bench = try await Bench(directory)
        _ = try await bench.host.perform(.createService(Self.spec(2, port: 8_080)))
        await bench.wait("two replicas run") { await bench.runs(2, "web") }
        let victim = try #require(bench.runtime.running.min())
        try await bench.setDisk(isWritable: false)
        bench.runtime.end(victim, code: 137)
        await bench.wait("the replacement is waiting") {
            await bench.tasks("web").contains {
                $0.state == .preparing && $0.desiredState == .running
            }
        }
        #expect(await bench.runs(1, "web"))
        #expect(bench.runtime.rows.count == 2)
        #expect(bench.runtime.deeds.last { $0.hasSuffix("behind ports") } == "1 behind ports")
        #expect(await bench.host.snapshot().storageFailure?.contains(directory.path) == true)
        await #expect(throws: EngineError.self) {
            try await bench.update("web") { $0.mode = .replicated(replicas: 5) }
        }
        if crashes { try await bench.crash() } else { try await bench.setDisk(isWritable: true) }
        await bench.wait("the replica is replaced") { await bench.runs(2, "web") }
        #expect(await bench.host.snapshot().storageFailure == nil)
        let tasks = await Set(bench.tasks("web").map(\.id))
        try await bench.crash()
        #expect(bench.host.notes == [])
        #expect(await Set(bench.tasks("web").map(\.id)) == tasks)
        #expect(await bench.host.store.task(victim)?.status.error == "task: non-zero exit (137)")
        await bench.host.close()
    }

    @Test func `keeps the health check output of a replica after a restart`() async throws {
        let directory = try TemporaryDirectory()
        defer { withExtendedLifetime(directory) {} }
        let bench = try await Bench(directory)
        var spec = Self.spec(1)
        spec.task.container.image = "sick"
        spec.task.restart = RestartPolicy(condition: .none)
        _ = try await bench.host.perform(.createService(spec))
        await bench.wait("the task fails") { await bench.tasks("web").first?.state == .failed }
        await bench.host.close()
        try await bench.crash()
        let task = try #require(await bench.tasks("web").first)
        let machine = await HostSession(bench.host).machine(of: try #require(task.nodeID))
        let probe = try #require(machine?.healthRecords[task.id]?.log.last)
        #expect(probe.output == "no")
        #expect(probe.exitCode == 7)
        await bench.host.close()
    }

    @Test func `a manual signal is delivered without stopping the task`() async throws {
        let bench = try await Bench()
        _ = try await bench.host.perform(.createService(Self.spec(1, port: 8080)))
        await bench.wait("it runs") { await bench.runs(1, "web") }
        let task = try #require(await bench.tasks("web").first).id
        _ = try await HostSession(bench.host).perform(.signalContainer(task, signal: "HUP"))
        #expect(bench.runtime.deeds.contains("signal 1"))
        #expect(await bench.host.replicaWork().endpoints[task]?.isEmpty == false)
    }

    @Test func `nodes stay down while the runtime is unresponsive, even after a restart`()
        async throws
    {
        let directory = try TemporaryDirectory()
        defer { withExtendedLifetime(directory) {} }
        let bench = try await Bench(directory)
        _ = try await bench.host.perform(.reportRuntime(isSilent: true))
        try await bench.crash()
        await bench.wait("all down") {
            await bench.host.store.nodes.allSatisfy { $0.status.state == .down }
        }
        _ = try await bench.host.perform(.reportRuntime(isSilent: false))
        await bench.wait("all back") {
            await bench.host.store.nodes.allSatisfy { $0.status.state == .ready }
        }
    }

    @Test func `removes a replica from the load balancer before sending its stop signal`()
        async throws
    {
        let bench = try await Bench()
        _ = try await bench.host.perform(.createService(Self.spec(1, port: 8_080)))
        await bench.wait("it is behind the port") {
            bench.runtime.deeds.contains("1 behind ports")
        }
        try await bench.update("web") { $0.mode = .replicated(replicas: 0) }
        await bench.wait("it is stopped") { bench.runtime.running.isEmpty }
        let deeds = bench.runtime.deeds
        let signal = try #require(deeds.lastIndex(of: "web SIGTERM"))
        let last = try #require(deeds[..<signal].last { $0.hasSuffix("behind ports") })
        #expect(last == "0 behind ports")
        await bench.host.close()
    }

    @Test func `rolls back a failed update`() async throws {
        let bench = try await Bench()
        var spec = Self.spec(3)
        spec.update = UpdateConfig(failureAction: .rollback, monitor: .seconds(2))
        _ = try await bench.host.perform(.createService(spec))
        await bench.wait("three replicas run") { await bench.runs(3, "web") }
        let failures = [
            ("missing", "No such image: missing"),
            ("crash", "task: non-zero exit (1)"),
            ("sick", "task: non-zero exit (143): dockerexec: unhealthy container"),
        ]
        for (image, error) in failures {
            try await bench.update("web") { $0.task.container.image = image }
            await bench.wait("\(image): rolled back") {
                let service = await bench.host.store.service(named: "web")
                guard service?.updateStatus?.state == .rollbackCompleted else { return false }
                return await bench.runs(3, "web")
            }
            let errors = await bench.tasks("web").map(\.status.error)
            #expect(errors.contains(error))
        }
        await bench.host.close()
    }

    @Test func `a start-first update never drops below the desired replica count`() async throws {
        let bench = try await Bench()
        var spec = Self.spec(4)
        spec.update = UpdateConfig(order: .startFirst)
        _ = try await bench.host.perform(.createService(spec))
        await bench.wait("four replicas run") { await bench.runs(4, "web") }
        try await bench.update("web") { $0.task.container.image = "app:2" }
        var fewest = Int.max
        await bench.wait("all are new") {
            fewest = min(fewest, bench.runtime.running.count)
            return await bench.runs(4, "web", image: "app:2")
        }
        #expect(fewest >= 4)
        await bench.host.close()
    }

    @Test func `power loss kills a node's replicas and a drain stops them gracefully`()
        async throws
    {
        let bench = try await Bench()
        _ = try await bench.host.perform(.createService(Self.spec(3)))
        await bench.wait("three replicas run") { await bench.runs(3, "web") }
        let nodes = await bench.host.store.nodes.filter { $0.role == .worker }
        _ = try await bench.host.perform(.fault(.powerOff(nodes[0].id)))
        await bench.wait("they run elsewhere") {
            let tasks = await bench.tasks("web").filter { $0.state == .running }
            return bench.runtime.running.count == 3
                && tasks.count { $0.nodeID != nodes[0].id } == 3
        }
        #expect(bench.runtime.deeds.contains("web SIGKILL"))
        #expect(!bench.runtime.deeds.contains("web SIGTERM"))
        var drained = try #require(await bench.host.store.node(nodes[1].id))
        drained.spec.availability = .drain
        _ = try await bench.host.perform(
            .updateNode(drained.id, version: drained.meta.version, spec: drained.spec)
        )
        await bench.wait("all run on the one that is left") {
            let running = await bench.tasks("web").filter { bench.runtime.running.contains($0.id) }
            return running.count == 3
                && running.allSatisfy { task in
                    task.state == .running && !nodes.contains { $0.id == task.nodeID }
                }
        }
        #expect(bench.runtime.deeds.contains("web SIGTERM"))
        await bench.host.close()
    }

    @Test func `converges after a restart, whichever step skep crashed at`() async throws {
        // An update of two replicas takes about twenty steps.
        for step in 0..<24 {
            let directory = try TemporaryDirectory()
            let bench = try await Bench(directory)
            bench.runtime.killCaller(after: step)
            _ = try await bench.host.perform(.createService(Self.spec(2)))
            await bench.wait("killed, or through") {
                if bench.runtime.isCallerDead { return true }
                return await bench.runs(2, "web")
            }
            if !bench.runtime.isCallerDead {
                try await bench.update("web") { $0.task.container.image = "app:2" }
                await bench.wait("killed, or through") {
                    if bench.runtime.isCallerDead { return true }
                    return await bench.runs(2, "web", image: "app:2")
                }
            }
            try await bench.crash()
            let image = try #require(await bench.host.store.service(named: "web")).spec.task
                .container.image
            await bench.wait("killed after \(step) steps: all runs") {
                await bench.runs(2, "web", image: image)
            }
            #expect(bench.host.notes == [])
            await bench.host.close()
        }
    }

    @Test func `adopts replicas that kept running while skep was down`() async throws {
        let directory = try TemporaryDirectory()
        let bench = try await Bench(directory)
        _ = try await bench.host.perform(.createService(Self.spec(3)))
        await bench.wait("three replicas run") { await bench.runs(3, "web") }
        let before = bench.runtime.running
        try await bench.crash()
        let ended = try #require(before.min())
        bench.runtime.end(ended, code: 0)
        await bench.wait("what ended is replaced") { await bench.runs(3, "web") }
        #expect(bench.runtime.running.intersection(before) == before.subtracting([ended]))
        // Cluster time matches real time, including the period when skep was down.
        let snapshot = await bench.host.snapshot()
        let behind = bench.kit.clock.wallTime - snapshot.wallTime(of: snapshot.now)
        #expect(behind <= .milliseconds(100))
        await bench.host.close()
    }

    @Test func `reads logs from the runtime`() async throws {
        let bench = try await Bench()
        _ = try await bench.host.perform(.createService(Self.spec(2)))
        await bench.wait("two replicas run") { await bench.runs(2, "web") }
        let service = try #require(await bench.host.store.service(named: "web"))
        var lines: [LogLine] = []
        let request = LogRequest(target: .service(service.id), follow: false)
        for await batch in await HostSession(bench.host).logs(request) { lines += batch }
        #expect(lines.count == 2)
        #expect(lines.allSatisfy { $0.text.hasPrefix("line of web.") })
        await bench.host.close()
    }

    @Test func `following a service from its creation misses no lines`() async throws {
        let bench = try await Bench()
        let id = try await bench.host.perform(.createService(Self.spec(2))).createdID
        let service = try #require(id.flatMap { ServiceID($0) })
        let logs = await HostSession(bench.host).logs(LogRequest(target: .service(service)))
        let heard = Count()
        let reading = Task {
            for await batch in logs { heard.lines.add(batch.count, ordering: .relaxed) }
        }
        await bench.wait("both are heard") { heard.lines.load(ordering: .relaxed) == 2 }
        reading.cancel()
        await bench.host.close()
    }

    @Test func `runs in real time only and its directory cannot be opened as a simulation`()
        async throws
    {
        let directory = try TemporaryDirectory()
        let bench = try await Bench(directory)
        let host = bench.host
        #expect(await failure { try await host.setClock(ClockState(speed: 2)) } != nil)
        #expect(await failure { try await host.step(.event) } != nil)
        #expect(await failure { _ = try await host.branch(at: .zero) } != nil)
        await host.close()
        let rejection = await failure { _ = try await bench.kit.open() }
        #expect(rejection?.contains("skep local") == true)
    }
}
