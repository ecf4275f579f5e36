import Agents
import Basics
import ClusterSession
import Hosting
import Procedures
import Reports
import SwarmModel
import SwarmStore
import Synchronization
import Testing
import UncheckedWrites

@testable import CLI
@testable import Console

/// A simulated swarm with a fast clock, on which a test runs subcommands to their end.
struct FastSwarm {
    let session: HostSession

    var store: Store { get async { await session.snapshot().store } }

    /// Opens a settled cluster with nodes named node1, node2 and so on.
    static func open(managers: Int = 1, workers: Int = 2, clock: ClockState) async throws
        -> HostSession
    {
        var configuration = HostConfiguration(
            storage: .memory,
            name: "test",
            seed: 7,
            catalog: .standard
        )
        configuration.preloadsImages = true
        let session = HostSession(try await ClusterHost.open(configuration))
        for number in 1...(managers + workers) {
            let role: NodeRole = number <= managers ? .manager : .worker
            _ = try await session.perform(.addNode(NewNode(hostname: "node\(number)", role: role)))
        }
        await session.host.skip(.seconds(30))
        try await session.setClock(clock)
        return session
    }

    static func play(managers: Int = 1, workers: Int = 2, _ story: (FastSwarm) async throws -> Void)
        async throws
    {
        let session = try await open(
            managers: managers,
            workers: workers,
            clock: ClockState(speed: 25)
        )
        try await story(FastSwarm(session: session))
        await session.close()
    }

    func create(
        _ name: String,
        image: String = "alpine:3",
        _ change: (inout ServiceSpec) -> Void = { _ in }
    ) async throws {
        var spec = ServiceSpec(name: name, task: TaskSpec(container: ContainerSpec(image: image)))
        if image.hasPrefix("alpine") { spec.task.container.args = ["sleep", "1000000"] }
        change(&spec)
        _ = try await session.perform(.createService(spec))
        await session.host.skip(.seconds(30))
    }

    /// The names of the nodes on which a service runs.
    func nodes(of name: String) async -> [String] {
        let store = await store
        let tasks = store.allTasks.filter { $0.serviceName == name && $0.isServing }
        return tasks.compactMap { $0.nodeID.flatMap(store.node)?.displayName }.sorted()
    }

    /// Runs a subcommand, and returns its exit code, the output of the user's command and skep's own lines.
    func skep(_ line: String) async -> (code: Int32, output: [String], text: String) {
        let lines = Mutex<(output: [String], own: [String])>(([], []))
        let channel = RunChannel { event in
            switch event {
            case .commandOutput(let text): lines.withLock { $0.output.append(text.string) }
            case .line(let text, _), .rejected(let text):
                lines.withLock { $0.own.append(text.string) }
            default: break
            }
        }
        let environment = SystemEnvironment(session: session, screen: nil, theme: "")
        let code = await environment.run(CommandArguments.split(line), on: channel)
        return lines.withLock { (code, $0.output, $0.own.joined(separator: "\n")) }
    }

    func wait(until condition: (Store) -> Bool) async throws {
        for _ in 0..<6_000 {
            if condition(await store) { return }
            try await Task.sleep(for: .milliseconds(10))
        }
        try #require(condition(await store))
    }
}
