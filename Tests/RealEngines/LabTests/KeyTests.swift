import TerminalKit
import Testing

/// Tests join tokens, the unlock key, secrets and configs.
extension LabTests {
    @Test func `unlocks a restarted manager, whether skep attached before or after the restart`()
        throws
    {
        let skep = try attach()
        try skep.agree(to: "lock on", "Enable")
        try skep.see("SWMKEY")
        let before = try key("m1")
        try skep.see(before)
        try skep.agree(to: "rotate unlock-key", "Rotate")
        try skep.seeNo(before)
        try skep.see("SWMKEY")
        try skep.see(try key("m1"))
        // First a new console finds the manager locked. Then an attached console does.
        let other = try lockedConsole(on: "m3")
        try other.command("unlock SWMKEY-1-wrong")
        try other.see("invalid key")
        try other.command("unlock \(try key("m1"))")
        try other.nodesAgree(via: "m3", "all nodes ready again", where: Self.isHealthy)
        try lab.script("kill", "m3", "dockerd")
        try other.see("STALE")
        try lab.script("start", "m3")
        try other.see("the engine is locked: run :unlock KEY or docker swarm unlock")
        try other.command("unlock \(try key("m1"))")
        try other.seeNo("STALE")
        try other.nodesAgree(
            via: "m3",
            "all nodes ready after the second restart",
            where: Self.isHealthy
        )
        try other.command("ops")
        try other.see("Unlock the engine")
        try other.seeNo("SWMKEY")
        try other.leave()
        try skep.agree(to: "lock off", "Disable")
        try skep.command("unlock-key")
        try skep.see("No unlock key is set because autolock is disabled")
        try skep.leave()
    }

    private static func isHealthy(_ lines: [String]) -> Bool {
        lines.allSatisfy { $0.contains(" ready ") }
            && !lines.contains { $0.contains("unreachable") }
    }

    private func key(_ node: String) throws -> String {
        try #require(lab.lines(node, "swarm", "unlock-key", "-q").first)
    }

    private func lockedConsole(on node: String) throws -> Console {
        try lab.script("kill", node, "dockerd")
        try lab.script("start", node)
        let console = try attach(node)
        try console.see("the engine is locked: run :unlock KEY or docker swarm unlock")
        return console
    }

    @Test func `shows and rotates join tokens`() throws {
        let skep = try attach()
        for role in ["worker", "manager"] {
            func token() throws -> String {
                try #require(lab.lines("m1", "swarm", "join-token", "-q", role).first)
            }
            let before = try token()
            try skep.command("join-token \(role)")
            try skep.see("docker swarm join --token", before)
            try skep.agree(to: "rotate \(role)", "Rotate")
            try skep.seeNo(before)
            #expect(try token() != before)
            try skep.see("docker swarm join --token", try token())
        }
        try skep.leave()
    }

    @Test(arguments: ["secret", "config"])
    func `creates a secret or config, rotates it for its services and removes it`(kind: String)
        throws
    {
        let skep = try attach()
        let name = "key-\(kind)"
        let service = "user-\(kind)"
        try skep.write("one\n", to: "first")
        try skep.write("two\n", to: "second")
        try skep.agree(to: "create \(kind) \(name) \(skep.directory)/first", "Create")
        try skep.command("\(kind)s")
        try skep.see("│\(name)")
        try lab.docker(
            "m1",
            "service",
            "create",
            "--detach",
            "--name",
            service,
            "--\(kind)",
            "source=\(name),target=/run/data",
            "--constraint",
            "node.hostname==m1",
            "--stop-grace-period",
            "1s",
            "lab/web:1"
        )
        func data() -> [String] {
            let containers = lab.lines("m1", "ps", "-q", "--filter", "name=\(service)")
            return containers.flatMap { lab.lines("m1", "exec", $0, "cat", "/run/data") }
        }
        try skep.tasksAgree(of: service, "a running task", where: Self.all(1, of: "lab/web:1"))
        #expect(data() == ["one"])
        try skep.agree(to: "rotate \(kind) \(name) \(skep.directory)/second", "Rotate")
        try skep.tasksAgree(of: service, "a task with the new data") { lines in
            Self.all(1, of: "lab/web:1")(lines) && data() == ["two"]
        }
        try skep.see("to \(name)-v2: done")
        try skep.agree(to: "rm \(kind) \(name)", "Remove")
        try skep.command("\(kind)s")
        try skep.seeNo("│\(name) ")
        try skep.see("│\(name)-v2")
        let names = lab.lines("m1", kind, "ls", "--filter", "name=key-", "--format", "{{.Name}}")
        #expect(names == [name + "-v2"])
        try skep.command("services")
        try skep.see("│\(service)")
        try lab.docker("m1", "service", "rm", service)
        // The dialog rejects the removal until the console has noticed that the service is gone.
        try skep.seeNo("│\(service)")
        try skep.command("\(kind)s")
        try skep.see("│\(name)-v2")
        try skep.agree(to: "rm \(kind) \(name)-v2", "Remove")
        try skep.seeNo("│\(name)-v2")
        try skep.leave()
    }
}
