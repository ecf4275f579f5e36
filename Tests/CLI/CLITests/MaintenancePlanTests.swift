import Basics
import SwarmModel
import SwarmWorld
import Testing

@testable import Operations

/// Tests how maintenance tracks its progress and resumes after an interruption.
struct MaintenancePlanTests {
    private func plan(
        _ command: [String] = ["ssh", "{}", "sudo reboot # {}"]
    ) throws -> MaintenancePlan {
        let swarm = try TestSwarm()
        return MaintenancePlan(
            nodes: [try swarm.node("node2"), try swarm.node("node3")],
            command: command,
            drainOptions: .init(parallelism: 1, accepted: ["data"]),
            alreadyDegraded: [],
            cluster: "c",
            at: WallTime(nanoseconds: 0)
        )
    }

    @Test func `substitutes the node name for every placeholder in the command`() throws {
        let swarm = try TestSwarm()
        let line = try NodeCommandLine(
            plan().command,
            for: swarm.node("node2"),
            in: swarm.world.store
        )
        #expect(line.arguments == ["ssh", "node2", "sudo reboot # node2"])
    }

    @Test func `processes nodes one at a time`() throws {
        var plan = try plan()
        for step in [MaintenancePlan.Step.draining, .running, .returning, .settling, .done] {
            #expect(plan.current?.name == "node2")
            plan.record(step)
        }
        #expect(plan.current?.name == "node3")
        #expect(plan.remainder == "1 of 2 nodes are done; node3 has not been changed yet")
        plan.record(.done)
        #expect(plan.current == nil)
    }

    @Test(arguments: [
        (MaintenancePlan.Step.draining, false, MaintenancePlan.Step.draining),
        (.broken, false, .draining), (.broken, true, .returning),
        // The command may not have finished, so it is rerun unless the user marks it as done.
        (.running, false, .draining), (.running, true, .returning),
        (.returning, false, .returning), (.settling, true, .settling),
    ])
    func `resumes from the recorded step`(
        _ left: MaintenancePlan.Step,
        _ isCommandDone: Bool,
        _ next: MaintenancePlan.Step
    ) throws {
        var plan = try plan()
        plan.record(left)
        plan.resume(isCommandDone: isCommandDone)
        #expect(plan.current?.step == next)
    }

    @Test func `the plan file contains the complete state`() throws {
        var plan = try plan(["true"])
        plan.record(.broken)
        let text = try OrderedJSON.compact(plan)
        #expect(text.hasPrefix(#"{"version":1,"cluster":"c","startedAt":"#))
        #expect(
            text.contains(#""command":["true"],"manner":{"parallelism":1,"accepted":["data"]}"#)
        )
        #expect(text.contains(#""name":"node2","availability":"active","step":"broken"}"#))
        #expect(try JSONValue(bytes: Array(text.utf8)).decoded(MaintenancePlan.self) == plan)
        let older = text.replacing(#""availability":"active","#, with: "")
        let read = try JSONValue(bytes: Array(older.utf8)).decoded(MaintenancePlan.self)
        #expect(read.current?.step == .broken && read.current?.availability == nil)
    }
}
