import Foundation
import JourneyKit
import SuiteKit
import TerminalKit
import Testing

/// Tests `skep attach` on a real swarm.
///
/// After each action, the screen must match the Docker CLI.
@Suite(
    .optIn(.real),
    .serialized,
    .enabled(if: Lab.lacks.isEmpty, "SKIPPED: a real swarm needs root and dockerd (see make lab)")
)
struct LabTests {
    let lab: Lab

    init() throws { lab = try Lab.shared.get() }

    func attach(_ node: String = "m1") throws -> Console {
        try Console(to: lab.socket(node), of: lab)
    }

    /// Creates a service of four tasks that are updated one at a time.
    func createService(_ name: String) throws {
        try lab.docker(
            "m1",
            "service",
            "create",
            "--detach",
            "--name",
            name,
            "--replicas",
            "4",
            "--update-delay",
            "500ms",
            "--update-monitor",
            "500ms",
            "--stop-grace-period",
            "1s",
            "--restart-delay",
            "200ms",
            "lab/web:1"
        )
    }

    static func all(_ count: Int, of image: String) -> ([String]) -> Bool {
        { lines in
            lines.count == count
                && lines.allSatisfy { $0.contains(" \(image) ") && $0.hasSuffix(" running") }
        }
    }

    @Test func `tracks a rolling update slot by slot and rolls it back`() throws {
        let skep = try attach()
        try createService("web")
        try skep.tasksAgree(of: "web", "four tasks", where: Self.all(4, of: "lab/web:1"))
        try skep.agree(to: "image web lab/web:2", "Update")
        try skep.command("rollout web")
        try skep.see(":1 → :2")
        for count in 1...3 { try skep.see("\(count)/4 updated") }
        try skep.tasksAgree(of: "web", "all tasks updated", where: Self.all(4, of: "lab/web:2"))
        try skep.agree(to: "rollback web", "Roll back")
        try skep.tasksAgree(of: "web", "all tasks rolled back", where: Self.all(4, of: "lab/web:1"))
        try skep.command("rollout web")
        try skep.see("ROLLED BACK")
        try skep.leave()
        try lab.docker("m1", "service", "rm", "web")
    }

    @Test func `a drained node loses its tasks, and a promoted node votes`() throws {
        let skep = try attach()
        try createService("shop")
        try skep.tasksAgree(of: "shop", "four tasks", where: Self.all(4, of: "lab/web:1"))
        try skep.agree(to: "drain w1", "Drain")
        try skep.tasksAgree(of: "shop", "no tasks on w1") { lines in
            Self.all(4, of: "lab/web:1")(lines) && !lines.contains { $0.contains(" w1 ") }
        }
        try skep.nodesAgree("w1 drained") { $0.contains("w1 ready drained") }
        try skep.agree(to: "activate w1", "Activate")
        try skep.nodesAgree("w1 active") { $0.contains("w1 ready active") }
        try skep.agree(to: "promote w1", "Promote")
        try skep.nodesAgree("w1 as a manager") { $0.contains("w1 ready active reachable") }
        try skep.agree(to: "demote w1", "Demote")
        try skep.nodesAgree("w1 as a worker") { $0.contains("w1 ready active") }
        try skep.leave()
        try lab.docker("m1", "service", "rm", "shop")
    }

    @Test func `shows the replacement of a container killed on another node`() throws {
        let skep = try attach()
        try lab.docker(
            "m1",
            "service",
            "create",
            "--detach",
            "--name",
            "far",
            "--constraint",
            "node.hostname==w2",
            "--restart-delay",
            "200ms",
            "lab/web:1"
        )
        try skep.tasksAgree(of: "far", "a running task", where: Self.all(1, of: "lab/web:1"))
        let container = try #require(lab.lines("w2", "container", "ls", "-q").first)
        try lab.docker("w2", "container", "rm", "-f", container)
        try skep.see("\\_ far.1", "failed")
        try skep.tasksAgree(of: "far", "a replacement task", where: Self.all(1, of: "lab/web:1"))
        try skep.leave()
        try lab.docker("m1", "service", "rm", "far")
    }

    @Test func `deploys a stack, edits its spec and removes it`() throws {
        let skep = try attach()
        try skep.write(
            "version: '3.8'\nservices:\n  site:\n    image: lab/web:1\n    deploy:\n"
                + "      replicas: 2\n"
                // An engine that has just lost its peers may reject a task once.
                + "      update_config:\n        failure_action: continue\n",
            to: "app.yml"
        )
        try skep.command("deploy app.yml app")
        try skep.see("app_site")
        try skep.see("press enter to confirm and deploy")
        try skep.terminal.type("<enter>")
        try skep.agree("Deploy")
        try skep.tasksAgree(
            of: "app_site",
            "two running tasks",
            where: Self.all(2, of: "lab/web:1")
        )
        try skep.command("edit service app_site")
        try skep.see("+", "lab/web:3")
        try skep.agree("Update")
        try skep.tasksAgree(of: "app_site", "the edited image", where: Self.all(2, of: "lab/web:3"))
        try skep.command("stack rm app")
        try skep.see("type app to confirm")
        try skep.agree("Remove")
        try skep.command("services")
        try skep.seeNo("app_site")
        #expect(lab.lines("m1", "stack", "ls", "--format", "{{.Name}}").isEmpty)
        // The removal can still be waiting for the network, and `:q` would then ask.
        try skep.terminal.leave(isForced: true)
    }

    @Test func `shows a dead engine and a cut link, and their recovery`() throws {
        let skep = try attach()
        try lab.script("kill", "w2", "dockerd")
        try lab.script("partition", "w1")
        try skep.nodesAgree("both workers down") {
            $0.contains("w1 down active") && $0.contains("w2 down active")
        }
        try lab.script("heal")
        try lab.script("start", "w2")
        try skep.nodesAgree("both workers ready") {
            $0.contains("w1 ready active") && $0.contains("w2 ready active")
        }
        try skep.leave()
    }

    @Test func `a shell in a task takes over the terminal and returns it`() throws {
        try lab.docker(
            "m1",
            "service",
            "create",
            "--detach",
            "--name",
            "near",
            "--constraint",
            "node.hostname==m1",
            "lab/web:1"
        )
        let skep = try attach()
        try skep.tasksAgree(of: "near", "a running task", where: Self.all(1, of: "lab/web:1"))
        try skep.useShell(in: "near.1")
        try skep.leave()
        try lab.docker("m1", "service", "rm", "near")
    }

    @Test func `fails over to another manager when the leader dies`() throws {
        let leader = try #require(lab.leader())
        let other = leader == "m2" ? "m3" : "m2"
        let skep = try Console(to: lab.tcp(leader), of: lab, environment: lab.environment())
        try skep.nodesAgree(via: leader, "all nodes healthy") {
            $0.contains("\(leader) ready active leader")
        }
        try lab.script("kill", leader)
        try skep.see("STALE")
        try skep.seeNo("STALE")
        try skep.nodesAgree(via: other, "a new leader") { lines in
            lines.contains { $0.hasSuffix(" leader") && !$0.hasPrefix(leader) }
                && lines.contains("\(leader) down active unreachable")
        }
        try lab.script("start", leader)
        try skep.nodesAgree(via: other, "all nodes ready again") { lines in
            lines.allSatisfy { $0.contains(" ready ") }
                && !lines.contains { $0.contains("unreachable") }
        }
        try skep.leave()
    }

    @Test func `lost quorum blocks only changes`() throws {
        let leader = try #require(lab.leader())
        let others = ["m1", "m2", "m3"].filter { $0 != leader }
        let skep = try Console(to: lab.socket(leader), of: lab)
        try skep.nodesAgree(via: leader, "all nodes healthy") {
            !$0.contains { $0.contains("unreachable") }
        }
        for other in others { try lab.script("kill", other) }
        try skep.see("STALE")
        try skep.command("drain w1")
        try skep.see("the cluster is unreachable")
        try skep.terminal.type("<esc>")
        for other in others { try lab.script("start", other) }
        try skep.seeNo("STALE")
        try skep.nodesAgree(via: leader, "all nodes ready again") { lines in
            lines.allSatisfy { $0.contains(" ready ") }
                && !lines.contains { $0.contains("unreachable") }
        }
        try skep.leave()
    }
}
