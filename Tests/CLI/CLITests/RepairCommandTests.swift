import Basics
import ContainerShell
import EngineClient
import Foundation
import ProgramKit
import SuiteKit
import SwarmModel
import Testing

/// Tests `volume move`, `upgrade plan`, `recover` and the checks after maintenance.
@Suite(.optIn(.system)) struct RepairCommandTests {
    private let swarm: ServedSwarm
    private let sockets: ScratchDirectory

    init() async throws {
        sockets = try ScratchDirectory("nodes")
        swarm = try await ServedSwarm(
            nodes: 3,
            managers: 1,
            flags: ["--speed", "20", "--listen-all", sockets.path]
        )
    }

    /// Reads or writes the volume `s_data` on a node, as `docker cp` does.
    private func copy(_ method: EngineRequest.Method, on node: String, archive: [UInt8]? = nil)
        async throws -> [UInt8]
    {
        let engine = try await EngineConnection.open(
            EngineTarget(address: .socket(path: "\(sockets.path)/\(node).sock"), name: node)
        )
        let image = [("fromImage", "redis"), ("tag", "7")]
        _ = try await engine.send(EngineRequest(.post, "/images/create", query: image))
        let config: JSONValue = ["Image": "redis:7", "HostConfig": ["Binds": ["s_data:/v"]]]
        _ = try await engine.send(
            EngineRequest(.post, "/containers/create", query: [("name", "copy")], body: config)
        )
        var request = EngineRequest(method, "/containers/copy/archive", query: [("path", "/v")])
        request.archive = archive
        let response = try await engine.send(request)
        _ = try await engine.send(EngineRequest(.delete, "/containers/copy"))
        await engine.close()
        return response
    }

    @Test func `a moved volume has its data, and only a stale copy is ever overwritten`()
        async throws
    {
        let stack = """
            services:
              db:
                image: redis:7
                volumes: ["data:/data"]
                deploy: {placement: {constraints: [node.hostname == node2]}}
            volumes: {data: {}}
            """
        try #require(
            try await swarm.skep("deploy", "-c", try swarm.write(stack, to: "s.yml"), "s", "--wait")
                .code == 0
        )
        let data = Array("kept".utf8)
        _ = try await copy(
            .put,
            on: "node2",
            archive: SingleFileArchive.bytes(of: data, named: "a", at: WallTime(nanoseconds: 0))
        )
        #expect(
            try await swarm.skep("drain", "node2", "--safe").errors.contains(
                "skep volume move s_data --to node"
            )
        )
        let move = try await swarm.skep("volume", "move", "s_data", "--to", "node3", "--force")
        #expect(
            move.code == 0 && move.errors.contains("s_db is running on node3"),
            "\(move.errors)"
        )
        #expect(SingleFileArchive.file(named: "v/a", in: try await copy(.get, on: "node3")) == data)
        let newer = Array("newer".utf8)
        let archive = SingleFileArchive.bytes(of: newer, named: "a", at: WallTime(nanoseconds: 0))
        _ = try await copy(.put, on: "node3", archive: archive)
        _ = try await copy(.put, on: "node1", archive: archive)
        let other = try await swarm.skep("volume", "move", "s_data", "--to", "node1", "--force")
        #expect(other.code == 1 && other.errors.contains("node1 already has a volume s_data"))
        let back = try await swarm.skep("volume", "move", "s_data", "--to", "node2", "--force")
        #expect(back.code == 0, "\(back.errors)")
        #expect(
            SingleFileArchive.file(named: "v/a", in: try await copy(.get, on: "node2")) == newer
        )
    }

    @Test func `an upgrade plan lists the target's problems and puts the leader last`() async throws
    {
        #expect(
            try await swarm.skep("upgrade", "plan", "--to", "28.0.0", "-q").output
                == "node2\nnode3\nnode1\n"
        )
        #expect(
            try await swarm.skep("upgrade", "plan", "--to", "28.0.0").output.contains(
                "New in 28.0.0: Published ports"
            )
        )
        #expect(
            try await !swarm.skep("upgrade", "plan", "--to", "28.0.1").output.contains(
                "Published ports"
            )
        )
        #expect(try await swarm.skep("upgrade", "plan", "--to", "28").code == 64)
    }

    @Test func `maintenance stops at a node that runs another version`() async throws {
        let result = try await swarm.skep(
            "maintenance",
            "node2",
            "node3",
            "--steady",
            "1s",
            "--expect-version",
            "99.0.0",
            "--",
            "true"
        )
        #expect(
            result.code == 1 && result.errors.contains("not 99.0.0")
                && result.errors.contains("0 of 2 nodes are done"),
            "\(result.errors)"
        )
    }

    @Test func `a new cluster is not forced on a swarm that has a quorum`() async throws {
        let result = try await swarm.skep(
            "recover",
            "--force-new-cluster",
            "node1",
            "--confirm",
            "node1"
        )
        #expect(result.code == 1 && result.errors.contains("has a quorum"), "\(result.errors)")
        #expect(try await swarm.skep("recover").output.contains("skep promote node2 node3"))
    }
}
