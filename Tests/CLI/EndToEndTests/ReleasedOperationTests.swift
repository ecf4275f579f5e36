import ProgramKit
import SuiteKit
import SwarmModel
import Testing

/// Finishes the operations and restores the backups that earlier releases left behind.
///
/// `Released/record-operations.sh` describes each cluster.
@Suite(.optIn(.quick)) struct ReleasedOperationTests {
    private static let older = "6b996cd2/operations.tar.gz"
    private static let newer = "7bd9de6f/operations.tar.gz"
    private static let recent = "f37e3135/operations.tar.gz"
    private static let newest = ["ebc6354d", "74a2de51", "8988094b"]
        .map { $0 + "/operations.tar.gz" }
    private static let stoppedStacks: [(String, String, String)] = newest.dropFirst().map {
        ($0, "stack-stopped", "skep stack start shop")
    }

    @Test(
        arguments: [older, newer, recent] + newest,
        [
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
        ]
    )
    func `an unfinished operation ends with the specs of the stack file`(
        archive: String,
        scenario: (String, String, String)
    ) throws {
        let (operation, command, tag) = scenario
        let pipeline = try ReleasedHome(archive, directory: operation).serve(speed: 30)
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

    @Test(
        arguments: [newer, recent] + newest,
        [
            ("failed", "skep rollout abort shop", "1.1"),
            ("deployment", "skep operations wait; skep operations resume deployment/shop", "1.2"),
        ]
    )
    func `a deployment record still applies`(archive: String, scenario: (String, String, String))
        throws
    {
        let (operation, command, tag) = scenario
        let pipeline = try ReleasedHome(archive, directory: operation).serve(speed: 30)
        try pipeline.output(of: command)
        #expect(try spec(of: "shop_web", pipeline).contains("web:\(tag)"))
        #expect(try !pipeline.get("/configs").contains("skep-deploying"))
        try pipeline.end()
    }

    @Test(arguments: [newer, recent] + newest)
    func `a volume record keeps its service away from the stale copy`(archive: String) throws {
        let pipeline = try ReleasedHome(archive, directory: "moved").serve()
        // Some releases recorded the database in an anonymous volume, which is another refusal while it runs.
        try pipeline.output(of: "skep scale shop_db=0 --accept data --wait")
        let result = try pipeline.run("skep deploy -c stack.yml shop")
        #expect(result.code == 1 && result.errors.contains("node3"), "\(result.errors)")
        try pipeline.end()
    }

    @Test(
        arguments: newest.flatMap { archive in
            [
                (archive, "stopped", "sed -i /node4/d stack.yml && skep deploy -c stack.yml shop"),
                (archive, "restoring", "skep volume restore shop_data data.tar --replace"),
            ]
        } + stoppedStacks
    )
    func `a stopped database starts on the node that its record names`(
        archive: String,
        operation: String,
        command: String
    ) throws {
        let pipeline = try ReleasedHome(archive, directory: operation).serve(speed: 30)
        try pipeline.output(of: command + " && skep wait shop")

        #expect(try pipeline.output(of: "skep ps shop_db").contains("node4"))
        try pipeline.end()
    }

    @Test(arguments: [
        ("pinned-update", "skep wait shop"),
        ("pinned-maintenance", "touch repaired && skep maintenance --resume --steady 1s"),
    ])
    func `an operation with a temporary pin ends on the node with the data`(
        operation: String,
        command: String
    ) throws {
        let pipeline = try ReleasedHome(Self.newest[2], directory: operation).serve(speed: 30)
        try #require(try spec(of: "shop_db", pipeline).contains("node.id == "))
        try pipeline.output(of: command + " && skep wait shop && skep plan -c stack.yml shop")

        let node = try JSONValue(bytes: Array(try pipeline.get("/nodes/node4").utf8))["ID"]?.text
        let tasks = try JSONValue(bytes: Array(try pipeline.get("/tasks").utf8)).elements
        let databases = tasks.filter { $0["Spec"]?["ContainerSpec"]?["Image"] == "postgres:16" }
        let nodes = Set(databases.compactMap { $0["NodeID"]?.text })
        #expect(nodes.count == 1 && nodes.first == node)
        let finished = try spec(of: "shop_db", pipeline)
        #expect(!finished.contains("skep.rollout") && !finished.contains("skep.maintenance"))
        try pipeline.end()
    }

    @Test func `the record of a failed deployment does not remove a repaired stack`() throws {
        let pipeline = try ReleasedHome(Self.newer, directory: "repaired").serve(speed: 30)
        try #require(try pipeline.get("/configs").contains("skep-deploying.blog"))
        try pipeline.output(of: "skep wait blog")
        #expect(try !pipeline.output(of: "skep status").contains("deployment"))
        for command in [
            "rollout undo blog", "rollout abort blog", "deploy -c stack.yml blog --atomic",
        ] {
            #expect(try pipeline.run("TAG=exit1 skep \(command)").code == 1)
            #expect(try spec(of: "blog_db", pipeline).contains("postgres:16"))
            #expect(try spec(of: "blog_web", pipeline).contains("web:1.1"))
        }
        try pipeline.end()
    }

    @Test(arguments: [
        (older, "canary", "before", "1.1", ""), (newer, "drain", "during", "1.1", ""),
        (recent, "canary", "before", "1.1", ""), (recent, "volume", "during", "1.1", ""),
        (newest[0], "canary", "before", "1.1", ""), (newest[0], "volume", "during", "1.1", ""),
        (newest[1], "canary", "before", "1.1", ""), (newest[1], "volume", "during", "1.1", ""),
        (newest[2], "canary", "before", "1.1", ""), (newest[2], "volume", "during", "1.1", ""),
        (newest[2], "pinned-update", "during", "1.1", ""),
        (older, "canary", "during", "1.2", "its release history"),
        (older, "drain", "during", "1.1", "its stack's last deployment"),
        (older, "volume", "during", "1.1", "its stack's last deployment"),
    ])
    func `a backup restores the stack, even if it lacks a spec`(
        archive: String,
        operation: String,
        file: String,
        tag: String,
        source: String
    ) throws {
        let pipeline = try newSwarm(besides: operation, in: archive)
        let report = try pipeline.output(of: "skep restore \(file).tar --accept data 2>&1")
        #expect(report.contains("recovered from \(source)") == !source.isEmpty, "\(report)")
        try pipeline.output(of: "TAG=\(tag) skep plan -c stack.yml shop")
        try pipeline.end()
    }

    @Test func `a restore reports a lost service and restores the others`() throws {
        let pipeline = try newSwarm(besides: "volume", in: Self.older)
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

    private func spec(of service: String, _ pipeline: Pipeline) throws -> Substring {
        try pipeline.get("/services/" + service).split(separator: "PreviousSpec")[0]
    }

    private func newSwarm(besides operation: String, in archive: String) throws -> Pipeline {
        let home = try ReleasedHome(archive, directory: operation).home
        return try Pipeline(in: home, options: ["--state", "new", "--nodes", "4", "--speed", "30"])
    }
}
