import Foundation
import JourneyKit
import ProgramKit
import TerminalKit
import Testing

/// Tests in one session every action that a console performs on nodes other than the attached node.
extension LabTests {
    @Test(.enabled(if: Lab.hasSSHD, "SKIPPED: no sshd (openssh-server) on this machine"))
    func `one console operates on any node while two nodes are partitioned`() throws {
        let address = try lab.script("ssh", "w1").trimmingCharacters(in: .whitespacesAndNewlines)
        let own = try settings(transport: address, to: "w1")
        try create("day", "--mode", "global", "lab/web:1")
        try create(
            "crash",
            "--restart-condition",
            "none",
            "--constraint",
            "node.hostname==w1",
            "lab/web:1",
            "sh",
            "-c",
            "echo last words; exit 3"
        )
        try create("spread", "--replicas", "5", "lab/web:1")
        defer {
            for name in ["day", "crash", "spread"] {
                _ = try? lab.docker("m1", "service", "rm", name)
            }
        }
        let skep = try Console(
            to: lab.tcp("m1"),
            of: lab,
            environment: lab.environment().merging(own) { $1 }
        )
        try skep.tasksAgree(of: "day", "five running tasks", where: Self.all(5, of: "lab/web:1"))
        try skep.terminal.type("U")
        for node in Self.nodeNames { try skep.see("│day@\(node)", "%", "K") }
        try skep.command("why crash.1")
        try skep.see("crash.1 exited with code 3")
        try skep.see("last words")
        try skep.command("disks")
        try skep.see("5 of 5 nodes reported")
        try skep.command("forward day@w1 80")
        let port = try skep.port(of: "day@w1")
        #expect(Self.page(at: port).contains("web 1 on "))

        defer { _ = try? lab.script("heal") }
        try lab.script("partition", "m3")
        try lab.script("partition", "w2")
        #expect(Self.page(at: port).contains("web 1 on "))
        try skep.command("tasks day")
        try skep.useShell(in: "day@m2")
        // The partitioned manager may have been the leader. Changes must wait for a new leader.
        try skep.nodesAgree("a leader") {
            $0.contains { $0.hasSuffix(" leader") && !$0.hasPrefix("m3") }
        }
        try skep.command("disks")
        try skep.see("3 of 5 nodes reported")
        try skep.command("prune")
        try skep.see("kept", "crash.1")
        try skep.see("Nodes that did not respond")
        // Other tests need the images.
        try skep.see("[ Cancel ]")
        try skep.terminal.type("<esc>")
        try skep.terminal.seeNo("[ Cancel ]")
        // The prompt responds immediately, even while nodes are unreachable.
        try skep.terminal.type(":serv")
        try skep.terminal.wait(for: "the typed command", within: .seconds(5), settling: false) {
            $0.contains(":serv")
        }
        try skep.terminal.type("<esc>")
        try lab.script("heal")
        try skep.nodesAgree("all nodes ready again") { $0.allSatisfy { $0.contains(" ready ") } }

        try skep.command("checks")
        try skep.see("┌─ problems")
        try skep.see("crash: 0/1 running")
        try rebalance(skep)
        try skep.leave()
    }

    private static let nodeNames = ["m1", "m2", "m3", "w1", "w2"]

    func create(_ name: String, _ arguments: String...) throws {
        _ = try lab.run(
            on: "m1",
            ["service", "create", "--detach", "--no-resolve-image", "--name", name] + arguments
        )
    }

    /// Checks that tasks return to a previously drained node only after a rebalance.
    private func rebalance(_ skep: Console) throws {
        func count(on node: String) -> Int {
            let running = ["--filter", "desired-state=running", "--format", "{{.Node}}"]
            return lab.lines("m1", ["service", "ps", "spread"] + running).count { $0 == node }
        }
        try skep.agree(to: "drain w1", "Drain")
        try skep.see("the node is drained")
        try skep.tasksAgree(of: "spread", "no tasks on w1") { lines in
            Self.all(5, of: "lab/web:1")(lines) && !lines.contains { $0.contains(" w1 ") }
        }
        try skep.agree(to: "activate w1", "Activate")
        try skep.nodesAgree("w1 active") { $0.contains("w1 ready active") }
        #expect(count(on: "w1") == 0)
        // Nodes that were partitioned long enough have lost their tasks too.
        let empty = Self.nodeNames.count { count(on: $0) == 0 }
        try skep.agree(to: "rebalance spread", "Rebalance")
        try skep.see("rebalance complete: \(empty) task")
        #expect(Self.nodeNames.allSatisfy { count(on: $0) == 1 })
    }

    /// Returns the HTTP response from a local port.
    private static func page(at port: String) -> String {
        let script =
            "exec 3<>/dev/tcp/127.0.0.1/\(port); printf 'GET / HTTP/1.0\\r\\n\\r\\n' >&3; cat <&3"
        let command = Command(
            ["bash", "-c", script],
            environment: ["PATH": "/usr/bin:/bin"],
            timeout: 10
        )
        return (try? command.runHere())?.output ?? ""
    }
}

extension Console {
    /// Returns the local port that is forwarded to a task.
    fileprivate func port(of task: String) throws -> String {
        try see("● localhost:", "→ \(task):")
        let row = terminal.picture.lines.first { $0.contains("→ \(task):") } ?? ""
        let message = row.split(separator: " ").first { $0.hasPrefix("localhost:") }
        return String(try #require(message).dropFirst("localhost:".count))
    }
}
