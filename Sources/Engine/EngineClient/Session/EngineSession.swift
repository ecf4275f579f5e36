import UncheckedWrites
package import Basics
package import ClusterSession
import Forecasting
import FoundationEssentials
package import SwarmModel
import SwarmStore

/// A session with a live Docker Swarm, through the engine of one of its managers.
///
/// Changes are detected from the event stream and by polling small lists (``ReadSchedule``). While
/// the engine is unreachable, the session keeps the last state, reports its age and rejects
/// changes. It keeps reconnecting until it is closed. If the engine was reached over the network,
/// the session also tries the swarm's other managers.
package actor EngineSession: ClusterSession {
    /// Returns the routes to the managers, given the route to the attached engine.
    package typealias RouteFinder = @Sendable (EngineTarget, [Node]) -> [EngineTarget]

    let attached: EngineTarget
    let findRoutes: RouteFinder
    /// The routes for a failover, as they were when the engine became unreachable.
    var managerRoutes: [EngineTarget] = []
    let timeout: Duration
    var connection: EngineConnection
    let pin = ClusterPin()
    /// Addresses of former managers that turned out to belong to a different swarm.
    var foreignAddresses: Set<EngineAddress> = []
    /// Incremented on each failover, so that responses from the previous engine are ignored.
    var generation = 0
    var mirror = EngineMirror()
    var schedule: ReadSchedule
    var readTimes = ReadTimes()
    var publisher = SnapshotFeed()
    var clock = EngineClock(showing: EngineSession.wallNow, at: .now)
    /// The time of the last response, by the local clock.
    var lastContact: WallTime
    /// The reason why the engine is unreachable, or `nil` while it responds.
    var failure: String?
    /// Whether every list has been read at least once.
    var hasLoaded = false
    /// The error that ends the wait for the first state.
    var startFailure: AttachError?
    /// The status of the managers while the engine reports that it has no leader.
    var quorum: QuorumReport?
    var knownManagers: KnownManagers
    /// The hostnames of the known managers that an unresponsive engine has no contact with.
    var missingManagers: [String] = []
    var leaderCheck: Task<Void, Never>?
    var work: Task<Void, Never>?
    var events: Task<Void, Never>?
    var rescue: Task<Void, Never>?
    let nudges: AsyncStream<Void>
    let nudge: AsyncStream<Void>.Continuation
    let forecaster: MirrorForecaster
    /// Whether the engine is served by another skep, with simulated nodes and containers.
    private(set) var isSimulated = false
    /// Whether the engine is served by another skep whose replicas are real processes or
    /// containers.
    private var hasRealReplicas = false
    /// The reason why a simulated engine cannot save its cluster.
    var storageFailure: String?
    /// The lists that a socket proxy denies.
    var deniedLists: Set<EngineList> = []
    var registryChecks: [RegistryCheck.Key: RegistryCheck] = [:]
    var isClosed = false
    /// The number of requests sent, for measurements.
    package internal(set) var requestCount = 0
    /// The number of polling rounds, for measurements.
    package internal(set) var rounds = 0
    /// The number of requests for the full task list.
    package internal(set) var fullListings = 0

    init(_ connection: EngineConnection, _ timeout: Duration, _ findRoutes: @escaping RouteFinder) {
        self.findRoutes = findRoutes
        self.timeout = timeout
        attached = connection.target
        knownManagers = KnownManagers(cachedFor: connection.target)
        self.connection = connection
        self.connection.setTimeout(timeout * 10)
        self.connection.identityCheck = { [pin] connection throws(EngineError) in
            try await pin.verify(connection)
        }
        lastContact = Self.wallNow
        schedule = ReadSchedule(now: .now)
        let start = ContinuousClock.now
        forecaster = MirrorForecaster { ContinuousClock.now - start }
        (nudges, nudge) = AsyncStream.makeStream(bufferingPolicy: .bufferingNewest(1))
    }

    func take(_ status: EngineStatus) {
        mirror.ownNode = status.node
        storageFailure = status.storageFailure
        isSimulated = status.isSimulated
        hasRealReplicas = status.hasRealReplicas
        if let reading = status.clock { clock.set(by: reading) }
    }

    /// The current connection and its engine's node ID, which is `nil` until the engine reports it.
    package var engine: (connection: EngineConnection, node: NodeID?) {
        (connection, mirror.ownNode)
    }

    // MARK: - ClusterSession

    package var writeGate: WriteGate { connection.writeGate }

    package func restricted(by gate: WriteGate) async -> any ClusterSession {
        connection.writeGate = gate
        return self
    }

    package func snapshot() async -> ClusterSnapshot { current }

    package func snapshots() async -> AsyncStream<ClusterSnapshot> { publisher.join(current) }

    package func close() async {
        guard !isClosed else { return }
        isClosed = true
        work?.cancel()
        events?.cancel()
        rescue?.cancel()
        leaderCheck?.cancel()
        nudge.finish()
        publisher.finish()
        await connection.close()
    }

    package func setClock(_ clock: ClockState) async throws(EngineError) {
        throw EngineError(status: 501, message: "the clock of a live cluster cannot be changed")
    }

    var now: Moment { .zero + (clock.time(at: .now) - EngineMirror.epoch) }

    var current: ClusterSnapshot {
        let name = connection.target.name
        var snapshot = ClusterSnapshot(
            store: mirror.store,
            now: now,
            epoch: EngineMirror.epoch,
            source: isSimulated ? .served(context: name) : .live(context: name),
            managers: ManagersSummary(nodes: mirror.store.nodes)
        )
        snapshot.readAt = readTimes.oldest
        snapshot.forecasts = .estimate
        snapshot.hasRealReplicas = hasRealReplicas
        snapshot.unreadable = mirror.unreadable
        snapshot.deniedKinds = deniedLists.map(\.word).sorted()
        snapshot.concurrentRequests = connection.concurrentRequests
        snapshot.singleContainers = mirror.singleContainers
        snapshot.attachedNode = mirror.ownNode
        snapshot.caution = connection.caution
        snapshot.storageFailure = storageFailure
        snapshot.lostContact = problem.map {
            let search = failure == nil ? "" : searchText
            return LostContact(
                since: lastContact,
                reason: quorum?.description(adding: search) ?? $0 + search
            )
        }
        if let quorum, quorum.isQuorumLost { snapshot.managers = quorum.summary }
        if quorum != nil { snapshot.managers.leader = nil }
        return snapshot
    }

    /// The reason why the state is stale or incomplete, or `nil` if it is current.
    var problem: String? {
        guard let failure else { return hasLoaded ? nil : "loading the swarm's state" }
        if let quorum { return quorum.headline }
        guard !missingManagers.isEmpty else { return failure }
        return "\(failure); no contact with managers \(missingManagers.joined(separator: ", "))"
    }

    static var wallNow: WallTime {
        WallTime(nanoseconds: Int64(Date().timeIntervalSince1970 * 1_000_000_000))
    }

    package func json(of reference: ObjectReference) async -> String? {
        guard let path = reference.enginePath else { return nil }
        return await json(at: path)
    }

    package func swarmJSON() async -> String? {
        guard let bytes = try? await connection.swarm(),
            (try? pin.verify(bytes, from: connection.target.address)) != nil
        else { return nil }
        return try? OrderedJSON.indented(JSONValue(bytes: bytes))
    }

    private func json(at path: String) async -> String? {
        guard let bytes = try? await verifiedResponse(to: EngineRequest(.get, path)),
            let tree = try? JSONValue(bytes: bytes)
        else { return nil }
        return try? OrderedJSON.indented(tree)
    }

    package func logs(_ request: LogRequest) async -> AsyncStream<[LogLine]> {
        EngineLogs(request: request, session: self).lines()
    }
}
