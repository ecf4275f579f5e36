import SuiteKit
import UncheckedWrites
import Basics
import SwarmModel
import Testing

@testable import EngineClient

/// A manager crashes permanently on a service spec that has no `Placement`.
@Suite(.optIn(.system)) struct PlacementTests {
    /// Specs as users may save them in an editor, or as other clients have sent them.
    private static let specs: [(written: JSONValue, placement: JSONValue)] = [
        (["Name": "web"], [:]),
        (["Name": "web", "TaskTemplate": [:]], [:]),
        (["Name": "web", "TaskTemplate": .null], [:]),
        (["TaskTemplate": ["Placement": .null, "ForceUpdate": 1]], [:]),
        (["tasktemplate": ["placement": .null]], [:]),
        (["TaskTemplate": ["Placement": ["MaxReplicas": 2]]], ["MaxReplicas": 2]),
        (["TaskTemplate": ["placement": ["MaxReplicas": 2]]], ["MaxReplicas": 2]),
        (
            ["TaskTemplate": ["Placement": ["MaxReplicas": 2], "placement": .null]],
            ["MaxReplicas": 2]
        ),
    ]

    @Test(
        arguments: specs.indices,
        ["/services/create", "/services/pz12cv589znvtmstl8yfmcqhe/update"]
    )
    func `no service is sent without a placement`(index: Int, path: String) throws {
        let (written, placement) = Self.specs[index]
        let sent = try #require(EngineRequest(.post, path, body: written).body)
        #expect(sent["TaskTemplate"]?["Placement"] == placement)
        #expect(!sent.lacksPlacement)
        #expect(sent["Name"] == written["Name"])
        #expect(sent["TaskTemplate"]?["ForceUpdate"] == written["TaskTemplate"]?["ForceUpdate"])
    }

    @Test func `leaves node and swarm specs unchanged`() {
        for path in ["/nodes/x/update", "/swarm/update", "/networks/create"] {
            #expect(EngineRequest(.post, path, body: ["Name": "web"]).body == ["Name": "web"])
        }
    }

    @Test(.timeLimit(.minutes(5)))
    func `adds a placement once if the engine returns a spec without one`() async throws {
        let engine = try await FakeEngine.start { call in
            guard call.location.hasPrefix("/services/") else { return nil }
            guard call.method == "GET" else { return .json("{}") }
            return .json(
                #"{"Version":{"Index":7},"Spec":{"Name":"web","TaskTemplate":{"ContainerSpec":{}}}}"#
            )
        }
        let session = try await EngineSession.attach(to: engine.target)
        let id = try #require(ServiceID("pz12cv589znvtmstl8yfmcqhe"))
        let spec = ServiceSpec(name: "web", mode: .replicated(replicas: 4))
        _ = try await session.perform(.updateService(id, version: 7, spec: spec))
        let sent = engine.calls("POST", "/services/\(id)/update").compactMap(\.body)
        #expect(sent.map { $0["Mode"] == nil } == [true, false])
        #expect(sent.allSatisfy { !$0.lacksPlacement })
        await session.close()
        await engine.stop()
    }
}
