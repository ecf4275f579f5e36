import Basics
import Cells
import ClusterSession
import Localization
import NodeCalls
import SwarmModel
import SwarmStore
import Procedures
import Testing

@testable import Console
@testable import Reports

/// Tests the screens for the nodes' images, volumes and disks.
@Suite struct NodeStorageTests {
    private let demo = DemoCluster()

    /// Returns a node's disk usage: the demo's images and one unused image.
    private func diskUsage(_ index: Int, free: Int64 = 20 << 30) -> NodeDiskUsage {
        NodeDiskUsage(
            images: [
                .init(id: "sha256:1", tags: ["shop/web:4"], size: 200 << 20),
                .init(id: "sha256:2", tags: ["shop/web:3"], size: 190 << 20),
                .init(id: "sha256:3", tags: ["nginx:1.27"], size: 180 << 20),
            ],
            containers: [
                .init(
                    id: "c1",
                    name: "shop_db.1.x",
                    image: "sha256:9",
                    state: "running",
                    volumes: ["shop_data"]
                ),
                .init(id: "c2", name: "old", image: "sha256:2", state: "exited", size: 1 << 20),
            ],
            volumes: index == 3
                ? [.init(name: "shop_data", size: 5 << 30), .init(name: "junk")] : [],
            disk: DiskSpace(total: 40 << 30, free: free)
        )
    }

    private func calls(_ driver: inout ConsoleDriver) -> [(call: StorageCall, id: NodeCallID)] {
        driver.takeAllEffects().compactMap {
            if case .askNodes(.storage(let call), let id) = $0 { return (call, id) }
            return nil
        }
    }

    private func respond(
        _ driver: inout ConsoleDriver,
        _ id: NodeCallID,
        free: Int64 = 20 << 30
    ) {
        for (index, node) in demo.nodes.enumerated() {
            let reported = diskUsage(index, free: free)
            driver.send(.nodes(id, .storage(.diskUsage(node, .success(reported)))))
        }
        driver.send(.nodes(id, .storage(.ended)))
    }

    @Test func `the disks page queries the nodes and stops when it is closed`() throws {
        var driver = ConsoleDriver(demo.builder)
        driver.command("disks")
        let (call, id) = try #require(calls(&driver).first)
        #expect(call == .list(StorageQuery(nodes: demo.nodes)))
        driver.type("<esc>")
        let stopped = driver.takeEffects().compactMap { effect -> NodeCallID? in
            if case .stopAsking(let id) = effect { id } else { nil }
        }
        #expect(stopped == [id])
    }

    @Test func `the disks page matches its golden files`() throws {
        for (columns, rows) in Golden.sizes {
            var driver = ConsoleDriver(demo.builder, size: Size(columns: columns, rows: rows))
            driver.command("disks")
            let id = try #require(calls(&driver).first).id
            respond(&driver, id)
            try Golden.check(driver.grid(), "disks")
        }
    }

    @Test func `shows the images on each node, their sizes and the users of each volume`() throws {
        var driver = ConsoleDriver(demo.builder)
        driver.command("disks")
        let id = try #require(calls(&driver).first).id
        for (index, node) in demo.nodes.dropLast().enumerated() {
            driver.send(.nodes(id, .storage(.diskUsage(node, .success(diskUsage(index))))))
        }
        let rejection = EngineError(status: 503, message: "node5 is not this machine")
        driver.send(.nodes(id, .storage(.diskUsage(demo.nodes[4], .failure(rejection)))))
        let text = driver.text
        #expect(text.contains("4 of 5 nodes reported"))
        #expect(text.contains("node5  node5 is not this machine"))
        #expect(text.contains("shop_db.1.x"))
        #expect(text.contains("20G"))
        driver.command("images")
        #expect(driver.text.contains("4/4"))
    }

    @Test func `the report of a node that has gone down no longer counts`() throws {
        var builder = demo.builder
        var driver = ConsoleDriver(builder)
        driver.command("disks")
        respond(&driver, try #require(calls(&driver).first).id)
        #expect(driver.text.contains("5 of 5 nodes reported"))
        builder.change(demo.nodes[4]) { $0.status.state = .down }
        driver.show(builder)
        #expect(driver.text.contains("4 of 5 nodes reported"))
        #expect(driver.text.contains("node5  the node is down"))
    }

    @Test func `confirms a pull, runs it in the background and reports the result`() throws {
        var driver = ConsoleDriver(demo.builder)
        driver.command("pull postgres:17")
        // Only one node has the label that the database requires.
        #expect(driver.text.contains("On 1 node, 4 at a time: node4"))
        driver.type("<enter>")
        let (call, id) = try #require(driver.takeProcedures().first)
        let node = demo.nodes[3]
        let request = ImagePullRequest(image: "postgres:17", nodes: [node], service: demo.db)
        #expect(call == AnyProcedure(PullOnNodes(request)))
        driver.send(.run(id, .storage(.pull(node, .pulling(done: 25, total: 100)))))
        #expect(driver.text.contains("25% of 100B"))
        driver.send(.run(id, .storage(.pull(node, .there(isNew: true)))))
        driver.send(.run(id, .ended(.done)))
        #expect(driver.text.contains("All nodes have postgres:17"))
    }

    /// Presses `Pull first` in the image dialog and returns the resulting pull request.
    private func pullFirst(_ driver: inout ConsoleDriver) throws -> (ImagePullRequest, OperationID)
    {
        driver.command("image shop_web shop/web:5")
        #expect(driver.text.contains("Pull first"))
        for _ in 0..<4 where driver.dialog?.focus != .alternative { driver.type("<tab>") }
        driver.type("<enter>")
        let (call, id) = try #require(driver.takeProcedures().first)
        return (try #require(call.base as? PullOnNodes).request, id)
    }

    @Test func `can pull a new image before starting the update`() throws {
        var driver = ConsoleDriver(demo.builder)
        let (imagePull, id) = try pullFirst(&driver)
        #expect(imagePull.nodes.count == 5 && imagePull.service == demo.web)
        for node in imagePull.nodes {
            driver.send(.run(id, .storage(.pull(node, .there(isNew: true)))))
        }
        #expect(driver.takeCommands().isEmpty)
        driver.send(.run(id, .ended(.done)))
        let commands = driver.takeCommands()
        guard case .updateService(demo.web, _, let spec)? = commands.first else {
            Issue.record("no update was sent: \(commands)")
            return
        }
        #expect(spec.task.container.image == "shop/web:5")
    }

    @Test func `does not start the update after a failed pull`() throws {
        var driver = ConsoleDriver(demo.builder)
        let (_, id) = try pullFirst(&driver)
        driver.send(.run(id, .storage(.pull(demo.nodes[0], .failed("manifest unknown")))))
        driver.send(.run(id, .ended(.failed)))
        #expect(driver.takeCommands().isEmpty)
        #expect(driver.dialog?.notice == ["not all nodes have pulled shop/web:5"])
    }

    @Test func `warns if an image would fill a disk`() throws {
        var driver = ConsoleDriver(demo.builder)
        driver.command("image shop_web shop/web:5")
        let id = try #require(calls(&driver).first).id
        #expect(!driver.text.contains("the image needs about"))
        respond(&driver, id, free: 100 << 20)
        #expect(driver.text.contains("node1 has 100M free, but the image needs about 200M"))
    }

    @Test func `prune lists what it will remove and asks for confirmation once`() throws {
        var driver = ConsoleDriver(demo.builder)
        driver.command("prune")
        let id = try #require(driver.takeProcedures().first).id
        #expect(driver.text.contains("Loading: 0 of 5 nodes reported"))
        let usage = Dictionary(
            uniqueKeysWithValues: demo.nodes.enumerated().map { ($1, diskUsage($0)) }
        )
        driver.send(.run(id, .prunePlan(PrunePlan(usage, in: demo.builder.store))))
        driver.send(.run(id, .ended(.done)))
        #expect(driver.text.contains("Keeps everything that running tasks or rollbacks need."))
        for _ in 0..<3 where driver.dialog?.focus != .accept { driver.type("<tab>") }
        driver.type("<enter><enter>")
        let (call, work) = try #require(driver.takeProcedures().last)
        let plan = try #require(call.base as? ApplyPrune).plan
        // The plan removes the container and the image that only this container used.
        #expect(plan.shares.allSatisfy { $0.items.map(\.name) == ["old", "shop/web:3"] })
        #expect(!plan.shares.flatMap(\.spared).isEmpty)
        for node in demo.nodes {
            let outcome = PruneOutcome(freed: 191 << 20, removed: 2)
            driver.send(.run(work, .storage(.pruned(node, outcome))))
        }
        driver.send(.run(work, .ended(.done)))
        #expect(driver.text.contains("freed on 5 nodes"))
    }

    @Test func `prunes volumes only by name, and never while a service mounts them`() {
        let store = demo.builder.store
        let held = [demo.nodes[3]: diskUsage(3)]
        #expect(PrunePlan(held, in: store).volumeNames == [])
        let plan = PrunePlan(held, volumes: ["junk", "shop_data", "nowhere"], in: store)
        #expect(plan.volumeNames == ["junk"] && plan.missing == ["nowhere"])
        #expect(plan.shares.flatMap(\.spared).contains { $0.name == "shop_data" })
    }

    @Test func `keeps the image that a rollback needs`() {
        var demo = demo
        demo.beginUpdate()
        let digest = "nginx@sha256:" + String(repeating: "a", count: 64)
        let held = NodeDiskUsage(images: [
            .init(id: "a", tags: ["shop/web:4"]), .init(id: "b", tags: ["shop/web:5"]),
            .init(id: "c", digests: [digest]),
        ])
        let plan = PrunePlan([demo.nodes[0]: held], in: demo.builder.store)
        #expect(plan.shares.flatMap(\.items).map(\.id) == ["c"])
    }

    @Test func `keeps an image that a container mounts`() {
        var user = NodeDiskUsage.Container(id: "c", name: "c", image: "a", state: "running")
        user.mountedImages = ["docs"]
        let held = NodeDiskUsage(
            images: [.init(id: "b", tags: ["docs:latest"])],
            containers: [user]
        )
        #expect(PrunePlan([demo.nodes[0]: held], in: demo.builder.store).isEmpty)
    }

    @Test func `a read-only console does not prune, pull or run commands`() throws {
        var settings = ConsoleSettings(themeNames: ["dark"], version: "0.1")
        settings.isReadOnly = true
        var driver = ConsoleDriver(demo.builder, settings: settings)
        driver.command("prune")
        #expect(driver.takeProcedures().isEmpty)
        driver.type("<esc>")
        driver.command("disks")
        guard case .list(let query)? = calls(&driver).first?.call else {
            Issue.record("the nodes are not asked")
            return
        }
        #expect(!query.runsCommands)
    }

    @Test(arguments: [
        ("nginx", "nginx:latest", "nginx"),
        ("docker.io/library/nginx:1.27", "nginx:1.27", "nginx"),
        ("example.com:5000/a/b:2", "example.com:5000/a/b:2", "example.com:5000/a/b"),
    ])
    func `matches images by the names that engines list`(
        name: String,
        listed: String,
        repository: String
    ) {
        #expect(ImageReference(name)?.listedName == listed)
        let digest = "sha256:" + String(repeating: "0a", count: 32)
        #expect(ImageReference("\(name)@\(digest)")?.listedName == "\(repository)@\(digest)")
    }
}
