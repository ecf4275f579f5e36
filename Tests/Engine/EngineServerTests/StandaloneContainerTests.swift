import Basics
import ClusterSession
import ServerAPI
import Hosting
import SuiteKit
import SwarmModel
import Testing

@testable import EngineServer

/// Tests standalone containers, as started by `docker run`.
@Suite(.optIn(.system)) struct StandaloneContainerTests {
    @Test func `API-18 a container runs its command and keeps its output and exit code`()
        async throws
    {
        let kit = try await ServerKit()
        try await kit.start("job", ["sh", "-c", "echo hello; echo bad >&2; exit 3"])
        #expect(try await kit.end(of: "job") == 3)
        #expect(try await kit.log(of: "job") == "hello\nbad\n")
        let shown = try await kit.send("GET", "/containers/job/json").json
        #expect(shown["State"]?["Status"] == "exited")
        #expect(shown["State"]?["ExitCode"] == 3)
        #expect(try await kit.send("GET", "/containers/json").json == [])
        let all = try await kit.send("GET", "/containers/json?all=1").json
        #expect(all.elements.map { $0["Names"] } == [["/job"]])
        #expect(try await kit.send("DELETE", "/containers/job").status == 204)
        #expect(try await kit.send("GET", "/containers/job/json").status == 404)
    }

    @Test func `API-18 rejects invalid requests with the engine's error messages`() async throws {
        let kit = try await ServerKit()
        try await kit.start("aa", ["sleep", "1000"])
        let taken = try await kit.send(
            "POST",
            "/containers/create?name=aa",
            ["Image": "alpine", "Cmd": ["true"]]
        )
        #expect(taken.status == 409)
        #expect(taken.message.hasPrefix("Conflict. The container name \"/aa\" is already in use"))
        let missing = try await kit.send(
            "POST",
            "/containers/create",
            ["Image": "nowhere:1", "Cmd": ["true"]]
        )
        #expect(missing.status == 404)
        #expect(missing.message == "No such image: nowhere:1")
        #expect(try await kit.send("DELETE", "/containers/aa").status == 409)
        #expect(try await kit.send("DELETE", "/containers/aa?force=1").status == 204)
    }

    @Test func `API-18 containers resolve each other by name on a local network`() async throws {
        let kit = try await ServerKit()
        let made = try await kit.send("POST", "/networks/create", ["Name": "back"])
        #expect(made.status == 201)
        try await kit.start("db", ["sleep", "1000"], ["HostConfig": ["NetworkMode": "back"]])
        let address = try await kit.send("GET", "/containers/db/json")
            .json["NetworkSettings"]?["Networks"]?["back"]?["IPAddress"]?.text
        let response = try await kit.run(
            "asks",
            "nslookup db",
            ["HostConfig": ["NetworkMode": "back"]]
        )
        #expect(response.contains("Address: \(try #require(address))"))
        let stranger = try await kit.run("stranger", "nslookup db")
        #expect(!stranger.contains("Address: \(try #require(address))"))
        #expect(try await kit.send("DELETE", "/networks/back").status == 403)
        let leave: JSONValue = ["Container": "db", "Force": true]
        #expect(try await kit.send("POST", "/networks/back/disconnect", leave).status == 200)
        #expect(try await kit.send("DELETE", "/networks/back").status == 204)
    }

    @Test func `API-11 before API 1.44 the short ID becomes an alias at the start`() async throws {
        let kit = try await ServerKit()
        _ = try await kit.send("POST", "/networks/create", ["Name": "back"])
        let body: JSONValue = [
            "Image": "alpine", "Cmd": ["sleep", "1000"], "HostConfig": ["NetworkMode": "back"],
        ]
        let id = try await kit.send("POST", "/containers/create?name=db", body).json["Id"]?.text
        let short: JSONValue = [.string(String(try #require(id).prefix(12)))]
        func aliases(_ version: String) async throws -> JSONValue? {
            let target = try APITarget("/v\(version)/containers/db/json")
            let request = APIRequest(method: "GET", target: target, body: [])
            guard case .reply(let reply) = await kit.engine().response(request) else { return nil }
            return try JSONValue(bytes: reply.body)["NetworkSettings"]?["Networks"]?["back"]?[
                "Aliases"
            ]
        }
        #expect(try await aliases("1.41") ?? .null == .null)
        #expect(try await aliases("1.44") == short)
        _ = try await kit.send("POST", "/containers/db/start")
        #expect(try await aliases("1.41") == short)
        #expect(try await aliases("1.45") ?? .null == .null)
    }

    @Test func `API-18 a container on an attachable overlay resolves the swarm's services`()
        async throws
    {
        let kit = try await ServerKit()
        let options: JSONValue = ["Name": "shop", "Driver": "overlay", "Attachable": true]
        let network = try #require(
            try await kit.send("POST", "/networks/create", options).json["Id"]?.text
        )
        let service: JSONValue = [
            "Name": "web",
            "TaskTemplate": [
                "ContainerSpec": ["Image": "nginx:alpine"],
                "Networks": [["Target": .string(network)]],
            ],
        ]
        #expect(try await kit.send("POST", "/services/create", service).status == 201)
        await kit.host.skip(.seconds(20))
        let clock = Task {
            while !Task.isCancelled {
                await kit.host.skip(.milliseconds(200))
                await Task.yield()
            }
        }
        defer { clock.cancel() }
        let response = try await kit.run(
            "asks",
            "nslookup web",
            ["HostConfig": ["NetworkMode": "shop"]]
        )
        #expect(response.contains("Address: 10.0."))
        let tasks = try await kit.send("GET", "/tasks").json.elements
        #expect(tasks.count == 1, "a place on a network is no task that users see")
    }

    @Test func `API-18 copies files in and out as archives`() async throws {
        let kit = try await ServerKit()
        _ = try await kit.run("one", "mkdir /a && echo hi > /a/file")
        try await kit.start("two", ["sleep", "1000"])
        let archive = try await kit.bytes("GET", "/containers/one/archive?path=/a")
        #expect(archive.status == 200)
        let put = try await kit.bytes(
            "PUT",
            "/containers/two/archive?path=/tmp",
            archive.bytes
        )
        #expect(put.status == 200)
        let back = try await kit.bytes("GET", "/containers/two/archive?path=/tmp/a/file")
        #expect(String(decoding: back.bytes, as: UTF8.self).contains("hi\n"))
        let changes = try await kit.send("GET", "/containers/one/changes").json.elements
        #expect(changes.contains { $0["Path"] == "/a/file" && $0["Kind"] == 1 })
        #expect(try await kit.bytes("GET", "/containers/one/export").bytes.count > 10_240)
        let missing = try await kit.bytes("GET", "/containers/one/archive?path=/no")
        #expect(missing.status == 404)
    }

    @Test func `API-18 containers are paused, renamed, restarted and pruned`() async throws {
        let kit = try await ServerKit()
        try await kit.start("aa", ["sleep", "1000"])
        #expect(try await kit.send("POST", "/containers/aa/pause").status == 204)
        let shown = try await kit.send("GET", "/containers/aa/json").json
        #expect(shown["State"]?["Status"] == "paused")
        #expect(try await kit.send("POST", "/containers/aa/unpause").status == 204)
        #expect(try await kit.send("POST", "/containers/aa/rename?name=bb").status == 204)
        #expect(try await kit.send("POST", "/containers/bb/kill").status == 204)
        #expect(try await kit.send("POST", "/containers/bb/start").status == 204)
        #expect(try await kit.send("POST", "/containers/bb/start").status == 304)
        #expect(
            try await kit.send("GET", "/containers/bb/top").json["Processes"]?.elements.count == 1
        )
        #expect(try await kit.send("POST", "/containers/bb/kill").status == 204)
        let pruned = try await kit.send("POST", "/containers/prune").json
        #expect(pruned["ContainersDeleted"]?.elements.count == 1)
    }

    @Test func `API-18 a volume keeps the data that a container wrote`() async throws {
        let kit = try await ServerKit()
        let host: JSONValue = ["HostConfig": ["Binds": ["data:/data"]]]
        _ = try await kit.run("writes", "echo kept > /data/file", host.fields)
        #expect(try await kit.run("reads", "cat /data/file", host.fields) == "kept\n")
        #expect(try await kit.send("DELETE", "/volumes/data").status == 409)
    }

    @Test func `API-18 a machine runs standalone containers even outside a swarm`() async throws {
        let kit = try await ServerKit(nodes: 1, fresh: true)
        try await kit.start("aa", ["sleep", "1000"], to: "node1")
        let list = try await kit.send("GET", "/containers/json", to: "node1").json
        #expect(list.elements.count == 1)
        #expect(list.elements.first?["Names"] == ["/aa"])
    }
}

extension JSONValue {
    /// An object's members by name.
    fileprivate var fields: [String: JSONValue] {
        Dictionary(members.map { ($0.key, $0.value) }) { $1 }
    }
}
