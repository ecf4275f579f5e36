import Basics
import Foundation
import NIOHTTP1
import ProgramKit
import SuiteKit
import SwarmModel
import Testing

/// Tests the output and exit codes of commands, which scripts rely on.
@Suite(.optIn(.system)) struct CommandFormTests {
    private func keys(_ value: JSONValue?) -> [String] {
        guard case .object(let members)? = value else { return [] }
        return members.map(\.key)
    }

    private func first(_ value: JSONValue?) -> JSONValue? {
        guard case .array(let elements)? = value else { return nil }
        return elements.first
    }

    @Test func `the fire drill exits with 1 only on request, and only for a weakness`() async throws
    {
        let fragile = try await ServedSwarm(nodes: 2, managers: 1)
        let drill = try await fragile.skep("what-if", "--all", "--format", "{{.Name}}: {{.Result}}")
        #expect(drill.output == "node1: the swarm loses its quorum\nnode2: all services recover\n")
        #expect(drill.code == 0)
        #expect(try await fragile.skep("what-if", "--all", "--exit-code").code == 1)
        _ = try await fragile.skep("label", "node", "node1", "skep.accept-weakness=quorum")
        #expect(try await fragile.skep("what-if", "--all", "--exit-code").code == 0)
        let strong = try await ServedSwarm(nodes: 3, managers: 3)
        #expect(try await strong.skep("what-if", "--all", "--exit-code").code == 0)
    }

    @Test(arguments: ["drain node1", "demote node1", "deploy -c FILE shop"])
    func `a refused change prints its reason as JSON`(line: String) async throws {
        let swarm = try await ServedSwarm(nodes: 1, managers: 1)
        let stack = "services: {web: {image: nginx, environment: {MODE: VALUE}}}"
        let good = try swarm.write(stack, to: "good.yml")
        let bad = try swarm.write(stack.replacing("VALUE", with: "'${UNSET}'"), to: "bad.yml")
        try #require(try await swarm.skep("deploy", "-c", good, "shop").code == 0)

        let words = line.split(separator: " ").map { $0 == "FILE" ? bad : String($0) }
        let refused = try await swarm.skep(words + ["--format", "json"])
        let report = try JSONValue(bytes: Array(refused.output.utf8))
        #expect(refused.code == 1 && report["Outcome"] == "failed")
        #expect(keys(report) == ["Schema", "Outcome", "Refusal", "Messages"])
        #expect(report["Refusal"] != .null)
    }

    @Test func `a stack file with too many replicas is rejected`() async throws {
        let swarm = try await ServedSwarm(nodes: 1, managers: 1)
        let file = try swarm.write(
            "services: {web: {image: a, deploy: {replicas: 1000001}}}",
            to: "stack.yml"
        )
        let plan = try await swarm.skep("plan", "-c", file, "shop")
        #expect(plan.code == 1 && plan.errors.contains("at most 1000000 replicas"))
    }

    @Test func `output has the documented keys, and errors have the documented exit codes`()
        async throws
    {
        let swarm = try await ServedSwarm(nodes: 3, managers: 1)
        let drained = try await swarm.skep("drain", "node3", "--wait")
        #expect(drained.code == 0 && drained.output == "")
        #expect(drained.errors.hasSuffix("node3 is drained\n"))

        let status = try await swarm.skep("status", "--format", "json")
        let report = try JSONValue(bytes: Array(status.output.utf8))
        #expect(keys(report) == ["Schema", "Status", "Summary", "Findings"])
        #expect(report["Schema"] == "skep.status/1" && report["Status"] == "note")
        #expect(
            keys(first(report["Findings"]))
                == [
                    "Severity", "Kind", "Check", "ID", "Name", "Message", "Reason", "Fix",
                    "LikelyCause", "Change", "Log", "Objects",
                ]
        )

        let forecast = try await swarm.skep("what-if", "node2 fails", "--format", "json")
        #expect(
            keys(try JSONValue(bytes: Array(forecast.output.utf8))) == [
                "Schema", "Question", "Answer", "Severity", "Refusal", "Basis", "Seconds",
                "IsSettled", "Obstacles", "Warnings", "AlreadyFailing", "Services",
                "Tasks", "Managers",
            ]
        )

        let demotion = try await swarm.skep("demote", "node1")
        #expect(demotion.code == 1)
        #expect(demotion.errors.contains("the node is the last manager of the swarm"))

        // The swarm would lose its quorum without its only manager.
        let drain = try await swarm.skep("drain", "node1", "--safe")
        #expect(
            drain.code == 1
                && drain.errors.contains("To drain it anyway, add --accept quorum:node1")
        )
        #expect(try await swarm.skep("drain", "node1", "--now", "--parallel", "2").code == 64)
        #expect(try await swarm.skep("status", "--quiet").output == "node3\n")
        #expect(try await swarm.skep("activate", "node3").code == 0)
        #expect(try await swarm.skep("status", "--quiet", "--exit-code").output == "")
    }

    @Test func `checks and rebalance output have the documented keys`() async throws {
        let swarm = try await ServedSwarm(nodes: 3, managers: 2)
        let file = try swarm.write(
            """
            services:
              web:
                image: plain:1.0
                deploy: {replicas: 3}
            """,
            to: "stack.yml"
        )
        let deployed = try await swarm.skep("deploy", "-c", file, "shop", "--wait")
        #expect(deployed.code == 0, "\(deployed.errors)")
        let checks = try await swarm.skep("status", "--checks", "--format", "json", "--exit-code")
        #expect(checks.code == 1)
        let report = try JSONValue(bytes: Array(checks.output.utf8))
        #expect(keys(report) == ["Schema", "Status", "Answer", "Findings"])
        #expect(report["Schema"] == "skep.checks/2" && report["Status"] == "warning")
        #expect(
            keys(first(report["Findings"]))
                == [
                    "Severity", "Kind", "Check", "ID", "Name", "Message", "Reason", "Fix",
                    "LikelyCause", "Change", "Log", "Objects",
                ]
        )
        #expect(try await swarm.skep("status", "--checks").output.contains("Fix"))

        #expect(try await swarm.skep("drain", "node3", "--wait").code == 0)
        // The drain waits until the node is empty, but not until the replacement runs.
        #expect(try await swarm.skep("wait", "shop").code == 0)
        #expect(try await swarm.skep("activate", "node3").code == 0)
        let plan = try await swarm.skep("rebalance", "--dry-run", "--format", "json")
        let moves = try JSONValue(bytes: Array(plan.output.utf8))
        #expect(keys(moves) == ["Schema", "Answer", "Staying", "Refusal", "Moves"])
        #expect(keys(first(moves["Moves"])) == ["Service", "From", "To"], "\(plan.output)")
        let done = try await swarm.skep("rebalance")
        #expect(done.code == 0 && done.errors.hasSuffix("1 of 1 tasks moved\n"), "\(done.errors)")
        let again = try await swarm.skep("rebalance")
        #expect(again.code == 0 && again.errors.contains("The tasks are already balanced"))
        #expect(try await swarm.skep("rebalance", "nothing").code == 1)
    }

    @Test func `watch notifies a webhook once, even after a restart`() async throws {
        let swarm = try await ServedSwarm(nodes: 1, managers: 1)
        let file = try swarm.write(
            """
            services:
              big:
                image: plain:1.0
                deploy: {resources: {reservations: {memory: 900G}}}
            """,
            to: "shop.yml"
        )
        #expect(try await swarm.skep("deploy", "-c", file, "shop", "--detach").code == 0)
        let server = try await HookServer(responses: [.badGateway, .noContent])
        let arguments = [
            "watch", "--webhook", "http://127.0.0.1:\(server.port)/", "--after", "1s",
            "--template", "{{.Status}}: {{.Text}}",
        ]
        let watch = try swarm.start(arguments)
        // The first response is an error, so the notice is sent again.
        try await swarm.wait(for: "two notices") { server.calls.count >= 2 }
        watch.end()
        let text =
            "trouble: service shop_big: 0/1 running, down: no suitable node "
            + "(insufficient resources on 1 node). Fix: see why each node is rejected: skep why shop_big"
        #expect(server.calls.map(\.body) == [text, text])
        let other = try swarm.start(arguments)
        #expect(try await swarm.skep("scale", "shop_big=0").code == 0)
        // The service must be healthy for 30 seconds.
        let end = "well: service shop_big: all replicas are running again"
        try await swarm.wait(for: "the recovery notice") { server.calls.last?.body == end }
        other.end()
        #expect(server.calls.last?.body == end)
        // A watch that was stopped before it received the response sends the notice once more.
        #expect(server.calls.count <= 4)
        try await server.close()
    }

    @Test func `maintenance stops at a failing command and resumes where it stopped`() async throws
    {
        let swarm = try await ServedSwarm(nodes: 3, managers: 1)
        let script = "test {} = node2 && echo $SKEP_NODE"
        let first = try await swarm.skep(
            "maintenance",
            "node2",
            "node3",
            "--steady",
            "1s",
            "--",
            "sh",
            "-c",
            script
        )
        #expect(first.code == 1 && first.output == "node2\n")
        #expect(
            first.errors.contains(
                "1 of 2 nodes are done; the command failed for node3, which stays drained"
            )
        )
        #expect(try await swarm.skep("status", "--quiet").output == "node3\n")
        let other = try await swarm.skep("maintenance", "node2", "--", "true")
        #expect(
            other.code == 1
                && other.errors.contains("Use --resume to continue it or --forget to discard it")
        )
        let rest = try await swarm.skep(
            "maintenance",
            "--resume",
            "--skip-command",
            "--steady",
            "1s"
        )
        #expect(rest.code == 0 && rest.errors.contains("node3 is done"))
        #expect(try await swarm.skep("status", "--quiet").output == "")
        #expect(try await swarm.skep("maintenance", "--resume").code == 1)
    }

    @Test func `a node that was drained before maintenance stays drained`() async throws {
        let swarm = try await ServedSwarm(nodes: 3, managers: 1)
        #expect(try await swarm.skep("drain", "node3", "--wait").code == 0)
        // Some parent processes ignore SIGCHLD, which could lose the command's exit code.
        let first = try await swarm.skep(
            ["maintenance", "node3", "--steady", "1s", "--", "false"],
            by: ["env", "--ignore-signal=CHLD"]
        )
        #expect(
            first.code == 1 && first.errors.contains("the command for node3 exited with code 1")
        )
        let rest = try await swarm.skep(
            ["maintenance", "--resume", "--skip-command", "--steady", "1s"]
        )
        #expect(
            rest.code == 0
                && rest.errors.contains("node3 is back and remains unavailable for new tasks")
        )
        #expect(try await swarm.skep("status", "--quiet").output == "node3\n")
    }

    @Test func `maintenance resumes after the risk that blocked it is accepted`() async throws {
        let swarm = try await ServedSwarm(nodes: 2, managers: 1)
        let first = try await swarm.skep(
            "maintenance",
            "node1",
            "--steady",
            "1s",
            "--",
            "/no/program"
        )
        #expect(
            first.code == 1
                && first.errors.contains("To continue anyway, add --accept quorum:node1")
        )
        let second = try await swarm.skep("maintenance", "--resume", "--accept", "quorum")
        #expect(second.code == 1 && second.errors.contains("cannot start /no/program"))
        #expect(second.errors.contains("the command failed for node1, which stays drained"))
    }

    @Test func `events exits when its reader closes the pipe`() async throws {
        let swarm = try await ServedSwarm(nodes: 2, managers: 1)
        let result = try await withThrowingTaskGroup(of: Command.Output?.self) { group in
            group.addTask {
                try await swarm.skep(["events"], by: ["sh", "-c", #""$0" "$@" | head -n 1"#])
            }
            group.addTask {
                while !Task.isCancelled {
                    _ = try await swarm.skep("drain", "node2")
                    _ = try await swarm.skep("activate", "node2")
                }
                return nil
            }
            defer { group.cancelAll() }
            return try await group.next() ?? nil
        }
        #expect(result?.code == 0 && result?.output.split(separator: "\n").count == 1)
    }

    @Test func `a stack name takes precedence over a service ID prefix`() async throws {
        let swarm = try await ServedSwarm(nodes: 1, managers: 1)
        let file = try swarm.write("services: {web: {image: 'plain:1.0'}}", to: "shop.yml")
        let first = try await swarm.skep("deploy", "-c", file, "shop", "--format", "{{.ID}}")
        let stack = String(first.output.prefix(4))
        #expect(try await swarm.skep("rollout", "status", stack, "-q").output == "shop_web\n")
        #expect(try await swarm.skep("deploy", "-c", file, stack).code == 0)
        #expect(try await swarm.skep("rollout", "status", stack, "-q").output == "\(stack)_web\n")
    }
}
