import UncheckedWrites
import Agents
import Basics
import ClusterSession
import ServerAPI
import Hosting
import SwarmModel
import Testing

@testable import EngineServer

/// An embedded cluster and the engines of its nodes, without sockets.
struct ServerKit {
    let host: ClusterHost
    let session: HostSession
    let roster: MachineDirectory
    let ledger = ExecRegistry()
    let feed = EngineEventFeed()
    /// By default, the server's waits return immediately.
    var pause = Pause { _ in !Task.isCancelled }

    /// Creates machines named node1, node2 and so on.
    ///
    /// The first `managers` are managers. If `fresh` is set, no machine is in a swarm.
    init(nodes: Int = 1, managers: Int = 1, fresh: Bool = false) async throws {
        var configuration = HostConfiguration(
            storage: .memory,
            name: "test",
            seed: 7,
            catalog: .standard
        )
        configuration.preloadsImages = true
        host = try await ClusterHost.open(configuration)
        session = HostSession(host)
        let names = (1...nodes).map { "node\($0)" }
        for (index, name) in names.enumerated() where !fresh {
            let role: NodeRole = index < managers ? .manager : .worker
            _ = try await session.perform(.addNode(NewNode(hostname: name, role: role)))
        }
        roster = MachineDirectory(session: session, fresh: fresh ? names : [])
        await host.skip(.seconds(5))
    }

    /// Returns the engine of a machine, or the default engine for `nil`.
    func engine(_ machine: String? = nil) -> EngineEndpoint {
        EngineEndpoint(
            session: session,
            roster: roster,
            feed: feed,
            ledger: ledger,
            identity: EngineIdentity(version: "test"),
            machine: machine,
            pause: pause
        )
    }

    /// Sends a request that must have a non-streaming response.
    func send(
        _ method: String,
        _ path: String,
        _ body: JSONValue? = nil,
        to machine: String? = nil,
        version: String = "/v1.44"
    ) async throws -> Response {
        let request = APIRequest(
            method: method,
            target: try APITarget(version + path),
            body: try body.map { try APIReply.jsonBytes($0) } ?? []
        )
        guard case .reply(let reply) = await engine(machine).response(request) else {
            Issue.record("\(method) \(path) was answered with a stream")
            return Response(status: 0, json: .null)
        }
        let json =
            reply.contentType == APIReply.jsonType
            ? try JSONParser.parse(reply.body) : .null
        return Response(status: reply.status, json: json)
    }

    /// Sends a request that has a streaming response, and returns the first lines as JSON.
    func lines(
        _ method: String,
        _ path: String,
        to machine: String? = nil,
        maximum: Int = .max,
        version: String = "/v1.44"
    ) async throws -> [JSONValue] {
        let request = APIRequest(method: method, target: try APITarget(version + path))
        guard case .stream(let stream) = await engine(machine).response(request) else {
            Issue.record("\(method) \(path) was not answered with a stream")
            return []
        }
        var lines: [JSONValue] = []
        for await piece in stream.pieces {
            lines.append(try JSONParser.parse(piece))
            if lines.count == maximum { break }
        }
        return lines
    }

    /// Creates a service with one task, waits until the task runs, and returns its container ID.
    func container(of image: String, name: String = "web") async throws -> String {
        let spec: JSONValue = [
            "Name": .string(name), "TaskTemplate": ["ContainerSpec": ["Image": .string(image)]],
        ]
        #expect(try await send("POST", "/services/create", spec).status == 201)
        await host.skip(.seconds(20))
        let list = try await send("GET", "/containers/json")
        return try #require(list.json.elements.first?["Id"]?.text)
    }

    struct Response {
        let status: Int
        let json: JSONValue
        var message: String { json["message"]?.text ?? "" }
    }
}
