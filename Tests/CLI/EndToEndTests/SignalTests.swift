import Foundation
import JourneyKit
import ProgramKit
import TerminalKit
import Testing

extension EndToEndTests {
    /// Tests that a signal stops an operation safely, in a command and in the console.
    @Suite struct SignalTests {
        private let pipeline: Pipeline

        init() throws {
            pipeline = try Pipeline(in: try Home(), options: ["--nodes", "3", "--speed", "4"])
        }

        private func start(_ arguments: String...) throws -> TerminalSession {
            let host = "unix://\(pipeline.home.directory.path)/engine.sock"
            return try Skep.start(arguments, in: pipeline.home, changes: ["DOCKER_HOST": host])
        }

        private func deploy(_ service: String) throws {
            let stack = "{services: {\(service)}, volumes: {data: {}}}"
            try pipeline.output(of: "echo '\(stack)' | skep deploy -c - s --wait")
        }

        private func operations() throws -> String {
            try pipeline.output(of: "skep operations --format '{{.Name}} {{.State}}'")
        }

        @Test(arguments: [SIGINT, SIGTERM, SIGHUP])
        func `a resumed maintenance stops at its node`(signal: Int32) throws {
            try #require(
                try pipeline.run("skep maintenance node2 node3 --steady 1s -- false").code == 1
            )
            let script = "echo visiting $((1 + 1)); sleep 600"
            let skep = try start("operations", "resume", "maintenance", "--", "sh", "-c", script)
            try skep.see("visiting 2")
            skep.terminal.send(signal: signal)
            #expect(try skep.waitForEnd() == .exited(130))
            #expect(try pipeline.get("/nodes/node3").contains(#""Availability":"active""#))
            #expect(try operations() == "maintenance interrupted\n")
        }

        /// Without a signal, the terminal closes.
        @Test(arguments: [SIGINT, SIGTERM, nil])
        func `the console restarts the service of a volume move`(signal: Int32?) throws {
            try deploy(
                """
                db: {image: "db:1", command: sleep 9999, stop_grace_period: 20s, \
                volumes: ["data:/data"], deploy: {placement: {constraints: [node.hostname==node2]}}}
                """
            )
            func isStopped() throws -> Bool {
                try pipeline.get("/services/s_db").split(separator: "PreviousSpec")[0]
                    .contains(#""Replicas":0"#)
            }
            let skep = try start("attach")
            try skep.see("s_db")
            try skep.command("volume move s_data node3")
            try skep.see("[ Estimate ]")
            try skep.type("<enter>")
            try skep.agree(to: "Confirm")
            try Wait.blocking(for: "the stop") {
                _ = skep.look()
                return try isStopped()
            }
            if let signal { skep.terminal.send(signal: signal) } else { skep.terminal.hangUp() }
            _ = try skep.waitForEnd()
            #expect(try !isStopped())
            try pipeline.output(of: "skep wait s")
        }

        @Test func `the console releases its safe drain`() throws {
            try deploy(
                #"web: {image: "web:1", healthcheck: {test: exit 0, interval: 30s}, deploy: {replicas: 3}}"#
            )
            let skep = try start("attach")
            try skep.see("s_web")
            try skep.command("drain node2 --safe")
            try skep.agree(to: "Safe drain")
            try Wait.blocking(for: "the drain") {
                _ = skep.look()
                return try operations() == "drain/node2 running\n"
            }
            skep.terminal.send(signal: SIGTERM)
            _ = try skep.waitForEnd()
            #expect(try operations() == "drain/node2 interrupted\n")
        }
    }
}
