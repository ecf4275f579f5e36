import Foundation
import Testing

/// Tests the commands that follow a failed deployment on real engines.
extension LabTests {
    private var stackFile: String { lab.directory + "/failed.yml" }

    private func writeStack(web: String) throws {
        try """
        version: "3.8"
        services:
          api: {image: "lab/web:1"}
          web:
            <<: {\(web)}
            depends_on: [api]
            deploy: {replicas: 3, update_config: {delay: 5s}, restart_policy: {condition: on-failure}}
        """.write(toFile: stackFile, atomically: true, encoding: .utf8)
    }

    private func deployStack(_ name: String, _ option: String) -> Int32 {
        lab.skep(["deploy", "-c", stackFile, name, "--resolve-image", "never", option]).code
    }

    @Test func `a failed atomic deployment keeps the stack that docker has repaired`() throws {
        defer { _ = try? lab.docker("m1", "stack", "rm", "fixed") }
        try writeStack(web: "image: 'lab/web:broken'")
        try #require(deployStack("fixed", "--ordered") == 1)
        try writeStack(web: "image: 'lab/web:2'")
        try lab.docker("m1", "stack", "deploy", "--resolve-image=never", "-c", stackFile, "fixed")
        try #require(lab.skep(["wait", "fixed"]).code == 0)
        #expect(!lab.skep(["operations"]).output.contains("deployment/fixed"))

        try writeStack(web: "image: 'lab/web:2', command: 'false'")
        #expect(deployStack("fixed", "--atomic") == 1)
        #expect(running("fixed_api") == ["lab/web:1"])
        #expect(running("fixed_web") == ["lab/web:2", "lab/web:2", "lab/web:2"])
    }

    @Test func `a release that exits with 0 stays paused through retries, and is undone`() throws {
        defer { _ = try? lab.docker("m1", "stack", "rm", "quits") }
        try writeStack(web: "image: 'lab/web:1'")
        try #require(deployStack("quits", "--wait") == 0)
        try writeStack(web: "image: 'lab/web:2', command: 'sleep 1'")
        for _ in 1...3 { #expect(deployStack("quits", "--wait") == 1) }
        #expect(running("quits_web") == ["lab/web:1", "lab/web:1"])
        #expect(lab.skep(["rollout", "undo", "quits", "--wait"]).code == 0)
        #expect(running("quits_web") == ["lab/web:1", "lab/web:1", "lab/web:1"])
    }

    @Test(arguments: [
        (["rmi", "-f"], "no node has the image"), (["tag", "lab/web:2"], "another build"),
    ])
    func `an undo changes nothing if the old build is gone`(change: [String], reason: String) throws
    {
        let (name, image) = ("gone-" + change[0], "localhost:1/gone:" + change[0])
        defer { _ = try? lab.docker("m1", "service", "rm", name) }
        try lab.docker("m1", "tag", "lab/web:1", image)
        try lab.docker(
            "m1",
            "service",
            "create",
            "-q",
            "--no-resolve-image",
            "--name",
            name,
            "--constraint",
            "node.hostname==m1",
            image
        )
        try lab.docker(
            "m1",
            "service",
            "update",
            "-q",
            "--no-resolve-image",
            "--image",
            "lab/web:2",
            name
        )
        try #require(lab.skep(["rollout", "undo", name, "--dry-run"]).code == 0)
        try lab.docker("m1", change[0], change[1], image)
        for option in ["--dry-run", "--wait"] {
            let result = lab.skep(["rollout", "undo", name, option])
            #expect(result.code == 1 && result.errors.contains(reason), "\(result.errors)")
        }
        #expect(running(name) == ["lab/web:2"])
    }
}
