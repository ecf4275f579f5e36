import Agents
import Basics
import ClusterSession
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

@testable import Lessons

/// A running cluster on which lesson conditions are evaluated.
private struct Pupil {
    var world = World(seed: 3, catalog: .standard, name: "lesson", preloadsImages: true)
    private var requests: RequestID = 0
    var judge: LessonJudge

    init(nodes: Int = 3) throws {
        judge = LessonJudge(from: Self.snapshot(of: world))
        for node in NewNode.row(of: nodes, managers: 1) { try perform(.addNode(node)) }
        pass(.seconds(10))
        begin()
    }

    mutating func begin() { judge = LessonJudge(from: Self.snapshot(of: world)) }

    mutating func pass(_ time: Duration) { _ = world.apply(.timePassed, at: world.now + time) }

    mutating func perform(_ command: ClusterCommand) throws {
        requests += 1
        for case .response(requests, let result) in world.apply(
            .request(requests, command),
            at: world.now
        ) {
            _ = try result.get()
        }
    }

    mutating func verdict(_ yaml: String) throws -> LessonVerdict {
        judge.judge(try Self.conditions(yaml), in: Self.snapshot(of: world))
    }

    private static func conditions(_ yaml: String) throws -> [LessonCondition] {
        let text = """
            title: t
            about: a
            kind: trouble
            start: {nodes: 1}
            steps: [{name: s, text: t, goal: [\(yaml)], explanation: e, solution: {docker: [], keys: []}}]
            """
        let (lesson, problems) = LessonFile.read(text.utf8, file: "x.yml") {
            path throws(UnreadableLessonFile) in
            throw UnreadableLessonFile(reason: path)
        }
        try #require(problems.isEmpty, "\(problems)")
        return try #require(lesson.steps.first).goal
    }

    private static func snapshot(of world: World) -> ClusterSnapshot {
        var snapshot = ClusterSnapshot(
            store: world.store,
            now: world.now,
            epoch: WallTime(nanoseconds: 0),
            source: .simulated(name: "lesson"),
            managers: world.managersSummary
        )
        snapshot.loadBalancers = world.loadBalancers
        return snapshot
    }
}

@Suite struct JudgeTests {
    private static func service(_ name: String, _ replicas: UInt64, port: UInt32? = nil)
        -> ServiceSpec
    {
        var spec = ServiceSpec(name: name, mode: .replicated(replicas: replicas))
        spec.task.container = ContainerSpec(image: "nginx:1.27")
        if let port {
            spec.endpoint = EndpointSpec(ports: [PortConfig(targetPort: 80, publishedPort: port)])
        }
        return spec
    }

    @Test func `reports which parts of a goal currently hold`() throws {
        var pupil = try Pupil()
        let goal = "{service: web, image: nginx:1.27, running: all}"
        #expect(
            try pupil.verdict(goal).findings.map(\.english) == ["service web must exist"]
        )
        try pupil.perform(.createService(Self.service("web", 3)))
        pupil.pass(.milliseconds(200))
        let early = try pupil.verdict(goal)
        #expect(!early.holds)
        #expect(
            early.findings.map(\.english) == [
                "web uses nginx:1.27", "web has 0 replicas running, 3 starting, but the goal is 3",
            ]
        )
        pupil.pass(.seconds(20))
        #expect(try pupil.verdict(goal).holds)
        #expect(try !pupil.verdict("{service: web, image: nginx:1.26}").holds)
    }

    /// The conditions are evaluated on three nodes with a two-replica service on port 8080.
    @Test(arguments: [
        ("{nodes: 3, status: ready}", true), ("{nodes: 2, role: worker}", true),
        ("{node: node1, role: manager, leader: yes}", true),
        ("{node: node2, availability: drain}", false),
        ("{swarm: true, managers: 1, quorum: yes, leader: node1}", true), ("{swarm: false}", false),
        ("{service: web, ports: [8080:80], spread: 2, update: none, failed: 0}", true),
        ("{service: \"w*\", replicas: \">= 2\"}", true), ("{services: 0}", false),
        ("{tasks: 2, service: web, state: running, since-begin: new}", true),
        ("{service: web, since-begin: changed}", false),
        ("{page: node3:8080}", true), ("{page: node3:8081}", false),
        ("{page: node3:8081, answers: no}", true), ("{passed: 20s}", true), ("{passed: 2m}", false),
        ("{not: [{service: web}]}", false), ("{any: [{service: x}, {service: web}]}", true),
        ("{networks: 1, driver: overlay}", true), ("{secret: key}", false),
        ("{service: web, updated: all, health-check: no}", true),
        ("{tasks: 2, service: web, state: running, for: 5s}", true),
        ("{tasks: \">= 1\", service: web, for: 5m}", false),
        ("{never: [{service: web, running: 2}]}", false), ("{never: [{service: x}]}", true),
    ])
    func `evaluates conditions`(condition: String, holds: Bool) throws {
        var pupil = try Pupil()
        try pupil.perform(.createService(Self.service("web", 2, port: 8_080)))
        pupil.pass(.seconds(30))
        let verdict = try pupil.verdict(condition)
        #expect(verdict.holds == holds, "\(verdict.findings.map(\.english))")
        #expect(!verdict.findings.isEmpty)
    }

    @Test func `a once condition stays true after it has held`() throws {
        var pupil = try Pupil()
        let goal = "{once: [{service: web}]}"
        #expect(try !pupil.verdict(goal).holds)
        try pupil.perform(.createService(Self.service("web", 1)))
        #expect(try pupil.verdict(goal).holds)
        let id = try #require(pupil.world.store.service(named: "web")).id
        try pupil.perform(.removeService(id))
        #expect(try pupil.verdict(goal).holds)
        #expect(try !pupil.verdict("{service: web}").holds)
    }

    @Test func `reports the remaining wait time`() throws {
        var pupil = try Pupil()
        pupil.pass(.seconds(10))
        #expect(try pupil.verdict("{passed: 30s}").pause == .seconds(20))
    }

    @Test func `a goal with mixed conditions holds alongside other services`() throws {
        var pupil = try Pupil(nodes: 5)
        for number in 1...8 {
            try pupil.perform(
                .createService(Self.service("web\(number)", 5, port: 8_000 + UInt32(number)))
            )
        }
        pupil.pass(.seconds(60))
        let goal =
            "{service: web3, image: nginx:1.27, running: all}, {page: node2:8003}, "
            + "{tasks: 5, service: web3, state: running}, {nodes: 5, status: ready}"
        #expect(try pupil.verdict(goal).holds)
    }

    @Test func `a never condition stays false after it was violated`() throws {
        var pupil = try Pupil()
        let goal = "{never: [{service: web}]}"
        #expect(try pupil.verdict(goal).holds)
        try pupil.perform(.createService(Self.service("web", 1)))
        #expect(try !pupil.verdict(goal).holds)
        let web = try #require(pupil.world.store.service(named: "web"))
        try pupil.perform(.removeService(web.id))
        let late = try pupil.verdict(goal)
        #expect(!late.holds)
        #expect(late.findings.map(\.english).first?.hasPrefix("must not happen, but did: ") == true)
    }

    @Test func `does not report an unscheduled task as starting`() throws {
        var pupil = try Pupil()
        var spec = Self.service("web", 2)
        spec.task.placement.constraints = ["node.hostname==nowhere"]
        try pupil.perform(.createService(spec))
        pupil.pass(.seconds(5))
        let text = try pupil.verdict("{service: web, running: all}").findings.map(\.english)
        #expect(text == ["web has 0 replicas running, 2 pending, but the goal is 2"])
    }

    @Test func `schedules a recheck when elapsed time can change the result`() throws {
        var pupil = try Pupil()
        try pupil.perform(.createService(Self.service("web", 1)))
        pupil.pass(.seconds(20))
        let early = try pupil.verdict("{tasks: 1, service: web, for: 2m}")
        #expect(!early.holds)
        #expect(try pupil.verdict("{task: \"web*\", for: 2m}").pause != nil)
        #expect(try pupil.verdict("{not: [{tasks: 0, service: web, for: 2m}]}").pause != nil)
        pupil.pass(try #require(early.pause))
        #expect(try pupil.verdict("{tasks: 1, service: web, for: 2m}").holds)
    }
}
