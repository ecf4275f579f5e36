import Operations
import Basics
import Cells
import ClusterSession
import Localization
import SwarmModel
import SwarmStore
import Testing

@testable import Console
@testable import Reports

struct LogFilterTests {
    let demo = DemoCluster()

    private func keeps(_ filter: String, _ text: String, stream: LogLine.Stream = .stdout) -> Bool {
        let task = demo.builder.store.tasks(of: demo.web)[1]
        let line = LogLine(
            moment: .zero,
            task: task.id,
            node: demo.nodes[1],
            stream: stream,
            text: text
        )
        let cluster = ClusterState(demo.builder.snapshot, receivedAt: demo.builder.wall)
        var record = SearchedRecord(line, level: ParsedLine(text).level)
        return LogFilter(filter).keeps(&record, names: LogNames(cluster: cluster))
    }

    @Test(arguments: [
        ("error", true), ("Error|warn", true), ("nothing|warn", false), ("!error", false),
        ("!warn", true), ("error !500", false), ("-r ^GET", false), ("-r 'in [0-9]+ms$'", true),
        ("!-r 'in [0-9]+ms$'", false), ("node:node2", true), ("node:node1", false),
        ("!node:node1", true), ("task:2", true), ("task:web.2", true), ("task:shop_web.2", true),
        ("task:1", false), ("stderr", false), ("stdout", true), ("", true),
    ])
    func `keeps a line only if every term matches`(filter: String, stays: Bool) {
        #expect(keeps(filter, "an ERROR 500 in 12ms") == stays)
    }

    @Test(arguments: [
        ("level=error", true), ("level=info", false), ("level=50", true), ("level>=warning", true),
        ("level>=fatal", false), ("level=warn|level=error", true), ("!level=error", false),
        ("ERROR", true), ("status=500", true), ("req.path=/cart", true), ("status=200", false),
        (#""status":500"#, true), (#""status": 500"#, true), (#""status": 12"#, false),
        (#"!"status":500"#, false), (#""msg":"query failed" "ms":12"#, true),
        (#"{"level":50,"msg":"query failed","#, true), (#"err="no column""#, true),
        ("-r status=5..", true), ("-r '^[^{]'", false),
    ])
    func `matches the raw line and the line on the screen`(filter: String, stays: Bool) {
        let line =
            #"{"level":50,"msg":"query failed","status":500,"ms":12,"err":"no column","req":{"path":"/cart"}}"#
        #expect(keeps(filter, line) == stays)
    }

    @Test func `reports an invalid pattern and keeps all lines`() {
        #expect(LogFilter("-r [a").problem?.isEmpty == false)
        #expect(keeps("-r [a", "anything"))
    }
}

struct LogScanTests {
    let task = TaskID(digits: DemoCluster().web.digits)

    private func line(_ number: Int) -> LogLine {
        let text = number % 1_000 == 7 ? "needle \(number)" : "line \(number) of many"
        return LogLine(
            moment: .zero + .milliseconds(number),
            task: task,
            node: nil,
            text: text
        )
    }

    private func buffer(_ count: Int, capacity: Int = LogBuffer.capacity) -> LogBuffer {
        var buffer = LogBuffer(merges: false, capacity: capacity)
        for start in stride(from: 0, to: count, by: 10_000) {
            let lines = (start..<min(count, start + 10_000)).map(line)
            buffer.add(lines, ended: false, at: WallTime(nanoseconds: 0))
        }
        return buffer
    }

    @Test func `searches a million lines in chunks, newest first, and misses none`() {
        var buffer = buffer(1_000_000)
        buffer.find(TextSearch(text: "needle"))
        #expect(buffer.isScanning)
        #expect(buffer.matches.last == 999_007)
        #expect(buffer.matches.count < 100)
        var pieces = 1
        while buffer.isScanning, pieces < 1_000 {
            buffer.proceed(names: .none)
            pieces += 1
        }
        #expect(pieces > 10)
        #expect(buffer.matches == (0..<1_000).map { $0 * 1_000 + 7 })
        #expect(buffer.scannedShare == 100)
    }

    @Test func `keeps filtered indexes stable while older lines are still being scanned`() {
        var buffer = buffer(100_000)
        buffer.keep(LogFilter("needle"), names: .none)
        let index = buffer.indices.upperBound - 1
        #expect(buffer.entry(at: index).line.text == "needle 99007")
        while buffer.isScanning { buffer.proceed(names: .none) }
        #expect(buffer.entry(at: index).line.text == "needle 99007")
        #expect(buffer.indices.count == 100)
        buffer.add([line(100_007), line(100_008)], ended: false, at: WallTime(nanoseconds: 0))
        #expect(buffer.indices.count == 101)
        #expect(buffer.entry(at: index + 1).line.text == "needle 100007")
        buffer.find(TextSearch(text: "9"))
        while buffer.isScanning { buffer.proceed(names: .none) }
        #expect(buffer.matches.allSatisfy { buffer.entry(at: $0).line.text.contains("9") })
        buffer.keep(.none, names: .none)
        #expect(buffer.indices == buffer.numbers)
    }

    @Test func `removes dropped lines from the matches`() {
        var buffer = buffer(20_000, capacity: 20_000)
        buffer.keep(LogFilter("needle"), names: .none)
        buffer.find(TextSearch(text: "needle"))
        while buffer.isScanning { buffer.proceed(names: .none) }
        let index = buffer.indices.upperBound - 1
        let text = buffer.entry(at: index).line.text
        buffer.add((20_000..<30_000).map(line), ended: false, at: WallTime(nanoseconds: 0))
        #expect(buffer.dropped == 10_000)
        #expect(buffer.entry(at: index).line.text == text)
        #expect(buffer.indices.count == 20)
        #expect(buffer.matches == Array(buffer.indices))
    }
}

struct JSONTextTests {
    @Test func `prints one member per line and indents nested objects`() throws {
        let line = #"{"level":"info","n":-1.5e3,"req":{"path":"/a\"b","ok":true},"tags":["a",1]}"#
        let object = try #require(JSONValue(logLine: line))
        #expect(
            object.lines().map(\.text.string) == [
                "level: info", "n: -1.5e3", "req: ", "  path: /a\"b", "  ok: true", "tags: [a, 1]",
            ]
        )
        #expect(object.value(at: "req.path")?.brief == "/a\"b")
        #expect(object.value(at: "nothing") == nil)
    }

    @Test(arguments: [
        "", "plain", "{", "{}x", #"{"a":}"#, #"{"a" 1}"#, "[1,2]", #"{"a":tru}"#, #"{"a":"b}"#,
        #"{"a":1,}"#, #"{'a':1}"#,
    ])
    func `leaves invalid JSON as a plain line`(line: String) {
        #expect(JSONValue(logLine: line) == nil)
    }

    @Test func `leaves a too deeply nested object as a plain line`() {
        let deep = String(repeating: #"{"a":"#, count: 10_000)
        #expect(JSONValue(logLine: deep + "1" + String(repeating: "}", count: 10_000)) == nil)
    }

    @Test func `keeps control characters escaped`() throws {
        let object = try #require(JSONValue(logLine: #"{"a":"x\u001b[2Jy\n"}"#))
        #expect(object.lines()[0].text.string == #"a: x\u001b[2Jy\n"#)
    }
}

struct LogViewTests {
    private func open(_ command: String = "logs shop_web") -> (ConsoleDriver, LogStreamID) {
        let size = Size(columns: 110, rows: 20)
        var driver = ConsoleDriver(DemoCluster().builder, size: size)
        driver.command(command)
        let stream = Self.stream(of: &driver)
        return (driver, stream)
    }

    private static func stream(of driver: inout ConsoleDriver) -> LogStreamID {
        var stream = LogStreamID(number: 0)
        for case .openLogs(_, let id) in driver.takeAllEffects() { stream = id }
        return stream
    }

    private func lines(_ texts: [String]) -> [LogLine] {
        let demo = DemoCluster()
        let tasks = demo.builder.store.tasks(of: demo.web)
        return texts.enumerated().map { index, text in
            let task = tasks[index % tasks.count]
            return LogLine(
                moment: demo.builder.now - .seconds(Int64(90 - index)),
                task: task.id,
                node: task.nodeID,
                text: text
            )
        }
    }

    @Test func `shows only matching lines, and all lines once the filter is cleared`() {
        var (driver, stream) = open()
        let all = lines((1...30).map { $0 % 3 == 0 ? "GET /\($0)" : "health \($0)" })
        driver.send(.logLines(stream, all, ended: true))
        driver.type("f!health<enter>")
        #expect(driver.text.contains("10 of 30 lines filter: !health"))
        #expect(!driver.text.contains("health 1 "))
        #expect(driver.text.contains("GET /30"))
        driver.type("/GET<enter>")
        #expect(driver.text.contains("10 of 10 matches"))
        driver.type("N")
        #expect(driver.text.contains("9 of 10 matches"))
        driver.type("^s")
        guard case .save(let saved, _)? = driver.takeEffects().last else {
            Issue.record("nothing was saved")
            return
        }
        let text = saved.string
        #expect(text.split(separator: "\n").count == 10)
        #expect(text.hasPrefix("2026-01-31 12:58:32.000Z shop_web.3 GET /3"))
        driver.type("f^u<enter>")
        #expect(driver.text.contains(" 30 lines"))
        driver.type("fno such line<enter>")
        #expect(driver.text.contains("press f to change it"))
    }

    /// Returns the visible rows of the log.
    private func body(_ driver: ConsoleDriver) -> [String] {
        driver.text.split(separator: "\n").filter { $0.hasPrefix("│") }.map(String.init)
            .filter { $0.contains("web.") }
    }

    @Test func `keeps the scroll position when the filter is cleared`() {
        var (driver, stream) = open()
        let all = lines((1...200).map { $0 % 10 == 0 ? "error \($0)," : "line \($0)," })
        driver.send(.logLines(stream, all, ended: true))
        // The starts of the six tasks precede the first line.
        driver.type("ferror<enter>g" + String(repeating: "j", count: 7))
        #expect(body(driver).first?.contains("error 20,") == true)
        driver.type("f^u<enter>")
        #expect(body(driver).first?.contains("error 20,") == true)
        #expect(body(driver).dropFirst().first?.contains("line 21,") == true)
        #expect(driver.text.contains("not following"))
        driver.type("sferror<enter>f^u<enter>")
        #expect(body(driver).last?.contains("error 200,") == true)
        driver.type("ferror<enter>/error 120<enter>f^u<enter>")
        #expect(body(driver).contains { $0.contains("error 120,") })
        #expect(body(driver).contains { $0.contains("line 121,") })
    }

    @Test func `a frozen filtered log hides lines that arrive later`() {
        var (driver, stream) = open()
        let all = lines(["error 1", "b", "error 2", "error 3", "c"])
        driver.send(.logLines(stream, Array(all.prefix(3)), ended: false))
        driver.pass(.seconds(1))
        driver.type("ferror<enter><space>")
        driver.send(.logLines(stream, Array(all.suffix(2)), ended: true))
        #expect(driver.text.contains("error 2") && !driver.text.contains("error 3"))
        #expect(driver.text.contains("FROZEN, 2 newer"))
        driver.type("<space>")
        #expect(driver.text.contains("error 3"))
    }

    @Test(arguments: 1...16)
    func `a filtered log freezes with any number of matches`(count: Int) {
        var (driver, stream) = open()
        driver.send(.logLines(stream, lines((1...count).map { "error \($0)" }), ended: true))
        driver.pass(.seconds(1))
        driver.type("ferror<enter><space>")
        #expect(driver.text.contains("FROZEN"))
        #expect(driver.text.contains("error \(count)"))
    }

    @Test func `o cycles the filter through the nodes`() {
        var (driver, stream) = open()
        driver.send(.logLines(stream, lines((1...12).map { "line \($0)" }), ended: true))
        driver.type("o")
        #expect(driver.text.contains("filter: node:node1"))
        driver.type("o")
        #expect(driver.text.contains("filter: node:node2"))
        for _ in 0..<5 { driver.type("o") }
        #expect(
            driver.model.logBuffer?.scan.filter.isEmpty
                == (driver.text.contains(" filter: ") == false)
        )
    }

    @Test func `shows timestamps as local time, UTC or age`() {
        var settings = ConsoleSettings()
        settings.secondsFromGMT = 9 * 3_600
        let size = Size(columns: 110, rows: 20)
        var driver = ConsoleDriver(DemoCluster().builder, size: size, settings: settings)
        driver.command("logs shop_web")
        let stream = Self.stream(of: &driver)
        driver.send(.logLines(stream, lines(["one"]), ended: true))
        driver.type("t")
        #expect(driver.text.contains("21:58:30.000 web.1"))
        driver.type("t")
        #expect(driver.text.contains("12:58:30.000 web.1"))
        driver.type("t")
        #expect(driver.text.contains("  1m web.1"))
        driver.type("t")
        #expect(driver.text.contains("│web.1"))
    }

    @Test func `shows JSON expanded, as selected fields, or raw`() {
        var (driver, stream) = open("logs worker.1")
        let texts = [#"{"level":"warn","msg":"slow","req":{"ms":12}}"#, "plain {", "end"]
        driver.send(.logLines(stream, lines(texts), ended: true))
        driver.type("x")
        #expect(driver.text.contains("level: warn"))
        #expect(driver.text.contains("plain {"))
        driver.command("fields level req.ms")
        #expect(driver.text.contains("level=warn  req.ms=12"))
        driver.type("x")
        #expect(driver.text.contains("WARN  slow  req.ms=12"))
        driver.type("r")
        #expect(driver.text.contains(texts[0]))
        driver.type("xgjjk")
        #expect(driver.text.contains("JSON"))
    }

    @Test func `digit keys select how far back to load logs`() throws {
        var (driver, stream) = open()
        driver.type("3")
        let effects = driver.takeAllEffects()
        #expect(effects.contains(.closeLogs(stream)))
        let requests = effects.compactMap { effect -> LogRequest? in
            if case .openLogs(let request, _) = effect { return request }
            return nil
        }
        let request = try #require(requests.first)
        #expect(request.since == driver.model.clusterNow - .seconds(300))
        #expect(request.tail == nil)
        #expect(driver.text.contains("the last 5 minutes"))
        driver.type("3")
        #expect(driver.takeAllEffects().isEmpty)
        driver.type("0")
        #expect(!driver.takeAllEffects().isEmpty)
    }

    @Test func `keeps the filter when reloading, and its quoted terms when filtering by node`() {
        var (driver, stream) = open()
        driver.send(.logLines(stream, lines((1...12).map { "line no \($0)" }), ended: true))
        driver.type("f'line no'<enter>o")
        #expect(driver.model.logBuffer?.scan.filter.text == "'line no' node:node1")
        #expect(driver.model.logBuffer?.indices.isEmpty == false)
        driver.type("4")
        let reopened = Self.stream(of: &driver)
        driver.send(.logLines(reopened, lines(["line no 1", "other"]), ended: true))
        #expect(driver.text.contains("1 of 2 lines filter:"))
    }

    @Test func `does not scroll when following is off`() {
        var (driver, stream) = open("logs worker.1")
        driver.send(.logLines(stream, lines((1...40).map { "line \($0) ." }), ended: false))
        driver.type("s")
        driver.send(.logLines(stream, lines((41...60).map { "line \($0) ." }), ended: true))
        #expect(driver.text.contains("line 40 ."))
        #expect(!driver.text.contains("line 41 ."))
        driver.type("s")
        #expect(driver.text.contains("line 60 ."))
    }
}

struct LogRowTests {
    @Test(arguments: [(40, false, true), (70, false, true), (70, true, false), (160, false, false)])
    func `a plain line loses its timestamp if it would displace the message`(
        columns: Int,
        wraps: Bool,
        isShort: Bool
    ) {
        let message = "FATAL:  the database system is not yet accepting connections"
        let text = "2027-01-04 10:00:00.123 UTC [71] " + message
        var buffer = LogBuffer(merges: false)
        let line = LogLine(
            moment: .zero,
            task: TaskID(digits: DemoCluster().web.digits),
            node: nil,
            text: text
        )
        buffer.add([line], ended: false, at: WallTime(nanoseconds: 0))
        let rows = LogView(wraps: wraps).rows(of: buffer.entry(at: 0), columns: columns)
        #expect(rows.map(\.text.string) == [isShort ? "… " + message : text])
    }
}
