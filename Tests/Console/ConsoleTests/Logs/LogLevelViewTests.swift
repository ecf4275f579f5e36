import Basics
import Cells
import ClusterSession
import Localization
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

@testable import Console
@testable import Reports

struct LogLevelViewTests {
    private var live: LiveCluster
    private let stream: LogStreamID
    private let tasks: [SwarmTask]

    init() throws {
        live = try LiveCluster(managers: 1, workers: 1, size: Size(columns: 80, rows: 24))
        try live.create("web", replicas: 2, image: "myapp:v1")
        live.run(.seconds(20))
        live.command("logs web")
        guard case .logs(let page) = live.driver.model.pages.top.body else {
            throw PromptError("the log did not open")
        }
        stream = try #require(page.stream)
        tasks = live.store.tasks(of: try live.service("web").id)
    }

    private mutating func log(_ texts: [String], from index: Int = 0) {
        let task = tasks[index]
        let lines = texts.map {
            LogLine(moment: live.world.now, task: task.id, node: task.nodeID, text: $0)
        }
        live.send(.logLines(stream, lines, ended: false))
        live.run(.milliseconds(450))
    }

    private var shown: [String] {
        let buffer = live.driver.model.logBuffer
        return buffer?.indices.compactMap { buffer?.entry(at: $0).line.text } ?? []
    }

    @Test mutating func `a structured line is formatted, and one key shows it raw`() {
        let line = #"{"level":50,"time":1,"msg":"query failed","status":500}"#
        log([line])
        #expect(live.text.contains("ERROR query failed status=500"))
        live.type("r")
        #expect(live.text.contains(line))
    }

    @Test mutating func `a stack trace counts once, and a filter keeps or drops all of it`() {
        live.type("fCart.load<enter>")
        log(["INFO ready", "ERROR query failed"])
        log(["WARN slow"], from: 1)
        #expect(shown.isEmpty)
        log(["    at Cart.load (error.js:41)", "INFO next"])
        let record = ["ERROR query failed", "    at Cart.load (error.js:41)"]
        #expect(shown == record)
        live.type("<esc>")
        #expect(live.text.contains("logs web 5 lines, 1 error, 1 warning"))
        live.type("!")
        #expect(shown == [record[0], "WARN slow", record[1]])
        live.type("!f!query<enter>")
        #expect(shown == ["INFO ready", "WARN slow", "INFO next"])
        live.type("<esc><esc>")
        #expect(live.driver.model.logBuffer == nil)
    }

    @Test mutating func `the error keys start at the newest error, and wrap around`() {
        log((0..<100).map { $0 % 40 == 5 ? "ERROR number \($0)" : "INFO \($0)" })
        for (key, number) in [("e", 85), ("E", 45), ("E", 5), ("E", 85), ("e", 5)] {
            live.type(key)
            #expect(live.text.contains(">ERROR number \(number) "), "\(key) to \(number)")
        }
    }

    @Test mutating func `a filter reports older lines only if the log may have them`() {
        log(["a"])
        live.type("fb<enter>")
        #expect(!live.text.contains("older lines"))
        log(Array(repeating: "a", count: LogSpan.tailLines))
        #expect(live.text.contains("older lines may be missing; press 1"))
        live.type("<esc>e")
        #expect(live.text.contains("no errors: older lines may be missing"))
        live.type("1")
        #expect(!live.text.contains("older lines"))
    }

    @Test mutating func `a removed task keeps its name, and its start precedes its first line`()
        throws
    {
        for index in 0..<2 { log(["hello"], from: index) }
        try live.update("web") { $0.mode = .replicated(replicas: 0) }
        live.run(.seconds(30))
        #expect(live.store.allTasks.isEmpty)
        #expect(live.text.contains(#/web.2 started on node\d.* web.2 hello/#), "\(live.text)")
    }

    @Test mutating func `releases, starts and exits appear between the lines`() throws {
        log(["before the release"])
        try live.update("web") { $0.task.container.image = "myapp:crash" }
        live.run(.seconds(8))
        let events =
            #/before the release.* release 2 of web \(myapp:crash\).* web.\d of release 1 was stopped.* web.\d started on node\d, release 2 \(myapp:crash\).* web.\d exited with code 1/#
        #expect(live.text.contains(events), "\(live.text)")
        #expect(live.text.contains("logs web 1 line"))
    }
}
