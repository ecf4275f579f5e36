import Agents
import ArgumentParser
@testable import CLI
import Foundation
import Hosting
import ProgramKit
import SuiteKit
import SwarmModel
import Testing

@Suite(.optIn(.system)) struct ReadOnlyTests {
    /// Arguments with which each subcommand would modify the test cluster.
    static let writers: [String: [[String]]] = [
        "deploy": [["-c", "FILE", "other"], ["-c", "FILE", "other", "--pull-first"]],
        "scale": [["shop_web=5"]],
        "stack stop": [["shop"]], "stack start": [["idle"]], "stack rm": [["shop"]],
        "rollout undo": [["shop"], ["slow_web"]],
        "set image": [["shop_web=plain:2.0"]],
        "rollout restart": [["shop"]], "restart": [["shop"]], "rollback": [["shop"]],
        "set env": [["shop_web", "A=1"]], "label": [["node2", "a=1"], ["shop_web", "a=1"]],
        "rollout pause": [["slow_web"]],
        "rollout resume": [["paused_web"]],
        "drain": [["node2"]],
        "activate": [["node4"]],
        "cleanup": [[]],
        "promote": [["node3"]],
        "demote": [["node5"]],
        "rebalance": [["shop_web"]],
        "pull": [["plain:1.0"]],
        "prune": [["--yes"]],
        "exec": [["--", "shop_web", "true"]], "run": [["shop_web", "--", "true"]],
        "retire": [["node4", "--yes"]],
        "rollout promote": [["canary"]],
        "rollout abort": [["canary"]],
        "restore": [["BACKUP"]],
        "operations resume": [["pause/paused_web"]],
        "operations cancel": [["pause/paused_web"]],
        "volume backup": [["data", "-o", "data.tar"]],
        "volume restore": [["data", "data.tar"]],
        "volume move": [["data", "--to", "node2", "--force"], ["data", "--abort"]],
    ]

    /// Subcommands that must keep working in read-only mode.
    static let readers: [String: [String]] = [
        "nodes": [], "services": [], "ps": ["shop_web"],
        "status": [], "why": ["shop_web"], "what-if": ["node2 fails"], "access": [], "top": [],
        "history": [],
        "plan": ["-c", "FILE", "shop"], "wait": ["shop"], "rollout status": ["shop"],
        "rollout history": ["shop"], "logs": ["shop"], "backup": ["-o", "COPY"],
        "stack export": ["shop", "-o", "EXPORT"], "network check": [], "recover": [],
        "upgrade plan": ["--to", "29.3.0"], "operations list": [],
        "operations wait": ["maintenance"],
    ]

    /// Subcommands that open no cluster, run until interrupted, or have a test of their own.
    private static let others: Set<String> = [
        "config check", "config keys", "config path", "config template", "theme check",
        "theme list", "theme template", "stack config", "stack specs", "man", "completion",
        "demo", "attach", "local", "record", "replay", "learn", "events", "watch", "port-forward",
        "serve", "local down", "maintenance",
    ]

    private static func paths(below command: any ParsableCommand.Type) -> [String] {
        command.configuration.subcommands.flatMap { child in
            let name = child.configuration.commandName ?? "\(child)"
            let below = paths(below: child).map { "\(name) \($0)" }
            return below.isEmpty || name == "local" ? [name] + below : below
        }
    }

    @Test func `every subcommand is classified`() {
        let classified = Self.others.union(Self.writers.keys).union(Self.readers.keys)
        #expect(Set(Self.paths(below: Skep.self)).symmetricDifference(classified) == [])
    }

    /// Gives every writing subcommand something to change, and returns the path of a stack file.
    private func prepare(_ swarm: ServedSwarm) async throws -> String {
        func stack(_ replicas: Int, _ version: Int, _ update: String) throws -> String {
            let web = """
                {image: "plain:1.0", environment: {V: "\(version)"}, \
                deploy: {replicas: \(replicas), update_config: {monitor: 1ms, \(update)}, \
                placement: {constraints: [\(replicas == 3 ? "node.hostname == node1" : "")]}}}
                """
            return try swarm.write("services:\n  web: \(web)\n", to: "stack.yml")
        }
        func run(_ arguments: String...) async throws {
            let result = try await swarm.skep(arguments)
            try #require(result.code == 0, "\(arguments): \(result.errors)")
        }
        try await run("promote", "node5")
        for node in ["node3", "node4"] { try await run("drain", node) }
        for name in ["slow", "paused"] {
            try await run("deploy", "-c", try stack(3, 1, "delay: 10h"), name, "--wait")
            try await run("deploy", "-c", try stack(3, 2, "delay: 10h"), name, "--detach")
        }
        try await run("rollout", "pause", "paused_web")
        try await run("deploy", "-c", try stack(3, 1, "delay: 0s"), "idle", "--wait")
        try await run("stack", "stop", "idle", "--wait")
        try await run("deploy", "-c", try stack(3, 1, "delay: 0s"), "canary", "--wait")
        try await run("deploy", "-c", try stack(3, 2, "delay: 0s"), "canary", "--canary", "1")
        for version in 1...2 {
            try await run("deploy", "-c", try stack(6, version, "parallelism: 0"), "shop", "--wait")
        }
        try await run("activate", "node3")
        let file = try stack(6, 2, "parallelism: 0")
        try await run("backup", "-o", file + ".BACKUP")
        return file
    }

    @Test func `a dry run predicts a refusal`() async throws {
        let swarm = try await ServedSwarm(nodes: 5, managers: 1, flags: ["--speed", "20"])
        let file = try await prepare(swarm)
        let special = [
            "deploy": ["-c", file + ".missing", "shop"], "scale": ["shop_web=2000000000"],
            "set image": ["missing=a"],
            "set env": ["missing", "A=1"], "label": ["canary_web", "a=1"],
            "rollout pause": ["shop_web"],
            "rollout promote": ["shop"], "rollout undo": ["shop_web", "--to", "9"],
            "pull": ["a", "--service", "missing"],
            "operations resume": ["canary/canary_web"],
            "volume backup": ["missing", "-o", "data.tar"],
            "volume restore": ["missing", "data.tar"],
            "volume move": ["missing", "--to", "node2"],
        ]
        // `exec` has no dry run, nothing refuses a cleanup or a prune, and a missing stack is removed.
        // An option after the command of `run` would belong to that command.
        let exempt = ["exec", "run", "cleanup", "prune", "stack rm"]
        for path in Set(Self.writers.keys).subtracting(exempt).sorted() {
            let words = path.split(separator: " ").map(String.init) + (special[path] ?? ["missing"])
            let dryRun = try await swarm.skep(words + ["--dry-run"])
            let real = try await swarm.skep(words + ["--yes"])
            #expect(
                [dryRun.code, real.code] == [1, 1],
                "\(words): \(dryRun.errors) \(real.errors)"
            )
        }
    }

    @Test func `a dry run has the same result in read-only mode`() async throws {
        let swarm = try await ServedSwarm(nodes: 5, managers: 1, flags: ["--speed", "20"])
        let file = try await prepare(swarm)
        let files = ["FILE": file, "BACKUP": file + ".BACKUP", "data.tar": file + ".tar"]
        var lines = [
            ["maintenance", "node2", "--dry-run", "--", "true"],
            ["run", "shop_web", "--dry-run", "--", "true"],
        ]
        for (path, samples) in Self.writers where !["exec", "run"].contains(path) {
            let words = path.split(separator: " ").map(String.init)
            lines += samples.map { words + $0.map { files[$0] ?? $0 } + ["--dry-run"] }
        }
        var codes: [Int32] = []
        for line in lines { codes.append(try await swarm.skep(line).code) }
        try swarm.configure("read-only: true")
        for (line, code) in zip(lines, codes) {
            let result = try await swarm.skep(line)
            let isRejected = (result.output + result.errors).contains("is read-only")
            #expect(result.code == code && !isRejected, "\(line): \(result.errors)")
        }
    }

    @Test func `a read-only context rejects every writer and allows every reader`() async throws {
        let swarm = try await ServedSwarm(nodes: 5, managers: 1, flags: ["--speed", "20"])
        let file = try await prepare(swarm)
        try swarm.configure("contexts:\n  \"\(swarm.address)\": {read-only: true}\n")
        func run(_ path: String, _ arguments: [String]) async throws -> Command.Output {
            let argv = path.split(separator: " ").map(String.init) + arguments
            return try await swarm.skep(
                argv.map {
                    $0 == "FILE"
                        ? file : ["BACKUP", "COPY", "EXPORT"].contains($0) ? "\(file).\($0)" : $0
                }
            )
        }
        for (path, samples) in Self.writers.sorted(by: { $0.key < $1.key }) {
            for arguments in samples {
                let result = try await run(path, arguments)
                #expect(
                    result.code == 1 && result.errors.contains("is read-only"),
                    "\(path) \(arguments): \(result.code) \(result.errors)"
                )
            }
        }
        for (path, arguments) in Self.readers.sorted(by: { $0.key < $1.key }) {
            let result = try await run(path, arguments)
            #expect(result.code == 0, "\(path): \(result.errors)")
        }
    }

    @Test(
        arguments: [["drain", "node2", "--safe"], ["maintenance", "node2", "--", "true"]]
    )
    func `a safe drain fails immediately in read-only mode`(arguments: [String]) async throws {
        let swarm = try await ServedSwarm(nodes: 2, managers: 1)
        try swarm.configure("read-only: true")
        let result = try await swarm.skep(arguments)
        #expect(result.code == 1 && result.errors.contains("is read-only"))
    }

    @Test func `the flag, the setting and an invalid setting all reject writes`() async throws {
        let swarm = try await ServedSwarm(nodes: 2, managers: 1)
        #expect(try await swarm.skep("drain", "node2", "--read-only").errors.contains("read-only"))
        for text in ["read-only: true", "read-only: ture", "read-only: true\nkeys: ["] {
            try swarm.configure(text)
            #expect(
                try await swarm.skep("drain", "node2").errors.contains("is read-only"),
                "\(text)"
            )
        }
        try swarm.configure("theme: unknown\ncontexts: {other: {read-only: true}}")
        #expect(try await swarm.skep("drain", "node2").code == 0)
    }

    @Test func `a read-only server rejects its clients' writes`() async throws {
        let swarm = try await ServedSwarm(nodes: 2, managers: 1, flags: ["--read-only"])
        #expect(try await swarm.skep("status").code == 0)
        for arguments in [["drain", "node2"], ["pull", "plain:1.0"]] {
            let result = try await swarm.skep(arguments)
            #expect(result.code == 1 && (result.output + result.errors).contains("is read-only"))
        }
    }

    @Test func `local down keeps a read-only cluster`() async throws {
        let directory = try ScratchDirectory("down")
        let location = ["--state", directory.path + "/cluster"]
        let options = try ClusterOptions.parse(location)
        let state = try options.stateDirectory(below: nil)
        await (try await options.openHost(in: state, name: "local", replicas: .runtime)).close()
        let command = try Skep.parseAsRoot(["local", "down", "--read-only"] + location)
        let error = await #expect(throws: (any Error).self) {
            try await (command as? LocalDownCommand)?.run()
        }
        #expect("\(error as Any)".contains("is read-only"))
        #expect(state.holdsCluster)
    }
}
