import ProgramKit
import SwarmModel
import Testing

/// Finishes the operations and restores the backups that release `6b996cd2` left behind.
///
/// `Released/record-operations.sh` describes each cluster.
struct ReleasedOperationTests {
    private static let archive = "6b996cd2/operations.tar.gz"

    @Test(arguments: [
        ("canary", "skep rollout abort shop", "1.1"),
        ("canary", "skep rollout promote shop --full", "1.2"),
        ("pause", "skep rollout resume shop_web", "1.2"),
        ("supervise", "skep wait shop", "1.3"),
        ("rollback", "skep wait shop", "1.1"),
        ("drain", "skep drain node2 --safe", "1.1"),
        ("rebalance", "skep rebalance", "1.1"),
        ("maintenance", "touch repaired && skep maintenance --resume --steady 1s", "1.1"),
        ("volume", "skep volume move shop_data --abort", "1.1"),
        ("deployment", "skep rollout abort shop", "1.1"),
    ])
    func `an unfinished operation ends with the specs of the stack file`(
        operation: String,
        command: String,
        tag: String
    ) throws {
        let pipeline = try ReleasedHome(Self.archive, directory: operation).serve(speed: 30)
        try pipeline.output(of: "skep backup -o new.tar && \(command) && skep wait shop")
        try pipeline.output(of: "TAG=\(tag) skep plan -c stack.yml shop")
        let tasks = try JSONValue(bytes: Array(try pipeline.get("/tasks").utf8)).elements
        let images = tasks.filter { $0["DesiredState"] == "running" }.compactMap {
            $0["Spec"]?["ContainerSpec"]?["Image"]?.text
        }
        #expect(images.sorted() == ["postgres:16"] + Array(repeating: "web:\(tag)", count: 4))
        #expect(try !pipeline.get("/nodes").contains(#""skep."#))
        try pipeline.end()
    }

    @Test func `commands keep their exit codes and JSON during a canary`() throws {
        let release = try ReleasedHome(Self.archive, directory: "canary")
        let pipeline = try release.serve(speed: 30)
        try Wait.blocking(for: "the canary's first step") {
            try pipeline.run("skep rollout status shop").output.contains("waiting for promotion")
        }
        try release.compareCommands(in: pipeline)
        try pipeline.end()
    }

    @Test(arguments: [
        ("canary", "before", "1.1", ""), ("canary", "during", "1.2", "its release history"),
        ("drain", "during", "1.1", "its stack's last deployment"),
        ("volume", "during", "1.1", "its stack's last deployment"),
    ])
    func `a backup restores the stack, even if it lacks a spec`(
        operation: String,
        file: String,
        tag: String,
        source: String
    ) throws {
        let pipeline = try newSwarm(besides: operation)
        let report = try pipeline.output(of: "skep restore \(file).tar 2>&1")
        #expect(report.contains("recovered from \(source)") == !source.isEmpty, "\(report)")
        try pipeline.output(of: "TAG=\(tag) skep plan -c stack.yml shop")
        try pipeline.end()
    }

    @Test func `a restore reports a lost service and restores the others`() throws {
        let pipeline = try newSwarm(besides: "volume")
        try pipeline.output(of: "tar -xOf during.tar | sed s/skep.deploy/other/ > lost.json")
        for flag in ["--rehearse", "--dry-run", ""] {
            let result = try pipeline.run("skep restore lost.json \(flag)")
            #expect(
                result.code == 1 && result.errors.contains("sorts before shop_web"),
                "\(result.errors)"
            )
        }
        #expect(try pipeline.get("/services/shop_web").contains("web:1.1"))
        try pipeline.end()
    }

    private func newSwarm(besides operation: String) throws -> Pipeline {
        let home = try ReleasedHome(Self.archive, directory: operation).home
        return try Pipeline(in: home, options: ["--state", "new", "--nodes", "4"])
    }
}
