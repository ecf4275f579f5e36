import Basics
import Machines
import SwarmModel
import Testing

/// Tests the addresses, names and ports of containers on a machine's local networks.
@Suite struct MachineNetworkTests {
    @Test func `each container gets its own address and releases it on exit`() throws {
        var kit = MachineKit()
        let first = try kit.run("aa")
        let second = try kit.run("bb")
        func address(_ id: ContainerID) -> String? { kit.container(id)?.endpoints.first?.address }
        #expect(address(first) == "172.17.0.2")
        #expect(address(second) == "172.17.0.3")
        _ = kit.engine.ended(first, 0, at: kit.now)
        #expect(address(try kit.run("cc")) == "172.17.0.2")
    }

    /// Addresses must stay unique through any sequence of starts and exits.
    @Test(arguments: 1...20 as ClosedRange<UInt64>)
    func `never assigns an address twice`(seed: UInt64) throws {
        var kit = MachineKit(seed: seed)
        var random = SeededGenerator(seed: seed)
        let subnet: JSONValue = ["Config": [["Subnet": "10.9.0.0/29"]]]
        let network = try kit.engine.createNetwork(["Name": "small", "IPAM": subnet], at: kit.now)
        var running: [ContainerID] = []
        for _ in 0..<60 {
            if random.next() % 3 == 0, let id = running.popLast() {
                _ = kit.engine.ended(id, 0, at: kit.now)
            } else if let id = try? kit.run("", ["NetworkMode": "small"]) {
                running.append(id)
            }
            let addresses = kit.engine.members(of: network.id).map(\.endpoint.address)
            #expect(Set(addresses).count == running.count)
            #expect(addresses.count == running.count)
            // The subnet has eight addresses, minus the network, gateway and broadcast addresses.
            #expect(running.count <= 5)
            #expect(!addresses.contains("10.9.0.1"))
        }
    }

    @Test func `containers resolve each other by name on user-defined networks`() throws {
        var kit = MachineKit()
        _ = try kit.engine.createNetwork(["Name": "shop"], at: kit.now)
        let locations: JSONValue = ["EndpointsConfig": ["shop": ["Aliases": ["db"]]]]
        let base = try kit.run(
            "store",
            ["NetworkMode": "shop"],
            more: ["NetworkingConfig": locations]
        )
        let client = try kit.run("asker", ["NetworkMode": "shop"])
        let other = try kit.run("other")
        let address = try #require(kit.container(base)?.endpoints.first?.address)
        for name in ["store", "db", "DB", base.short, "store.shop"] {
            #expect(kit.engine.addresses(of: name, seenFrom: client) == [address], "\(name)")
            #expect(kit.engine.addresses(of: name, seenFrom: other) == [], "\(name)")
        }
        // The default bridge network has no name resolution.
        #expect(kit.engine.addresses(of: "asker", seenFrom: other) == [])
        try kit.engine.join(other, "shop", nil, [], at: kit.now)
        #expect(kit.engine.addresses(of: "db", seenFrom: other) == [address])
        try kit.engine.leave(other, "shop", at: kit.now)
        #expect(kit.engine.addresses(of: "db", seenFrom: other) == [])
    }

    @Test func `joining a swarm network requires an attachment from the swarm`() throws {
        var kit = MachineKit()
        let id = try kit.create("box", ["NetworkMode": "shop_default"])
        #expect(kit.engine.foreignNetworks(of: id) == ["shop_default"])
        let rejection = MachineKit.rejection { () throws(EngineError) in
            try kit.engine.begin(id, at: kit.now)
        }
        #expect(rejection?.message == "network shop_default not found")
        #expect(kit.container(id)?.run.phase == .created)
        var random = SeededGenerator(seed: 1)
        let slot = SwarmSlot(
            network: "shop_default",
            networkID: "n1",
            attachment: TaskID(using: &random),
            address: "10.0.1.7/24"
        )
        try kit.engine.begin(id, [slot], at: kit.now)
        #expect(kit.container(id)?.endpoints.first?.address == "10.0.1.7")
        #expect(kit.engine.attachments(of: id) == [slot.attachment])
    }

    @Test func `only one container can bind a host port`() throws {
        var kit = MachineKit()
        let ports: JSONValue = ["PortBindings": ["80/tcp": [["HostPort": "8080"]]]]
        let first = try kit.run("aa", ports)
        let second = try kit.create("bb", ports)
        let rejection = MachineKit.rejection { () throws(EngineError) in
            try kit.engine.begin(second, at: kit.now)
        }
        #expect(
            rejection?.message.hasSuffix("Bind for 0.0.0.0:8080 failed: port is already allocated")
                == true
        )
        _ = kit.engine.ended(first, 0, at: kit.now)
        let swarms = MachineKit.rejection { () throws(EngineError) in
            try kit.engine.begin(second, taken: [8080], at: kit.now)
        }
        #expect(swarms != nil)
        try kit.engine.begin(second, at: kit.now)
        #expect(kit.container(second)?.ports.map(\.hostPort) == [8080, 8080])
        let any = try kit.run("cc", ["PortBindings": ["80/tcp": [["HostIp": "127.0.0.1"]]]])
        #expect(kit.container(any)?.ports.map(\.hostPort) == [32_768])
    }

    @Test(
        arguments: [
            (["Name": "n", "Driver": "host"], 403),
            (["Name": "bridge"], 409),
            (["Name": "n", "Driver": "nope"], 404),
            (["Name": "n", "IPAM": ["Config": [["Subnet": "172.17.5.0/24"]]]], 403),
            (["Name": "n", "IPAM": ["Config": [["Subnet": "10.0.0.0"]]]], 400),
            (
                [
                    "Name": "n",
                    "IPAM": ["Config": [["Subnet": "10.0.0.0/24", "Gateway": "10.1.0.1"]]],
                ],
                400
            ),
        ] as [(JSONValue, Int)]
    )
    func `rejects invalid networks`(body: JSONValue, status: Int) throws {
        var kit = MachineKit()
        let rejection = MachineKit.rejection { () throws(EngineError) in
            try kit.engine.createNetwork(body, at: kit.now)
        }
        #expect(rejection?.status == status)
    }
}
