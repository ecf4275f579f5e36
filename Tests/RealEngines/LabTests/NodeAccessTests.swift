import Foundation
import TerminalKit
import Testing

/// Tests shells on any node of a real swarm from a console attached to one manager.
extension LabTests {
    /// Configures `ssh` with the lab's keys and skep with one node's engine address, as a user
    /// would.
    func settings(transport address: String, to node: String) throws -> [String: String] {
        let directory = lab.directory + "/reach"
        try FileManager.default.createDirectory(
            atPath: directory + "/skep",
            withIntermediateDirectories: true
        )
        let ssh = "#!/bin/sh\nexec /usr/bin/ssh -F \(lab.directory)/ssh/config \"$@\"\n"
        try ssh.write(toFile: directory + "/ssh", atomically: true, encoding: .utf8)
        try FileManager.default.setAttributes(
            [.posixPermissions: 0o755],
            ofItemAtPath: directory + "/ssh"
        )
        let context = "contexts:\n  \"\(lab.tcp("m1"))\":\n    nodes:\n      \(node): \(address)\n"
        try context.write(toFile: directory + "/skep/config.yml", atomically: true, encoding: .utf8)
        return [
            "PATH": directory + ":/usr/local/bin:/usr/bin:/bin", "XDG_CONFIG_HOME": directory,
        ]
    }

    @Test(.enabled(if: Lab.hasSSHD, "SKIPPED: no sshd (openssh-server) on this machine"))
    func `opens shells on any node over SSH and TLS while two others are partitioned`() throws {
        let address = try lab.script("ssh", "w1").trimmingCharacters(in: .whitespacesAndNewlines)
        try lab.docker(
            "m1",
            "service",
            "create",
            "--detach",
            "--name",
            "reach",
            "--mode",
            "global",
            "lab/web:1"
        )
        let own = try settings(transport: address, to: "w1")
        let environment = lab.environment().merging(own) { $1 }
        let skep = try Console(to: lab.tcp("m1"), of: lab, environment: environment)
        try skep.tasksAgree(of: "reach", "five running tasks", where: Self.all(5, of: "lab/web:1"))
        try skep.command("access")
        try skep.see("all nodes are reachable")
        try skep.see("w1", "ssh://root@")
        try skep.see("w2", "tcp://")
        try skep.command("tasks reach")
        for node in ["w1", "w2"] { try skep.useShell(in: "reach@\(node)") }
        defer { _ = try? lab.script("heal") }
        try lab.script("partition", "m3")
        try lab.script("partition", "w2")
        for node in ["w1", "m2"] { try skep.useShell(in: "reach@\(node)") }
        try skep.command("access")
        try skep.see("3/5 nodes are reachable")
        // Without quorum, a manager cannot describe itself but is still reachable.
        try lab.script("partition", "m2")
        try skep.see("no quorum: m1 cannot reach")
        try skep.command("access m1")
        try skep.see("connected to m1 in")
        try lab.script("heal")
        try skep.nodesAgree("all nodes ready again") { $0.allSatisfy { $0.contains(" ready ") } }
        try skep.command("access w2")
        try skep.see("connected to w2 in")
        try skep.leave()
        try lab.docker("m1", "service", "rm", "reach")
    }
}
