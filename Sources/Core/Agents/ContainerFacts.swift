package import Basics
package import SwarmModel

/// The current state of a container, as its node's engine would report it.
package struct ContainerFacts: Hashable, Sendable {
    package var task: TaskID
    package var id: ContainerID
    /// When the container was created, or `nil` if it has not been created.
    package var createdAt: Moment?
    /// When the process started, or `nil` if it has not started.
    package var startedAt: Moment?
    package var health: ContainerHealth
    /// The number of consecutive failed probes that count toward the retries.
    package var failingStreak: Int
    /// The number of requests served, including health probes.
    package var requestsServed: Int
    /// The image size in bytes, or 0 if it is unknown.
    package var imageBytes: Int64
    package var isStopping: Bool
}

extension Agents {
    /// The containers on a node's engine, sorted by task ID.
    ///
    /// Terminated containers are excluded. O(containers on the node).
    package func containers(on node: NodeID, now: Moment) -> [ContainerFacts] {
        guard let session = sessionSlot(of: node).flatMap({ sessions[$0] }) else { return [] }
        return session.containers.compactMap { facts(inSlot: $0, now: now) }
            .sorted { $0.task < $1.task }
    }

    /// Returns a task's container, or `nil` if it does not exist or has terminated.
    package func container(of task: TaskID, now: Moment) -> ContainerFacts? {
        containerSlot(of: task).flatMap { facts(inSlot: $0, now: now) }
    }

    private func facts(inSlot slot: Int32, now: Moment) -> ContainerFacts? {
        guard let container = containers[slot], container.phase != .ended else { return nil }
        let age = container.age(at: now)
        let probe = container.run.flatMap { runs[$0]?.probe }
        return ContainerFacts(
            task: container.task,
            id: container.replica?.id ?? containerID(ofTaskSeed: container.seed),
            createdAt: container.readyAt,
            startedAt: container.startedAt,
            health: container.replica?.health ?? probe?.health
                ?? container.health.map { $0.health(at: age ?? 0) } ?? .none,
            failingStreak: probe?.streak
                ?? Int(container.health?.failingStreak(at: age ?? 0) ?? 0),
            requestsServed: age.map { Int(requests(container, age: $0)) } ?? 0,
            imageBytes: container.image < 0 ? 0 : images.profiles[Int(container.image)].sizeBytes,
            isStopping: container.phase == .stopping
        )
    }

    private func requests(_ container: Container, age: Int64) -> Int64 {
        if let health = container.health {
            return health.requests(by: age, extra: container.extraRequests)
        }
        guard container.image >= 0 else { return container.extraRequests }
        let rate = images.profiles[Int(container.image)].requestsPerSecond
        return HealthWatch.background(rate, age) + container.extraRequests
    }

    func containerID(ofTaskSeed id: UInt64) -> ContainerID {
        var random = KeyedRandom.generator(seed, id, .container)
        return ContainerID(using: &random)
    }
}
