import Foundation
import JourneyKit
import ProgramKit
import TerminalKit
import Testing

extension EndToEndTests {
    /// Opens the home directory that release `4989208d` wrote, and continues its work.
    ///
    /// `Released/4989208d/record.sh` describes the contents. That release was killed at the end, so
    /// the journal has commands after its last snapshot.
    @Suite struct ReleasedDataTests {
        /// The JSON keys whose values scripts match on, unlike free text and measurements.
        private static let stableKeys: Set = [
            "Schema", "Status", "Severity", "Kind", "Check", "State", "Outcome", "Change", "Cause",
            "Basis", "Index", "Deploy", "Image", "IsRefused", "ExitCode",
        ]

        private let home: Home

        init() throws {
            home = try Home()
            let archive = ReleasedInterfaceTests.directory.appending(path: "4989208d/home.tar.gz")
            let tar = ["tar", "-xzf", archive.path, "--no-same-owner", "-C", home.directory.path]
            try #require(try Command(tar, environment: home.environment).runHere().code == 0)
        }

        private func serve() throws -> Pipeline {
            try Pipeline(in: home, options: ["--state", "cluster", "--speed", "10"])
        }

        private func records(_ name: String) throws -> [[String: Any]] {
            let lines = try Data(contentsOf: home.directory.appending(path: name))
                .split(separator: UInt8(ascii: "\n"))
            #expect(lines.count > 5)
            return try lines.map {
                try #require(try JSONSerialization.jsonObject(with: $0) as? [String: Any])
            }
        }

        /// Returns the recorded keys and values that `output` lacks.
        ///
        /// New keys and list items are allowed. Values are compared only for `keys`, or everywhere
        /// if it is `nil`.
        private func missing(_ recorded: Any?, in output: String, keys: Set<String>? = nil) throws
            -> [String]
        {
            func lines(_ value: Any?, at path: [String]) -> [String] {
                if let list = value as? [Any] { return list.flatMap { lines($0, at: path) } }
                if let object = value as? [String: Any] {
                    let id = keys == nil ? object["ID"] as? String ?? "" : ""
                    return object.flatMap { lines($1, at: path + [id + $0]) }
                }
                let isCompared = keys?.contains(path.last ?? "") ?? true
                return [path.joined(separator: ".") + (isCompared ? "=\(value ?? "")" : "")]
            }
            let found = try JSONSerialization.jsonObject(with: Data(output.utf8))
            return Set(lines(recorded, at: [])).subtracting(lines(found, at: [])).sorted()
        }

        @Test func `the Engine API returns every object as that release did`() throws {
            let pipeline = try serve()
            for record in try records("responses.jsonl") {
                let path = try #require(record["path"] as? String)
                let response = try pipeline.run(
                    "curl -fsS --unix-socket engine.sock http://localhost/v1.41\(path)"
                )
                // That release listed a log plugin that dockerd does not list.
                let lost = try missing(record["response"], in: response.output)
                    .filter { !$0.hasSuffix("Plugins.Name=none") }
                #expect(lost == [], "\(path)")
            }
            try pipeline.end()
        }

        @Test func `commands keep their exit codes and JSON`() throws {
            let pipeline = try serve()
            for record in try records("commands.jsonl") {
                let line = try #require(record["line"] as? String)
                let result = try pipeline.run("skep \(line) --format json")
                #expect(Int(result.code) == record["code"] as? Int, "\(line): \(result.errors)")
                let lost = try missing(record["output"], in: result.output, keys: Self.stableKeys)
                #expect(lost == [], "\(line)")
            }
            try pipeline.end()
        }

        @Test func `interrupted work continues`() throws {
            let pipeline = try serve()
            func run(_ line: String) throws -> String {
                let result = try pipeline.run(line)
                #expect(result.code == 0, "\(line): \(result.errors)")
                return result.output
            }
            func inspect(_ path: String) throws -> String {
                try run("curl -fsS --unix-socket engine.sock http://localhost/\(path)")
            }
            _ = try run("skep exec script touch /go")
            let logs = try run("until skep logs script | grep input; do sleep 0.1; done")
            #expect(logs.contains("the saved input"))

            _ = try run("skep maintenance --resume --skip-command --steady 1s")
            #expect(try inspect("nodes/node4").contains(#""Availability":"active""#))

            _ = try run("skep rollout resume paused")
            let resumed = try inspect("services/paused").split(separator: "PreviousSpec")[0]
            #expect(resumed.contains(#""Delay":3600000000000,"#))

            let undone = try run("skep rollout undo shop --wait --format '{{.Name}} {{.Image}}'")
            #expect(undone.contains("shop_web web:1.0"))
            try pipeline.end()
        }

        @Test func `a watch reports only problems that it has not reported yet`() throws {
            let pipeline = try serve()
            let change = try pipeline.run("skep drain node1")
            #expect(change.code == 0, "\(change.errors)")
            try pipeline.end()
            let watch = try Skep.start(
                ["watch", "--state", "cluster", "--speed", "10", "--after", "1s"],
                in: home
            )
            try watch.see("shop_db")
            #expect(!watch.picture.lines.contains { $0.contains("big") })
            try watch.type("^c")
            _ = try watch.waitForEnd()
        }

        @Test func `a recording opens with the saved table layout`() throws {
            let replay = try Skep.start(["replay", "recording.skep", "--paused"], in: home)
            try replay.see("node4")
            try replay.open("services")
            try replay.see("postgres:16")
            #expect(replay.picture.lines.contains { $0.contains(/NAME.* IMAGE +REPLICAS/) })
            try replay.leave()
        }

        @Test func `lesson progress and lesson files still work`() throws {
            func learn(_ arguments: String...) throws -> Command.Output {
                try Command(
                    [Skep.binary, "learn"] + arguments,
                    environment: home.environment,
                    directory: home.directory.path
                ).runHere()
            }
            #expect(try learn().output.contains("1/2  skep learn first-service"))
            for lesson in ["02-first-service.yml", "28-one-customer-in-five.yml"] {
                let result = try learn("--check", lesson)
                #expect(result.code == 0, "\(result.output)\(result.errors)")
            }
        }
    }
}
