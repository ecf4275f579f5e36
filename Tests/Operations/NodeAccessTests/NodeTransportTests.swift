import Localization
import Agents
import Basics
import ClusterSession
import EngineClient
import Foundation
import Hosting
import SuiteKit
import UncheckedWrites
@testable import NodeAccess
import NodeCalls
import SwarmModel
import SwarmStore
import Synchronization
import Testing

/// Tests which connections to a node are tried, and their results.
@Suite(.optIn(.system)) struct NodeTransportTests {
    private func node(_ name: String, _ address: String = "10.0.0.4") throws -> Node {
        Node(
            id: try #require(NodeID("dxejbanocfdxxti1h3x074rt8")),
            spec: NodeSpec(),
            status: NodeStatus(state: .ready, address: address),
            description: NodeDescription(hostname: name)
        )
    }

    private func candidates(
        from attached: String,
        to node: Node,
        _ settings: [String: NodeSettings] = [:],
        hosts: [String] = [],
        own: String = ""
    ) throws -> [String] {
        let directory = NSTemporaryDirectory() + "skep-ssh-\(UInt32.random(in: 0 ... .max))"
        try hosts.map { "Host \($0) *.example\n" }.joined()
            .write(toFile: directory, atomically: true, encoding: .utf8)
        defer { try? FileManager.default.removeItem(atPath: directory) }
        let transports = NodeTransports(
            attached: EngineTarget(address: try EngineAddress(attached), name: "x"),
            settings: settings,
            names: SSHNames(file: directory)
        ) { $0 == own }
        return try transports.transports(to: node).map { "\($0.address)" }
    }

    @Test func `tries ssh first, then the transport of the attached engine`() throws {
        let worker = try node("worker1")
        #expect(try candidates(from: "/run/x.sock", to: worker) == ["ssh://10.0.0.4"])
        #expect(
            try candidates(from: "tcp://manager:2376", to: worker)
                == ["ssh://10.0.0.4", "tcp://10.0.0.4:2376"]
        )
        #expect(
            try candidates(from: "ssh://ann@manager:2222", to: worker) == [
                "ssh://ann@10.0.0.4:2222"
            ]
        )
    }

    @Test func `a failover uses the node settings, and otherwise keeps its transport`() throws {
        let attached = EngineTarget(
            address: try EngineAddress("tcp://manager:2376"),
            name: "production"
        )
        let routes = NodeEngines.failoverRoutes(
            from: attached,
            to: try [node("m2"), node("m3")],
            settings: ["m2": NodeSettings(address: "ssh://alias")]
        )
        #expect(routes.map { "\($0.address)" } == ["ssh://alias", "tcp://10.0.0.4:2376"])
        #expect(routes.first?.name == "production via m2")
    }

    @Test(arguments: [
        ("ops@node4: Permission denied (publickey).", "ssh-add"),
        ("dial unix /var/run/docker.sock: connect: permission denied", "docker group"),
        (
            "dial unix /var/run/docker.sock: connect: no such file or directory",
            "Start the Docker daemon"
        ),
    ])
    func `each ssh error gets its own fix`(message: String, fix: String) {
        #expect("\(AttachError.noShell("ssh://node4", SSHFailure(output: message)))".contains(fix))
    }

    @Test func `a node without a route is offered the manager as a jump host`() throws {
        var attempt = FailedConnection(address: "ssh://10.0.0.4", reason: "No route to host")
        attempt.sshProblem = .noRoute
        let failure = UnreachedNode([attempt])
        let help = failure.offeringJump(through: try EngineAddress("ssh://ops@manager:2222"))
            .attempts[0].help
        #expect(help.english.contains(#"{jump: "ops@manager:2222"}"#))
    }

    @Test func `tries the local socket first for the local engine`() throws {
        let found = try candidates(from: "/run/x.sock", to: node("worker1"), own: "10.0.0.4")
        #expect(found == ["unix:///var/run/docker.sock", "ssh://10.0.0.4"])
    }

    @Test func `prefers a known ssh host name to the node address, which may be unspecified`()
        throws
    {
        let found = try candidates(from: "/run/x.sock", to: node("worker1"), hosts: ["worker1"])
        #expect(found == ["ssh://worker1"])
        #expect(
            try candidates(from: "/run/x.sock", to: node("worker1", "0.0.0.0")) == ["ssh://worker1"]
        )
    }

    @Test func `uses the connection settings from the configuration`() throws {
        let worker = try node("worker1")
        func found(_ settings: NodeSettings) throws -> [String] {
            let all = NodeSettings(user: "ann")
            let others = [NodeSettings.everyNode: all, "worker1": settings]
            return try candidates(
                from: "tcp://manager:2376",
                to: worker,
                others,
                hosts: ["worker1"]
            )
        }
        #expect(try found(NodeSettings(address: "tcp://far:1")) == ["tcp://far:1"])
        #expect(
            try found(NodeSettings(address: "far")) == ["ssh://ann@far", "tcp://far:2376"]
        )
        #expect(try found(NodeSettings(address: "ssh://far")) == ["ssh://ann@far"])
        #expect(
            try found(NodeSettings(user: "bob")) == ["ssh://bob@worker1", "tcp://10.0.0.4:2376"]
        )
        #expect(throws: AttachError.self) {
            try found(NodeSettings(context: "nosuch-\(UInt.max)"))
        }
    }

    @Test(.timeLimit(.minutes(5)))
    func `a slow connection attempt yields its turn to the next`() async {
        let turns = ConnectionLimiter(atOnce: 2, timeout: .milliseconds(20))
        let (begun, feed) = AsyncStream.makeStream(of: Int.self)
        await withDiscardingTaskGroup { group in
            for number in 0..<6 {
                group.addTask {
                    _ = await turns.take {
                        feed.yield(number)
                        try? await Task.sleep(for: .seconds(3_600))
                    }
                }
            }
            var numbers: Set<Int> = []
            for await number in begun {
                numbers.insert(number)
                if numbers.count == 6 { break }
            }
            group.cancelAll()
        }
        #expect(await turns.take { 7 } == 7)
    }

    // MARK: - With engines

    @Test func `a hanging connection does not block the next, and all failures are reported`()
        async throws
    {
        try await Cluster.with { cluster in
            let silent = try SilentSocket()
            defer { silent.close() }
            let node = try #require(await cluster.session.snapshot().store.nodes.first)
            let good = try await cluster.simulated.target(of: node.description.hostname)
            let gone = EngineTarget(address: .socket(path: silent.path + ".gone"), name: "gone")
            let mute = EngineTarget(address: .socket(path: silent.path), name: "mute")
            var search = TransportSearch(node: node)
            search.moment = .milliseconds(20)
            let link = try await search.first(of: [gone, mute, good]).get()
            #expect(link.tried.map(\.address) == ["\(gone.address)"])
            await link.connection.close()
            search.timeout = .milliseconds(200)
            let failure = await #expect(throws: UnreachedNode.self) {
                try await search.first(of: [gone, mute]).get()
            }
            #expect(failure?.attempts.count == 2)
            #expect(failure?.attempts.last?.reason.hasPrefix("no answer") == true)
        }
    }

    @Test func `rejects an engine that belongs to another node`() async throws {
        try await Cluster.with { cluster in
            let nodes = await cluster.session.snapshot().store.nodes
            let other = try await cluster.simulated.target(of: nodes[1].description.hostname)
            let failure = await #expect(throws: UnreachedNode.self) {
                try await TransportSearch(node: nodes[0]).first(of: [other]).get()
            }
            #expect(
                failure?.description.contains("this address belongs to a different node") == true
            )
        }
    }

    @Test func `reaches the nodes of a served cluster through the skep that serves it`()
        async throws
    {
        try await Cluster.with { cluster in
            var target = try await cluster.simulated.target(of: "node1")
            target.machine = nil
            let session = try await EngineSession.attach(to: target)
            let engines = NodeEngines(session: session, version: "test")
            for node in await session.snapshot().store.nodes {
                let response = try await engines.test(node.id).get()
                #expect(response.address == "simulated")
                let info = try await engines.engine(of: node.id).send(EngineRequest(.get, "/info"))
                #expect(try JSONValue(bytes: info)["Name"]?.text == node.description.hostname)
            }
            await engines.close()
            await session.close()
        }
    }

    @Test func `a command reports its stdout, stderr and exit code`() async throws {
        try await Cluster.with { cluster in
            var spec = ServiceSpec(name: "web")
            spec.task.container.image = "nginx:1.27"
            _ = try await cluster.session.perform(.createService(spec))
            await cluster.host.skip(.seconds(20))
            let task = try #require(
                await cluster.session.snapshot().store.allTasks.first { $0.state == .running }
            )
            let container = try await cluster.engines.container(of: task.id)
            let options = ExecOptions(["sh", "-c", "echo out; echo err >&2; exit 3"])
            let process = try await container.engine.start(options, in: container.id)
            var frames = LogFrames()
            var reported: [UInt8: String] = [:]
            let all = Mutex<[UInt8]>([])
            await process.read { piece in
                all.withLock { $0 += piece }
                return true
            }
            for piece in [all.withLock { $0 }] {
                for frame in frames.feed(piece) {
                    let text = String(decoding: frame.payload, as: UTF8.self)
                    reported[frame.stream, default: ""] += text
                }
            }
            #expect(reported == [1: "out\n", 2: "err\n"])
            #expect(try await process.exitCode() == 3)
            let rejection = await #expect(throws: EngineError.self) {
                _ = try await container.engine.start(options, in: "nosuch")
            }
            #expect(rejection?.message.contains("nosuch") == true)
        }
    }
}

/// A socket that accepts connections and never responds.
private struct SilentSocket {
    let path: String
    private let descriptor: Int32

    init() throws {
        path = "/tmp/skep-mute-\(UInt32.random(in: 0 ... .max))"
        descriptor = socket(AF_UNIX, Int32(SOCK_STREAM.rawValue), 0)
        var address = sockaddr_un()
        address.sun_family = sa_family_t(AF_UNIX)
        withUnsafeMutableBytes(of: &address.sun_path) { $0.copyBytes(from: path.utf8) }
        let (descriptor, length) = (descriptor, socklen_t(MemoryLayout<sockaddr_un>.size))
        let bound = withUnsafePointer(to: &address) {
            $0.withMemoryRebound(to: sockaddr.self, capacity: 1) { bind(descriptor, $0, length) }
        }
        try #require(bound == 0 && listen(descriptor, 8) == 0)
    }

    func close() {
        Foundation.close(descriptor)
        unlink(path)
    }
}

/// Three simulated nodes and their engines.
struct Cluster {
    let host: ClusterHost
    let session: HostSession
    let engines: NodeEngines
    let simulated: SimulatedEngines

    static func with(_ body: (Cluster) async throws -> Void) async throws {
        var configuration = HostConfiguration(
            storage: .memory,
            name: "test",
            seed: 7,
            catalog: .standard
        )
        configuration.preloadsImages = true
        let host = try await ClusterHost.open(configuration)
        let session = HostSession(host)
        for number in 1...3 {
            let role: NodeRole = number == 1 ? .manager : .worker
            _ = try await session.perform(.addNode(NewNode(hostname: "node\(number)", role: role)))
        }
        await host.skip(.seconds(5))
        let cluster = Cluster(
            host: host,
            session: session,
            engines: NodeEngines(session: session, version: "test"),
            simulated: SimulatedEngines(session: session, version: "test")
        )
        try await body(cluster)
        await cluster.engines.close()
        await cluster.simulated.stop()
        await session.close()
    }
}
