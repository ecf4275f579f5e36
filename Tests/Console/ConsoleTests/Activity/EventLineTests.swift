import Basics
import Cells
import ClusterSession
import SwarmModel
import SwarmStore
import Testing

@testable import Console
@testable import Reports

struct EventLineTests {
    @Test func `prints the current status first and events afterward`() {
        var demo = DemoCluster()
        var lines = EventLines()
        let first = lines.read(demo.builder.snapshot, at: demo.builder.wall).map(\.string)
        #expect(first[0].contains("simulated cluster demo:"))
        #expect(first[0].contains("nodes ready"))
        #expect(first.contains { $0.contains("service shop_web: 6/6") })
        #expect(lines.read(demo.builder.snapshot, at: demo.builder.wall).isEmpty)
        demo.beginUpdate()
        let next = lines.read(demo.builder.snapshot, at: demo.builder.wall).map(\.string)
        #expect(!next.isEmpty)
        #expect(next.allSatisfy { $0.dropFirst(2).hasPrefix(":") })
    }

    @Test func `reports once that the cluster is unreachable, and once that it recovered`() {
        let demo = DemoCluster()
        var lines = EventLines()
        _ = lines.read(demo.builder.snapshot, at: demo.builder.wall)
        var lost = demo.builder.snapshot
        lost.lostContact = LostContact(since: demo.builder.wall, reason: "no\u{1B}[2J route")
        let reported = lines.read(lost, at: demo.builder.wall).map(\.string)
        #expect(reported.count == 1)
        #expect(reported.first?.contains("is unreachable: no·[2J route") == true)
        #expect(lines.read(lost, at: demo.builder.wall).isEmpty)
        let again = lines.read(demo.builder.snapshot, at: demo.builder.wall).map(\.string)
        #expect(again.first?.hasSuffix("the cluster is reachable again") == true)
    }

    @Test func `reports a storage failure and its end once each`() {
        let demo = DemoCluster()
        var lines = EventLines()
        var full = demo.builder.snapshot
        full.storageFailure = "no space left"
        let first = lines.read(full, at: demo.builder.wall).map(\.string)
        #expect(first.last?.hasSuffix("skep cannot save the cluster: no space left") == true)
        #expect(lines.read(full, at: demo.builder.wall).isEmpty)
        let again = lines.read(demo.builder.snapshot, at: demo.builder.wall).map(\.string)
        #expect(again.first?.hasSuffix("skep can save the cluster again") == true)
    }

    @Test func `reports the start and the end of a crash loop once each`() throws {
        var live = try LiveCluster()
        var lines = EventLines()
        var reported: [String] = []
        func listen(_ live: inout LiveCluster, for seconds: Int) throws {
            for _ in 0..<seconds {
                live.run(.seconds(1))
                let model = live.driver.model
                let snapshot = try #require(model.cluster?.snapshot)
                reported += lines.read(snapshot, at: model.now).map(\.string)
            }
        }
        try listen(&live, for: 1)
        try live.create("web", replicas: 2, image: "myapp:crash")
        try listen(&live, for: 120)
        #expect(reported.count { $0.contains("web: tasks keep restarting") } == 1)
        #expect(reported.count { $0.contains("failed on") } < 6)
        try live.update("web") { $0.task.container.image = "myapp:v2" }
        try listen(&live, for: 120)
        let end = "web: tasks have stopped restarting"
        #expect(reported.count { $0.contains(end) } == 1, "\(reported)")
    }
}
