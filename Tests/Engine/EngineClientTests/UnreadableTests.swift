import Basics
import ClusterSession
import Foundation
import SuiteKit
import SwarmModel
import SwarmStore
import Testing

@testable import EngineClient

/// An unknown value in one object must not prevent other objects from loading.
@Suite(.optIn(.system)) struct UnreadableTests {
    /// Returns the fixture's list with a modified copy of its first object added.
    private func list(
        _ name: String,
        with id: String,
        _ change: (inout JSONValue) -> Void
    ) throws -> [UInt8] {
        var elements = try JSONValue(bytes: Fixture.bytes(name)).elements
        var odd = try #require(elements.first)
        odd["ID"] = .string(id)
        change(&odd)
        elements.insert(odd, at: 0)
        return Array(try OrderedJSON.compact(JSONValue.array(elements)).utf8)
    }

    private let odd = "0000000000000000000000odd"

    @Test func `reports a service with an unknown value and loads the other services`() throws {
        var mirror = EngineMirror()
        let bytes = try list("services", with: odd) {
            $0["Spec"]?["Name"] = "odd"
            $0["Spec"]?["UpdateConfig"]?["Order"] = "sideways"
        }
        _ = try mirror.merge(bytes, to: .list(.services))
        #expect(mirror.store.services.map(\.name) == ["web"])
        let object = try #require(mirror.unreadable.first)
        #expect(object.reference == ServiceID(odd).map { .service($0) })
        #expect(object.kind == "service" && object.name == "odd")
        #expect(object.reason.contains("sideways"))
        // The service's tasks are loaded under its name and are not treated as orphans.
        let tasks = try list("tasks", with: "1111111111111111111111111") {
            $0["ServiceID"] = .string(odd)
            $0["Spec"]?["RestartPolicy"] = ["Condition": "on-tuesdays"]
        }
        _ = try mirror.merge(tasks, to: .list(.tasks))
        let task = try #require(mirror.store.allTasks.first { $0.serviceName == "odd" })
        #expect(task.spec.value.container.image == "diamol/ch08-numbers-web:v2")
        #expect(mirror.orphans.isEmpty)
        _ = try mirror.merge(Fixture.bytes("services"), to: .list(.services))
        #expect(mirror.unreadable.isEmpty)
    }

    @Test func `reads a service that reserves zero GPUs`() throws {
        var mirror = EngineMirror()
        let options: JSONValue = ["GenericResources": [["DiscreteResourceSpec": ["Kind": "gpu"]]]]
        let bytes = try list("services", with: odd) {
            $0["Spec"]?["TaskTemplate"]?["Resources"] = ["Reservations": options]
        }
        _ = try mirror.merge(bytes, to: .list(.services))
        #expect(mirror.unreadable.isEmpty)
        let service = try #require(ServiceID(odd).flatMap { mirror.store.service($0) })
        let generic = service.spec.task.resources.reservations.generic
        #expect(generic == [.discrete(kind: "gpu", value: 0)])
        #expect(try JSONValue(encoding: service.spec.task.resources.reservations) == options)
    }

    @Test func `tolerates unknown values in node and update status`() throws {
        var mirror = EngineMirror()
        let nodes = try list("nodes", with: odd) {
            $0["Status"]?["State"] = "hibernating"
            $0["ManagerStatus"] = ["Reachability": "by pigeon"]
        }
        _ = try mirror.merge(nodes, to: .list(.nodes))
        #expect(mirror.store.nodes.count == 4 && mirror.unreadable.isEmpty)
        let others = try list("nodes", with: odd) {
            $0["Spec"]?["Availability"] = "asleep"
            $0["Description"]?["Hostname"] = "node9"
        }
        _ = try mirror.merge(others, to: .list(.nodes))
        #expect(mirror.store.nodes.count == 3)
        #expect(mirror.unreadable.map(\.name) == ["node9"])
        let services = try list("services", with: odd) { $0["UpdateStatus"]?["State"] = "wobbling" }
        _ = try mirror.merge(services, to: .list(.services))
        #expect(mirror.store.services.count == 2)
    }

    @Test(arguments: ["secrets", "configs", "networks"])
    func `tolerates an unreadable object of each kind`(kind: String) throws {
        let list = try #require(EngineList.allCases.first { $0.word + "s" == kind })
        let time = #""CreatedAt":"noon","Created":"noon""#
        let good = #""CreatedAt":"2026-01-01T00:00:00Z","Created":"2026-01-01T00:00:00Z""#
        func object(_ id: String, _ name: String, _ time: String) -> String {
            let key = list == .networks ? "Id" : "ID"
            return #"{"\#(key)":"\#(id)","Name":"\#(name)","Scope":"swarm",\#(time),"#
                + #""Spec":{"Name":"\#(name)","Labels":null}}"#
        }
        var mirror = EngineMirror()
        let text = "[\(object(odd, "b", time)),\(object("1" + odd.dropFirst(), "a", good))]"
        _ = try mirror.merge(Array(text.utf8), to: .list(list))
        let names =
            mirror.store.secrets.map(\.spec.name) + mirror.store.configs.map(\.spec.name)
            + mirror.store.networks.map(\.name)
        #expect(names == ["a"])
        #expect(mirror.unreadable.map(\.name) == ["b"])
        #expect(mirror.unreadable.first?.reason.contains("noon") == true)
        #expect(mirror.unreadable.first?.reference != nil)
    }

    @Test func `keeps the last known swarm if the new one is unreadable`() throws {
        var mirror = EngineMirror()
        _ = try mirror.merge(Fixture.bytes("swarm"), to: .list(.cluster))
        let known = mirror.store.cluster
        var odd = try JSONValue(bytes: Fixture.bytes("swarm"))
        odd["Spec"]?["Raft"] = "by mail"
        _ = try mirror.merge(Array(try OrderedJSON.compact(odd).utf8), to: .list(.cluster))
        #expect(mirror.store.cluster == known)
        #expect(mirror.unreadable.map(\.kind) == ["swarm"])
    }

    @Test func `lists unreadable objects and rejects changes to them without a request`()
        async throws
    {
        let bytes = try list("services", with: odd) { $0["Spec"]?["Mode"] = "often" }
        let text = String(decoding: bytes, as: UTF8.self)
        let engine = try await FakeEngine.start { $0.location == "/services" ? .json(text) : nil }
        let session = try await EngineSession.attach(to: engine.target)
        let snapshot = await session.snapshot()
        #expect(snapshot.unreadable.map(\.kind) == ["service"])
        #expect(snapshot.store.services.count == 1)
        #expect(snapshot.lostContact == nil)
        #expect(engine.calls.allSatisfy { $0.method == "GET" })
        await session.close()
        await engine.stop()
    }
}
