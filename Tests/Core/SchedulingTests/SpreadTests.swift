import Basics
import Scheduling
import SwarmModel
import SwarmStore
import Testing

/// SPR: placement preferences.
@Suite struct SpreadTests {
    @Test func `SPR-6 a zone with one node gets as many tasks as one with four`() {
        var stage = Stage()
        let one = stage.addNode("a1", labels: ["az": "az1"])
        let two = (1...4).map { stage.addNode("b\($0)", labels: ["az": "az2"]) }
        let service = stage.addService { $0.placement.preferences = ["node.labels.az"] }
        stage.addTasks(8, of: service)
        stage.schedule()
        #expect(stage.counts(of: service, on: [one] + two) == [4, 1, 1, 1, 1])
    }

    @Test(arguments: ["node.labels.az", "NODE.Labels.az", "engine.labels.az", "Engine.LABELS.az"])
    func `SPR-1 spreads over node and engine labels, with a case-insensitive prefix`(
        descriptor: String
    ) {
        var stage = Stage()
        let nodes = [("a", 1), ("b", 2), ("b", 3)].map { zone, number in
            stage.addNode("n\(number)", labels: ["az": zone]) {
                $0.description.engineLabels = ["az": zone]
            }
        }
        let service = stage.addService { $0.placement.preferences = [descriptor] }
        stage.addTasks(4, of: service)
        stage.schedule()
        #expect(stage.counts(of: service, on: nodes) == [2, 1, 1])
    }

    @Test(arguments: ["node.labels.AZ", "node.labels.", "node.hostname", "az", "node.id"])
    func `SPR-1 ignores other descriptors and label keys whose case differs`(descriptor: String) {
        var stage = Stage()
        let nodes = ["a", "b", "b"].map { stage.addNode($0, labels: ["az": $0]) }
        let service = stage.addService { $0.placement.preferences = [descriptor] }
        stage.addTasks(6, of: service)
        stage.schedule()
        #expect(stage.counts(of: service, on: nodes) == [2, 2, 2])
    }

    @Test func `SPR-3 nodes without the label form their own branch`() {
        var stage = Stage()
        let bare = stage.addNode("x")
        let zoned = (1...3).map { stage.addNode("a\($0)", labels: ["az": "a"]) }
        let service = stage.addService { $0.placement.preferences = ["node.labels.az"] }
        stage.addTasks(6, of: service)
        stage.schedule()
        #expect(stage.counts(of: service, on: [bare] + zoned) == [3, 1, 1, 1])
    }

    @Test func `SPR-4 tasks on unavailable nodes count toward their branch`() {
        var stage = Stage()
        let drained = stage.addNode("a1", labels: ["az": "a"])
        let open = stage.addNode("a2", labels: ["az": "a"])
        let other = stage.addNode("b1", labels: ["az": "b"])
        let service = stage.addService { $0.placement.preferences = ["node.labels.az"] }
        for slot in 1...4 { stage.addTask(of: service, slot: slot, on: drained, state: .running) }
        stage.change(drained) { $0.spec.availability = .drain }
        stage.addTasks(6, of: service, from: 5)
        stage.schedule()
        #expect(stage.counts(of: service, on: [drained, open, other]) == [4, 1, 5])
    }

    @Test func `SPR-2 preferences nest, and memory capacity skews the shares`() {
        var stage = Stage()
        let memory = Resources.memory
        // Zone 1 has a node that fits five tasks and a node that fits none. Zone 2 has two racks.
        let a = stage.addNode("a", labels: ["az": "az1", "rack": "rack1"], resources: memory(5))
        let none = stage.addNode("n", labels: ["az": "az1", "rack": "rack1"], resources: memory(0))
        let rack1 = (1...3).map {
            stage.addNode("r1-\($0)", labels: ["az": "az2", "rack": "rack1"], resources: memory(9))
        }
        let rack2 = (1...3).map {
            stage.addNode("r2-\($0)", labels: ["az": "az2", "rack": "rack2"], resources: memory(9))
        }
        let service = stage.addService {
            $0.placement.preferences = ["node.labels.az", "node.labels.rack"]
            $0.resources.reservations = memory(1)
        }
        stage.addTasks(12, of: service)
        stage.schedule()
        #expect(stage.counts(of: service, on: [a, none]) == [5, 0])
        let shares = [rack1, rack2].map { stage.counts(of: service, on: $0) }
        #expect(shares.map { $0.reduce(0, +) }.sorted() == [3, 4])
        #expect(shares.flatMap { $0 }.sorted() == [1, 1, 1, 1, 1, 2])
    }

    @Test func `SPR-5 adds two tasks to the least loaded branch and terminates`() {
        var stage = Stage()
        let nodes = ["a", "b", "c"].map { stage.addNode($0, labels: ["az": $0]) }
        let service = stage.addService { $0.placement.preferences = ["node.labels.az"] }
        for (node, count) in zip(nodes, [3, 1, 3]) {
            for slot in 1...count {
                stage.addTask(of: service, slot: slot, on: node, state: .running)
            }
        }
        stage.addTasks(2, of: service, from: 10)
        stage.schedule()
        #expect(stage.counts(of: service, on: nodes) == [3, 3, 3])
    }

    @Test
    func `SPR-5 a branch stops filling its subbranches once it has reached its share`() {
        var stage = Stage()
        let racks = [("a", "1", 3), ("b", "1", 3), ("b", "2", 0)]
        let nodes = racks.map { zone, rack, _ in
            stage.addNode(zone + rack, labels: ["az": zone, "rack": rack])
        }
        let service = stage.addService {
            $0.placement.preferences = ["node.labels.az", "node.labels.rack"]
        }
        for (node, rack) in zip(nodes, racks) {
            for slot in 0..<rack.2 {
                stage.addTask(of: service, slot: slot + 1, on: node, state: .running)
            }
        }
        stage.addTasks(4, of: service, from: 10)
        stage.schedule()
        // Zone b, the least loaded, gets a share of two, although its second rack is three behind.
        #expect(stage.counts(of: service, on: nodes) == [4, 3, 3])
    }

    @Test func `SPR-7 a full branch gives its share to the other branches`() {
        var stage = Stage()
        let full = stage.addNode("a", labels: ["az": "a"], resources: .memory(1))
        let open = stage.addNode("b", labels: ["az": "b"], resources: .memory(100))
        let service = stage.addService {
            $0.placement.preferences = ["node.labels.az"]
            $0.resources.reservations = .memory(1)
        }
        stage.addTasks(10, of: service)
        stage.schedule()
        #expect(stage.counts(of: service, on: [full, open]) == [1, 9])
    }

    @Test
    func `SPR-5 with excluded nodes, four tasks split 3 and 1 or 2 and 2 across two zones`() {
        // In 400 runs, SwarmKit's scheduler split them 3 and 1 in 303 runs, and 2 and 2 in 97.
        var even = 0
        for seed in 1...400 {
            var stage = Stage(seed: UInt64(seed))
            for number in 1...3 { stage.addNode("m\(number)") }
            let zones = ["a", "b"].map { stage.addNode($0, labels: ["zone": $0, "disk": "ssd"]) }
            let service = stage.addService {
                $0.placement.preferences = ["node.labels.zone"]
                $0.placement.constraints = ["node.labels.disk == ssd"]
            }
            stage.addTasks(4, of: service)
            stage.schedule()
            let counts = stage.counts(of: service, on: zones)
            #expect([[1, 3], [2, 2]].contains(counts.sorted()))
            if counts == [2, 2] { even += 1 }
        }
        #expect((60...140).contains(even))
    }

    @Test func `SPR-5 a cluster with the first rule set always starts with the same branch`() {
        for seed in 1...40 {
            var stage = Stage(seed: UInt64(seed))
            stage.store.rules = .first
            stage.addNode("m")
            let zones = ["a", "b"].map { stage.addNode($0, labels: ["zone": $0, "disk": "ssd"]) }
            let service = stage.addService {
                $0.placement.preferences = ["node.labels.zone"]
                $0.placement.constraints = ["node.labels.disk == ssd"]
            }
            stage.addTasks(4, of: service)
            stage.schedule()
            #expect(stage.counts(of: service, on: zones).sorted() == [1, 3])
        }
    }

    @Test func `SPR-5 the error counts all nodes if no task fits anywhere`() {
        var stage = Stage()
        for zone in ["a", "b"] { stage.addNode(zone, labels: ["az": zone]) }
        let service = stage.addService {
            $0.placement.preferences = ["node.labels.az"]
            $0.resources.reservations = .memory(1)
        }
        let ids = stage.addTasks(3, of: service)
        stage.schedule()
        for id in ids {
            #expect(stage.error(of: id) == "no suitable node (insufficient resources on 2 nodes)")
        }
    }

    @Test func `SPR-5 also spreads tasks without a spec version`() {
        var stage = Stage()
        let one = stage.addNode("a1", labels: ["az": "a"])
        let two = (1...3).map { stage.addNode("b\($0)", labels: ["az": "b"]) }
        let service = stage.addService(version: nil) {
            $0.placement.preferences = ["node.labels.az"]
        }
        stage.addTasks(6, of: service)
        stage.schedule()
        #expect(stage.counts(of: service, on: [one] + two) == [3, 1, 1, 1])
    }
}
