import Foundation
import TerminalKit
import Testing

extension LabTests {
    @Test func `commands and the console start without a quorum`() throws {
        try lab.docker(
            "m1",
            "service",
            "create",
            "--name",
            "survivor",
            "--constraint",
            "node.hostname==m1",
            "lab/web:1"
        )
        // This run caches the hostnames.
        #expect(lab.skep(["status"]).code == 0)
        let lost = ["m2", "m3"]
        for node in lost { try lab.script("kill", node) }
        defer { for node in lost { _ = try? lab.script("start", node) } }

        // A leader serves reads until it steps down, and then waits for an election.
        let deadline = ContinuousClock.now + .seconds(60)
        var status = lab.skep(["status"])
        while status.code == 0, .now < deadline { status = lab.skep(["status"]) }
        #expect(status.output.contains("no quorum"), "\(status)")

        for command in ["status", "top"] {
            let start = ContinuousClock.now
            let result = lab.skep([command, "--format", "json"])
            #expect(.now - start < .seconds(3))
            #expect(result.code == 1 && !result.errors.contains("rpc error"))
            let json = try JSONSerialization.jsonObject(with: Data(result.output.utf8))
            let managers = try #require(
                (json as? [String: Any])?["Managers"] as? [[String: String]]
            )
            #expect(managers.filter { $0["Status"] == "unreachable" }.map { $0["Name"] } == lost)
        }
        let why = lab.skep(["why", "m2"])
        #expect(why.code == 1 && why.errors.contains("m2: unreachable: "), "\(why)")
        let exec = lab.skep(["exec", "survivor.1", "sh", "-c", "echo inside; exit 7"])
        #expect(exec.code == 7 && exec.output == "inside\n", "\(exec)")

        let skep = try Console(to: lab.socket("m1"), of: lab)
        // The console has its own home directory, so it knows only the addresses.
        let address = try #require(URL(string: lab.tcp("m2"))?.host())
        try skep.see("no quorum: m1 cannot reach managers \(address)")
        try skep.see("--force-new-cluster")
        for node in lost { try lab.script("start", node) }
        try skep.seeNo("STALE")
        try skep.see("survivor")
        try skep.nodesAgree("all nodes ready again") { lines in
            lines.allSatisfy { $0.contains(" ready ") && !$0.contains("unreachable") }
        }
        try skep.leave()
        try lab.docker("m1", "service", "rm", "survivor")
    }
}
