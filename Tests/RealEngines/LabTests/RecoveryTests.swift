import Foundation
import Testing

/// Tests volume moves, quorum recovery and backups on real engines.
extension LabTests {
    /// Runs a shell script in a container that has the volume at `/d`.
    @discardableResult
    private func inVolume(_ volume: String, on node: String, _ script: String) throws -> String {
        try lab.docker(
            node,
            "run",
            "--rm",
            "--network",
            "none",
            "-v",
            "\(volume):/d",
            "-w",
            "/d",
            "lab/web:1",
            "sh",
            "-c",
            script
        )
    }

    private func createDatabase(_ name: String) throws {
        try create(
            name,
            "--mount",
            "src=\(name),dst=/d",
            "--constraint",
            "node.hostname==w1",
            "lab/web:1"
        )
        try lab.skepOverTLS("wait", name)
    }

    @Test func `a volume move that is killed during the copy completes when it is repeated`() throws
    {
        try inVolume(
            "big",
            on: "w1",
            "head -c 300000000 /dev/urandom >db; chown 7:8 db; chmod 640 db; ln db hard; ln -s db soft"
        )
        let listing = "stat -c '%N %u %g %a %h' *; md5sum db"
        let files = try inVolume("big", on: "w1", listing)
        try createDatabase("big")
        defer { cleanUp(["big"]) }
        try lab.killSkep("volume", "move", "big", "--to", "w2", "--force") {
            lab.lines("w2", "volume", "ls", "--quiet").contains("big")
        }
        #expect(running("big") == [])
        try lab.skepOverTLS("volume", "move", "big", "--to", "w2", "--force")
        #expect(running("big", "{{.Node}}") == ["w2"] && spec("big", ".Labels") == "{}")
        for node in ["w1", "w2"] { #expect(try inVolume("big", on: node, listing) == files) }
    }

    @Test func `a volume move keeps the setuid bit, or names the file that loses it`() throws {
        try inVolume("setuid", on: "w1", "echo >program; ln program second; chmod 4755 program")
        try createDatabase("setuid")
        defer { cleanUp(["setuid"]) }
        // Docker 20.10 drops the bit of a hard link, and Docker 28.5 keeps it.
        if Lab.Engine.chosen == .current {
            try lab.skepOverTLS("volume", "move", "setuid", "--to", "w2", "--force")
            #expect(try inVolume("setuid", on: "w2", "stat -c '%a %h' program") == "4755 2\n")
            return
        }
        let report = try lab.skepOverTLS(
            "volume",
            "move",
            "setuid",
            "--to",
            "w2",
            "--force",
            code: 1
        )
        #expect(report.contains("program") || report.contains("second"), "\(report)")
        #expect(running("setuid", "{{.Node}}") == ["w1"])
        #expect(!lab.lines("w2", "volume", "ls", "--quiet").contains("setuid"))
    }

    @Test func `a volume move refuses a volume with files that Docker cannot read`() throws {
        // Docker cannot open a path that is longer than PATH_MAX.
        let nest = "mkdir b; mv a b/$(printf %0200d 0); mv b a"
        try inVolume("deep", on: "w1", "mkdir a; echo >a/row; for i in $(seq 25); do \(nest); done")
        try createDatabase("deep")
        defer { cleanUp(["deep"]) }
        let task = running("deep", "{{.ID}}")
        for option in ["--dry-run", "--force"] {
            let report = try lab.skepOverTLS("volume", "move", "deep", "--to=w2", option, code: 1)
            #expect(report.contains("Docker on w1 cannot read all of volume deep"), "\(report)")
        }
        #expect(running("deep", "{{.ID}}") == task)
        try lab.skepOverTLS("volume", "move", "deep", "--to=w2", "--force", "--accept=data:deep")
        #expect(running("deep", "{{.Node}}") == ["w2"])
    }

    private static func destroyTwoManagers(of lab: Lab) throws {
        for node in ["m2", "m3"] { try lab.script("kill", node) }
        try lab.wait(for: "the loss of the quorum") { lab.leader() == nil }
    }

    @Test func `recover forces a new cluster only without a quorum, and its advice works`() throws {
        try Lab.disposable { lab in
            try lab.skepOverTLS("recover", "--force-new-cluster", "m1", "--confirm", "m1", code: 1)
            #expect(lab.lines("m1", "node", "ls", "--quiet", "--filter", "role=manager").count == 3)
            try Self.destroyTwoManagers(of: lab)
            let advice = try lab.skepOverTLS(
                "recover",
                "--force-new-cluster",
                "m1",
                "--confirm",
                "m1"
            )
            for command in advice.matches(of: /remove it: docker (.+)/) {
                _ = try lab.run(on: "m1", command.1.split(separator: " ").map(String.init))
            }
            #expect(advice.contains("skep promote w1 w2"))
            try lab.skepOverTLS("promote", "w1", "w2")
            let managers = lab.lines(
                "m1",
                "node",
                "ls",
                "--format",
                "{{.Hostname}} {{.ManagerStatus}}"
            )
            #expect(managers == ["m1 Leader", "w1 Reachable", "w2 Reachable"], "\(advice)")
        }
    }

    @Test func `recover does not force a new cluster while a manager is locked`() throws {
        try Lab.disposable { lab in
            try lab.docker("m1", "swarm", "update", "--autolock")
            try lab.wait(for: "autolock on m2") {
                lab.lines("m2", "swarm", "unlock-key", "--quiet").count == 1
            }
            try lab.skepOverTLS("status")
            try Self.destroyTwoManagers(of: lab)
            try lab.script("start", "m2")
            let report = try lab.skepOverTLS(
                "recover",
                "--force-new-cluster",
                "m1",
                "--confirm",
                "m1",
                code: 1
            )
            #expect(report.contains("autolock"))
            #expect(lab.lines("m1", "info", "--format", "{{.Swarm.ControlAvailable}}") == ["true"])
        }
    }

    @Test func `a backup restores the same specs onto a new swarm`() throws {
        let file = lab.directory + "/swarm.tar"
        func specs(_ lab: Lab) -> String {
            let network = lab.lines("m1", "network", "inspect", "--format", "{{.ID}}", "back")
                .joined()
            return lab.lines("m1", "service", "inspect", "--format", "{{json .Spec}}", "web")
                .joined()
                .replacing(network, with: "back")
        }
        var original = ""
        try Lab.disposable { lab in
            try lab.docker("m1", "node", "update", "--label-add", "disk=ssd", "w2")
            try lab.createService(
                "web",
                onNetwork: "back",
                "--constraint",
                "node.labels.disk==ssd",
                "--env",
                "A=b"
            )
            original = specs(lab)
            try lab.skepOverTLS("backup", "-o", file)
        }
        try Lab.disposable { lab in
            try lab.skepOverTLS("restore", file)
            try lab.skepOverTLS("wait", "web")
            #expect(original.contains("A=b") && specs(lab) == original)
            #expect(lab.lines("m1", "service", "ps", "--format", "{{.Node}}", "web") == ["w2"])
            try lab.skepOverTLS("restore", file, "--dry-run")
        }
    }
}
