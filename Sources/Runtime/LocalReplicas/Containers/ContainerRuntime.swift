package import Basics
package import EngineClient
package import Replicas
package import SwarmModel

/// Runs replicas as containers on the local Docker or Podman engine.
///
/// The engine holds the only persistent state. An event, a new goal and a restart are all handled
/// the same way: the runtime inspects the container, reports any changes, and takes one step toward
/// the goal. Either side can therefore be killed between any two calls.
package actor ContainerRuntime: ReplicaEngine {
    /// The known state of one task's container.
    struct LocalReplica {
        let name: String
        /// The replica and its desired state, or `nil` for an existing container that the cluster
        /// has not requested yet.
        var request: (replica: Replica, goal: ReplicaGoal)?
        var bridges: Set<String> = []
        /// Whether the existing container must be removed, regardless of its desired state.
        var isDiscarded = false
        var needsLook = false
        var work: Task<Void, Never>?
        var instance = ContainerInstance()
    }

    /// The state that is reset when the container is replaced.
    struct ContainerInstance {
        /// The container's last observed state, or `nil` if the engine has never reported it.
        var stage: InspectedContainer.Stage?
        var isRefused = false
        var reported: Set<ReplicaReport.Event> = []
        var healthRecord: HealthRecord?
        /// The last stop request that was carried out.
        var stop: ReplicaGoal?
        var isGraceOver = false
        var grace: Task<Void, Never>?
        var health: Task<Void, Never>?
        /// Log readers wait on these streams, which finish when the container has started or never
        /// will.
        var readers: [AsyncStream<Never>.Continuation] = []

        func end() {
            grace?.cancel()
            health?.cancel()
            for reader in readers { reader.finish() }
        }
    }

    /// The delay before retrying an engine that did not respond.
    static let pause = Duration.seconds(1)

    let engine: ContainerEngine
    let logins: RegistryLogins
    /// The directory for secrets and configs, or `nil` if this host has no in-memory directory.
    let memory: String?
    let emit: @Sendable (String) -> Void
    /// Limits concurrent starts, because more would slow the engine and delay its responses.
    let starts = ConcurrencyLimiter(atOnce: 6)
    /// Serializes the creation of networks and volumes, because older engines create two networks
    /// with the same name if the requests are concurrent.
    let shared = ConcurrencyLimiter(atOnce: 1)
    let events = AsyncStream.makeStream(of: ReplicaReport.self)
    let silence = AsyncStream.makeStream(of: Bool.self)

    var localReplicas: [TaskID: LocalReplica] = [:]
    /// The pulls in progress and the tasks waiting for them, keyed by image.
    var pulls: [String: (work: Task<Void, Never>, tasks: Set<TaskID>)] = [:]
    var watches: [Task<Void, Never>] = []
    var hasLeft = false

    /// Connects to the engine and finds the containers left by a previous run.
    ///
    /// - Parameters:
    ///   - target: the engine.
    ///   - directory: the cluster's state directory, which distinguishes its objects from those of
    ///     other clusters.
    ///   - report: receives messages about the engine for the user.
    /// - Throws: an error if the engine is unavailable.
    package init(
        _ target: EngineTarget,
        directory: String,
        report: @escaping @Sendable (String) -> Void = { _ in }
    ) async throws {
        let mark = RuntimePaths.name(of: directory)
        engine = try await ContainerEngine(.open(target), mark: mark)
        memory = try RuntimePaths.memory.map { try RuntimePaths.shared(at: $0, name: mark) }
        logins = RegistryLogins(environment: target.environment)
        self.emit = report
        for container in try await engine.containers() {
            guard let name = container["Names"]?.elements.first?.text?.dropFirst() else { continue }
            guard let text = container["Labels"]?[ContainerEngine.Label.task]?.text,
                let task = TaskID(text)
            else {
                try? await engine.remove(String(name))
                continue
            }
            let bridges = Set(InspectedContainer(json: container).networks.map(\.key))
            localReplicas[task] = LocalReplica(
                name: String(name),
                bridges: bridges,
                instance: ContainerInstance(stage: .created)
            )
        }
        removeStrayFiles()
    }

    package func reports() async -> AsyncStream<ReplicaReport> {
        if watches.isEmpty, !hasLeft {
            watches = [Task { await followEvents() }, Task { await followHeartbeat() }]
        }
        return events.stream
    }

    package func silences() async -> AsyncStream<Bool> { silence.stream }

    package func bring(_ replica: Replica, to goal: ReplicaGoal) async {
        let plan = plan(of: replica)
        var localReplica = localReplicas[replica.task] ?? LocalReplica(name: plan.name)
        if case .stopped = goal {
            // A stop request does not include ports and networks.
            localReplica.request = (localReplica.request?.replica ?? replica, goal)
        } else {
            localReplica.request = (replica, goal)
            localReplica.bridges = Set(plan.bridges.map(\.name))
        }
        localReplicas[replica.task] = localReplica
        look(at: replica.task)
    }

    package func remove(_ task: TaskID) async {
        localReplicas[task]?.request = nil
        localReplicas[task]?.isDiscarded = true
        look(at: task)
    }

    package func send(_ signal: UInt8, to task: TaskID) async {
        guard let name = localReplicas[task]?.name else { return }
        try? await engine.send("\(signal)", to: name)
    }

    package func removeVolume(_ name: String, on node: String) async {
        let volume = ContainerPlan.name(engine.mark, node, name)
        do throws(EngineError) {
            guard try await engine.volumes().contains(volume) else { return }
            // Containers that are kept for their logs still reference the volume.
            for holder in try await engine.containers(["volume": [volume]]) {
                if holder["State"] != "running", let id = holder["Id"]?.text {
                    try await engine.remove(id)
                }
            }
            try await engine.call(.delete, "/volumes/\(volume)")
        } catch {
            emit(
                """
                cannot remove volume \(name), so its data remains on the engine as \(volume): \
                \(error.message)
                """
            )
        }
    }

    package func known() async -> [TaskID] { localReplicas.keys.sorted() }

    package func leave() async {
        stopWork()
        await engine.connection.close()
    }

    package func volumeNames() async throws -> [String] { try await engine.volumes() }

    package func removeEverything() async throws {
        stopWork()
        let containers = try await engine.containers().compactMap { $0["Id"]?.text }
        try await withThrowingDiscardingTaskGroup { [engine, starts] group in
            for id in containers {
                group.addTask {
                    try await starts.take { () throws(EngineError) in try await engine.remove(id) }
                }
            }
        }
        if let memory { Files.remove(memory) }
        for name in try await engine.networks() {
            try await engine.call(.delete, "/networks/\(name)")
        }
        for name in try await engine.volumes() {
            try await engine.call(.delete, "/volumes/\(name)")
        }
        await engine.connection.close()
    }

    private func stopWork() {
        hasLeft = true
        let all = watches + pulls.values.map(\.work) + localReplicas.values.compactMap(\.work)
        for work in all { work.cancel() }
        for localReplica in localReplicas.values { localReplica.instance.end() }
        events.continuation.finish()
        silence.continuation.finish()
    }

    func plan(of replica: Replica) -> ContainerPlan {
        ContainerPlan(replica: replica, mark: engine.mark, traits: engine.traits)
    }
}
