import Foundation
import Testing

extension LabTests {
    @Test func `a canary survives kill -9 and an election, and ends with the spec of the file`()
        throws
    {
        let file = lab.directory + "/canary.yml"
        // The tasks avoid the managers, because a task that stops with the leader fails the canary.
        func write(_ tag: String) throws {
            try
                "version: '3.8'\nservices: {web: {image: 'lab/web:\(tag)', deploy: {replicas: 6, endpoint_mode: dnsrr,\n  placement: {constraints: [node.role==worker]}}}}\n"
                .write(toFile: file, atomically: true, encoding: .utf8)
        }
        func newTasks() -> Int { running("bird_web").count { $0 == "lab/web:2" } }
        defer { _ = try? lab.docker("m1", "stack", "rm", "bird") }
        try write("1")
        try lab.skepOverTLS("deploy", "-c", file, "bird", "--resolve-image", "never", "--wait")
        try write("2")
        try lab.killSkep(
            "deploy",
            "-c",
            file,
            "bird",
            "--resolve-image",
            "never",
            "--canary",
            "1",
            "--wait"
        ) { newTasks() == 1 }

        let leader = try #require(lab.leader())
        let warnings = try lab.skepOverTLS(
            "maintenance",
            leader,
            "--accept",
            "service",
            "--dry-run",
            "--",
            "true"
        )
        #expect(warnings.contains("the canary of bird_web will grow"))
        try lab.script("kill", leader, "dockerd")
        try lab.wait(for: "a new leader") {
            lab.leader(seenBy: leader == "m2" ? "m3" : "m2") != nil
        }
        try lab.script("start", leader)
        try lab.wait(for: "the election to replace one more task") { newTasks() == 2 }

        try lab.skepOverTLS("rollout", "promote", "bird", "--full")
        #expect(newTasks() == 6 && !spec("bird_web").contains("skep."))
        let tasks = running("bird_web", "{{.ID}}")
        try lab.docker("m1", "stack", "deploy", "--resolve-image", "never", "-c", file, "bird")
        try lab.skepOverTLS("wait", "bird")
        #expect(running("bird_web", "{{.ID}}") == tasks)
    }
}
