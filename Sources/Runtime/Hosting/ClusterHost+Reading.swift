import Agents
import Basics
package import ClusterSession
import SwarmModel
import SwarmStore
package import SwarmWorld

extension ClusterHost {
    /// Processes everything that is due and returns the cluster's current state.
    package func snapshot() -> ClusterSnapshot {
        look()
        return makeSnapshot()
    }

    nonisolated var isEstimated: Bool { hasRealReplicas || origin != nil }

    func makeSnapshot() -> ClusterSnapshot {
        var snapshot = ClusterSnapshot(
            store: world.store,
            now: now,
            epoch: identity.epoch,
            source: .simulated(name: identity.name),
            clock: virtualClock.state,
            managers: world.managersSummary,
            topology: topology
        )
        snapshot.loadBalancers = world.loadBalancers
        snapshot.forecasts = isEstimated ? .estimate : .exact
        snapshot.hasRealReplicas = hasRealReplicas
        snapshot.storageFailure = keeper.failure?.storageAdvice
        snapshot.origin = origin
        snapshot.era = era
        snapshot.earliest = hasRealReplicas ? nil : earliestMoment
        snapshot.singleContainers = singleContainers
        return snapshot
    }

    /// The network topology, cached until it changes, because computing it copies the whole cluster
    /// state.
    private var topology: NetworkTopology {
        if topologyReading.isOutdated(world.topologyEdition) { topologyReading.read(world) }
        return topologyReading.reading
    }

    /// Returns whether a node's machine is powered on, powered off, or has left the swarm.
    func status(of node: NodeID) -> MachineStatus {
        look()
        return lastStatus(of: node)
    }

    private func lastStatus(of node: NodeID) -> MachineStatus {
        world.agents.hasLeft(node) ? .left : world.agents.isPoweredOn(node) ? .on : .off
    }

    func readWithMachines<Value: Sendable>(
        _ read: @Sendable (ClusterSnapshot, MachineStates) -> Value
    ) -> Value {
        let statuses = MachineStates(
            status: { self.lastStatus(of: $0) },
            readingRejection: { self.world.readingRejection(by: $0) }
        )
        return read(snapshot(), statuses)
    }

    /// Returns the error that a node's engine gives for a read of the swarm's state, if any.
    func readingRejection(by node: NodeID?) -> EngineError? {
        look()
        return world.readingRejection(by: node)
    }

    /// Streams up to about 60 snapshots per second.
    ///
    /// A slow reader gets only the latest.
    package func snapshots() -> AsyncStream<ClusterSnapshot> {
        guard !isClosed else { return AsyncStream { $0.finish() } }
        return publisher.subscribe(first: snapshot()) { [weak self] number in
            Task { await self?.unsubscribe(number) }
        }
    }

    /// The number of snapshots published so far.
    package var publishedCount: UInt64 { publisher.version }

    private func unsubscribe(_ number: UInt64) { publisher.unsubscribe(number) }

    /// Returns the complete simulation state, for callers that need more than a snapshot or run
    /// experiments.
    ///
    /// The result is a copy, so changing it does not affect the cluster.
    package func worldNow() -> World {
        look()
        return world
    }

    /// Returns the complete simulation state and the cluster's current time.
    ///
    /// The time stored in the state may lag behind, because it advances only when work is
    /// processed.
    func worldAndMoment() -> (world: World, moment: Moment) { (worldNow(), now) }

    /// Returns the plaintext of a secret, for a container that mounts it.
    ///
    /// Returns `nil` if the secret no longer exists or cannot be decrypted.
    func plainData(of id: SecretID) -> [UInt8]? {
        guard let secret = world.store.secret(id) else { return nil }
        return try? secrets.plainData(of: secret.spec.data, journal: keeper.journal)
    }

    /// Returns the state that a log reader needs.
    func logView() -> LogSnapshot {
        look()
        return LogSnapshot(
            store: world.store,
            agents: world.agents,
            now: now,
            version: publisher.version,
            isClosed: isClosed
        )
    }

    /// Suspends a log reader until anything other than `version` is published or the given time is
    /// reached.
    ///
    /// Returns early if the reader's task is canceled, and immediately if the host is closed.
    func waitForEvent(after version: UInt64, until moment: Moment?) async {
        guard !isClosed, version == publisher.version else { return }
        let time = moment.flatMap { virtualClock.time(of: $0) }
        let number = readers.nextNumber()
        await withTaskCancellationHandler {
            await withCheckedContinuation { continuation in
                if Task.isCancelled { return continuation.resume() }
                readers.add(number, until: time, continuation)
                rearm()
            }
        } onCancel: {
            Task { await readerLeft(number) }
        }
    }

    private func readerLeft(_ number: UInt64) { readers.wake(number) }
}

/// Caches the network topology until it changes.
struct TopologyCache {
    private var version: UInt64?
    private(set) var reading = NetworkTopology()

    func isOutdated(_ newest: UInt64) -> Bool { version != newest }

    mutating func read(_ world: World) {
        reading = world.networkTopology
        version = world.topologyEdition
    }
}

/// The log readers that are waiting for more lines.
struct LogReaders {
    private struct Waiting {
        let time: Duration?
        let continuation: CheckedContinuation<Void, Never>
    }

    private var waiting: [UInt64: Waiting] = [:]
    private var count: UInt64 = 0

    var isEmpty: Bool { waiting.isEmpty }

    /// The next reader's wake-up time, on the host's clock.
    var nextTime: Duration? { waiting.values.compactMap(\.time).min() }

    mutating func nextNumber() -> UInt64 {
        count += 1
        return count
    }

    mutating func add(
        _ number: UInt64,
        until time: Duration?,
        _ continuation: CheckedContinuation<Void, Never>
    ) {
        waiting[number] = Waiting(time: time, continuation: continuation)
    }

    mutating func wake(_ number: UInt64) {
        waiting.removeValue(forKey: number)?.continuation.resume()
    }

    mutating func wake(upTo time: Duration) {
        for (number, reader) in waiting where reader.time.map({ $0 <= time }) ?? false {
            wake(number)
        }
    }

    mutating func wakeAll() {
        for number in waiting.keys { wake(number) }
    }
}
