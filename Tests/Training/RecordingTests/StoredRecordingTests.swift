import ClusterSession
import Foundation
import SwarmModel
import SwarmStore
import Testing

@testable import Recording

/// Tests that this version replays the recordings of released versions.
@Suite struct StoredRecordingTests {
    private static let fixtures = URL(filePath: #filePath).deletingLastPathComponent()
        .appending(path: "Fixtures")

    /// The first release recorded this console session.
    ///
    /// The text fixture next to the recording describes the cluster as its served API reported it.
    @Test func `replays a format 1 recording as it was displayed`() throws {
        let bytes = Array(try Data(contentsOf: Self.fixtures.appending(path: "recorded.skep")))
        var playback = try RecordingPlayback(BytesInMemory(bytes))
        #expect(playback.index.flaw == nil)
        #expect(playback.index.header.program == "0.1.0")
        #expect(playback.index.locations.count > 1)
        let store = try playback.snapshot(at: playback.index.length).store
        let lines = try String(
            contentsOf: Self.fixtures.appending(path: "recorded.txt"),
            encoding: .utf8
        )
        #expect(Self.lines(of: store) == lines.split(separator: "\n").map { String($0) })
    }

    private static func lines(of store: Store) -> [String] {
        let nodes = store.nodes.map {
            "node \($0.id) \($0.description.hostname) \($0.spec.availability.rawValue)"
        }
        let services = store.services.map {
            "service \($0.id) \($0.name) \($0.spec.task.container.image)"
        }
        let tasks = store.allTasks.filter { $0.status.state == .running }.map {
            "running \($0.id) \($0.nodeID.map { "\($0)" } ?? "")"
        }
        let secrets = store.secrets.map { "secret \($0.id) \($0.name)" }
        let configs = store.configs.map { "config \($0.id) \($0.name)" }
        return [nodes, services, tasks, secrets, configs].flatMap(\.self).sorted()
    }
}
