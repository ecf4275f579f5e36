import Basics
import ClusterSession
import Compose
import Console
import Hosting
import Lessons
import Operations
import Procedures
import Stacks
import SwarmModel
import SwarmStore
import UncheckedWrites

/// The demo's scripted actions.
///
/// It creates five nodes, deploys four stacks and then starts an update. The user's own stack
/// replaces those stacks and the update.
struct DemoScript: Sendable {
    /// The age of the demo cluster when the console opens.
    static let age = Duration.seconds(900)
    /// The delay from the first frame to the update, in cluster time.
    private static let updateDelay = Duration.seconds(6)

    let host: ClusterHost
    private(set) var own: DemoStack?
    private let actions: ExternalOperationFile
    /// A stream of the operations that the demo performs.
    let operations: AsyncStream<ExternalOperation>
    private let asked: AsyncStream<ExternalOperation>.Continuation
    private var session: HostSession { HostSession(host) }

    init(host: ClusterHost, in directory: StateDirectory) {
        self.host = host
        actions = ExternalOperationFile(directory)
        (operations, asked) = AsyncStream.makeStream()
    }

    /// Opens the demo's cluster, and builds it if it is new.
    init(_ options: ClusterOptions, in directory: StateDirectory, own: DemoStack? = nil)
        async throws
    {
        let isTemporary = own != nil && options.statePath == nil
        // A demo that was killed has other stacks.
        if isTemporary { directory.discard() }
        let host = try await options.openHost(in: directory, name: "demo", age: Self.age)
        self.init(host: host, in: directory)
        self.own = own
        do {
            if host.isNew {
                try await prepare()
            } else if let own {
                try await deploy(own)
            }
        } catch {
            await session.close()
            if isTemporary { directory.discard() }
            throw RunError(error)
        }
    }

    /// Builds the cluster and lets it converge.
    func prepare() async throws {
        let setup = ClusterSetup(session: session)
        try await noting(.beginSwarm(nodes: 5)) { try await setup.addNodes(5) }
        await host.skip(.seconds(20))
        if let own { try await deploy(own) } else { try await deployExamples() }
        let rest = Self.age - (await host.now - .zero)
        if rest > .zero { await host.skip(rest) }
    }

    private func deployExamples() async throws {
        try await noting(.labelNode("node2", label: "storage=raid")) {
            try await ClusterSetup(session: session).label("node2", "storage", "raid")
        }
        for stack in DemoFiles.stacks {
            try await deploy(stack.name, stack.files)
            await host.skip(.seconds(45))
        }
    }

    private func deploy(_ own: DemoStack) async throws {
        for command in await own.standIns(in: session.snapshot().store) {
            _ = try await session.perform(command)
        }
        for constraints in own.placements {
            let store = await session.snapshot().store
            guard let command = DemoStack.standIn(for: constraints, in: store) else { continue }
            _ = try await session.perform(command)
            await host.skip(.seconds(5))
        }
        try await deploy(own.request, from: own.files)
    }

    /// Starts the update after a short delay, unless it has already been started.
    func play() async {
        guard own == nil, (try? await Task.sleep(for: Self.updateDelay)) != nil else { return }
        let api = await session.snapshot().store.service(named: "numbers_numbers-api")
        guard let api, api.previousSpec == nil, api.updateStatus == nil else { return }
        try? await deploy(DemoFiles.update.0, DemoFiles.update.1)
    }

    private func deploy(_ name: String, _ files: [String]) async throws {
        var request = try StackRequest(DemoFiles.stack(of: files), as: name)
        request.waits = false
        try await deploy(request, from: files)
    }

    private func deploy(_ request: StackRequest, from files: [String]) async throws {
        try await noting(.deployStack(request.name.text, files: files)) {
            let request = try await request.lookedUp(in: session)
            var deployment = try await StackDeployment(
                request,
                in: session.snapshot(),
                owner: .current(),
                describedBy: nil
            )
            // The demo's stacks stand for those that docker has deployed.
            deployment.isRecorded = false
            try await deployment.send(to: session)
        }
    }

    /// Runs `work`, and records the operation and its result.
    private func noting(
        _ action: ExternalOperation.Action,
        _ work: () async throws -> Void
    ) async throws {
        let start = await wallTime
        var problem: (any Error)?
        do { try await work() } catch { problem = error }
        let message = problem.map { "\($0)" }
        let operation = ExternalOperation(
            action,
            by: "demo",
            at: start,
            finishedAt: await wallTime,
            rejection: message
        )
        actions.add(operation)
        asked.yield(operation)
        if let problem { throw problem }
    }

    private var wallTime: WallTime {
        get async {
            let snapshot = await session.snapshot()
            return snapshot.wallTime(of: snapshot.now)
        }
    }
}

/// Builds a cluster step by step.
struct ClusterSetup: Sendable {
    let session: any ClusterSession

    /// Adds `node1`, `node2` and so on, as defined by `NewNode.row`.
    func addNodes(_ count: Int, managers: Int? = nil) async throws {
        for node in NewNode.row(of: count, managers: managers) {
            _ = try await session.perform(.addNode(node))
        }
    }

    func label(_ hostname: String, _ key: String, _ value: String) async throws {
        let nodes = await session.snapshot().store.nodes
        guard let node = nodes.first(where: { $0.description.hostname == hostname }) else { return }
        _ = try await session.perform(node.updating { $0.labels[key] = value })
    }
}
