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

/// Tests the view that a team leaves open during a release.
struct UpdatesViewTests {
    private static let stack = [StackLabel.namespace: "shop"]

    private func shop(onFailure action: UpdateConfig.FailureAction = .pause) throws -> LiveCluster {
        var live = try LiveCluster(size: Size(columns: 80, rows: 24))
        for name in ["api", "web"] {
            try live.create("shop_" + name, replicas: 3, image: "shop/\(name):v1") { spec in
                spec.labels = Self.stack
                spec.update = UpdateConfig(delay: .seconds(5), failureAction: action)
            }
        }
        live.skip(.seconds(300))
        return live
    }

    @Test(arguments: [false, true], [false, true])
    func `a scale does not erase an update or its rollback`(fails: Bool, isNewConsole: Bool) throws
    {
        var live = try shop(onFailure: .rollback)
        try live.update("shop_web") {
            $0.task.container.image = fails ? "shop/web:crash" : "shop/web:v2"
        }
        live.run(.seconds(60))
        try live.update("shop_web") { $0.mode = .replicated(replicas: 4) }
        live.run(.seconds(20))
        #expect(try live.service("shop_web").updateStatus == nil)
        if isNewConsole { live.attachToEngine() }
        let verdict = fails ? "ROLLED BACK crash → v1" : "● UPDATED v1 → v2"
        live.type("5")
        #expect(live.text.contains("Stack shop 1 of 1 finished"))
        #expect(live.text.contains(verdict))
        live.type("<enter>")
        #expect(live.driver.model.surface == .rollout)
        #expect(live.text.contains(verdict))
    }

    @Test(arguments: [false, true], [0, 1])
    func `a migration has the result of its run`(isJob: Bool, code: Int) throws {
        var live = try shop()
        try live.create("shop_migrate", image: "alpine:3") { spec in
            spec.labels = Self.stack.merging(["skep.workload": "one-shot"]) { $1 }
            spec.task.container.command = ["sh", "-c", "sleep 1"]
            spec.task.restart = RestartPolicy(condition: .none)
            if isJob { spec.mode = .replicatedJob(maxConcurrent: 1, totalCompletions: 1) }
        }
        live.skip(.seconds(300))
        live.type("5")
        try live.update("shop_migrate") {
            $0.task.container.command = ["sh", "-c", "sleep 2; exit \(code)"]
        }
        try live.update("shop_web") { $0.task.container.image = "shop/web:v2" }
        live.run(.seconds(60))
        let progress = code == 0 ? "2 of 2 finished" : "1 of 2 finished, 1 with a problem"
        #expect(live.text.contains("Stack shop " + progress))
        #expect(live.text.contains(code == 0 ? "● COMPLETED" : "✗ FAILED exit code 1"))
        live.command("rollout shop")
        #expect(live.text.contains(progress))
    }

    @Test func `the keys act on the selected service or stack`() throws {
        var live = try shop()
        try live.update("shop_web") { $0.task.container.image = "shop/web:v2" }
        live.run(.seconds(5))
        live.type("5p")
        #expect(live.driver.dialog?.contents.title == "Pause the update of service shop_web")
        live.type("<esc>^l")
        #expect(live.driver.dialog?.contents.title == "Roll back service shop_web")
        live.type("<esc>k^l")
        #expect(live.driver.dialog?.contents.title == "Roll back stack shop")
        #expect(live.text.contains("[ All at once ]"))
    }

    @Test(arguments: [false, true])
    func `a failing update takes the selection, unless the user has chosen a row`(isChosen: Bool)
        throws
    {
        var live = try shop()
        try live.update("shop_api") { $0.task.container.image = "shop/api:v2" }
        live.run(.seconds(2))
        live.type(isChosen ? "5kj" : "5")
        try live.update("shop_web") { $0.task.container.image = "shop/web:crash" }
        live.run(.seconds(15))
        #expect(live.text.contains("1 with a problem shop_web v1 → crash"))
        #expect(live.driver.model.situation.service?.name == (isChosen ? "shop_api" : "shop_web"))
    }

    @Test func `the selection stays when its update finishes`() throws {
        var live = try shop()
        try live.update("shop_api") { $0.task.container.image = "shop/api:v2" }
        try live.update("shop_web") { spec in
            spec.task.container.image = "shop/web:v2"
            spec.update?.delay = .seconds(120)
        }
        live.type("5")
        for _ in 0..<60 where try live.service("shop_api").updateStatus?.state != .completed {
            live.run(.seconds(1))
        }
        live.run(.seconds(2))
        #expect(live.driver.model.situation.service?.name == "shop_api")
    }

    @Test func `a failure that the user has rolled back is no problem, as in status`() throws {
        var live = try shop()
        try live.update("shop_web") { $0.task.container.image = "shop/web:crash" }
        live.run(.seconds(30))
        live.type("5^l<enter>")
        live.run(.seconds(90))
        #expect(live.findings.filter(\.isProblem).isEmpty)
        #expect(live.text.contains("ROLLED BACK") && !live.text.contains("with a problem"))
    }

    @Test func `the header names a paused update`() throws {
        var live = try shop()
        try live.update("shop_web") { $0.task.container.image = "shop/web:v2" }
        live.run(.seconds(5))
        live.type("5p<enter>")
        live.run(.seconds(20))
        #expect(live.text.contains("shop_web is paused"))
    }

    @Test func `a stalled update shows its reason`() throws {
        var live = try shop()
        try live.update("shop_web") { $0.task.resources.reservations.memoryBytes = 1 << 40 }
        live.run(.seconds(30))
        live.type("5")
        #expect(live.text.contains("✗ STALLED insufficient resources"))
        live.type("3")
        #expect(live.text.contains("✗ STALLED") && !live.text.contains("UPDATING"))
    }

    @Test func `the rollback of an update that found no node is expected to finish`() throws {
        var live = try shop()
        try live.update("shop_web") { $0.task.resources.reservations.memoryBytes = 1 << 40 }
        live.run(.seconds(30))
        live.type("5^l")
        live.run(.seconds(1))
        #expect(live.text.contains("LOWEST") && !live.text.contains("Stalls"))
        live.type("<enter>")
        live.run(.seconds(180))
        #expect(live.findings.filter(\.isProblem).isEmpty)
    }

    @Test func `a borrowed action leaves a key to the screen that uses it`() {
        let keymap = Keymap(overrides: ["service.scale": [.character("n")]])
        #expect(keymap.conflicts == [])
        #expect(keymap.action(for: .character("n"), on: .updates)?.id == "text.next")
    }
}
