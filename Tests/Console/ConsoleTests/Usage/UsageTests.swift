import Basics
import Cells
import NodeCalls
import SwarmModel
import SwarmStore
import Testing

@testable import Console
@testable import Reports

@Suite struct UsageTests {
    // MARK: - Polling

    @Test func `polls nodes for the visible rows only while usage is shown`() throws {
        var driver = ConsoleDriver()
        driver.command("services")
        #expect(driver.usageCall == nil)
        driver.type("U")
        let first = try #require(driver.usageCall)
        #expect(first.call.subjects.count == 5)
        #expect(driver.text.contains("CPU"))
        _ = driver.takeEffects()
        driver.type("<esc>")
        #expect(driver.takeEffects().contains(.stopAsking(first.id)))
    }

    @Test func `does not poll rows that are only scrolled past`() throws {
        var driver = ConsoleDriver(hugeCluster(nodes: 50, tasksPerNode: 20))
        driver.command("tasks")
        driver.type("U")
        let first = try #require(driver.usageCall)
        _ = driver.takeEffects()
        driver.type("<pgdn><pgdn><pgdn>")
        #expect(driver.usageCall == nil)
        driver.pass(.milliseconds(400))
        let effects = driver.takeEffects()
        #expect(effects.contains(.stopAsking(first.id)))
        #expect(effects.count == 2)
    }

    @Test func `stops polling while the display is frozen`() {
        var driver = ConsoleDriver()
        driver.command("tasks")
        driver.type("UF")
        #expect(driver.takeEffects().contains { if case .stopAsking = $0 { true } else { false } })
    }

    @Test(arguments: [(5, true), (50, false)])
    func `samples a small cluster in the background`(nodes: Int, isSampled: Bool) {
        var settings = ConsoleSettings()
        settings.showsGauges = true
        var driver = ConsoleDriver(nil, settings: settings)
        driver.show(hugeCluster(nodes: nodes, tasksPerNode: 20))
        #expect(driver.usageCall?.call.isBackground == (isSampled ? true : nil))
    }

    // MARK: - Display

    @Test func `the dashboard shows gauges once the nodes respond`() throws {
        let demo = DemoCluster()
        var settings = ConsoleSettings()
        settings.showsGauges = true
        var driver = ConsoleDriver(nil, settings: settings)
        driver.show(demo.builder)
        #expect(!driver.text.contains("CPU%"))
        driver.measure(demo.builder.store) { _ in (0.5, 10 << 20) }
        // node4 runs five tasks on four CPUs.
        #expect(driver.line("node4  ● ready")?.contains("■■■·· 62.5%") == true)
        #expect(driver.line("shop_api  ")?.contains("█  150%") == true)
        driver.type("C")
        driver.pass(.seconds(1))
        #expect(driver.model.table?.visibleEntries(height: 9).last?.reference == .service(demo.db))
    }

    @Test func `sums usage for services, stacks and nodes`() throws {
        let demo = DemoCluster()
        var driver = ConsoleDriver(demo.builder)
        driver.command("services")
        driver.type("U")
        driver.measure(demo.builder.store) { _ in (0.25, 10 << 20) }
        #expect(driver.line("shop_api")?.contains("75.0%") == true)
        #expect(driver.line("shop_api")?.contains("30M") == true)
        driver.command("nodes")
        driver.type("U")
        driver.measure(demo.builder.store) { _ in (0.25, 10 << 20) }
        // node4 runs five tasks on four CPUs.
        let tasks = demo.builder.store.tally(on: demo.nodes[3]).running
        let share = UsageCells.percent(0.25 * Double(tasks) / 4)
        #expect(driver.line("node4")?.contains(share) == true)
    }

    @Test func `sorts by highest usage and reorders when usage changes`() throws {
        let demo = DemoCluster()
        var driver = ConsoleDriver(demo.builder)
        driver.command("top")
        let store = demo.builder.store
        let running = store.allTasks.filter { $0.state == .running }
        for big in running.prefix(4) {
            driver.measure(store) { $0 == big.id ? (0.9, 10 << 20) : (0.1, 10 << 20) }
            #expect(driver.model.table?.list.entries.first?.reference == .task(big.id))
            #expect(driver.model.table?.selection == .task(big.id))
        }
        #expect(driver.text.contains(" by cpu ↓"))
        // A selection below the first row follows its task when the order changes.
        driver.type("j")
        let chosen = try #require(driver.model.table?.selection)
        driver.measure(store) {
            (ObjectReference.task($0) == chosen ? 0.1 : 0.5, 10 << 20)
        }
        #expect(driver.model.table?.selection == chosen)
    }

    @Test func `an unreachable node affects only its own cells and shows the reason`() throws {
        let demo = DemoCluster()
        var driver = ConsoleDriver(demo.builder)
        driver.command("nodes")
        driver.type("U")
        let call = try #require(driver.usageCall)
        // Earlier readings must not be shown as current usage.
        driver.measure(demo.builder.store) { _ in (0.25, 100 << 20) }
        let rejection = EngineError(status: 0, message: "connection refused")
        driver.send(
            .nodes(call.id, .usage(UsageReply(rejections: [demo.nodes[1]: rejection])))
        )
        #expect(driver.line("node2")?.contains("no data") == true)
        #expect(driver.line("node3")?.contains("no data") == false)
        #expect(driver.text.contains("cannot load resource usage from node2"))
    }

    @Test func `a service's page suggests limits after a minute`() throws {
        let demo = DemoCluster()
        var driver = ConsoleDriver(demo.builder)
        driver.command("describe service shop_api")
        driver.measure(demo.builder.store) { _ in (0.25, 100 << 20) }
        #expect(driver.text.contains("available after one minute of observation"))
        for _ in 0..<13 {
            driver.pass(.seconds(5))
            driver.measure(demo.builder.store) { _ in (0.25, 100 << 20) }
        }
        #expect(driver.text.contains("--limit-cpu 0.5 --limit-memory 160M"))
        #expect(driver.text.contains("▇") || driver.text.contains("█"))
    }

    @Test func `keeps updating after a node's clock is set back`() throws {
        let store = DemoCluster().builder.store
        let task = try #require(store.allTasks.first { $0.state == .running })
        let node = try #require(task.nodeID)
        var history = UsageHistory()
        var reading = UsageReading.test(at: ClusterBuilder.epoch)
        for step in [1, -3_600, 1, 1] {
            reading.at = reading.at + .seconds(step)
            reading.processorTime += 500_000_000
            reading.memory += 1_000_000
            let measured = UsageReply.Measured(task: task, node: node, reading: reading)
            history.add(UsageReply(measured: [measured]), in: store, at: ClusterBuilder.epoch)
        }
        let usage = try #require(history.usage(of: .task(task.id), in: store))
        #expect(usage.processors == 0.5)
        #expect(usage.memory == reading.memory)
    }

    @Test(arguments: UInt64(1)...20)
    func `totals equal the sum of their parts for any order of responses`(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        let store = DemoCluster().builder.store
        let running = store.allTasks.filter { $0.state == .running }
        var history = UsageHistory()
        var readings: [TaskID: UsageReading] = [:]
        var now = ClusterBuilder.epoch
        for _ in 0..<30 {
            now = now + .milliseconds(Int64(random.next() % 3_000))
            var reply = UsageReply()
            for task in running where random.next() % 3 > 0 {
                guard let node = task.nodeID else { continue }
                var reading = readings[task.id] ?? .test(at: now)
                reading.at = now
                reading.processorTime += Int64(random.next() % 1_000_000_000)
                reading.memory = Int64(random.next() % 1_000_000)
                readings[task.id] = reading
                reply.measured.append(.init(task: task, node: node, reading: reading))
            }
            history.add(reply, in: store, at: now)
        }
        for service in store.services {
            let parts = store.tasks(of: service.id)
                .compactMap { history.usage(of: .task($0.id), in: store) }
            let sum = history.usage(of: .service(service.id), in: store)
            #expect(sum?.memory ?? 0 == parts.reduce(0) { $0 + $1.memory })
            #expect(sum?.containers ?? 0 == parts.count)
        }
    }
}

extension UsageReading {
    fileprivate static func test(at moment: WallTime) -> UsageReading {
        let statistics: JSONValue = [
            "read": .string(moment.rfc3339), "cpu_stats": ["cpu_usage": ["total_usage": 0]],
            "memory_stats": ["usage": 1_000_000],
        ]
        guard let reading = UsageReading(statistics) else {
            fatalError("no usage reading is available")
        }
        return reading
    }
}

extension ConsoleDriver {
    /// The latest usage request among the effects that have not been taken yet.
    fileprivate var usageCall: (id: NodeCallID, call: UsageCall)? {
        for effect in effects.reversed() {
            if case .askNodes(.usage(let call), let id) = effect { return (id, call) }
        }
        return nil
    }

    fileprivate func line(_ name: String) -> String? {
        text.split(separator: "\n").first { $0.contains(name) }.map(String.init)
    }

    /// Reports one second of usage for every running task, as CPUs and bytes of memory.
    fileprivate mutating func measure(_ store: Store, _ use: (TaskID) -> (Double, Int64)) {
        guard let asked = model.usage.watch.asked?.id else {
            Issue.record("nobody asks")
            return
        }
        let running = store.allTasks.filter { $0.state == .running }
        for second in 0...1 {
            if second > 0 { pass(.seconds(1)) }
            let measured = running.compactMap { task -> UsageReply.Measured? in
                guard let node = task.nodeID else { return nil }
                let (processors, memory) = use(task.id)
                var reading =
                    model.usage.history.entries[task.id]?.reading ?? .test(at: model.now)
                let time = Double((model.now - reading.at) / .milliseconds(1)) * 1_000_000
                reading.at = model.now
                reading.processorTime += Int64(time * processors)
                reading.memory = memory
                return .init(task: task, node: node, reading: reading)
            }
            send(.nodes(asked, .usage(UsageReply(measured: measured))))
        }
    }
}
