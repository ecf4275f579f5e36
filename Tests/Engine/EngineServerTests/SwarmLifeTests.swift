import ServerAPI
import Hosting
import SuiteKit
import SwarmModel
import Testing

@testable import EngineServer

/// Tests swarm initialization, the certificate authority, and initializing a second swarm.
@Suite(.optIn(.system)) struct SwarmLifeTests {
    private static func begun(_ kit: ServerKit) async throws -> (node: String, swarm: JSONValue) {
        let begun = try await kit.send("POST", "/swarm/init", [:], to: "node1")
        #expect(begun.status == 200)
        let swarm = try await kit.send("GET", "/swarm", to: "node1")
        #expect(swarm.status == 200)
        return (try #require(begun.json.text), swarm.json)
    }

    @Test func `API-4 a new swarm can be initialized after all nodes leave the first`()
        async throws
    {
        var kit = try await ServerKit(nodes: 2, fresh: true)
        kit.pause = .real
        let first = try await Self.begun(kit)
        let service: JSONValue = ["Name": "web", "TaskTemplate": ["ContainerSpec": ["Image": "a"]]]
        #expect(try await kit.send("POST", "/services/create", service, to: "node1").status == 201)
        let node = try await kit.send("GET", "/nodes/\(first.node)", to: "node1")
        let joining: JSONValue = [
            "RemoteAddrs": [node.json["ManagerStatus"]?["Addr"] ?? .null],
            "JoinToken": first.swarm["JoinTokens"]?["Worker"] ?? .null,
        ]
        #expect(try await kit.send("POST", "/swarm/join", joining, to: "node2").status == 200)
        let leave = "/swarm/leave?force=1"
        #expect(try await kit.send("POST", leave, to: "node1").status == 200)
        let early = try await kit.send("POST", "/swarm/init", [:], to: "node1")
        #expect(early.status == 501)
        #expect(early.message.contains("still has nodes"))
        #expect(try await kit.send("POST", leave, to: "node2").status == 200)
        let second = try await Self.begun(kit)
        #expect(second.node != first.node)
        #expect(second.swarm["ID"] != first.swarm["ID"])
        #expect(second.swarm["JoinTokens"] != first.swarm["JoinTokens"])
        #expect(try await kit.send("GET", "/services", to: "node1").json == [])
        #expect(try await kit.send("GET", "/nodes", to: "node1").json.elements.count == 1)
        #expect(try await kit.send("POST", "/services/create", service, to: "node1").status == 201)
    }

    @Test func `API-4 init options apply to the swarm's initial networks`()
        async throws
    {
        var kit = try await ServerKit(nodes: 2, fresh: true)
        kit.pause = .real
        let options: JSONValue = [
            "DefaultAddrPool": ["10.20.0.0/16"], "SubnetSize": 26,
            "Spec": ["Orchestration": ["TaskHistoryRetentionLimit": 2]],
        ]
        let begun = try await kit.send("POST", "/swarm/init", options, to: "node1")
        #expect(begun.status == 200)
        let ingress = try await kit.send("GET", "/networks/ingress", to: "node1").json
        #expect(ingress["IPAM"]?["Config"]?.elements.first?["Subnet"] == "10.20.0.0/26")
        #expect(ingress["Driver"] == "overlay")
        let spec = try await kit.send("GET", "/swarm", to: "node1").json["Spec"]
        #expect(spec?["Orchestration"]?["TaskHistoryRetentionLimit"] == 2)
    }

    /// The requests are docker-py's, and the expected values are those of real managers.
    @Test(
        arguments: [
            (["DefaultAddrPool": .null], ["10.0.0.0/8"], 24),
            (["DefaultAddrPool": [], "SubnetSize": 24], .null, 24),
            (["DefaultAddrPool": ["10.0.0.0/8"], "SubnetSize": 26], ["10.0.0.0/8"], 26),
            (["DefaultAddrPool": ["2.0.0.0/16", "3.0.0.0/16"]], ["2.0.0.0/16", "3.0.0.0/16"], 24),
        ] as [(JSONValue, JSONValue, JSONValue)]
    )
    func `API-4 a swarm reports the address pool that it was initialized with`(
        options: JSONValue,
        pool: JSONValue,
        size: JSONValue
    ) async throws {
        var kit = try await ServerKit(nodes: 1, fresh: true)
        kit.pause = .real
        let spec: JSONValue = ["CAConfig": ["ForceRotate": 6]]
        let body = options.adding("DataPathPort", 5_000).adding("Spec", spec)
        #expect(try await kit.send("POST", "/swarm/init", body, to: "node1").status == 200)
        let swarm = try await kit.send("GET", "/swarm", to: "node1").json
        #expect(swarm["DefaultAddrPool"] == pool)
        #expect(swarm["SubnetSize"] == size)
        #expect(swarm["DataPathPort"] == 5_000)
        #expect(swarm["Spec"]?["CAConfig"]?["ForceRotate"] == 6)
        let info = try await kit.send("GET", "/info", to: "node1").json
        #expect(info["Swarm"]?["Cluster"]?["SubnetSize"] == size)
    }

    @Test(
        arguments: [
            (["DataPathPort": 80], "Datapath port number is not in valid range"),
            (
                ["DefaultAddrPool": ["10.0.0.0/8"], "SubnetSize": 30],
                "subnet size is out of range: 30"
            ),
            (
                ["DefaultAddrPool": ["10.0.0.0/26"], "SubnetSize": 24],
                "Subnet size is too small for pool"
            ),
            (["DefaultAddrPool": ["ten"]], "invalid CIDR address: ten"),
        ] as [(JSONValue, String)]
    )
    func `API-4 rejects invalid pools and ports`(
        options: JSONValue,
        reason: String
    ) async throws {
        let kit = try await ServerKit(nodes: 1, fresh: true)
        let refused = try await kit.send("POST", "/swarm/init", options, to: "node1")
        #expect(refused.status >= 400)
        #expect(refused.json["message"]?.text?.contains(reason) == true)
    }

    @Test func `API-4 nodes trust the swarm's CA before and after a rotation`()
        async throws
    {
        let kit = try await ServerKit()
        let before = try await kit.send("GET", "/swarm").json
        let root = try #require(before["TLSInfo"]?["TrustRoot"]?.text)
        #expect(root.hasPrefix("-----BEGIN CERTIFICATE-----\nMII"))
        #expect(root.split(separator: "\n").allSatisfy { $0.utf8.count <= 64 })
        let info = try await kit.send("GET", "/info").json
        #expect(info["Swarm"]?["Cluster"]?["TLSInfo"] == before["TLSInfo"])
        let node = try await kit.send("GET", "/nodes").json.elements.first
        #expect(node?["Description"]?["TLSInfo"] == before["TLSInfo"])
        #expect(node?["Description"]?["Hostname"] == "node1")
        let spec = try #require(before["Spec"]).changing("CAConfig") {
            $0.adding("ForceRotate", 1)
        }
        let version = before["Version"]?["Index"]?.integer ?? 0
        let rotated = try await kit.send("POST", "/swarm/update?version=\(version)", spec)
        #expect(rotated.status == 200)
        let after = try await kit.send("GET", "/swarm").json
        #expect(after["Spec"]?["CAConfig"]?["ForceRotate"] == 1)
        #expect(after["TLSInfo"]?["TrustRoot"] != before["TLSInfo"]?["TrustRoot"])
        let trusting = try await kit.send("GET", "/nodes").json.elements.first
        #expect(trusting?["Description"]?["TLSInfo"] == after["TLSInfo"])
    }

    @Test func `API-4 returns the Raft settings that were set`() async throws {
        let kit = try await ServerKit()
        let before = try await kit.send("GET", "/swarm").json
        let spec = try #require(before["Spec"]).changing("Raft") { raft in
            .object(
                raft.members.map { member in
                    member.key == "SnapshotInterval"
                        ? .init(key: member.key, value: 5_000) : member
                }
            )
        }
        let version = before["Version"]?["Index"]?.integer ?? 0
        #expect(
            try await kit.send("POST", "/swarm/update?version=\(version)", spec).status == 200
        )
        #expect(try await kit.send("GET", "/swarm").json["Spec"] == spec)
    }
}
