import Basics
import ClusterSession
import Forecasting
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

@testable import Console

/// Tests that a dialog's warnings come from the forecast of the command that Enter would send.
struct DialogWarningTests {
    private static let volume = Mount(source: "data", target: "/data")

    private func dialog(_ line: String, in live: inout LiveCluster) -> String {
        live.preview(line)
        defer { live.type("<esc>") }
        return live.details
    }

    private func node(of service: ServiceID, in live: LiveCluster) throws -> String {
        let id = try #require(live.store.currentTask(of: service, in: .slot(1))?.nodeID)
        return try #require(live.store.node(id)).displayName
    }

    // MARK: - Tasks and data

    @Test(arguments: [false, true])
    func `the drain dialog warns of pending tasks, downtime and volumes`(attached: Bool) throws {
        var live = try LiveCluster()
        try live.create("pinned") { $0.task.placement.constraints = ["node.hostname==node4"] }
        try live.create("agent", replicas: nil)
        let db = try live.create("db") { $0.task.container.mounts = [Self.volume] }
        live.run(.seconds(20))
        if attached { live.attachToEngine() }
        let pinned = dialog("drain node4", in: &live)
        #expect(pinned.contains("▲ pinned will have no running replicas"))
        #expect(pinned.contains("▲ pinned: 1 task will stay pending"))
        #expect(pinned.contains("stops, not replaced") && !pinned.contains("▲ agent"))
        let host = try node(of: db, in: live)
        let moved = dialog("drain \(host)", in: &live)
        #expect(moved.contains("▲ db will be down for about"))
        #expect(moved.contains("▲ db: volume data stays on \(host)"))
        #expect(dialog("safe-drain \(host)", in: &live).contains("▲ db will be down for about"))
    }

    @Test(
        arguments: [false, true],
        ["image db plain:2.0", "restart db", "env db A=1", "kill db.1"]
    )
    func `pins a task with a volume, unless the task cannot leave its node`(
        isPinned: Bool,
        line: String
    )
        throws
    {
        var live = try LiveCluster()
        try live.create("db") {
            $0.task.container.mounts = [Self.volume]
            if isPinned { $0.task.placement.constraints = ["node.hostname==node4"] }
        }
        live.run(.seconds(20))
        live.attachToEngine()
        #expect(dialog(line, in: &live).contains("db is pinned to its data") != isPinned)
        #expect(!dialog("scale db 2", in: &live).contains("db: volume data stays on"))
    }

    @Test func `the warnings follow the focused button`() throws {
        var live = try LiveCluster()
        let web = try live.create("web")
        live.run(.seconds(20))
        live.preview("drain \(try node(of: web, in: live))")
        #expect(!live.text.contains("web will be down") && !live.text.contains("without waiting"))
        #expect(live.details.contains("Replacements start first"))
        live.type("<tab>")
        #expect(live.text.contains("web will be down") && live.details.contains("without waiting"))
    }

    @Test func `the warnings follow the field`() throws {
        var live = try LiveCluster(workers: 0)
        try live.create("web") { $0.task.placement.maxReplicas = 2 }
        live.run(.seconds(20))
        live.command("scale web 5")
        #expect(live.text.contains("▲ web: 3 tasks will stay pending"))
        live.type("^u2")
        #expect(!live.text.contains("▲ web"))
        live.type("^u0")
        #expect(live.text.contains("web stops, because it is scaled to 0"))
    }

    @Test func `removing a label warns about the services that need it`() throws {
        var live = try LiveCluster()
        live.command("label node4 disk=ssd")
        live.type("<enter>")
        try live.create("db") { $0.task.placement.constraints = ["node.labels.disk==ssd"] }
        live.run(.seconds(20))
        live.command("label node4 a=b")
        live.type("^ua=b")
        #expect(live.text.contains("▲ db will have no running replicas"))
    }

    @Test(arguments: [false, true])
    func `a paused update is not reported as stalled`(attached: Bool) throws {
        var live = try LiveCluster()
        try live.create("web", replicas: 6) { $0.update = UpdateConfig(delay: .seconds(20)) }
        live.run(.seconds(20))
        try live.update("web") { $0.task.forceUpdate += 1 }
        live.run(.seconds(10))
        if attached { live.attachToEngine() }
        live.command("pause-update web")
        #expect(live.text.contains("until you resume the update"))
        #expect(!live.text.contains("Stalls") && !live.text.contains("does not complete"))
        live.type("<enter>")
        live.run(.seconds(30))
        #expect(dialog("resume web", in: &live).contains("update completes"))
    }

    // MARK: - Managers and links

    @Test(arguments: ["fault kill node1", "fault isolate node1"])
    func `RFT-22 predicts the time without a leader`(line: String) throws {
        var live = try LiveCluster(managers: 3, workers: 1)
        live.preview(line)
        #expect(live.text.contains("▲ node1 is the leader, so another manager takes over"))
        #expect(live.text.contains("→ 2 of 3 managers, tolerates no failures"))
        let time = try #require(live.text.firstMatch(of: #/no leader for (\d+)\.\ds/#))
        let seconds = try #require(Int(time.1))
        live.type("<enter>")
        live.run(.seconds(seconds - 1))
        #expect(!live.world.canCommit)
        live.run(.seconds(3))
        #expect(live.world.canCommit)
    }

    @Test func `RFT-22 predicts the loss and the return of the quorum`() throws {
        var live = try LiveCluster(managers: 3, workers: 1)
        let follower = dialog("fault kill node2", in: &live)
        #expect(follower.contains("if any manager fails") && !follower.contains("is the leader"))
        live.command("fault kill node2,node3")
        #expect(live.text.contains("▲ quorum will be lost: the swarm needs 2 of 3 managers"))
        live.type("<enter>")
        live.run(.seconds(60))
        #expect(dialog("fault start node2", in: &live).contains("Quorum is restored"))
    }

    @Test(arguments: [false, true])
    func `the role dialogs show the quorum before and after`(attached: Bool) throws {
        var live = try LiveCluster(managers: 3, workers: 1)
        if attached { live.attachToEngine() }
        let promotion = dialog("promote node4", in: &live)
        #expect(promotion.contains("→ 4 of 4 managers, tolerates 1 failure"))
        #expect(promotion.contains("4 managers tolerate no more failures than 3"))
        let demotion = dialog("demote node1", in: &live)
        #expect(demotion.contains("→ 2 of 2 managers, tolerates no failures"))
        #expect(demotion.contains("node1 is the leader"))
    }

    @Test func `the promotion of a node that is down is not good news`() throws {
        var live = try LiveCluster(managers: 3, workers: 1)
        try live.perform(.fault(.powerOff(live.node("node4").id)))
        live.run(.seconds(30))
        live.preview("promote node4")
        #expect(live.text.contains("becomes a manager only when it returns"))
        #expect(!live.text.contains("No tasks are affected") && !live.text.contains("keep running"))
    }

    @Test(arguments: [
        ("partition node1 node3", true), ("latency node1 node3 400ms", false),
        ("latency node1 node3 3s", true), ("loss node1 node3 60%", true),
    ])
    func `predicts whether a link fault makes a node go down`(error: String, isDown: Bool) throws {
        var live = try LiveCluster(workers: 2)
        try live.create("web", replicas: 3)
        live.run(.seconds(20))
        live.command("fault \(error)")
        #expect(live.text.contains("node3 is marked down after about") == isDown)
        #expect(live.details.contains("node3 → node") == isDown)
        live.type("<enter>")
        live.run(.seconds(60))
        #expect((try live.node("node3").status.state == .down) == isDown)
        if isDown {
            let healing = dialog("heal node1 node3", in: &live)
            #expect(healing.contains(#/Ready again after about [\d.]+s: node3/#))
        }
    }

    // MARK: - Rejected, late and failed forecasts

    private func removal() throws -> (ConsoleDriver, ForecastID, ForecastDemo) {
        let demo = ForecastDemo()
        var driver = ConsoleDriver(demo.builder)
        driver.command("rm node node5")
        _ = driver.takeEffects()
        return (driver, try #require(driver.model.forecasts.dialog?.id), demo)
    }

    @Test func `a dialog does not describe the effects of a rejected change`() throws {
        var (driver, id, demo) = try removal()
        let managers = demo.builder.snapshot.managers
        var forecast = Forecast(basis: .exact, start: demo.builder.now, managers: managers)
        forecast.rejections = ["no"]
        driver.send(.forecast(id, .success(forecast)))
        #expect(driver.text.contains("✗ rejected by the cluster: no"))
        #expect(!driver.text.contains("force-removes") && !driver.text.contains("Converges"))
    }

    @Test func `a rejected change is not credited with an update in progress`() throws {
        var live = try LiveCluster()
        try live.create("web", replicas: 5)
        live.run(.seconds(20))
        try live.update("web") { $0.task.forceUpdate += 1 }
        let request = ForecastRequest([.removeNode(try live.node("node5").id, force: false)])
        let forecast = Forecaster.forecast(
            request,
            in: live.world,
            at: live.world.now,
            basis: .exact
        )
        #expect(forecast.isRejected && forecast.services.isEmpty)
    }

    @Test func `the result is unknown if the cluster has no forecasts`() {
        var driver = ConsoleDriver()
        driver.command("drain node4")
        #expect(driver.text.contains("Expected result: unknown"))
    }

    @Test func `a failed forecast is reported as unknown`() throws {
        var (driver, id, _) = try removal()
        driver.send(.forecast(id, .failure(EngineError(status: 503, message: "no quorum"))))
        #expect(driver.text.contains("▲ The result is unknown"))
        #expect(driver.dialog?.isReady == false)
    }

    @Test func `a late forecast requires a second confirmation`() throws {
        var (driver, _, demo) = try removal()
        #expect(driver.text.contains("▲ The result is not known yet"))
        driver.send(.time(driver.model.now + .seconds(2)))
        driver.type("node5<enter>")
        #expect(driver.takeCommands() == [] && driver.text.contains("Press Enter again"))
        driver.type("<enter>")
        #expect(driver.takeCommands() == [.removeNode(demo.shop.nodes[4], force: true)])
    }
}
