import Foundation
import TerminalKit
import Testing

/// Tests connecting to an engine with certificates, contexts and SSH, and engines that reject the
/// connection.
extension LabTests {
    private func createService(_ name: String, on node: String) throws {
        try lab.docker(
            "m1",
            "service",
            "create",
            "--detach",
            "--name",
            name,
            "--constraint",
            "node.hostname==\(node)",
            "lab/web:1"
        )
    }

    @Test func `attaches to an engine over TLS and opens a shell over the same transport`() throws {
        try createService("safe", on: "m2")
        let skep = try Console(to: lab.tcp("m2"), of: lab, environment: lab.environment())
        try skep.nodesAgree("all nodes healthy") { $0.count == 5 }
        try skep.tasksAgree(of: "safe", "a running task", where: Self.all(1, of: "lab/web:1"))
        try skep.useShell(in: "safe.1")
        try skep.leave()
        try lab.docker("m1", "service", "rm", "safe")
    }

    @Test func `uses the certificates of a Docker context`() throws {
        let config = try lab.makeContext("prod", for: "m1", as: "client")
        let skep = try Console(
            to: nil,
            of: lab,
            arguments: ["--context", "prod"],
            environment: ["DOCKER_CONFIG": config]
        )
        try skep.see("LIVE", "prod")
        try skep.nodesAgree("all nodes healthy") { $0.count == 5 }
        try skep.leave()
    }

    @Test func `reports rejected certificates with a fix`() throws {
        let address = lab.tcp("m1")
        func reported(_ environment: [String: String]) -> String {
            lab.rejection([address], environment)
        }
        // An accepted client gets as far as the missing terminal.
        #expect(reported(lab.environment()).contains("not a terminal"))
        #expect(reported([:]).contains("requires TLS: set DOCKER_TLS_VERIFY=1"))
        #expect(reported(lab.environment("impostor")).contains("not signed by a trusted CA"))
        #expect(reported(lab.environment("stranger")).contains("rejected the client certificate"))
        #expect(
            reported(lab.environment("nowhere")).contains(
                "\(lab.certificates("nowhere")) has no ca.pem"
            )
        )
        let config = try lab.makeContext("strange", for: "m1", as: "stranger")
        let message = lab.rejection(["--context", "strange"], ["DOCKER_CONFIG": config])
        #expect(message.contains("docker context inspect strange"))
        #expect(
            lab.rejection([lab.tcp("w1")], lab.environment()).contains(
                "is a worker: attach to a manager"
            )
        )
    }

    @Test(.enabled(if: Lab.hasSSHD, "SKIPPED: no sshd (openssh-server) on this machine"))
    func `reaches an engine over real SSH and reconnects after losing it`() throws {
        let address = try lab.script("ssh", "m3").trimmingCharacters(in: .whitespacesAndNewlines)
        try createService("shell", on: "m3")
        // Point `ssh` at the lab's keys, as a user's configuration would.
        let directory = lab.directory + "/ssh/bin"
        try FileManager.default.createDirectory(
            atPath: directory,
            withIntermediateDirectories: true
        )
        let ssh = "#!/bin/sh\nexec /usr/bin/ssh -F \(lab.directory)/ssh/config \"$@\"\n"
        try ssh.write(toFile: directory + "/ssh", atomically: true, encoding: .utf8)
        try FileManager.default.setAttributes(
            [.posixPermissions: 0o755],
            ofItemAtPath: directory + "/ssh"
        )
        let skep = try Console(
            to: address,
            of: lab,
            environment: ["PATH": directory + ":/usr/local/bin:/usr/bin:/bin"]
        )
        try skep.nodesAgree("all nodes healthy") { $0.count == 5 }
        try skep.tasksAgree(of: "shell", "a running task", where: Self.all(1, of: "lab/web:1"))
        try skep.command("exec shell.1 hostname")
        try skep.seeNo("STALE")
        try skep.leave()
        try lab.docker("m1", "service", "rm", "shell")
        #expect(lab.rejection([address]).contains("cannot connect to \(address) over ssh"))
    }

    @Test func `a read-only console changes nothing`() throws {
        let skep = try Console(to: lab.socket("m1"), of: lab, arguments: ["--read-only"])
        try skep.command("drain w1")
        try skep.see("read-only")
        try skep.terminal.type("<esc>")
        try skep.leave()
        #expect(
            lab.lines("m1", "node", "inspect", "w1", "-f", "{{.Spec.Availability}}") == ["active"]
        )
    }
}
