import Basics
import Localization
import SwarmModel
import SwarmStore
import Testing

@testable import Operations

struct RemovedServiceRecordTests {
    private var cluster: TestCluster

    init() throws { cluster = try TestCluster() }

    private func db(_ password: String) -> String {
        "db: {image: plain, command: [run, \"a/\(password)\"], environment: {PASSWORD: \(password)}}"
    }

    private func web(_ tag: String) -> String {
        "web: {image: \"plain:\(tag)\", environment: {TOKEN: kept\(tag)}}"
    }

    private var commands: [ClusterCommand] {
        RemovedServiceRecords(in: cluster.store, now: cluster.now).steps.flatMap(\.commands)
    }

    private var stored: String {
        String(decoding: cluster.store.configs.flatMap(\.spec.data), as: UTF8.self)
    }

    private mutating func clean() throws {
        for command in commands { _ = cluster.send(command) }
        #expect(commands == [])
    }

    private mutating func removeAfterTwoDeployments(padding: String = "") throws {
        let large = "large: {image: plain, environment: {A: \"\(padding)\"}}"
        try cluster.deploy(db("hidden1"), web("1"))
        try cluster.deploy(db("hidden2"), web("2"), large)
        try cluster.docker(.removeService(try cluster.service("s_db").id))
        cluster.run(.seconds(5))
    }

    @Test(arguments: [0, 600_000])
    mutating func `deletes the passwords, and keeps the history of the other services`(size: Int)
        throws
    {
        try removeAfterTwoDeployments(padding: String(repeating: "x", count: size))
        let before = cluster.log.entries
        try clean()
        #expect(!stored.contains("hidden") && stored.contains("kept1"))
        #expect(cluster.log.entries.map(\.createdAt) == before.map(\.createdAt))
        #expect(cluster.log.entries.map(\.outcome) == before.map(\.outcome))
        try cluster.undoStack()
        #expect(cluster.tags("web") == "1")
    }

    @Test(arguments: 0...5)
    mutating func `an interruption loses no entry, and the next change finishes`(count: Int) throws
    {
        try removeAfterTwoDeployments()
        for command in commands.prefix(count) { try cluster.docker(command) }
        #expect(cluster.log.entries.map(\.number) == [1, 2])
        try clean()
        #expect(!stored.contains("hidden"))
        #expect(cluster.store.configs.count(where: StackEntry.isRecord) == 2)
    }

    @Test mutating func `a service is never deployed without its passwords`() throws {
        try removeAfterTwoDeployments()
        try clean()
        let rejection = #expect(throws: StackRollbackRequest.Rejection.self) {
            try cluster.undo(to: .deployment(1))
        }
        guard case .impossible(let reason)? = rejection else { return #expect(Bool(false)) }
        #expect(reason.english.contains("s_db: skep deleted its credentials"))
    }

    @Test mutating func `an undo brings back what the latest deployment pruned`() throws {
        try cluster.deploy(db("hidden1"), web("1"))
        try cluster.deploy(web("2"), prune: true)
        try clean()
        try cluster.undoStack()
        #expect(try cluster.service("s_db").spec.task.container.environment == ["PASSWORD=hidden1"])
    }

    @Test mutating func `an undo brings back what an earlier failed deployment pruned`() throws {
        try cluster.deploy(db("hidden1"), web("1"))
        try cluster.deploy(web("crash"), prune: true)
        try cluster.deploy(web("crash2"))
        try clean()
        try cluster.undoStack()
        #expect(try cluster.service("s_db").spec.task.container.environment == ["PASSWORD=hidden1"])
    }

    @Test mutating func `a pruned service loses its passwords after the next deployment`() throws {
        try cluster.deploy(db("hidden1"), web("1"))
        try cluster.deploy(web("2"), prune: true)
        try cluster.deploy(web("3"))
        try clean()
        #expect(!stored.contains("hidden"))
    }

    @Test mutating func `a cleaned entry leaves the history like any other`() throws {
        try removeAfterTwoDeployments()
        try clean()
        for tag in 3...12 { try cluster.deploy(web("\(tag)")) }
        #expect(cluster.log.entries.map(\.number) == Array(3...12))
    }
}
