import SuiteKit
import UncheckedWrites
import Basics
import ClusterSession
import ServerAPI
import Hosting
import SwarmModel
import SwarmStore
import Testing

@testable import EngineServer

/// Tests the error that ends an incomplete log stream.
@Suite(.optIn(.system)) struct LogEndingTests {
    private static let text =
        "Error grabbing logs: rpc error: code = Unknown desc = warning: incomplete log stream. some "
        + "logs could not be retrieved for the following reasons: "

    private func logs(_ path: String, of kit: ServerKit) async throws -> String {
        let target = try APITarget("/v1.44\(path)/logs?stdout=1&stderr=1&tail=3")
        let response = await kit.engine().response(APIRequest(method: "GET", target: target))
        guard case .stream(let stream) = response else { return "" }
        var bytes: [UInt8] = []
        for await piece in stream.pieces { bytes += piece }
        return String(decoding: bytes, as: UTF8.self)
    }

    @Test func `API-6 logs of a task that was never scheduled end with an error`() async throws {
        let kit = try await ServerKit()
        let spec: JSONValue = [
            "Name": "never",
            "TaskTemplate": [
                "ContainerSpec": ["Image": "nginx:alpine"],
                "Placement": ["Constraints": ["node.labels.is==no"]],
            ],
        ]
        _ = try await kit.send("POST", "/services/create", spec)
        await kit.host.skip(.seconds(5))
        let task = try await kit.send("GET", "/tasks").json.elements.first?["ID"]?.text ?? ""
        let own = try await logs("/tasks/\(task)", of: kit)
        #expect(own.hasSuffix("\(Self.text)task \(task) has not been scheduled\n"))
        #expect(own.utf8.first == 3, "an error of the engine itself")
        #expect(
            try await logs("/services/never", of: kit) == "",
            "of those to come nothing is missed"
        )
    }

    @Test func `API-6 logs omit an unavailable node and end with an error`() async throws {
        let kit = try await ServerKit(nodes: 2)
        let spec: JSONValue = [
            "Name": "web", "Mode": ["Replicated": ["Replicas": 2]],
            "TaskTemplate": ["ContainerSpec": ["Image": "diamol/ch12-timecheck:1.0"]],
        ]
        _ = try await kit.send("POST", "/services/create", spec)
        await kit.host.skip(.seconds(60))
        let before = try await logs("/services/web", of: kit)
        #expect(before.contains("time check") && !before.contains("Error grabbing logs"))
        let nodes = await kit.session.snapshot().store.nodes
        let worker = try #require(nodes.first { $0.description.hostname == "node2" }).id
        _ = try await kit.session.perform(.fault(.powerOff(worker)))
        await kit.host.skip(.seconds(60))
        let after = try await logs("/services/web", of: kit)
        #expect(after.contains("time check"), "of the other node")
        #expect(after.hasSuffix("\(Self.text)node \(worker) is not available\n"))
    }
}
