import Basics
import ClusterSession
import Localization
import Operations
import Procedures
import Stacks
import SwarmModel
import Testing

@testable import Console
@testable import Reports

/// Tests the stack plan page and its actions.
struct StackPageTests {
    let demo = DemoCluster()

    private func call(
        _ line: String,
        sourceLocation: SourceLocation = #_sourceLocation
    ) -> StackCall? {
        var driver = ConsoleDriver(demo.builder)
        driver.command(line)
        for case .planStack(let call, _) in driver.takeEffects() { return call }
        return nil
    }

    @Test(arguments: [
        ("a.yml s", "docker stack deploy -c a.yml s"),
        ("a.yml,b.yml s", "docker stack deploy -c a.yml -c b.yml s"),
        ("-c a.yml --compose-file=b.yml s", "docker stack deploy -c a.yml -c b.yml s"),
        ("--prune a.yml s --detach=false", "docker stack deploy -c a.yml --prune s"),
        (
            "--with-registry-auth --resolve-image never a.yml s",
            "docker stack deploy -c a.yml --with-registry-auth --resolve-image never s"
        ),
        ("--resolve-image=always --prune=false a.yml s", "docker stack deploy -c a.yml s"),
        ("--rules stack a.yml s", "docker stack deploy -c a.yml s"),
        (
            "--rules compose a.yml,b.yml --prune s",
            "skep stack config -c a.yml -c b.yml | docker stack deploy -c - --prune s"
        ),
    ])
    func `deploy accepts Docker's flags`(line: String, docker: String) {
        #expect(call("deploy \(line)")?.docker.text == docker)
    }

    @Test(arguments: [
        "--resolve-image sometimes -c a.yml s", "--rules docker -c a.yml s", "--purge -c a.yml s",
        "--prune=maybe -c a.yml s", "a.yml s -c",
    ])
    func `leaves an invalid flag to the subcommand's parser`(line: String) {
        var driver = ConsoleDriver(demo.builder)
        driver.command("deploy \(line)")
        let calls = driver.model.subcommands.runs.map { $1.call.arguments.joined(separator: " ") }
        #expect(calls == ["deploy \(line)"])
    }

    @Test(arguments: ["a.yml", "a.yml s t"])
    func `shows the usage for a wrong number of arguments`(line: String) {
        var driver = ConsoleDriver(demo.builder)
        driver.command("deploy \(line)")
        #expect(driver.prompt?.error == "usage: deploy -c FILE NAME [FLAGS]")
    }

    @Test func `replans changed secrets with replacements`() {
        var driver = ConsoleDriver(demo.builder)
        driver.command("deploy a.yml s")
        _ = driver.takeEffects()
        let line = StackPlanText.Line(.warning, LocalizedText(named: "it has changed"))
        let plan = StackPlanText(lines: [line], successors: ["s_key-v2"])
        driver.send(.stackPlan(OperationID(number: 1), .success(plan)))
        #expect(driver.text.contains("press v to plan with new versions instead: s_key-v2"))
        driver.type("<enter>")
        #expect(driver.dialog == nil)
        driver.type("v")
        var call = StackCall(files: ["a.yml"], name: "s")
        call.options.renewsData = true
        #expect(driver.takeEffects() == [.planStack(call, OperationID(number: 2))])
        driver.send(.stackPlan(OperationID(number: 2), .success(StackPlanText(lines: [line]))))
        driver.type("v")
        #expect(driver.text.contains("no config or secret has changed"))
        driver.type("<enter><enter>")
        #expect(driver.takeEffects().last == .deployStack(OperationID(number: 2)))
    }

    @Test func `a partly failed deployment can be finished or reverted`() {
        var driver = ConsoleDriver(demo.builder)
        driver.command("deploy a.yml s")
        let id = OperationID(number: 1)
        let line = StackPlanText.Line(.added, LocalizedText(named: "service s_a"))
        driver.send(.stackPlan(id, .success(StackPlanText(lines: [line]))))
        driver.type("<enter><enter>")
        driver.type("u")
        #expect(driver.text.contains("there is no partial deployment to revert"))
        let made = ["Creating network s_n", "Creating secret s_key"]
        let error = StackError.partial("failed to create service s_a: no", completed: made)
        driver.send(.run(id, .ended(Outcome(error))))
        #expect(driver.text.contains("✗ failed to create service s_a: no"))
        #expect(driver.text.contains("u to revert the applied steps"))
        _ = driver.takeEffects()
        driver.type("u")
        #expect(
            driver.dialog?.change
                == .rollBackStack(StackRollbackRequest("s", to: .beforeUnfinished))
        )
        driver.type("<esc>")
        driver.type("r")
        #expect(
            driver.takeEffects()
                == [.planStack(StackCall(files: ["a.yml"], name: "s"), OperationID(number: 2))]
        )
    }
}
