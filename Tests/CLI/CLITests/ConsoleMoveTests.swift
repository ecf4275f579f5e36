import Basics
import Cells
import ClusterSession
import Hosting
import SuiteKit
import SwarmModel
import SwarmStore
import Testing
import UncheckedWrites

@testable import CLI
@testable import Console
@testable import ConsoleLoop
@testable import Operations
@testable import Procedures

/// Runs the console's drains, rebalances, pulls and prunes on a simulated cluster, with their procedures.
@Suite(.optIn(.system))
struct ConsoleMoveTests {
    /// A console on three nodes, each of which runs one task of `web`.
    private struct Scene {
        let session: HostSession
        var console: HeadlessConsole

        init() async throws {
            session = try await FastSwarm.open(clock: ClockState(isPaused: true))
            let task = TaskSpec(container: ContainerSpec(image: "plain:1.0"))
            _ = try await session.perform(
                .createService(ServiceSpec(name: "web", task: task, mode: .replicated(replicas: 3)))
            )
            await session.host.skip(.seconds(30))
            let environment = SystemEnvironment(session: session, screen: nil, theme: "")
            console = HeadlessConsole(session: session, environment: environment)
            await console.pass()
        }

        var store: Store { get async { await session.snapshot().store } }

        func node(_ name: String) async throws -> Node {
            try #require(await store.nodes.first { $0.displayName == name })
        }

        func tasks(on name: String) async throws -> Int {
            await store.tasks(on: try node(name).id).count(where: \.isServing)
        }

        func set(_ availability: NodeAvailability, of name: String) async throws {
            let node = try await node(name)
            var spec = node.spec
            spec.availability = availability
            _ = try await session.perform(
                .updateNode(node.id, version: node.meta.version, spec: spec)
            )
        }

        /// Lets the procedures run, and `step` pass in the cluster each time, until the screen has a text.
        mutating func see(_ text: String, step: Duration = .milliseconds(250)) async throws {
            for _ in 0..<6_000 {
                if console.picture.text.contains(text) { return }
                try await Task.sleep(for: .milliseconds(5))
                await session.host.skip(step)
                await console.pass(.milliseconds(1))
            }
            try #require(console.picture.text.contains(text), "\(console.picture.text)")
        }

        /// Starts a drain that cannot move its task, and waits until it asks.
        mutating func holdDrain() async throws {
            for name in ["node1", "node2"] { try await set(.pause, of: name) }
            _ = await console.run(line: "drain node3 --safe")
            try await see("D: drain anyway")
        }
    }

    private func play(_ story: (inout Scene) async throws -> Void) async throws {
        try await StepPause.$wait.withValue(
            { _, _ in await Task { try? await Task.sleep(for: .milliseconds(2)) }.value },
            operation: {
                var scene = try await Scene()
                try await story(&scene)
                await scene.console.end()
                await scene.session.close()
            }
        )
    }

    @Test func `a drain empties the node, also while the user views the history`() async throws {
        try await play { scene in
            _ = await scene.console.run(line: "drain node3")
            await scene.console.press(.function(8))
            try await scene.see("node node3 was drained safely")
            #expect(try await scene.node("node3").spec.availability == .drain)
            #expect(try await scene.tasks(on: "node3") == 0)
            #expect(await scene.store.allTasks.count(where: \.isServing) == 3)
        }
    }

    @Test func `a blocked drain waits for the user longer than a stalled one does`() async throws {
        try await play { scene in
            try await scene.holdDrain()
            await scene.session.host.skip(ProgressClock.timeout * 2)
            try await scene.set(.active, of: "node1")
            await scene.console.press(.character("r"))
            try await scene.see("node node3 was drained safely")
            #expect(try await scene.tasks(on: "node1") == 2)
        }
    }

    @Test func `a safe drain stores no consent that Enter has not given`() async throws {
        try await play { scene in
            let task = TaskSpec(container: ContainerSpec(image: "plain:1.0"))
            _ = try await scene.session.perform(
                .createService(ServiceSpec(name: "job", task: task, mode: .globalJob))
            )
            await scene.session.host.skip(.seconds(30))
            try await scene.holdDrain()
            let run = try #require(try await scene.node("node3").marker?.run)
            #expect(run.accepted == [])
        }
    }

    @Test func `x restores the node of a blocked drain`() async throws {
        try await play { scene in
            try await scene.holdDrain()
            await scene.console.press(.character("x"))
            try await scene.see("drain of node3 canceled")
            #expect(try await scene.node("node3").spec.availability == .active)
            #expect(try await scene.node("node3").marker == nil)
            #expect(try await scene.tasks(on: "node3") == 1)
        }
    }

    @Test func `D drains the node of a blocked drain`() async throws {
        try await play { scene in
            try await scene.holdDrain()
            await scene.console.press(.character("D"))
            try await scene.see("could not safely move web")
            #expect(try await scene.tasks(on: "node3") == 0)
        }
    }

    @Test func `a drain writes nothing after the cluster is rewound`() async throws {
        try await play { scene in
            let before = await scene.session.snapshot().now
            await scene.session.host.skip(.seconds(5))
            try await scene.holdDrain()
            _ = try await scene.session.branch(at: before)
            try await scene.see("another point in time")
            #expect(try await scene.node("node3").spec.availability == .active)
            #expect(try await scene.node("node3").marker == nil)
        }
    }

    @Test func `a rebalance moves a task to an empty node`() async throws {
        try await play { scene in
            try await scene.set(.drain, of: "node3")
            await scene.session.host.skip(.seconds(30))
            try await scene.set(.active, of: "node3")
            _ = await scene.console.run(line: "rebalance web")
            try await scene.see("rebalanced: 1 task moved")
            #expect(try await scene.tasks(on: "node3") == 1)
        }
    }

    @Test func `a pull and a prune reach the nodes`() async throws {
        try await play { scene in
            _ = await scene.console.run(line: "pull plain:2.0")
            try await scene.see("All nodes have plain:2.0")
            _ = await scene.console.run(line: "prune")
            try await scene.see("can be freed on 3 nodes")
        }
    }
}
