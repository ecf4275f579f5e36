import Basics
import Cells
import ClusterSession
import Operations
import Procedures
import Reports
import SwarmModel
import SwarmStore
import Testing

@testable import Console

struct StoppedServiceTests {
    private var live: LiveCluster

    init() throws {
        live = try LiveCluster()
        try live.create("shop_web", replicas: 3) { $0.labels[StackLabel.namespace] = "shop" }
        live.run(.seconds(30))
        try live.request(.stop, of: "shop_web")
    }

    private var count: UInt64? { live.store.service(named: "shop_web")?.stoppedCount }

    @Test mutating func `a stopped stack is shown as stopped, and is no problem`() throws {
        live.command("stacks")
        #expect(live.text.contains("shop 1 0/0 - stopped"))
        #expect(live.findings.map(\.severity) == [.note])
    }

    @Test mutating func `the key and the fix start the stack without a command line`() throws {
        live.command("stacks")
        live.driver.model.settings.aliases = [CommandAlias(name: "stack", line: "help")]
        live.driver.type("s")
        let fix = try #require(live.findings.first?.fixes.first)
        let effects = try live.driver.takeEffects() + live.driver.model.run(fix)
        let procedures = effects.compactMap { effect -> AnyProcedure? in
            if case .runSubcommand(let call, _) = effect { call.procedure } else { nil }
        }
        #expect(procedures == Array(repeating: AnyProcedure(StartStacks(["shop"])), count: 2))
    }

    @Test mutating func `a second stop and a label change keep the count`() throws {
        try live.request(.stop, of: "shop_web")
        try live.update("shop_web") { $0.labels["team"] = "a" }
        #expect(count == 3)
    }

    @Test mutating func `a rollback after the start does not stop the service again`() throws {
        try live.request(.start, of: "shop_web")
        live.run(.seconds(30))
        let (store, service) = (live.store, try #require(live.store.service(named: "shop_web")))
        #expect(throws: Rollback.Rejection.neverUpdated) {
            try Rollback(of: service, in: store, now: store.now)
        }
    }

    @Test mutating func `a later scale wins, even to 0`() throws {
        for replicas in [3, 0] as [UInt64] {
            try live.update("shop_web") { $0.mode = .replicated(replicas: replicas) }
            #expect(count == nil)
        }
        try live.update("shop_web") { $0.mode = .replicated(replicas: 3) }
        try live.request(.stop, of: "shop_web")
        #expect(count == 3)
        try live.request(.scale(0), of: "shop_web")
        #expect(count == nil)
    }

    @Test mutating func `a database without a named volume is not stopped`() throws {
        try live.create("db", image: "postgres:16")
        live.run(.seconds(60))
        let refusal = #expect(throws: Refusal.self) { try live.request(.stop, of: "db") }
        #expect(refusal?.override == RiskAcceptance(.data, name: "db"))
    }
}
