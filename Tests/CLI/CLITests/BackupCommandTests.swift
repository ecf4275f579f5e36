import Foundation
import ProgramKit
import SuiteKit
import Testing

@Suite(.optIn(.system)) struct BackupCommandTests {
    private let source: ServedSwarm
    private let file: String

    init() async throws {
        source = try await ServedSwarm(nodes: 3, managers: 1, flags: ["--speed", "20"])
        _ = try source.write("greeting", to: "page.txt")
        let stack = """
            services:
              web:
                image: myapp:v1
                ports: ["80:80"]
                configs: [page]
                volumes: ["data:/data"]
                deploy: {replicas: 3, placement: {max_replicas_per_node: 1}}
            configs: {page: {file: page.txt}}
            volumes: {data: {}}
            """
        file = try source.write(stack, to: "s.yml")
        try #require(try await source.skep("deploy", "-c", file, "s", "--wait").code == 0)
    }

    @Test func `a backup is private, and restores the stack onto another swarm`() async throws {
        let archive = file + ".tar"
        #expect(
            try await source.skep("backup", "-o", archive).errors.contains(
                "volumes are not in the backup: s_data"
            )
        )
        #expect(
            try FileManager.default.attributesOfItem(atPath: archive)[.posixPermissions] as? Int
                == 0o600
        )
        #expect(try await Command(["tar", "tf", archive]).run().output == "skep-backup.json\n")
        #expect(try await source.skep("restore", archive, "--rehearse").code == 0)
        let small = try await source.skep("restore", archive, "--rehearse", "--nodes", "2")
        #expect(
            small.code == 1 && small.output.contains("1 of 3 tasks stay pending"),
            "\(small.output)"
        )
        let target = try await ServedSwarm(nodes: 4, managers: 3, flags: ["--speed", "20"])
        #expect(try await target.skep("restore", archive, "--dry-run").code == 1)
        let restore = ["restore", archive, "--accept", "data"]
        #expect(try await target.skep(restore + ["--dry-run"]).code == 2)
        #expect(try await target.skep(restore).code == 0)
        #expect(try await target.skep(restore).output == "No changes.\n")
        #expect(try await target.skep("plan", "-c", file, "s").code == 0)
        #expect(try await target.skep("rollout", "history", "s", "-q").output == "1\n")
    }

    @Test func `a backup passes through gzip and a pipe`() async throws {
        let pipeline = #""$0" backup -o - | gzip | "$0" restore - --rehearse"#
        let result = try await Command(
            ["bash", "-o", "pipefail", "-c", pipeline, Installed.skep],
            environment: ["DOCKER_HOST": source.address, "PATH": "/usr/bin:/bin"]
        ).run()
        #expect(result.code == 0, "\(result.errors)")
    }

    @Test(arguments: [("arm64", Int32(0)), ("amd64", 1)])
    func `a rehearsal uses the platform of the saved nodes`(image: String, code: Int32) async throws
    {
        let script = #""$0" backup -o - | tar xO"#
        var backup = try await Command(
            ["bash", "-c", script, Installed.skep],
            environment: ["DOCKER_HOST": source.address, "PATH": "/usr/bin:/bin"]
        ).run().output
        backup.replace("x86_64", with: "aarch64")
        let platform = #""Platforms": [{"Architecture": "\#(image)", "OS": "linux"}], "#
        backup.replace(#""MaxReplicas""#, with: platform + #""MaxReplicas""#)
        let edited = try source.write(backup, to: "arm.json")
        #expect(try await source.skep("restore", edited, "--rehearse").code == code)
    }

    @Test func `the plan of an exported stack is empty`() async throws {
        #expect(try await source.skep("stack", "export", "s", "-o", file + ".d").code == 0)
        let plan = try await source.skep("plan", "-c", file + ".d/stack.yml", "s")
        #expect(plan.code == 0, "\(plan.output)")
    }

    @Test func `an export into an existing directory is private`() async throws {
        let directory = file + ".d"
        try FileManager.default.createDirectory(
            atPath: directory + "/configs",
            withIntermediateDirectories: true
        )
        #expect(try await source.skep("stack", "export", "s", "-o", directory).code == 0)
        let modes = try await Command(["find", directory, "-type", "f", "-printf", "%m "]).run()
        #expect(modes.output == "600 600 ")
    }
}
