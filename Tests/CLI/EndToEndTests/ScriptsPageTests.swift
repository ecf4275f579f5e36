import Foundation
import JourneyKit
import ProgramKit
import TerminalKit
import Testing

extension EndToEndTests {
    /// Runs the commands in `docs/scripts.md` in order on one cluster.
    @Suite struct ScriptsPageTests {
        private static let stack = """
            x-quick: &quick {monitor: 1s}
            services:
              web: {image: "web:1.0", deploy: {replicas: 2, update_config: *quick}}
              api: {image: "api:1.0", deploy: {update_config: *quick}}
            """

        /// Returns the shell command on a line if it calls skep, without the surrounding pipeline
        /// file syntax.
        private static func command(in line: String) -> String? {
            let marks = ["- run: ", "- ", "ExecStart=/usr/bin/"]
            let mark = marks.first { line.hasPrefix($0) } ?? ""
            let command = line.dropFirst(mark.count)
            return command.hasPrefix("skep ") ? String(command) : nil
        }

        @Test func `every command on the page works as described`() throws {
            let pipeline = try Pipeline(in: Home(), options: ["--nodes", "2"])
            try pipeline.home.write(Self.stack, to: "stack.yml")
            let lines = try Manual.lines().filter {
                $0.page == "docs/scripts.md" && !$0.isInSentence
            }
            let commands = lines.compactMap { Self.command(in: $0.text) }
            #expect(commands.count > 10, "too few commands were found on the page")
            for command in commands {
                let result = try pipeline.run(command)
                let isFine = result.code == 0 || result.code == 2 && command.hasPrefix("skep plan")
                #expect(isFine, "\(command): \(result.code)\n\(result.errors)")
            }
            try pipeline.end()
        }

        @Test func `exit codes match the command reference`() throws {
            let pipeline = try Pipeline(in: Home(), options: ["--nodes", "2"])
            try pipeline.home.write(Self.stack, to: "stack.yml")
            let stuck = Self.stack.replacing(
                "web:1.0\", deploy: {",
                with: "web:1.0\", deploy: {placement: {constraints: [node.role == nobody]}, "
            )
            try pipeline.home.write(stuck, to: "stuck.yml")
            let plan = try pipeline.run("skep plan -c stack.yml shop --format json")
            #expect(plan.code == 2)
            struct Plan: Decodable {
                struct Change: Decodable { let Kind: String, Name: String, Change: String }
                let Schema: String, Index: Int, Restarts: Int, Changes: [Change]
            }
            let found = try JSONDecoder().decode(Plan.self, from: Data(plan.output.utf8))
            #expect(found.Schema == "skep.plan/2" && found.Index == 0 && found.Restarts == 0)
            #expect(found.Changes.map(\.Name) == ["shop_default", "shop_api", "shop_web"])
            #expect(found.Changes.allSatisfy { $0.Change == "add" })
            let lines: [(String, code: Int32, message: String)] = [
                ("skep plan -c stack.yml", 64, "Missing expected argument"),
                ("skep plan -c none.yml shop", 1, "open none.yml: no such file or directory"),
                ("skep deploy -c stack.yml shop --check-index 7", 1, "its index is 0, not 7"),
                ("skep plan -c stack.yml shop > /dev/full", 1, "cannot write: No space left"),
                ("skep wait shop", 1, "no such service or stack: shop"),
                ("skep deploy -c stuck.yml shop --wait --timeout 2s", 124, "no suitable node"),
                ("timeout --preserve-status -s INT 2 skep wait shop", 130, "skep: interrupted"),
                ("skep rollout history shop | true", 0, ""),
            ]
            for (line, code, message) in lines {
                let result = try pipeline.run(line)
                #expect(result.code == code, "\(line): \(result.errors)")
                #expect(
                    message.isEmpty || result.errors.contains(message),
                    "\(line): \(result.errors)"
                )
            }
            try pipeline.end()
        }

        @Test func `a failed deployment reports the cause as text and as JSON`() throws {
            let pipeline = try Pipeline(in: Home(), options: ["--nodes", "2"])
            // The container exits after one second, which must fall within the monitor period.
            let good = Self.stack.replacing("replicas: 2", with: "replicas: 1")
                .replacing("monitor: 1s", with: "monitor: 3s")
            try pipeline.home.write(good, to: "good.yml")
            try pipeline.home.write(good.replacing("web:1.0", with: "web:crash"), to: "bad.yml")
            #expect(try pipeline.run("skep deploy -c good.yml shop --wait").code == 0)
            let response = try pipeline.run("skep deploy -c bad.yml shop --wait --format json")
            #expect(response.code == 1)
            #expect(response.errors.contains("shop_web: update paused: shop_web.1 on node"))
            #expect(response.errors.contains("last log lines:\n      web:crash started on node"))
            struct Result: Decodable {
                struct Service: Decodable {
                    struct Failure: Decodable { let Name: String, Error: String, Log: [String] }
                    let Name: String, State: String, Failures: [Failure]
                }
                let Schema: String, Outcome: String, Deploy: Int, Services: [Service]
            }
            let result = try JSONDecoder().decode(Result.self, from: Data(response.output.utf8))
            #expect(result.Schema == "skep.rollout/1" && result.Outcome == "failed")
            #expect(result.Deploy == 2)
            let web = try #require(result.Services.first { $0.Name == "shop_web" })
            #expect(web.State == "failed")
            #expect(web.Failures.map(\.Name) == ["shop_web.1"])
            #expect(web.Failures.first?.Error == "task: non-zero exit (1)")
            let status = try pipeline.run(
                "skep rollout status shop --format '{{.Name}} {{.State}}'"
            )
            #expect(status.code == 1 && status.output == "shop_api done\nshop_web failed\n")
            let undo = try pipeline.run("skep rollout undo shop --wait -q")
            #expect(undo.code == 0 && undo.output == "shop_web\n" && undo.errors.isEmpty)
            #expect(try pipeline.run("skep plan -c good.yml shop").code == 0)
            try pipeline.end()
        }
    }
}
