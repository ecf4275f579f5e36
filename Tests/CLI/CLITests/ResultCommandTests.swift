import Foundation
import ProgramKit
import SuiteKit
import Testing

/// What commands without options wait for, and how they exit.
@Suite(.optIn(.system)) struct ResultCommandTests {
    private let swarm: ServedSwarm

    init() async throws {
        swarm = try await ServedSwarm(nodes: 3, managers: 1, flags: ["--speed", "10"])
    }

    private func deploy(_ service: String, _ options: String...) async throws -> Command.Output {
        let file = try swarm.write("services:\n  web: \(service)\n", to: "s.yml")
        return try await swarm.skep(["deploy", "-c", file, "s"] + options)
    }

    private func states() async throws -> String {
        try await Command(
            [
                "docker", "-H", swarm.address, "service", "ps", "s_web", "--format",
                "{{.CurrentState}}",
            ],
            environment: ["PATH": "/usr/local/bin:/usr/bin:/bin"]
        ).run().output
    }

    /// Returns once the command has printed the text.
    private func start(_ arguments: [String], until text: String) async throws -> Task<
        Int32, any Error
    > {
        let log = try swarm.write("", to: arguments[0] + ".log")
        let run = Task {
            try await swarm.skep(arguments, by: ["sh", "-c", #"exec "$@" >\#(log) 2>&1"#, "sh"])
                .code
        }
        try await swarm.wait(for: text) {
            try String(contentsOfFile: log, encoding: .utf8).contains(text)
        }
        return run
    }

    @Test(arguments: ["environment: [TOKEN]", "env_file: a.env"])
    func `a name without a value does not remove the current one`(setting: String) async throws {
        _ = try swarm.write("TOKEN\n", to: "a.env")
        #expect(try await deploy("{image: 'plain:1.0', environment: [TOKEN=a]}").code == 0)
        let result = try await deploy("{image: 'plain:1.0', \(setting)}")
        #expect(result.code == 1 && result.errors.contains("TOKEN is not set"))
    }

    @Test func `a canary of a stopped service ends at its first step`() async throws {
        #expect(try await deploy("{image: 'plain:1.0', deploy: {replicas: 0}}").code == 0)
        let result = try await swarm.skep(
            "set",
            "image",
            "s_web=plain:2.0",
            "--canary",
            "1",
            "--timeout",
            "20s"
        )
        #expect(result.code == 0, "\(result.errors)")
    }

    @Test func `the JSON of the tables has numbers and times`() async throws {
        #expect(try await deploy("{image: 'plain:1.0', deploy: {replicas: 2}}").code == 0)
        func column(_ command: String, _ keys: String) async throws -> [Substring] {
            try await swarm.skep(command, "--format", keys).output.split(separator: "\n").sorted()
        }
        #expect(try await column("services", "{{json .Running}} {{json .Wanted}}") == ["2 2"])
        #expect(
            try await column("ps", "{{json .Slot}} {{json .ExitCode}}") == ["1 null", "2 null"]
        )
        #expect(try await column("nodes", "{{json .Running}}") == ["0", "1", "1"])
        let time = try #require(try await column("services", "{{.CreatedAt}}").first)
        #expect(time.wholeMatch(of: /\d{4}-\d\d-\d\dT[\d:.]+Z/) != nil)
    }

    @Test func `a deployment exits with the result of its release, unless it is detached`()
        async throws
    {
        #expect(try await deploy("{image: 'plain:1.0'}").code == 0)
        #expect(try await states().hasPrefix("Running"))
        #expect(try await deploy("{image: 'plain:crash'}").code == 1)
        #expect(try await deploy("{image: 'plain:crash', command: [again]}", "-d").code == 0)
        #expect(try await deploy("{image: 'plain:1.0'}", "-d", "--atomic").code == 64)
        #expect(try await swarm.skep("drain", "-d", "node2").code == 64)
    }

    @Test func `an atomic deployment reports what its rollback has left`() async throws {
        #expect(try await deploy("{image: 'plain:1.0'}").code == 0)
        let failing = "{image: 'plain:crash'}\n  added: {image: 'plain:1.0'}"
        let rows = try await deploy(failing, "--atomic").output.split(separator: "\n")
        let added = try #require(rows.first { $0.hasPrefix("s_added") })
        #expect(added.split(separator: " ") == ["s_added", "removed", "0/1"])
    }

    @Test func `a deployment waits for the migration that it replaces`() async throws {
        func migration(_ seconds: Int) -> String {
            "{image: alpine, command: [sleep, '\(seconds)'], deploy: {restart_policy: {condition: none}, labels: {skep.workload: one-shot}}}"
        }
        try #require(try await deploy(migration(150), "-d").code == 0)
        try await swarm.wait(for: "the migration") { try await states().hasPrefix("Running") }
        #expect(try await deploy(migration(1), "-d").errors.contains("--accept job:s_web"))
        #expect(try await deploy(migration(1)).code == 0)
        #expect(
            try await states().split(separator: "\n").map { $0.prefix(8) } == [
                "Complete", "Complete",
            ]
        )
    }

    @Test func `a variable that the log of a failing release names needs no consent`() async throws
    {
        try #require(
            try await deploy("{image: alpine, command: [sleep, '9999'], deploy: {replicas: 2}}")
                .code == 0
        )
        let script = #"if [ -z \"$$TOKEN\" ]; then echo TOKEN is not set; exit 1; fi; sleep 9999"#
        try #require(
            try await deploy(
                "{image: alpine, command: [sh, -c, \"\(script)\"], deploy: {replicas: 2}}"
            ).code == 1
        )
        #expect(
            try await swarm.skep("set", "env", "s_web", "COLOR=red").errors.contains(
                "--accept release"
            )
        )
        let fix = try await swarm.skep("set", "env", "s_web", "TOKEN=1")
        #expect(fix.code == 0, "\(fix.errors)")
    }

    @Test(arguments: [false, true])
    func `operations wait exits with the result of a drain`(isCanceled: Bool) async throws {
        let job =
            "{image: alpine, command: [sleep, '9999'], deploy: {restart_policy: {condition: none}, labels: {skep.workload: one-shot}, placement: {constraints: [node.hostname == node2]}}}"
        try #require(try await deploy(job, "-d").code == 0)
        try await swarm.wait(for: "the migration") { try await states().hasPrefix("Running") }
        let drain = try await start(["drain", "node2"], until: "to exit")
        let wait = try await start(
            ["operations", "wait", "drain/node2"],
            until: "left on the node"
        )
        _ = try await swarm.skep(
            isCanceled ? ["operations", "cancel", "drain/node2"] : ["scale", "s_web=0"]
        )
        let codes = try await [drain.value, wait.value]
        #expect(codes == (isCanceled ? [1, 1] : [0, 0]))
    }
}
