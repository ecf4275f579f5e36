import Basics
import ClusterSession
import SuiteKit
import SwarmModel
import SwarmStore
import Testing

@testable import Hosting

/// Tests rewinding to an earlier time and continuing from there.
@Suite(.optIn(.system)) struct TimeTests {
    @Test func `a branch restores the World byte for byte and survives a kill`()
        async throws
    {
        let directory = try TemporaryDirectory()
        let kit = HostKit(directory)
        var host: ClusterHost? = try await kit.openSwarm()
        try await host?.createService("web", replicas: 3)
        await kit.run(try #require(host), .seconds(20))
        let moment = try #require(await host?.now)
        let bytes = try await host?.bytes()
        // Advance the clock first, because a command at exactly the branch time belongs to the
        // branch.
        kit.clock.advance(by: .milliseconds(1))
        try await host?.createService("late", replicas: 2)
        await kit.run(try #require(host), .seconds(30))
        #expect(await host?.store.services.map(\.name) == ["late", "web"])
        let kept = try await host?.branch(at: moment)
        #expect(try await host?.bytes() == bytes)
        #expect(await host?.now == moment)
        #expect(await host?.snapshot().clock.isPaused == true)
        #expect(await host?.snapshot().era == 1)
        // The abandoned timeline is kept in a backup, and the new timeline is saved to disk.
        #expect(kept?.hasSuffix(".branch-1") == true)
        let file = try #require(directory.names.first { $0.hasSuffix(".branch-1") })
        #expect(directory.mode(of: file) == 0o600)
        try await host?.createService("other", replicas: 1)
        let alive = try await host?.bytes()
        host = nil
        let reopened = try await kit.reopen()
        #expect(await reopened.store.services.map(\.name) == ["other", "web"])
        #expect(try await reopened.bytes() == alive)
    }

    @Test func `can rewind to any time, including between snapshots`() async throws {
        let kit = HostKit()
        let host = try await kit.openSwarm()
        try await host.createService("web", replicas: 4)
        var marks: [(moment: Moment, bytes: [UInt8])] = []
        for step in 1...8 {
            kit.clock.advance(by: .milliseconds(137))
            marks.append((await host.now, try await host.bytes()))
            kit.clock.advance(by: .milliseconds(1))
            if step == 4 { try await host.createService("second", replicas: 2) }
        }
        for mark in marks.reversed() {
            _ = try await host.branch(at: mark.moment)
            #expect(try await host.bytes() == mark.bytes)
        }
    }

    @Test func `rejects a time outside the recorded history`() async throws {
        let kit = HostKit()
        let host = try await kit.openSwarm()
        let now = await host.now
        let message = await failure { _ = try await host.branch(at: now + .seconds(1)) }
        #expect(message?.contains("cannot be rewound to") == true)
        #expect(await host.snapshot().era == 0)
        #expect(await host.now == now)
    }

    @Test func `stepping by event advances exactly to the next visible change`() async throws {
        let kit = HostKit()
        let host = try await kit.openSwarm()
        try await host.setClock(ClockState(isPaused: true))
        try await host.createService("web", replicas: 1)
        var states: [TaskState] = []
        for _ in 0..<12 {
            let before = await host.now
            do {
                try await host.step(.event)
            } catch { break }
            #expect(await host.now > before)
            let store = await host.store
            if let task = store.allTasks.first, states.last != task.state {
                states.append(task.state)
            }
        }
        #expect(states.last == .running)
        #expect(states.contains(.assigned) && states.contains(.preparing))
        let message = await failure { try await host.step(.event) }
        #expect(message == "no events occur in the next 600 s")
        let now = await host.now
        try await host.step(.time(.seconds(1)))
        #expect(await host.now == now + .seconds(1))
        #expect(await host.snapshot().clock.isPaused)
    }
}
