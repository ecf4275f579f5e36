import Basics
import ServerAPI
import Hosting
import SuiteKit
import SwarmModel
import Testing

@testable import EngineServer

/// Tests responses across API versions.
///
/// An empty version string means an unversioned request.
@Suite(.optIn(.system)) struct VersionTests {
    private func keys(_ value: JSONValue?) -> Set<String> {
        Set((value ?? .null).members.map(\.key))
    }

    @Test func `API-17 a network reports its address usage from 1.52`() async throws {
        let kit = try await ServerKit(nodes: 2)
        let subnet: JSONValue = ["Subnet": "10.9.0.0/24", "IPRange": "10.9.0.0/25"]
        _ = try await kit.send(
            "POST",
            "/networks/create",
            ["Name": "back", "Driver": "overlay", "IPAM": ["Config": [subnet]]]
        )
        let spec: JSONValue = [
            "Name": "web", "Mode": ["Replicated": ["Replicas": 2]],
            "TaskTemplate": [
                "ContainerSpec": ["Image": "nginx:alpine"], "Networks": [["Target": "back"]],
                "Placement": ["Constraints": ["node.role==worker"]],
            ],
        ]
        #expect(try await kit.send("POST", "/services/create", spec).status == 201)
        await kit.host.skip(.seconds(30))
        for version in ["/v1.52", "/v1.55", ""] {
            let network = try await kit.send("GET", "/networks/back", version: version).json
            // As in Moby's integration tests, the addresses in use are the network address, the
            // gateway, the broadcast address, the service, two tasks and their node.
            #expect(
                network["Status"]
                    == [
                        "IPAM": [
                            "Subnets": [
                                "10.9.0.0/24": ["IPsInUse": 7, "DynamicIPsAvailable": 122]
                            ]
                        ]
                    ]
            )
            #expect(network["EnableIPv4"] == true)
        }
        let worker = try await kit.send("GET", "/networks/back", to: "node2", version: "/v1.52")
        #expect(worker.json["Status"] == nil, "only managers know")
        #expect(
            try await kit.send("GET", "/networks/back", version: "/v1.51").json["Status"] == nil
        )
        let old = try await kit.send("GET", "/networks/back", version: "/v1.47").json
        #expect(old["EnableIPv4"] == nil)
        let list = try await kit.send("GET", "/networks", version: "/v1.52").json.elements
        #expect(list.allSatisfy { $0["Status"] == nil && $0["EnableIPv4"] == true })
        let bridge = try await kit.send("GET", "/networks/bridge", version: "/v1.52").json
        #expect(bridge["Status"]?["IPAM"]?["Subnets"]?["172.17.0.0/16"]?["IPsInUse"] == 3)
    }

    @Test func `API-17 disk usage is summarized from 1.52`() async throws {
        let kit = try await ServerKit()
        _ = try await kit.container(of: "nginx:alpine")
        _ = try await kit.send("POST", "/volumes/create", ["Name": "data"])
        let older: Set = [
            "LayersSize", "Images", "Containers", "Volumes", "BuildCache", "BuilderSize",
        ]
        let newer: Set = ["ImageUsage", "ContainerUsage", "VolumeUsage", "BuildCacheUsage"]
        #expect(keys(try await kit.send("GET", "/system/df").json) == older)
        let both = try await kit.send("GET", "/system/df", version: "/v1.52").json
        #expect(keys(both) == older.union(newer))
        #expect(both["ContainerUsage"] == ["ActiveCount": 1, "TotalCount": 1])
        #expect(both["VolumeUsage"] == ["TotalCount": 1])
        let images = try #require(both["ImageUsage"])
        #expect(images["ActiveCount"] == 1)
        #expect((images["TotalSize"]?.integer ?? 0) > (images["Reclaimable"]?.integer ?? 0))
        let verbose = try await kit.send("GET", "/system/df?verbose=1", version: "/v1.52").json
        #expect(keys(verbose) == newer)
        #expect(verbose["VolumeUsage"]?["Items"]?.elements.first?["Name"] == "data")
        // Older API versions ignore the `verbose` parameter.
        #expect(keys(try await kit.send("GET", "/system/df?verbose=1").json) == older)
    }

    @Test func `API-17 removed fields remain in older versions and unversioned requests`()
        async throws
    {
        let kit = try await ServerKit()
        let id = try await kit.container(of: "nginx:alpine")
        for (version, isThere) in [
            ("/v1.44", true), ("/v1.49", true), ("/v1.50", false), ("", true),
        ] {
            let info = try await kit.send("GET", "/info", version: version).json
            #expect((info["BridgeNfIptables"] != nil) == isThere, "\(version)")
        }
        for (version, isThere) in [
            ("/v1.44", true), ("/v1.51", true), ("/v1.52", false), ("", true),
        ] {
            let container = try await kit.send("GET", "/containers/\(id)/json", version: version)
            #expect((container.json["NetworkSettings"]?["Bridge"] != nil) == isThere, "\(version)")
            let image = try await kit.send("GET", "/images/nginx:alpine/json", version: version)
            #expect((image.json["Author"] != nil) == isThere, "\(version)")
            #expect(image.json["Id"] != nil)
        }
        let images = try await kit.send("GET", "/images/json", version: "/v1.51").json.elements
        #expect(images.compactMap { $0["Containers"]?.integer }.reduce(0, +) == 1)
        let old = try await kit.send("GET", "/images/json", version: "/v1.50").json.elements
        #expect(old.allSatisfy { $0["Containers"] == -1 })
    }

    @Test func `API-17 events drop three fields in 1.52 and honor the Accept header`() {
        let event = EngineEvent(
            type: "container",
            action: "start",
            id: "abc",
            attributes: ["image": "nginx"],
            time: WallTime(nanoseconds: 1)
        )
        func form(_ minor: Int) -> ResponseVersion { ResponseVersion(APIVersion(1, minor)) }
        #expect(keys(event.wireForm(form(51))).isSuperset(of: ["status", "id", "from", "Type"]))
        #expect(keys(event.wireForm(.newest)).isSuperset(of: ["status", "id", "from", "Type"]))
        #expect(keys(event.wireForm(form(52))).isDisjoint(with: ["status", "id", "from"]))
        #expect(EventWriting(form(51), accepted: []).contentType == "application/json")
        #expect(EventWriting(form(52), accepted: ["*/*"]).contentType == "application/jsonl")
        // The `Accept` values that the Docker 29 client sends.
        let asked = [
            "application/jsonl", "application/x-ndjson;q=0.9", "application/json-seq;q=0.5",
        ]
        #expect(EventWriting(form(44), accepted: asked).contentType == "application/jsonl")
        let sequence = EventWriting(form(52), accepted: ["application/json-seq, text/plain"])
        #expect(sequence.contentType == "application/json-seq")
        #expect((try? sequence.bytes(of: event))?.first == 0x1E)
    }

    @Test func `API-17 keeps a service field only in API versions that support it`()
        async throws
    {
        let kit = try await ServerKit()
        let resources: JSONValue = [
            "Limits": ["MemoryBytes": 100_000_000], "SwapBytes": 5, "MemorySwappiness": 0,
        ]
        let mount: JSONValue = [
            "Type": "tmpfs", "Target": "/t",
            "TmpfsOptions": ["Mode": 448, "Options": [["noexec"], ["uid", "12"]]],
        ]
        let container: JSONValue = [
            "Image": "nginx:alpine", "OomScoreAdj": -500, "Mounts": [mount],
            "Privileges": ["Seccomp": ["Mode": "unconfined"], "AppArmor": ["Mode": "disabled"]],
        ]
        func create(_ name: String, _ version: String) async throws -> JSONValue? {
            let spec: JSONValue = [
                "Name": .string(name),
                "TaskTemplate": ["ContainerSpec": container, "Resources": resources],
            ]
            let result = try await kit.send("POST", "/services/create", spec, version: version)
            #expect(result.status == 201)
            return try await kit.send("GET", "/services/\(name)").json["Spec"]?["TaskTemplate"]
        }
        let new = try await create("new", "/v1.52")
        #expect(new?["Resources"] == resources)
        #expect(new?["ContainerSpec"]?["OomScoreAdj"] == -500)
        #expect(new?["ContainerSpec"]?["Mounts"] == [mount])
        #expect(new?["ContainerSpec"]?["Privileges"] == container["Privileges"])
        let old = try await create("old", "/v1.43")
        #expect(old?["Resources"] == ["Limits": ["MemoryBytes": 100_000_000]])
        #expect(old?["ContainerSpec"]?["OomScoreAdj"] == nil)
        #expect(old?["ContainerSpec"]?["Mounts"]?.elements.first?["TmpfsOptions"] == ["Mode": 448])
        #expect(old?["ContainerSpec"]?["Privileges"] == [:])
        let swapOnly: JSONValue = [
            "Name": "x",
            "TaskTemplate": [
                "ContainerSpec": ["Image": "nginx"], "Resources": ["SwapBytes": 5],
            ],
        ]
        let rejection = try await kit.send("POST", "/services/create", swapOnly, version: "/v1.52")
        #expect(rejection.status == 400)
        #expect(rejection.message == "memory swap provided, but no memory-limit was set")
    }
}
