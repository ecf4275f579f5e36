import Basics
import Cells
import ClusterSession
import Localization
import Operations
import SwarmModel
import SwarmStore
import Testing

@testable import Console
@testable import Reports

struct EventTests {
    var demo = DemoCluster()

    /// Returns the messages of the events that a change causes, oldest first.
    mutating func message(_ change: (inout DemoCluster) -> Void) -> [String] {
        var driver = ConsoleDriver(demo.builder)
        change(&demo)
        driver.show(demo.builder)
        return driver.model.events.events.map(\.message.string)
    }

    @Test mutating func `reports node changes`() {
        let message = message { demo in
            demo.builder.change(demo.nodes[3]) {
                $0.status = NodeStatus(state: .down, message: "heartbeat failure")
                $0.spec.availability = .drain
            }
            demo.builder.change(demo.nodes[1]) {
                $0.manager?.isLeader = true
                $0.manager?.reachability = .reachable
            }
            demo.builder.node("node6")
        }
        #expect(
            message == [
                "node node6 joined", "node node2 is now the leader",
                "node node4 is down: heartbeat failure", "node node4 availability active → drain",
            ]
        )
    }

    @Test mutating func `timestamps a manager reachability change when it is observed`() throws {
        var driver = ConsoleDriver(demo.builder)
        demo.builder.now = demo.builder.now + .seconds(40)
        var lost = try #require(demo.builder.store.node(demo.nodes[1]))
        lost.manager?.reachability = .unreachable
        demo.builder.store.mirror(
            nodes: demo.builder.store.nodes.map { $0.id == lost.id ? lost : $0 }
        )
        driver.show(demo.builder)
        let event = try #require(driver.model.events.events.first)
        #expect(event.message.string == "manager node2 is unreachable")
        #expect(event.moment == demo.builder.now)
    }

    @Test mutating func `reports service changes`() {
        let message = message { demo in
            demo.builder.update(demo.api) {
                $0.mode = .replicated(replicas: 5)
                $0.task.container.environment = ["LOG=debug", "PORT=80"]
            }
            demo.builder.remove(demo.worker)
            demo.builder.service("fresh")
        }
        #expect(
            message.contains("shop_api: environment LOG info → debug, replicas 3 → 5")
        )
        #expect(message.contains("service worker removed"))
        #expect(message.contains("service fresh created"))
    }

    @Test mutating func `reports task changes`() {
        let message = message { demo in
            demo.builder.task(
                demo.api,
                slot: 1,
                on: demo.nodes[0],
                .failed,
                ago: .seconds(40),
                desired: .shutdown,
                error: "task: non-zero exit (1)"
            )
            demo.builder.task(demo.api, slot: 1, on: demo.nodes[1], .running, ago: .seconds(5))
            demo.builder.task(
                demo.api,
                slot: 2,
                on: nil,
                .pending,
                ago: .zero,
                error: "no suitable node"
            )
        }
        #expect(message.contains("shop_api.1 failed on node1: task: non-zero exit (1)"))
        #expect(message.contains("shop_api.1 running on node2 after 2.6s"))
        #expect(message.contains("shop_api.2 cannot be scheduled: no suitable node"))
    }

    @Test mutating func `groups many similar events into one`() {
        let message = message { demo in
            for slot in 10...30 { demo.builder.task(demo.api, slot: slot, on: demo.nodes[0]) }
        }
        #expect(message == ["shop_api: 21 tasks are running"])
    }

    @Test mutating func `reports an update's state with the engine's message`() {
        let message = message { $0.beginUpdate() }
        #expect(message.contains("shop_web: image shop/web:4 → shop/web:5"))
        #expect(message.contains("shop_web: update in progress"))
    }

    @Test mutating func `enter on an event describes its object`() {
        var driver = ConsoleDriver(demo.builder)
        demo.builder.change(demo.nodes[3]) { $0.spec.availability = .pause }
        driver.show(demo.builder)
        driver.type("<tab><tab><tab><enter>")
        #expect(driver.model.selection == .node(demo.nodes[3]))
    }

    @Test func `the event log is bounded`() {
        var feed = ClusterEventLog()
        let id = DemoCluster().web
        for number in 0..<1_500 {
            feed.add([
                ClusterEvent(
                    moment: .zero,
                    subject: .service(id),
                    phrase: "\(number)",
                    role: .text
                )
            ])
        }
        #expect(feed.events.count == 1_000)
        #expect(feed.dropped == 500)
        #expect(feed.events.last?.message == SafeText(1_499))
    }
}

struct ServiceReadingTests {
    private func reading(
        onNode4 state: NodeStatus.State,
        running: Int
    ) throws -> ServiceDiagnosis {
        var demo = DemoCluster()
        let service = demo.builder.service("ghosts", replicas: 3)
        for slot in 1...running {
            demo.builder.task(service, slot: slot, on: demo.nodes[slot - 1])
        }
        demo.builder.task(service, slot: 3, on: demo.nodes[3], desired: .shutdown)
        demo.builder.change(demo.nodes[3]) { $0.status = NodeStatus(state: state) }
        return ServiceDiagnosis(
            of: try #require(demo.builder.store.service(service)),
            in: demo.snapshot
        )
    }

    @Test func `LIF-62 counts tasks on a lost node as the engine does and labels them as lost`()
        throws
    {
        let reading = try reading(onNode4: .down, running: 3)
        #expect(reading.counts.replicas == "4/3")
        #expect(reading.status == ("running, 1 lost", .ok))
        #expect(reading.health == .healthy)
    }

    @Test func `counts a replica that ran only on a lost node as missing`() throws {
        let reading = try reading(onNode4: .down, running: 2)
        #expect(reading.counts.replicas == "3/3")
        #expect(reading.status == ("1 missing", .warn))
        #expect(reading.health == .degraded)
    }

    @Test func `the header does not count tasks on a lost node as running`() {
        var demo = DemoCluster()
        let all = demo.builder.store.taskTally
        #expect(
            ConsoleDriver(demo.builder).text.contains("tasks \(all.running)/\(all.desired) running")
        )
        let count = demo.builder.store.tasks(on: demo.nodes[3]).count { $0.state == .running }
        demo.builder.change(demo.nodes[3]) { $0.status = NodeStatus(state: .down) }
        let text = ConsoleDriver(demo.builder).text
        #expect(count > 0)
        #expect(text.contains("tasks \(all.running - count)/\(all.desired) running"))
    }

    @Test func `counts a stopping task on a ready node as surplus`() throws {
        #expect(try reading(onNode4: .ready, running: 3).status.word == "1 too many")
    }
}

struct TextTests {
    @Test(arguments: [
        (Duration.seconds(-5), "0s"), (.seconds(59), "59s"), (.seconds(60), "1m"),
        (.seconds(3_599), "59m"), (.seconds(3_600), "1h"), (.seconds(172_799), "47h"),
        (.seconds(172_800), "2d"),
    ])
    func `formats ages with one unit`(duration: Duration, message: String) {
        #expect(Age.text(duration) == message)
    }

    @Test func `computes when an age's text next changes`() {
        #expect(Age.staysFor(.milliseconds(5_250)) == .milliseconds(750))
        #expect(Age.staysFor(.seconds(90)) == .seconds(30))
        #expect(Age.staysFor(.seconds(7_000)) == .seconds(200))
    }

    @Test func `formats calendar dates`() {
        #expect(Age.date(nanoseconds: 0) == "1970-01-01 00:00:00")
        #expect(Age.date(nanoseconds: 951_782_400_000_000_000) == "2000-02-29 00:00:00")
        #expect(Age.date(nanoseconds: 1_769_860_800_000_000_000) == "2026-01-31 12:00:00")
        #expect(Age.date(nanoseconds: -1_000_000_000) == "1969-12-31 23:59:59")
    }

    @Test func `formats amounts compactly`() {
        #expect(Amount.bytes(512) == "512B")
        #expect(Amount.bytes(1_536) == "1.5K")
        #expect(Amount.bytes(8_589_934_592) == "8.0G")
        #expect(Amount.cores(500_000_000) == "0.5")
        #expect(Amount.cores(4_000_000_000) == "4")
        #expect(Amount.list(["a", "b", "c"]) == "a, b and c")
        #expect(Amount.list(["a", "b", "c"], limit: 2) == "a, b and 1 more")
    }

    @Test func `natural order compares numbers as numbers`() {
        let sorted = ["web.10", "Web.2", "web.1", "api", "web"].sorted {
            NaturalOrder.isLess($0, $1)
        }
        #expect(sorted == ["api", "web", "web.1", "Web.2", "web.10"])
        #expect(!NaturalOrder.isLess("a", "a"))
        #expect(NaturalOrder.isLess("a9", "a99999999999999999999999"))
    }

    @Test func `the line editor supports the standard editing keys`() {
        var line = LineEditor("hello big world")
        _ = line.handle(.control("w"))
        #expect(line.text == "hello big ")
        _ = line.handle(.home)
        _ = line.handle(.delete)
        _ = line.handle(.character("J"))
        #expect(line.text == "Jello big ")
        _ = line.handle(.control("k"))
        #expect(line.text == "J")
        _ = line.handle(.control("u"))
        #expect(line.text == "")
        let isTaken = line.handle(.up)
        #expect(!isTaken)
    }

    @Test func `a long line shows the part around its cursor`() {
        var line = LineEditor("0123456789")
        #expect(line.window(width: 5).text.string == "6789")
        #expect(line.window(width: 5).cursor == 4)
        _ = line.handle(.home)
        #expect(line.window(width: 5).cursor == 0)
    }

    @Test func `parses and formats labels`() {
        let labels = ["zone": "a", "note": "two words", "flag": ""]
        let text = LabelText.write(labels)
        #expect(text == "flag \"note=two words\" zone=a")
        #expect(LabelText.applying(text, from: "", to: [:]) == labels)
        #expect(LabelText.applying("=x", from: "", to: [:]) == nil)
    }
}

struct StoreDifferenceTests {
    @Test func `a store diff contains only the written objects`() throws {
        var builder = hugeCluster(nodes: 10, tasksPerNode: 50)
        let before = builder.store
        let tasks = builder.store.allTasks
        builder.change(tasks[7].id) { $0.status.message = "x" }
        builder.store.beginTransaction()
        builder.store.remove(tasks[400].id)
        builder.service("new")
        let differences = builder.store.differences(from: before)
        #expect(differences.tasks.map { $0.before?.id } == [tasks[7].id, tasks[400].id])
        #expect(differences.tasks.map { $0.after?.id } == [tasks[7].id, nil])
        #expect(differences.services.map { $0.after?.name } == ["new"])
        #expect(differences.nodes.isEmpty && differences.networks.isEmpty)
        #expect(builder.store.differences(from: builder.store).isEmpty)
    }

    @Test func `reports a reused index as a removal and a creation`() throws {
        var builder = ClusterBuilder()
        let node = builder.node("a")
        let service = builder.service("s")
        let old = builder.task(service, slot: 1, on: node)
        let before = builder.store
        builder.store.beginTransaction()
        builder.store.remove(old)
        let new = builder.task(service, slot: 1, on: node)
        let differences = builder.store.differences(from: before)
        #expect(differences.tasks.count == 2)
        #expect(differences.tasks[0].before?.id == old && differences.tasks[0].after == nil)
        #expect(differences.tasks[1].before == nil && differences.tasks[1].after?.id == new)
    }
}
