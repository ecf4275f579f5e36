import Foundation
import JourneyKit
import TerminalKit
import Testing

extension EndToEndTests {
    /// Tests that real replicas outlive skep and are removed with their cluster.
    @Suite struct LocalScenarioTests {
        private func open(in home: Home) throws -> TerminalSession {
            let skep = try Skep.start(["local", "--nodes", "1"], in: home)
            try skep.see("LOCAL")
            try skep.see("node1")
            return skep
        }

        @Test func `an attached console shows that the replicas are real`() throws {
            let home = try Home()
            let address = "unix://" + home.directory.appending(path: "local.sock").path
            defer { _ = try? Skep.output(["local", "down"], in: home) }
            let skep = try Skep.start(["local", "--nodes", "1", "--listen", address], in: home)
            try skep.see("LOCAL", "node1")
            let other = try Skep.start(["attach", address], in: home)
            try other.see("LOCAL (served)")
            try other.command("docker version")
            try other.see("simulated nodes, real replicas")
            try other.leave()
            try skep.leave()
        }

        @Test func `a volume's data is deleted only with consent`() throws {
            let home = try Home()
            let skep = try open(in: home)
            let script = "echo row >$SKEP_MOUNT_DATA/rows; exec sleep 1000"
            try skep.command(
                "docker service create --name db --mount src=data,dst=/data any sh -c '\(script)'"
            )
            try skep.agree(to: "Create")
            try skep.see("1/1 running")
            try skep.leave()
            let refusal = try Skep.output(["local", "down"], in: home)
            #expect(refusal.ending == .exited(1) && refusal.text.contains("volumes: data."))
            #expect(
                try Skep.output(["local", "down", "--accept", "data"], in: home).ending
                    == .exited(0)
            )
        }

        @Test func `a service keeps running without skep and stops with its cluster`() throws {
            let home = try Home()
            let note = home.directory.appending(path: "pid").path
            defer { _ = try? Skep.output(["local", "down"], in: home) }
            let skep = try open(in: home)
            let script = "echo $$ >\(note); echo here $((40 + 2)); exec sleep 1000"
            try skep.command("docker service create --name web any sh -c '\(script)'")
            try skep.agree(to: "Create")
            try skep.see("1/1 running")
            try skep.command("docker service logs web")
            try skep.see("here 42")
            try skep.leave()
            let pid = try String(contentsOfFile: note, encoding: .utf8)
            let process = try #require(Int32(pid.trimmingCharacters(in: .newlines)))
            #expect(kill(process, 0) == 0, "the replica exited together with skep")
            let again = try open(in: home)
            try again.see("1/1 running")
            try again.leave()
            #expect(try String(contentsOfFile: note, encoding: .utf8) == pid, "it was restarted")
            let (text, _) = try Skep.output(["local", "down"], in: home)
            #expect(text.contains("removed the cluster, its replicas and their volumes"))
            #expect(kill(process, 0) == -1, "it is an orphan")
        }
    }
}
