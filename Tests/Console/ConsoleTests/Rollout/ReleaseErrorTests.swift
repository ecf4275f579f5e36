import Basics
import Cells
import ClusterSession
import Operations
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

@testable import Console
@testable import Reports

struct ReleaseErrorTests {
    /// What a task logs in each second of its life.
    typealias Script = @Sendable (_ second: Int) -> [String]

    private var live: LiveCluster

    init() throws {
        live = try LiveCluster(managers: 1, workers: 1, size: Size(columns: 80, rows: 24))
        try live.create("web", replicas: 1, image: "myapp:v1")
        live.run(.seconds(120))
        try live.update("web") { $0.task.container.image = "myapp:v2" }
        live.run(.seconds(30))
    }

    private func lines(of task: SwarmTask, _ script: Script) -> [LogLine] {
        let start = task.milestones.running ?? task.meta.createdAt
        let seconds = ((task.isDead ? task.statusTime : live.world.now) - start).components.seconds
        return (0..<Int(seconds)).flatMap { second in
            script(second).map {
                LogLine(
                    moment: start + .seconds(second),
                    task: task.id,
                    node: task.nodeID,
                    text: $0
                )
            }
        }.suffix(ErrorSample.lines)
    }

    @Test mutating func `a release whose logs were not read is named, however many there are`()
        throws
    {
        let names = (1...SampledTasks.serviceLimit).map { "app\($0)" }
        for name in names { try live.create(name, replicas: 1, image: "myapp:v1") }
        for name in names { try live.update(name) { $0.task.container.image = "myapp:v2" } }
        live.run(.seconds(30))
        var cluster = ClusterState(
            ClusterSnapshot(of: live.store, now: live.world.now),
            receivedAt: ClusterBuilder.epoch
        )
        let recent = SampledTasks.recent(in: live.store, now: live.world.now)
        for task in recent.dropLast().flatMap({ $0.old + $0.new }) {
            cluster.errorSample.store([], of: task, at: live.world.now)
        }
        cluster.releaseErrors = cluster.errorSample.comparisons(of: recent)
        #expect(recent.count == names.count + 1 && cluster.unreadReleases == ["web"])
    }

    private func errors(old: Script?, new: Script) throws -> ReleaseErrors {
        let tasks = try #require(SampledTasks(of: try live.service("web"), in: live.store))
        var sample = ErrorSample()
        let now = live.world.now
        for task in tasks.old { sample.store(old.map { lines(of: task, $0) }, of: task, at: now) }
        for task in tasks.new { sample.store(lines(of: task, new), of: task, at: now) }
        return ReleaseErrors(of: tasks, in: sample)
    }

    @Test func `new messages are grouped without their numbers, the most common first`() throws {
        let found = try errors(
            old: { _ in ["INFO saved"] },
            new: { ["ERROR order \($0) is lost"] + ($0 % 2 == 0 ? ["ERROR no table"] : []) }
        )
        #expect(found.before == 0 && (85...95).contains(found.after ?? 0))
        #expect(found.messages.map(\.text) == ["order * is lost", "no table"])
    }

    @Test func `known errors warn only if they become far more frequent`() throws {
        let steady: Script = { ["ERROR order \($0) is lost"] }
        #expect(try !errors(old: steady, new: steady).isWarning)
        #expect(try errors(old: { $0 % 50 == 0 ? steady($0) : [] }, new: steady).isWarning)
    }

    @Test func `errors that end after the start, or that quote a name, give no warning`() throws {
        let retries = Array(repeating: "ERROR cannot connect", count: 20)
        let starting: Script = { $0 < 5 ? retries : ($0 == 5 ? ["INFO ready"] : []) }
        #expect(try !errors(old: { _ in [] }, new: starting).isWarning)
        #expect(try errors(old: { _ in [] }, new: { $0 < 5 ? retries : [] }).isWarning)
        let recovering: Script = { _ in ["FATAL:  the database system is starting up"] }
        #expect(try !errors(old: { _ in [] }, new: recovering).isWarning)
        func quoting(_ letter: String) -> Script {
            { ["ERROR unknown user " + String(repeating: letter, count: $0 + 1)] }
        }
        #expect(try !errors(old: quoting("a"), new: quoting("b")).isWarning)
    }

    @Test func `a known message with a new exception is new`() throws {
        func failing(with name: String) -> Script {
            { _ in ["ERROR request failed", "java.lang.\(name)Exception: a", "\tat Cart.load"] }
        }
        let found = try errors(old: failing(with: "Timeout"), new: failing(with: "NullPointer"))
        #expect(found.messages.map(\.text) == ["request failed: java.lang.NullPointerException: a"])
    }

    @Test func `an unreadable old log is unknown, and not free of errors`() throws {
        let found = try errors(old: nil, new: { _ in ["ERROR boom"] })
        #expect(found.before == nil && !found.isWarning)
    }

    @Test func `a message has its credentials masked`() throws {
        let found = try errors(old: { _ in [] }, new: { _ in ["ERROR at mysql://a:hunter@db/x"] })
        #expect(found.messages.map(\.text) == ["at mysql://a:****@db/x"])
    }

    @Test mutating func `the rollout screen shows the rates and the new messages`() throws {
        live.driver.command("rollout web")
        // The console has begun a read before the screen was opened.
        live.driver.send(
            .errorSample(try #require(live.driver.model.errorSample.read), ErrorSample())
        )
        for case .sampleErrors(let ids, let read) in live.driver.takeAllEffects() {
            var sample = ErrorSample()
            for task in ids.compactMap({ live.store.task($0) }) {
                let text = task.isDead ? "INFO saved" : "ERROR cannot save"
                sample.store(lines(of: task) { _ in [text] }, of: task, at: live.world.now)
            }
            var other = live.driver.model
            live.driver.send(.errorSample(other.takeStreamID(), sample))
            #expect(!live.text.contains("NEW ERRORS"), "the response to another read is ignored")
            live.driver.send(.errorSample(read, sample))
        }
        #expect(live.text.contains("UPDATED, NEW ERRORS"), "\(live.text)")
        #expect(live.text.contains(#/Errors 0 → \d\d a minute in each task \d\d× cannot save/#))

        live.driver.command("problems")
        #expect(
            live.text.contains("▲ 1 problem F12") && live.text.contains("web: logs new errors"),
            "\(live.text)"
        )
        #expect(live.driver.model.findings.problems.map(\.kind.setsExitCode) == [false])
    }
}
