import Basics
import ClusterSession
import Localization
import Procedures
import Stacks
import SwarmModel
import Testing

@testable import Console

/// Tests stopping multi-step operations.
struct StoppingTests {
    private func deploying() -> (driver: ConsoleDriver, id: OperationID) {
        var driver = ConsoleDriver(DemoCluster().builder)
        driver.command("deploy shop.yml shop")
        let id = OperationID(number: 1)
        let plan = StackPlanText(lines: [.init(.added, LocalizedText(named: "shop_cache"))])
        driver.send(.stackPlan(id, .success(plan)))
        driver.type("<enter><enter>")
        driver.send(.run(id, .line("Creating network shop_back", isWarning: false)))
        _ = driver.takeEffects()
        return (driver, id)
    }

    @Test func `stops a deployment after the current step and lists done and skipped steps`() {
        var (driver, id) = deploying()
        #expect(driver.text.contains("^k stop"))
        #expect(driver.text.contains("press ^k to stop after the current step"))
        driver.type("^k")
        #expect(driver.takeEffects() == [.stopWork(id, awaitsStep: true)])
        #expect(driver.text.contains("stopping after this step"))
        driver.send(
            .run(
                id,
                .ended(
                    Outcome(
                        StackError.stopped(left: ["Creating service shop_cache"], unanswered: nil)
                    )
                )
            )
        )
        #expect(driver.text.contains("Skipped:"))
        #expect(driver.text.contains("Creating service shop_cache"))
        #expect(driver.text.contains("the applied changes remain in effect"))
        #expect(driver.text.contains("stopped, 1 step skipped"))
        driver.type("^k")
        #expect(driver.takeEffects() == [])
        #expect(driver.text.contains("stop: the deployment has finished"))
        driver.command("ops")
        #expect(driver.text.contains("▲ stopped after"))
        #expect(driver.text.contains("skipped: Creating service shop_cache"))
    }

    @Test func `follows the newest step of a long plan unless the user scrolls`() {
        var driver = ConsoleDriver(DemoCluster().builder)
        driver.command("deploy shop.yml shop")
        let id = OperationID(number: 1)
        let lines = (0..<90).map { StackPlanText.Line(.added, LocalizedText(named: "shop_\($0)")) }
        driver.send(.stackPlan(id, .success(StackPlanText(lines: lines))))
        #expect(driver.text.contains("+ shop_0"))
        driver.type("<enter><enter>")
        #expect(driver.text.contains("… in progress"))
        driver.send(.run(id, .line("Creating service shop_0", isWarning: false)))
        #expect(driver.text.contains("Creating service shop_0"))
        driver.type("g")
        driver.send(.run(id, .line("Creating service shop_1", isWarning: false)))
        #expect(driver.text.contains("+ shop_0") && !driver.text.contains("Creating service"))
    }

    @Test func `stops immediately on a second request and warns that the step may have run`() {
        var (driver, id) = deploying()
        driver.type("^k^k")
        #expect(
            driver.takeEffects() == [
                .stopWork(id, awaitsStep: true), .stopWork(id, awaitsStep: false),
            ]
        )
        driver.send(
            .run(
                id,
                .ended(
                    Outcome(StackError.stopped(left: [], unanswered: "Creating network shop_back"))
                )
            )
        )
        #expect(driver.text.contains("This step may have been applied:"))
    }

    @Test func `stops on the first request when the cluster is unreachable`() {
        var (driver, id) = deploying()
        driver.send(.connection(.lost(since: driver.model.now, reason: "no route")))
        driver.type("^k")
        #expect(driver.takeEffects() == [.stopWork(id, awaitsStep: false)])
    }

    @Test(arguments: [
        ("stack rm shop", "shop"), ("rotate config shop_nginx /x", nil),
    ])
    func `stops removals and rotations from the operations log`(
        line: String,
        name: String?
    ) {
        var driver = ConsoleDriver(DemoCluster().builder)
        driver.command(line)
        driver.type((name ?? "") + "<enter>")
        let id = OperationID(number: 1)
        _ = driver.takeEffects()
        driver.send(.run(id, .line("Step one", isWarning: false)))
        driver.command("ops")
        #expect(driver.text.contains("· Step one"))
        driver.type("^k")
        #expect(driver.takeEffects() == [.stopWork(id, awaitsStep: true)])
        driver.send(
            .run(id, .ended(Outcome(StackError.stopped(left: ["Step two"], unanswered: nil))))
        )
        #expect(driver.text.contains("skipped: Step two"))
        driver.type("^k")
        #expect(driver.text.contains("no multi-step operation is in progress"))
    }
}
