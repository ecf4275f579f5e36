import Basics
import Foundation
import SuiteKit
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

@testable import Hosting

/// Checks that state stored by a released version of skep opens completely in this version.
@Suite(.optIn(.quick)) struct StoredStateTests {
    private static let fixtures = URL(filePath: #filePath).deletingLastPathComponent()
        .appending(path: "Fixtures")

    /// The first release wrote the state directory.
    ///
    /// The expected lines came from its served API, with the clock paused just before it exited.
    @Test func `a cleanly closed format 1 directory keeps all its contents`() async throws {
        let directory = try TemporaryDirectory()
        for (fixture, name) in [("closed.sqlite", "cluster.sqlite"), ("closed.key", "secrets.key")]
        {
            let data = try Data(contentsOf: Self.fixtures.appending(path: fixture))
            directory.write(Array(data), to: name)
        }
        let host = try await HostKit(directory).open()
        #expect(host.notes == [])
        // The time at which the clock was paused.
        #expect(await host.now == Moment(nanoseconds: 28_435_157_274))
        let lines = try String(
            contentsOf: Self.fixtures.appending(path: "closed.txt"),
            encoding: .utf8
        )
        let found = Set(Self.lines(of: await host.store))
        let desired = Set(lines.split(separator: "\n").map(String.init))
        #expect(found.subtracting(desired).sorted() == [])
        #expect(desired.subtracting(found).sorted() == [])
        await host.close()
        let journal = try Journal(path: directory.state.journalPath)
        var count = 0
        try journal.replay(after: 0) { _ in count += 1 }
        #expect(count == 17, "all that it was ever asked")
        journal.close()
    }

    /// Adding, removing or renaming a field creates a new format that later releases must read.
    ///
    /// See `docs/dev/stored-forms.md` for the required steps.
    @Test func `a new snapshot has exactly the fields of the newest fixture`() throws {
        let fixture = Self.fixtures.appending(path: "newest.snapshot")
        let stored = Array(try Data(contentsOf: fixture))
        let written = try BinaryCoder.encode(BinaryCoder.decode(World.self, from: stored))
        let before = try BinaryCoder.decode(FieldOutline.self, from: stored).paths
        let now = try BinaryCoder.decode(FieldOutline.self, from: written).paths
        #expect(before.count > 100)
        #expect(now.subtracting(before).sorted() == [], "fields that are new")
        #expect(before.subtracting(now).sorted() == [], "fields that are gone")
    }

    private static func lines(of store: Store) -> [String] {
        let nodes = store.nodes.map {
            "node \($0.id) \($0.description.hostname) \($0.spec.availability.rawValue)"
        }
        let services = store.services.map {
            "service \($0.id) \($0.name) \($0.spec.task.container.image)"
        }
        let tasks = store.allTasks.map { task in
            let node = task.nodeID.map { "\($0)" } ?? ""
            return "task \(task.id) \(task.status.state) \(task.desiredState) \(node)"
        }
        let secrets = store.secrets.map { "secret \($0.id) \($0.name)" }
        let configs = store.configs.map { "config \($0.id) \($0.name)" }
        let networks = store.networks.filter { !$0.spec.isNodeLocal }.map {
            "network \($0.id) \($0.name)"
        }
        return [nodes, services, tasks, secrets, configs, networks].flatMap(\.self).sorted()
    }
}
