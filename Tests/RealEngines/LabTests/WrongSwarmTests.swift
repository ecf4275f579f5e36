import Foundation
import TerminalKit
import Testing

extension LabTests {
    @Test func `failover never switches to a different swarm`() throws {
        // m2 is the first failover candidate. The partitioned swarm keeps listing it as a manager.
        let token = try lab.docker("m1", "swarm", "join-token", "--quiet", "manager")
            .trimmingCharacters(in: .whitespacesAndNewlines)
        func host(_ node: String) -> String { URL(string: lab.tcp(node))?.host() ?? "" }
        let oldID = try #require(lab.lines("m2", "info", "--format", "{{.Swarm.NodeID}}").first)
        let creation = ["service", "create", "--detach", "--name", "twin", "--replicas", "0"]
        _ = try lab.run(on: "m1", creation + ["lab/web:1"])
        let skep = try Console(to: lab.tcp("m1"), of: lab, environment: lab.environment())
        try skep.nodesAgree("all nodes healthy") { $0.count == 5 }
        skep.terminal.resize(columns: 240, rows: 45)

        defer {
            _ = try? lab.script("start", "m1")
            _ = try? lab.docker("m2", "swarm", "leave", "--force")
            retry { try lab.docker("m1", "node", "demote", oldID) }
            retry { try lab.docker("m1", "node", "rm", "--force", oldID) }
            let joining = ["swarm", "join", "--token", token, "--advertise-addr", host("m2")]
            retry { try lab.run(on: "m2", joining + [host("m1") + ":2377"]) }
            retry { try lab.docker("m1", "service", "rm", "twin") }
        }
        try lab.docker("m2", "swarm", "leave", "--force")
        try lab.docker("m2", "swarm", "init", "--advertise-addr", host("m2"))
        _ = try lab.run(on: "m2", creation + ["lab/web:1"])
        try lab.script("kill", "m1")

        // m3 alone has no quorum, so the other swarm is the only engine that responds.
        try skep.see("STALE")
        try skep.command("scale twin 3")
        try skep.see("different swarm")
        try skep.terminal.type("<esc>")
        #expect(lab.lines("m2", "service", "ls", "--format", "{{.Replicas}}") == ["0/0"])

        try lab.script("start", "m1")
        try skep.seeNo("STALE")
        try skep.leave()
    }

    /// Repeats a cleanup step until the managers have elected a leader.
    private func retry(_ step: () throws -> String) {
        #expect(throws: Never.self) {
            try lab.wait(for: "the lab to be restored") { (try? step()) != nil }
        }
    }
}
