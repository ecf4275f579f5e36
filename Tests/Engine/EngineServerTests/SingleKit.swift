import Basics
import ServerAPI
import SwarmModel
import Testing

@testable import EngineServer

extension ServerKit {
    /// Sends a request and reads the whole response, whether or not it is streamed.
    func bytes(
        _ method: String,
        _ path: String,
        _ body: [UInt8] = [],
        to machine: String? = nil
    ) async throws -> (status: Int, bytes: [UInt8]) {
        let target = try APITarget("/v1.44" + path)
        switch await engine(machine).response(
            APIRequest(method: method, target: target, body: body)
        )
        {
        case .reply(let reply): return (reply.status, reply.body)
        case .stream(let stream):
            var bytes: [UInt8] = []
            for await piece in stream.pieces { bytes += piece }
            return (200, bytes)
        case .hijack:
            Issue.record("\(method) \(path) wants the connection")
            return (0, [])
        }
    }

    /// Returns a container's log without the frame headers.
    func log(of container: String, to machine: String? = nil) async throws -> String {
        let path = "/containers/\(container)/logs?stdout=1&stderr=1"
        var rest = try await bytes("GET", path, to: machine).bytes[...]
        var text: [UInt8] = []
        while rest.count >= 8 {
            let head = rest.prefix(8)
            let count = head.suffix(4).reduce(0) { $0 << 8 | Int($1) }
            text += rest.dropFirst(8).prefix(count)
            rest = rest.dropFirst(8 + count)
        }
        return String(decoding: text, as: UTF8.self)
    }

    /// Creates and starts an Alpine container.
    func start(
        _ name: String,
        _ arguments: [String],
        _ more: [String: JSONValue] = [:],
        to machine: String? = nil
    ) async throws {
        var body: JSONValue = ["Image": "alpine", "Cmd": JSONValue(arguments)]
        for (key, value) in more { body[key] = value }
        _ = try await bytes("POST", "/images/create?fromImage=alpine&tag=latest", to: machine)
        let made = try await send("POST", "/containers/create?name=\(name)", body, to: machine)
        #expect(made.status == 201, "\(made.message)")
        let started = try await send("POST", "/containers/\(name)/start", to: machine)
        #expect(started.status == 204, "\(started.message)")
    }

    /// Waits for a container to exit and returns its exit code.
    @discardableResult
    func end(of name: String, to machine: String? = nil) async throws -> Int? {
        let response = try await bytes("POST", "/containers/\(name)/wait", to: machine)
        return try JSONParser.parse(response.bytes)["StatusCode"]?.integer.map { Int($0) }
    }

    /// Runs a command to completion and returns its output.
    func run(
        _ name: String,
        _ script: String,
        _ more: [String: JSONValue] = [:]
    ) async throws -> String {
        try await start(name, ["sh", "-c", script], more)
        try await end(of: name)
        return try await log(of: name)
    }
}
