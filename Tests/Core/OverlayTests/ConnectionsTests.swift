import Basics
import Overlay
import SwarmModel
import SwarmStore
import Testing

struct ConnectionsTests {
    static let port = PortConfig(targetPort: 80, publishedPort: 8_010)

    /// A `web` service with three tasks: two on node3, one on node2 and none on node1.
    struct Mesh {
        var fabric = Fabric()
        let front: NetworkID
        let web: ServiceID
        let tasks: [TaskID]

        init() throws {
            front = fabric.network("front")
            web = fabric.service("web", on: [front], ports: [ConnectionsTests.port])
            tasks = [
                try fabric.task(of: web, 1, on: 3), try fabric.task(of: web, 2, on: 2),
                try fabric.task(of: web, 3, on: 3),
            ]
        }

        func target(_ node: Int, _ port: UInt32 = 8_010) -> RequestTarget {
            .published(node: fabric.nodes[node - 1], port: port)
        }
    }

    @Test func `ALC-3 a published port on any node reaches every task in turn`() throws {
        let mesh = try Mesh()
        var turns = RoundRobinState()
        for node in 1...3 {
            #expect(
                try mesh.fabric.reached(mesh.target(node), 4, &turns)
                    == mesh.tasks + [mesh.tasks[0]]
            )
        }
        // Each node has its own round-robin position.
        #expect(try mesh.fabric.reached(mesh.target(1), 1, &turns) == [mesh.tasks[1]])
    }

    @Test func `ALC-24 the route goes through the entry node's own ingress address`() throws {
        let mesh = try Mesh()
        let entry = try Connections(mesh.fabric).entry(to: mesh.target(2))
        let route = try entry.route.get()
        #expect(entry.node == mesh.fabric.nodes[1])
        #expect(route.route == .ingress)
        #expect(route.network == mesh.fabric.ingress)
        #expect(route.entryAddress == "10.0.0.3")
        #expect(route.port == 80)
        var turns = RoundRobinState()
        let next = try route.next(&turns).orThrow()
        #expect(next.node == mesh.fabric.nodes[2])
        #expect(
            try next.address == mesh.fabric.address(of: mesh.tasks[0], on: mesh.fabric.ingress)
        )
    }

    @Test func `AGT-29 a task leaves the rotation before it stops`() throws {
        var mesh = try Mesh()
        var turns = RoundRobinState()
        #expect(try mesh.fabric.reached(mesh.target(1), 1, &turns) == [mesh.tasks[0]])
        mesh.fabric.out = [mesh.tasks[1]]
        #expect(
            try mesh.fabric.reached(mesh.target(1), 3, &turns)
                == [mesh.tasks[2], mesh.tasks[0], mesh.tasks[2]]
        )
        // The most recently used task may no longer be in the rotation.
        mesh.fabric.out = [mesh.tasks[2]]
        #expect(try mesh.fabric.reached(mesh.target(1), 1, &turns) == [mesh.tasks[0]])
    }

    @Test func `a connection is refused without tasks and has no route to a down node`()
        throws
    {
        var mesh = try Mesh()
        mesh.fabric.out = Set(mesh.tasks)
        #expect(
            try mesh.fabric.failure(of: mesh.target(1))
                == .refused("web has no running, healthy task that node1 reaches")
        )
        mesh.fabric.out = []
        mesh.fabric.down = [mesh.fabric.nodes[0]]
        #expect(
            try mesh.fabric.failure(of: mesh.target(1))
                == .noRoute("node1 is down or not in the swarm")
        )
        #expect(
            try mesh.fabric.failure(of: mesh.target(2, 9_999))
                == .refused("no service publishes 9999; published ports: 8010")
        )
    }

    @Test func `the routing mesh does not cross a partition`() throws {
        var mesh = try Mesh()
        mesh.fabric.cut = [(mesh.fabric.nodes[0], mesh.fabric.nodes[2])]
        var turns = RoundRobinState()
        #expect(
            try mesh.fabric.reached(mesh.target(1), 2, &turns) == [mesh.tasks[1], mesh.tasks[1]]
        )
    }

    @Test func `ALC-40 a host-mode port responds only on its own node`() throws {
        var fabric = Fabric()
        let host = PortConfig(targetPort: 80, publishedPort: 8_080, publishMode: .host)
        let proxy = fabric.service("proxy", on: [], ports: [host])
        let task = try fabric.task(of: proxy, 1, on: 2)
        var turns = RoundRobinState()
        let there = RequestTarget.published(node: fabric.nodes[1], port: 8_080)
        #expect(try fabric.reached(there, 2, &turns) == [task, task])
        #expect(try Connections(fabric).entry(to: there).route.get().route == .hostPort)
        let message = "8080 is published in host mode, and no task publishes it on node1; "
        #expect(
            try fabric.failure(of: .published(node: fabric.nodes[0], port: 8_080))
                == .refused(message + "try node2")
        )
    }

    @Test func `a port published for UDP refuses TCP connections`() throws {
        var fabric = Fabric()
        let udp = PortConfig(transport: .udp, targetPort: 53, publishedPort: 5_353)
        let dns = fabric.service("dns", on: [], ports: [udp])
        try fabric.task(of: dns, 1, on: 1)
        #expect(
            try fabric.failure(of: .published(node: fabric.nodes[0], port: 5_353))
                == .refused("5353 is published for udp, not for tcp")
        )
    }

    @Test(arguments: ["web", "tasks.web"])
    func `ALC-30 a name within a network reaches every task in turn`(name: String) throws {
        var mesh = try Mesh()
        let other = mesh.fabric.service("other", on: [mesh.front])
        let client = try mesh.fabric.task(of: other, 1, on: 1)
        let target = RequestTarget.name(name, port: 80, from: client)
        var turns = RoundRobinState()
        #expect(
            try mesh.fabric.reached(target, 4, &turns) == mesh.tasks + [mesh.tasks[0]]
        )
        let route = try Connections(mesh.fabric).entry(to: target).route.get()
        #expect(route.route == (name == "web" ? .virtualIP : .direct))
    }

    @Test func `an address reaches its owner on a shared network`() throws {
        var mesh = try Mesh()
        let other = mesh.fabric.service("other", on: [mesh.front])
        let client = try mesh.fabric.task(of: other, 1, on: 1)
        let own = try mesh.fabric.address(of: mesh.tasks[1], on: mesh.front)
        let virtual = try mesh.fabric.virtualIP(of: mesh.web, on: mesh.front)
        var turns = RoundRobinState()
        func reached(_ address: String) throws -> [TaskID] {
            try mesh.fabric.reached(.name(address, port: 80, from: client), 2, &turns)
        }
        #expect(try reached(own) == [mesh.tasks[1], mesh.tasks[1]])
        #expect(try reached(virtual) == [mesh.tasks[0], mesh.tasks[1]])
        #expect(
            try mesh.fabric.failure(of: .name("10.9.9.9", port: 80, from: client))
                == .noRoute("no container has the address 10.9.9.9 on the networks of other.1")
        )
        guard
            case .unknownName? = try mesh.fabric.failure(
                of: .name("nobody", port: nil, from: client)
            )
        else {
            Issue.record("a name that nobody bears was resolved")
            return
        }
    }

    @Test func `forgetting a service clears its round-robin positions`() throws {
        let mesh = try Mesh()
        var turns = RoundRobinState()
        for node in 1...3 { _ = try mesh.fabric.reached(mesh.target(node), node, &turns) }
        #expect(turns != RoundRobinState())
        turns.forget(mesh.web)
        #expect(turns == RoundRobinState())
    }
}
