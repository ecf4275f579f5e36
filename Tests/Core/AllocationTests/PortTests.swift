import Allocation
import Basics
import SwarmModel
import SwarmStore
import Testing

@Suite struct PortTests {
    /// Returns the published ports of one service after each spec is applied in turn.
    private func published(_ specs: [PortConfig]...) -> [[UInt32]] {
        var stage = Stage(withIngress: true)
        let service = stage.addService(ports: specs.first)
        stage.settle()
        var results = [stage.ports(of: service) ?? []]
        for spec in specs.dropFirst() {
            stage.publish(spec, on: service)
            stage.settle()
            results.append(stage.ports(of: service) ?? [])
        }
        return results
    }

    @Test func `ALC-40 copies host-mode ports unchanged, including 0`() {
        #expect(published([.host(8080), .host()]) == [[8080, 0]])
    }

    @Test func `ALC-40 applies a changed host-mode port and keeps the other ports`() {
        #expect(
            published([.tcp(), .host(80, to: 80)], [.tcp(), .host(81, to: 80)])
                == [[30_000, 80], [30_000, 81]]
        )
    }

    @Test func `ALC-41 automatic ports start at 30000 for each protocol`() {
        #expect(
            published([.tcp(to: 1), .tcp(to: 2), .udp(to: 1), .udp(to: 2)])
                == [[30_000, 30_001, 30_000, 30_001]]
        )
    }

    @Test func `ALC-41 automatic ports go up to 32767, then wrap around to free ports`() {
        var stage = Stage()
        stage.addNetwork("ingress") {
            $0.ingress = true
            $0.subnets = [Subnet(subnet: "10.0.0.0/16")]
        }
        let ids = (0..<2768).map { stage.addService("s\($0)", ports: [.tcp()]) }
        let late = stage.addService("late", ports: [.tcp()])
        stage.settle()
        #expect(stage.ports(of: ids[2767]) == [32_767])
        #expect(stage.store.service(late)?.endpoint == nil)
        stage.store.remove(ids[5])
        stage.settle()
        #expect(stage.ports(of: late) == [30_005])
    }

    @Test func `ALC-41 does not immediately reuse a released port`() {
        var stage = Stage(withIngress: true)
        let first = stage.addService("a", ports: [.tcp()])
        stage.settle()
        stage.store.remove(first)
        let second = stage.addService("b", ports: [.tcp()])
        stage.settle()
        #expect(stage.ports(of: second) == [30_001])
    }

    @Test func `ALC-42 skips an explicitly published port in the automatic range`() {
        #expect(published([.tcp(30_000, to: 1), .tcp(to: 2)]) == [[30_000, 30_001]])
        #expect(published([.tcp(to: 2), .tcp(30_000, to: 1)]) == [[30_001, 30_000]])
    }

    @Test func `ALC-43 keeps an automatic port while the number of ports is unchanged`() {
        #expect(
            published(
                [.tcp(to: 80)],
                [.tcp(to: 80), .tcp(9000, to: 90)],
                [.tcp(9001, to: 90), .tcp(to: 80)]
            )
                == [[30_000], [30_001, 9000], [9001, 30_001]]
        )
    }

    @Test func `ALC-43 identifies a port by name, protocol and target`() {
        #expect(
            published([.tcp(to: 80, name: "a")], [.tcp(to: 80, name: "b")]) == [[30_000], [30_001]]
        )
        #expect(published([.tcp(to: 80)], [.tcp(to: 81)]) == [[30_000], [30_001]])
        #expect(published([.tcp(to: 80)], [.udp(to: 80)]) == [[30_000], [30_000]])
    }

    @Test func `ALC-43 matches explicit ports before automatic ports`() {
        let first: [PortConfig] = [.tcp(to: 80), .tcp(9000, to: 80)]
        #expect(published(first, [.tcp(9000, to: 80), .tcp(to: 80)]).last == [30_000, 9000])
        #expect(published(first, [.tcp(to: 80), .tcp(9001, to: 80)]).last == [9001, 30_000])
        #expect(published(first, [.tcp(to: 80), .tcp(9001, to: 81)]).last == [9001, 30_000])
        #expect(published(first, [.tcp(to: 80), .tcp(30_000, to: 80)]).last == [30_000, 9000])
    }

    @Test func `ALC-44 removing or changing a port releases the old number`() {
        var stage = Stage(withIngress: true)
        let service = stage.addService("a", ports: [.tcp(80, to: 1), .tcp(81, to: 2)])
        stage.settle()
        stage.publish([.tcp(82, to: 1)], on: service)
        stage.settle()
        #expect(stage.ports(of: service) == [82])
        let others = [80, 81, 82].map { stage.addService("p\($0)", ports: [.tcp(UInt32($0))]) }
        stage.settle()
        #expect(others.map { stage.ports(of: $0) } == [[80], [81], nil])
    }

    @Test func `ALC-44 two ports can be swapped in one update`() {
        #expect(
            published([.tcp(80, to: 1), .tcp(81, to: 2)], [.tcp(81, to: 1), .tcp(80, to: 2)])
                == [[80, 81], [81, 80]]
        )
    }

    @Test func `ALC-45 a service whose new port is in use keeps its old port and waits`() {
        var stage = Stage(withIngress: true)
        let holder = stage.addService("holder", ports: [.tcp(80)])
        let service = stage.addService("web", ports: [.tcp(81)])
        stage.settle()
        let address = stage.virtualIPs(of: service)
        stage.publish([.tcp(80)], on: service)
        let task = stage.addTask(of: service)
        stage.settle()
        #expect(stage.ports(of: service) == [81])
        #expect(stage.state(of: task) == .new)
        stage.publish([], on: holder)
        stage.settle()
        #expect(stage.ports(of: holder) == [])
        #expect(stage.ports(of: service) == [80])
        #expect(stage.virtualIPs(of: service) == address)
        #expect(stage.state(of: task) == .pending)
    }

    @Test func `ALC-47 a restored allocator keeps the same port numbers`() {
        var stage = Stage(withIngress: true)
        let ids = (0..<5).map {
            stage.addService("s\($0)", ports: [.tcp(), .udp(), .tcp(900 + UInt32($0))])
        }
        stage.settle()
        let before = ids.map { stage.store.service($0)?.endpoint }
        stage.allocator = Allocator()
        stage.allocator.restore(from: stage.store)
        let late = stage.addService("late", ports: [.tcp(), .tcp(902)])
        stage.settle()
        #expect(ids.map { stage.store.service($0)?.endpoint } == before)
        #expect(stage.store.service(late)?.endpoint == nil)
        stage.publish([.tcp()], on: late)
        stage.settle()
        #expect(stage.ports(of: late) == [30_005])
    }
}

@Suite struct PortConflictTests {
    private static func text(_ port: Int, _ name: String, _ id: ServiceID, _ kind: String)
        -> String
    {
        "rpc error: code = InvalidArgument desc = port '\(port)' is already in use by service "
            + "'\(name)' (\(id)) as \(kind)"
    }

    /// ALC-46 as a table: the existing port, the requested port and the conflict in the error.
    @Test(
        arguments: [
            (PortConfig.tcp(80), PortConfig.tcp(80), "an ingress port"),
            (.tcp(80), .host(80), "an ingress port"),
            (.host(80), .tcp(80), "a host-published port"),
            (.host(80), .host(80), nil), (.tcp(80), .udp(80), nil), (.tcp(80), .tcp(81), nil),
            (.tcp(80), .tcp(), nil),
        ] as [(PortConfig, PortConfig, String?)]
    )
    func `ALC-46 rejects another service's port unless both ports are in host mode`(
        existing: PortConfig,
        desired: PortConfig,
        kind: String?
    ) {
        var stage = Stage(withIngress: true)
        let id = stage.addService("e2", ports: [existing])
        let conflict = PortConflicts.conflict(
            of: EndpointSpec(ports: [.udp(7), desired]),
            for: nil,
            in: stage.store
        )
        #expect(conflict?.message == kind.map { Self.text(80, "e2", id, $0) })
        if kind != nil { #expect(conflict?.status == 400) }
    }

    @Test func `ALC-46 an automatic port conflicts with other services, but not with its own`() {
        var stage = Stage(withIngress: true)
        let id = stage.addService("auto", ports: [.tcp()])
        stage.settle()
        let desired = EndpointSpec(ports: [.tcp(30_000)])
        #expect(
            PortConflicts.conflict(of: desired, for: nil, in: stage.store)?.message
                == Self.text(30_000, "auto", id, "an ingress port")
        )
        #expect(PortConflicts.conflict(of: desired, for: id, in: stage.store) == nil)
        #expect(PortConflicts.conflict(of: nil, for: nil, in: stage.store) == nil)
    }
}
