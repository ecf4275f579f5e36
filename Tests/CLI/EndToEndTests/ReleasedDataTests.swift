import Foundation
import JourneyKit
import ProgramKit
import SuiteKit
import TerminalKit
import Testing

/// Opens the home directory that each release wrote, and continues its work.
///
/// `Released/record.sh` describes the contents. The release was killed at the end, so
/// the journal has commands after its last snapshot.
@Suite(.optIn(.quick)) struct ReleasedDataTests {
    static let releases = [
        "4989208d", "6b996cd2", "7bd9de6f", "f37e3135", "ebc6354d", "74a2de51", "8988094b",
    ]
    static let archives = releases.map { $0 + "/home.tar.gz" }

    @Test(arguments: archives)
    func `the Engine API returns every object as that release did`(archive: String) throws {
        let release = try ReleasedHome(archive)
        // At this speed, the first response is older than the recorded ones on any machine.
        let pipeline = try release.serveAsRecorded(speed: 1)
        for record in try release.records("responses.jsonl") {
            let path = try #require(record["path"] as? String)
            let response = try pipeline.get("/v1.41" + path)
            // Release 4989208d listed a log plugin that dockerd does not list.
            let lost = try release.missing(record["response"], in: response)
                .filter { !$0.hasSuffix("Plugins.Name=none") }
            #expect(lost == [], "\(path)")
        }
        try pipeline.end()
    }

    @Test(arguments: [("config", "config.yml"), ("theme", "theme.toml")])
    func `accepts the settings of every release`(command: String, file: String) throws {
        for release in ["0.1.0"] + Self.releases {
            let path = ReleasedHome.releases.appending(path: "\(release)/\(file)").path
            let check = [Skep.binary, command, "check", path]
            let result = try Command(check, environment: Home().environment).runHere()
            #expect(result.code == 0, "\(result.output)")
        }
    }

    @Test(arguments: archives)
    func `interrupted work continues`(archive: String) throws {
        let release = try ReleasedHome(archive)
        let pipeline = try release.serveAsRecorded()
        let deployments = try pipeline.output(of: "skep rollout history shop")
        #expect(deployments.contains("first") && deployments.contains("second"))
        #expect(try pipeline.output(of: "skep rollout history shop_web").contains("web:1.0"))

        try pipeline.output(of: "skep exec script touch /go")
        let logs = try pipeline.output(
            of: "until skep logs script | grep input; do sleep 0.1; done"
        )
        #expect(logs.contains("the saved input"))

        try pipeline.output(of: "skep maintenance --resume --skip-command --steady 1s")
        #expect(try pipeline.get("/nodes/node4").contains(#""Availability":"active""#))

        try pipeline.output(of: "skep rollout resume --detach paused")
        let resumed = try pipeline.get("/services/paused").split(separator: "PreviousSpec")[0]
        #expect(resumed.contains(#""Delay":3600000000000,"#))

        let undone = try pipeline.output(
            of: "skep rollout undo shop --wait --format '{{.Name}} {{.Image}}'"
        )
        #expect(undone.contains("shop_web web:1.0"))
        try pipeline.end()
    }

    @Test(arguments: archives)
    func `a watch reports only problems that it has not reported yet`(archive: String) throws {
        let release = try ReleasedHome(archive)
        let pipeline = try release.serveAsRecorded()
        let change = try pipeline.run("skep drain node1 --now --detach --accept data")
        #expect(change.code == 0, "\(change.errors)")
        try pipeline.end()
        let watch = try Skep.start(
            ["watch", "--state", "cluster", "--speed", "10", "--after", "1s"],
            in: release.home
        )
        try watch.see("shop_db")
        #expect(!watch.picture.lines.contains { $0.contains("big") })
        try watch.type("^c")
        _ = try watch.waitForEnd()
    }

    @Test(arguments: archives)
    func `a recording opens with the saved table layout`(archive: String) throws {
        let release = try ReleasedHome(archive)
        let replay = try Skep.start(["replay", "recording.skep", "--paused"], in: release.home)
        try replay.see("node4")
        try replay.open("services")
        try replay.see("postgres:16")
        #expect(replay.picture.lines.contains { $0.contains(/NAME.* IMAGE +REPLICAS/) })
        try replay.leave()
    }

    @Test(arguments: archives)
    func `lesson progress and lesson files still work`(archive: String) throws {
        let release = try ReleasedHome(archive)
        func learn(_ arguments: String...) throws -> Command.Output {
            try Command(
                [Skep.binary, "learn"] + arguments,
                environment: release.home.environment,
                directory: release.home.directory.path
            ).runHere()
        }
        #expect(try learn().output.contains("1/2  skep learn first-service"))
        for lesson in ["02-first-service.yml", "28-one-customer-in-five.yml"] {
            let result = try learn("--check", lesson)
            #expect(result.code == 0, "\(result.output)\(result.errors)")
        }
    }
}
