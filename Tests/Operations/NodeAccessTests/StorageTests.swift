import Agents
import Basics
import ClusterSession
import EngineClient
import Glibc
import Hosting
@testable import NodeAccess
import NodeCalls
import Operations
import Reports
import SuiteKit
import SwarmModel
import SwarmStore
import Synchronization
import Testing
import UncheckedWrites

/// Queries images, volumes and disks of simulated nodes in the same way as real nodes.
@Suite(.optIn(.system)) struct StorageTests {
    // MARK: - Engine responses

    @Test func `parses an engine's disk usage, including shared image sizes`() throws {
        let usage = try JSONValue(
            bytes: Array(
                """
                {"LayersSize": 900, "Images": [
                  {"Id": "sha256:a", "RepoTags": ["web:1"], "RepoDigests": null, "Size": 500,
                   "SharedSize": 100},
                  {"Id": "sha256:b", "RepoTags": ["<none>:<none>"], "Size": 500, "SharedSize": -1}],
                 "Containers": [{"Id": "c1", "Names": ["/web.1.x"], "ImageID": "sha256:a",
                   "State": "exited", "SizeRw": 7, "Mounts": [{"Type": "volume", "Name": "data"},
                   {"Type": "bind", "Name": ""}]}],
                 "BuildCache": [{"Size": 30, "InUse": false}, {"Size": 40, "InUse": true}]}
                """.utf8
            )
        )
        let diskUsage = NodeDiskUsage(usage: usage)
        #expect(diskUsage.imageSize == 900 && diskUsage.cacheSize == 30)
        #expect(diskUsage.images.map(\.ownSize) == [400, 500])
        #expect(diskUsage.images.map(\.tags) == [["web:1"], []])
        let container = try #require(diskUsage.containers.first)
        #expect(container.name == "web.1.x" && container.isStopped && container.size == 7)
        #expect(container.volumes == ["data"])
    }

    @Test func `parses the API 1.52 format, which lists items under each type's summary`() throws {
        let usage = try JSONValue(
            bytes: Array(
                """
                {"ImageUsage": {"TotalSize": 900, "Items": [{"Id": "sha256:a", "Size": 500}]},
                 "ContainerUsage": {"Items": [{"Id": "c1", "SizeRw": 7}]},
                 "BuildCacheUsage": {"Items": [{"Size": 30}]}}
                """.utf8
            )
        )
        let diskUsage = NodeDiskUsage(usage: usage)
        #expect(diskUsage.imageSize == 900 && diskUsage.cacheSize == 30)
        #expect(diskUsage.images.map(\.size) == [500] && diskUsage.containers.map(\.size) == [7])
    }

    @Test func `extreme sizes do not overflow sums`() throws {
        let huge = JSONValue(Int64.max)
        let entry: JSONValue = ["Size": huge, "SizeRw": huge]
        let entries: JSONValue = [entry, entry, ["Size": JSONValue(Int64.min)]]
        let usage: JSONValue = [
            "LayersSize": huge, "Images": entries, "Containers": entries, "BuildCache": entries,
        ]
        let diskUsage = NodeDiskUsage(usage: usage)
        let sizes =
            diskUsage.images.map(\.size) + diskUsage.containers.map(\.size)
            + [diskUsage.cacheSize, diskUsage.imageSize]
        #expect(sizes.reduce(0, +) > 0)
        var layers = PulledLayers()
        for number in 0..<10_000 {
            layers.note([
                "id": .string("\(number)"), "status": "Downloading",
                "progressDetail": ["current": 1, "total": JSONValue(Int64(1) << 40 - 1)],
            ])
        }
        #expect(layers.sum.total < .max / 100)
    }

    @Test func `reports no disk space for a file system of unbounded size`() {
        var disk = statvfs()
        (disk.f_frsize, disk.f_blocks, disk.f_bavail) = (4_096, 100, 10)
        #expect(DiskSpace(disk) == DiskSpace(total: 409_600, free: 40_960))
        disk.f_blocks = .max
        #expect(DiskSpace(disk) == nil)
        let endless: JSONValue = [
            ["Space Used By Parent", "1 PB"], ["Space Available", "9000 PB"],
        ]
        #expect(DiskSpace(driverStatus: endless) == nil)
    }

    @Test(
        arguments: [
            ("overlay 1000 400 600 40% /\r\n", 600 * 1_024),
            ("Filesystem 1024-blocks Used Available Capacity Mounted on\n/dev/a 9 9 0 100% /\n", 0),
            ("/dev/sdb 1000 100 900 10% /etc/hosts\n", 900 * 1_024),
            ("OCI runtime exec failed: write /tmp/runc-process1: no space left on device", 0),
            ("sh: df: not found\n", nil), ("overlay x y z 40% /", nil), ("", nil),
        ] as [(String, Int?)]
    )
    func `parses the free space from df output`(output: String, free: Int?) {
        #expect(DiskSpace(df: output)?.free == free.map { Int64($0) })
    }

    @Test func `does not measure Docker's directory if containerd stores the images`() {
        func info(_ row: JSONValue) -> JSONValue {
            ["DockerRootDir": "/var/lib/docker", "DriverStatus": [row]]
        }
        let classic = info(["Backing Filesystem", "extfs"])
        #expect(DiskReader.imageDirectory(in: classic) == "/var/lib/docker")
        let containerd = info(["driver-type", "io.containerd.snapshotter.v1"])
        #expect(DiskReader.imageDirectory(in: containerd) == nil)
    }

    @Test func `parses the disk space that storage drivers report`() {
        let mapper: JSONValue = [
            ["Data Space Total", "107.4 GB"], ["Data Space Available", "96.2 GB"],
        ]
        #expect(
            DiskSpace(driverStatus: mapper)
                == DiskSpace(total: 107_400_000_000, free: 96_200_000_000)
        )
        let zfs: JSONValue = [["Space Used By Parent", "300"], ["Space Available", "700"]]
        #expect(DiskSpace(driverStatus: zfs) == DiskSpace(total: 1_000, free: 700))
        #expect(DiskSpace(driverStatus: [["Backing Filesystem", "extfs"]]) == nil)
    }

    @Test func `sums the download progress of layers`() {
        var layers = PulledLayers()
        func event(_ id: String, _ status: String, _ done: Int = 0, _ total: Int = 0) -> JSONValue {
            [
                "id": .string(id), "status": .string(status),
                "progressDetail": ["current": JSONValue(done), "total": JSONValue(total)],
            ]
        }
        for line in [
            event("1.27", "Pulling from library/nginx"), event("a", "Downloading", 5, 10),
            event("b", "Downloading", 20, 30), event("a", "Pull complete"),
        ] { layers.note(line) }
        #expect(layers.sum == (30, 40) && !layers.isNew)
        layers.note(["status": "Status: Downloaded newer image for nginx:1.27"])
        #expect(layers.isNew)
    }

    // MARK: - Simulated machines

    @Test func `each node reports its images, volumes and disk space`() async throws {
        try await withCluster { session, engines in
            let nodes = await session.snapshot().store.nodes.map(\.id)
            _ = try await session.perform(
                .createVolume(NewVolume(name: "data", node: nodes[1], labels: [:], options: [:]))
            )
            let reported = await diskUsage(of: nodes, engines)
            #expect(reported.count == 3)
            for diskUsage in reported.values {
                #expect(diskUsage.images.contains { $0.tags.contains { $0.hasPrefix("nginx:") } })
                let disk = try #require(diskUsage.disk)
                #expect(disk.free > 0 && disk.free < disk.total)
            }
            #expect(reported[nodes[1]]?.volumes == [.init(name: "data", size: 0)])
            #expect(reported[nodes[0]]?.volumes == [])
        }
    }

    @Test func `nodes pull an image once and report their progress`() async throws {
        try await withCluster { session, engines in
            let store = await session.snapshot().store
            let order = try ImagePullRequest("acme/shop:7", parallelism: 2, in: store)
            #expect(order.nodes.count == 3 && order.image == "acme/shop:7")
            let first = await pull(order, engines)
            #expect(first.isComplete)
            #expect(order.nodes.allSatisfy { first.steps[$0] == .there(isNew: true) })
            let again = await pull(order, engines)
            #expect(order.nodes.allSatisfy { again.steps[$0] == .there(isNew: false) })
            let missing = await pull(try ImagePullRequest("nginx:nope", in: store), engines)
            #expect(missing.failures.count == 3 && !missing.isComplete)
            #expect(missing.failures.first?.reason.contains("not found") == true)
        }
    }

    @Test func `only nodes that are eligible for the service pull its image`() async throws {
        try await withCluster { session, engines in
            var spec = ServiceSpec(name: "web", mode: .replicated(replicas: 1))
            spec.task.container.image = "nginx:1.27"
            spec.task.placement.constraints = ["node.role == worker"]
            _ = try await session.perform(.createService(spec))
            let store = await session.snapshot().store
            let order = try ImagePullRequest("docker.io/library/nginx:1.28", in: store)
            #expect(order.nodes.compactMap { store.node($0)?.displayName } == ["node2", "node3"])
            #expect(order.service == store.service(named: "web")?.id)
            #expect(throws: PromptError.self) {
                _ = try ImagePullRequest("No Image", in: store)
            }
        }
    }

    @Test func `pulls through a task when the node's engine is unreachable`() async throws {
        try await withCluster(preloaded: false) { session, _ in
            let node = try #require(await session.snapshot().store.nodes.last?.id)
            try await TaskPull(session: session).pull("nginx:1.27", on: node)
            let error = await #expect(throws: EngineError.self) {
                try await TaskPull(session: session).pull("nginx:nope", on: node)
            }
            #expect(error?.message.contains("No such image") == true)
            let store = await session.snapshot().store
            #expect(store.services.isEmpty)
            #expect(store.allTasks.allSatisfy { $0.milestones.running == nil })
        }
    }

    @Test(arguments: [
        ("nginx:1.28", true, false), ("nginx:nope", true, true), ("nginx:nope", false, false),
    ])
    func `a working task stops only for an image that the nodes can get`(
        image: String,
        isRunning: Bool,
        isRefused: Bool
    ) async throws {
        try await withCluster { session, engines in
            var spec = ServiceSpec(name: "web", mode: .replicated(replicas: isRunning ? 1 : 0))
            spec.task.container.image = "nginx:1.27"
            _ = try await session.perform(.createService(spec))
            await session.host.skip(.seconds(60))
            (spec.task.container.image, spec.mode) = (image, .replicated(replicas: 1))
            let check = ImageCheck(session: session, engines: engines)
            #expect(await (try? check.warnings(for: [spec])) == (isRefused ? nil : []))
            #expect(
                try await check.warnings(for: [spec], accepting: [RiskAcceptance(.image)]) == []
            )
        }
    }

    @Test func `a prune keeps images that are in use or needed for a rollback`() async throws {
        try await withCluster { session, engines in
            var spec = ServiceSpec(name: "web", mode: .global)
            spec.task.container.image = "acme/web:1"
            _ = try await session.perform(.createService(spec))
            await session.host.skip(.seconds(20))
            let service = try #require(await session.snapshot().store.service(named: "web"))
            spec.task.container.image = "acme/web:2"
            _ = try await session.perform(
                .updateService(service.id, version: service.meta.version, spec: spec)
            )
            await session.host.skip(.seconds(120))
            let store = await session.snapshot().store
            let nodes = store.nodes.map(\.id)
            let plan = PrunePlan(await diskUsage(of: nodes, engines), in: store)
            #expect(plan.nodes.count == 3 && plan.size > 0)
            let outcomes = Mutex<[NodeID: PruneOutcome]>([:])
            await engines.ask(.storage(.prune(plan))) { reply in
                if case .storage(.pruned(let node, let outcome)) = reply {
                    outcomes.withLock { $0[node] = outcome }
                }
            }
            let done = outcomes.withLock { $0 }
            #expect(done.values.flatMap(\.failures) == [])
            #expect(done.values.reduce(0) { $0 + $1.freed } == plan.size)
            for diskUsage in await diskUsage(of: nodes, engines).values {
                #expect(diskUsage.images.flatMap(\.tags).sorted() == ["acme/web:1", "acme/web:2"])
            }
            #expect(PrunePlan(await diskUsage(of: nodes, engines), in: store).isEmpty)
        }
    }

    @Test func `a prune keeps a volume that a service would mount after a rollback`() async throws {
        try await withCluster { session, _ in
            var spec = ServiceSpec(name: "web", mode: .replicated(replicas: 0))
            spec.task.container.image = "nginx:1.27"
            spec.task.container.mounts = [Mount(source: "data-{{.Task.Slot}}", target: "/data")]
            _ = try await session.perform(.createService(spec))
            let service = try #require(await session.snapshot().store.service(named: "web"))
            spec.task.container.mounts = []
            _ = try await session.perform(
                .updateService(service.id, version: service.meta.version, spec: spec)
            )
            let store = await session.snapshot().store
            let held = NodeDiskUsage(volumes: [.init(name: "data-1"), .init(name: "date")])
            let node = try #require(store.nodes.first?.id)
            let plan = PrunePlan([node: held], volumes: ["data-1", "date"], in: store)
            #expect(plan.volumeNames == ["date"])
        }
    }

    // MARK: - Helpers

    private func diskUsage(
        of nodes: [NodeID],
        _ engines: NodeEngines
    ) async -> [NodeID: NodeDiskUsage] {
        let reported = Mutex<[NodeID: NodeDiskUsage]>([:])
        await engines.ask(.storage(.list(StorageQuery(nodes: nodes)))) { reply in
            guard case .storage(.diskUsage(let node, let result)) = reply else { return }
            reported.withLock { $0[node] = try? result.get() }
        }
        return reported.withLock { $0 }
    }

    private func pull(_ order: ImagePullRequest, _ engines: NodeEngines) async -> PullRun {
        let run = Mutex(PullRun(order))
        await engines.ask(.storage(.pull(order))) { reply in
            guard case .storage(.pull(let node, let step)) = reply else { return }
            run.withLock { $0.note(step, of: node) }
        }
        return run.withLock { run in
            run.end()
            return run
        }
    }

    private func withCluster(
        preloaded: Bool = true,
        _ body: (HostSession, NodeEngines) async throws -> Void
    ) async throws {
        var configuration = HostConfiguration(
            storage: .memory,
            name: "test",
            seed: 7,
            catalog: .standard
        )
        configuration.preloadsImages = preloaded
        let host = try await ClusterHost.open(configuration)
        let session = HostSession(host)
        for number in 1...3 {
            let role: NodeRole = number == 1 ? .manager : .worker
            _ = try await session.perform(.addNode(NewNode(hostname: "node\(number)", role: role)))
        }
        await host.skip(.seconds(5))
        try await session.setClock(ClockState(speed: 50))
        let engines = NodeEngines(session: session, version: "test")
        try await body(session, engines)
        await engines.close()
        await session.close()
    }
}
