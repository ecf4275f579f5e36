import Foundation
import Testing

/// Tests rollbacks, drains and maintenance on real engines.
///
/// Docker verifies every result.
extension LabTests {
    func running(_ service: String, _ format: String = "{{.Image}}") -> [String] {
        let arguments = [
            "--filter", "desired-state=running", "--format", "{{.CurrentState}}|" + format,
        ]
        return lab.lines("m1", ["service", "ps", service] + arguments)
            .filter { $0.hasPrefix("Running") }.compactMap {
                $0.split(separator: "|").last.map(String.init)
            }
            .sorted()
    }

    func spec(_ service: String, _ field: String = "") -> String {
        lab.lines("m1", "service", "inspect", "--format", "{{json .Spec\(field)}}", service)
            .joined()
    }

    private func update(_ service: String, _ flags: String...) throws {
        _ = try lab.run(
            on: "m1",
            ["service", "update", "--detach", "--no-resolve-image"] + flags + [service]
        )
    }

    /// Runs skep and requires the given exit code.
    ///
    /// Returns the combined stdout and stderr.
    @discardableResult
    private func skep(_ arguments: String..., code: Int32 = 0) throws -> String {
        let result = lab.skep(arguments)
        try #require(result.code == code, "\(arguments): \(result.output)\(result.errors)")
        return result.output + result.errors
    }

    func cleanUp(_ services: [String]) {
        _ = try? lab.run(on: "m1", ["service", "rm"] + services)
        _ = lab.skep(["activate", "m1", "m2", "m3", "w1", "w2"])
    }

    private static func times(_ count: Int, _ image: String) -> [String] {
        Array(repeating: image, count: count)
    }

    @Test func `an undo after a pause restores the previous release`() throws {
        try create("undo", "--replicas", "4", "--update-delay", "4s", "lab/web:1")
        defer { cleanUp(["undo"]) }
        try skep("wait", "undo")
        let original = spec("undo")
        try update("undo", "--image", "lab/web:2")
        try skep("rollout", "pause", "undo")
        #expect(try skep("rollout", "status", "undo").contains("PAUSED"))
        try skep("rollout", "undo", "undo", "--wait")
        #expect(running("undo") == Self.times(4, "lab/web:1"))
        #expect(spec("undo") == original)
    }

    @Test func `a broken update that is paused and resumed ends on the good release`() throws {
        try create("fail", "--replicas", "4", "--update-failure-action", "rollback", "lab/web:1")
        defer { cleanUp(["fail"]) }
        try skep("wait", "fail")
        let original = spec("fail")
        try update("fail", "--image", "lab/web:sick")
        #expect(try skep("rollout", "pause", "fail").contains("automatic rollback is off"))
        try skep("rollout", "resume", "fail", code: 1)
        #expect(running("fail") == Self.times(4, "lab/web:1"))
        #expect(spec("fail") == original)
    }

    @Test func `pause, scale and resume keep the update config`() throws {
        try create(
            "keep",
            "--replicas",
            "5",
            "--update-delay",
            "3s",
            "--update-order",
            "start-first",
            "--update-failure-action",
            "rollback",
            "lab/web:1"
        )
        defer { cleanUp(["keep"]) }
        try skep("wait", "keep")
        let config = spec("keep", ".UpdateConfig")
        try update("keep", "--image", "lab/web:2")
        try skep("rollout", "pause", "keep")
        try update("keep", "--replicas", "6")
        try skep("rollout", "resume", "keep")
        #expect(running("keep") == Self.times(6, "lab/web:2"))
        #expect(spec("keep", ".UpdateConfig") == config && spec("keep", ".Labels") == "{}")
    }

    @Test func `a stack undo skips the failed deployment`() throws {
        let file = lab.directory + "/stack.yml"
        defer { _ = try? lab.docker("m1", "stack", "rm", "shop") }
        func write(_ tag: String) throws {
            try "version: '3.8'\nservices: {web: {image: 'lab/web:\(tag)'}}\n"
                .write(toFile: file, atomically: true, encoding: .utf8)
        }
        for tag in ["1", "2", "broken", "3"] {
            try write(tag)
            try skep(
                "deploy",
                "-c",
                file,
                "shop",
                "--resolve-image",
                "never",
                "--wait",
                code: tag == "broken" ? 1 : 0
            )
        }
        for tag in ["2", "1"] {
            try skep("rollout", "undo", "shop", "--wait")
            #expect(running("shop_web") == ["lab/web:\(tag)"])
        }
        let tasks = running("shop_web", "{{.ID}}")
        try write("1")
        try lab.docker("m1", "stack", "deploy", "--resolve-image", "never", "-c", file, "shop")
        try skep("wait", "shop")
        #expect(running("shop_web", "{{.ID}}") == tasks)
    }

    @Test func `a safe drain never runs two tasks on the same files`() throws {
        let directory = lab.directory + "/shared"
        try FileManager.default.createDirectory(
            atPath: directory,
            withIntermediateDirectories: true
        )
        let script =
            "echo start >>/d/log; trap 'sleep 2; echo stop >>/d/log; exit' TERM; sleep 999 & wait"
        try create(
            "db",
            "--mount",
            "type=bind,src=\(directory),dst=/d",
            "lab/web:1",
            "sh",
            "-c",
            script
        )
        try skep("wait", "db")
        let node = try #require(running("db", "{{.Node}}").first)
        let id = lab.lines("m1", "node", "inspect", "--format", "{{.ID}}", node).joined()
        try create("own", "--constraint", "node.id != \(id)", "lab/web:1")
        defer { cleanUp(["db", "own"]) }
        try skep("wait", "own")
        let specs = ["db", "own"].map { spec($0, ".TaskTemplate") }
        #expect(
            try skep("drain", node, "--safe", "--dry-run", "--accept", "data:db").contains(
                "db will be down"
            )
        )
        try skep("drain", node, "--safe", "--accept", "data:db")
        #expect(
            try String(contentsOfFile: directory + "/log", encoding: .utf8)
                == "start\nstop\nstart\n"
        )

        try lab.docker("m1", "service", "rollback", "--detach", "db")
        #expect(try skep("status").contains("skep cleanup"))
        try skep("cleanup")
        #expect(["db", "own"].map { spec($0, ".TaskTemplate") } == specs)
    }

    @Test func `a rebalance keeps the slot numbers`() throws {
        for node in ["w1", "w2"] { try skep("drain", node) }
        try create("slots", "--replicas", "5", "lab/web:1")
        defer { cleanUp(["slots"]) }
        try skep("wait", "slots")
        try skep("activate", "w1", "w2")
        try skep("rebalance", "slots")
        #expect(running("slots", "{{.Name}}") == (1...5).map { "slots.\($0)" })
        #expect(running("slots", "{{.Node}}") == ["m1", "m2", "m3", "w1", "w2"])
    }

    @Test func `a drain stops when new credentials make Swarm replace tasks that have data`() throws
    {
        try create("auth", "--replicas", "20", "--mount", "type=bind,src=/tmp,dst=/d", "lab/web:1")
        defer { cleanUp(["auth"]) }
        try skep("wait", "auth")
        let others = Set(running("auth", "{{.Node}} {{.ID}}").filter { !$0.hasPrefix("w1") })
        try update("auth", "--with-registry-auth")
        let drain = lab.skep(["drain", "w1", "--safe"])
        try skep("wait", "auth")
        // Swarm picks the slots in random order, so it may pick only those on the drained node.
        let replaced = others.subtracting(running("auth", "{{.Node}} {{.ID}}")).count
        #expect(replaced <= 1)
        #expect(drain.code == (replaced == 0 ? 0 : 1))
        #expect((drain.output + drain.errors).contains("registry credentials") == (replaced > 0))
    }

    @Test func `maintenance restarts a service on the node that has its volume`() throws {
        try create(
            "vol",
            "--mount",
            "src=labdata,dst=/d",
            "--constraint",
            "node.role==worker",
            "lab/web:1"
        )
        defer { cleanUp(["vol"]) }
        try skep("wait", "vol")
        let node = try #require(running("vol", "{{.Node}}").first)
        #expect(
            try skep("maintenance", "m3", node, "--", "true", code: 1).contains(
                "no node was changed"
            )
        )
        try skep("maintenance", node, "--stop-in-place", "vol", "--", "false", code: 1)
        #expect(running("vol") == [])
        #expect(try skep("status").contains("maintenance was interrupted"))
        try skep("maintenance", "--resume", "--steady", "2s", "--", "true")
        #expect(running("vol", "{{.Node}}") == [node])
        #expect(
            spec("vol", ".TaskTemplate.Placement.Constraints")
                == #"["node.role==worker","node.hostname == \#(node)"]"#
        )
    }

    @Test func `seven services drain in less than twice the time of one`() throws {
        func duration(services count: Int) throws -> Duration {
            let names = (1...count).map { "speed\(count)-\($0)" }
            defer { cleanUp(names) }
            try lab.docker("m1", "node", "update", "--availability", "pause", "w2")
            for name in names { try create(name, "--constraint", "node.role==worker", "lab/web:1") }
            try #require(lab.skep(["wait"] + names).code == 0)
            try skep("activate", "w2")
            let duration = try ContinuousClock().measure { try skep("drain", "w1", "--safe") }
            #expect(names.flatMap { running($0, "{{.Node}}") } == Self.times(count, "w2"))
            return duration
        }
        let (one, seven) = (try duration(services: 1), try duration(services: 7))
        #expect(seven < one * 2)
        print("safe drain of 1 service: \(one), of 7 services: \(seven)")
    }
}
