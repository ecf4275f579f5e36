package import Basics
package import ClusterSession
import Forecasting
import FoundationEssentials
package import SwarmModel
import SwarmStore

/// A session with a live Docker Swarm, by way of one of its managers' engines.
///
/// What changes is learned from the events stream and from short lists (``ReadSchedule``). When the
/// engine does not answer, the last state stays, says how old it is, and refuses changes;
/// reconnecting goes on for as long as the session does, and an engine that was reached over the
/// network is looked for at the swarm's other managers, too.
package actor EngineSession: ClusterSession {
    let attached: EngineTarget
    let patience: Duration
    var connection: EngineConnection
    let pin = ClusterPin()
    /// Addresses of former managers that turned out to belong to a different swarm.
    var foreignAddresses: Set<EngineAddress> = []
    /// Grows each time that another engine is gone to: answers of the last one count no more.
    var generation = 0
    var mirror = EngineMirror()
    var schedule: ReadSchedule
    var publisher = SnapshotFeed()
    var clock = EngineClock(showing: EngineSession.wallNow, at: .now)
    /// By this machine's clock.
    var lastContact: WallTime
    /// Why the engine does not answer; `nil` while it does.
    var trouble: String?
    var work: Task<Void, Never>?
    var events: Task<Void, Never>?
    var rescue: Task<Void, Never>?
    let nudges: AsyncStream<Void>
    let nudge: AsyncStream<Void>.Continuation
    let forecaster: MirrorForecaster
    /// Whether the engine is another skep's, whose nodes and containers are simulated.
    private(set) var isSimulated = false
    /// Whether that skep's replicas run for real all the same.
    private var hasRealReplicas = false
    var isClosed = false
    /// How many requests were sent, for those who measure.
    package internal(set) var requestCount = 0
    /// How often it woke up to see what is due, for those who measure.
    package internal(set) var rounds = 0
    /// How often all tasks were asked for.
    package internal(set) var fullListings = 0

    /// Attaches to the engine and reads the whole cluster once.
    ///
    /// An engine that is locked is attached to all the same: ``unlock(key:)`` opens it.
    ///
    /// - Throws: ``AttachFailure``, with a next step for the user.
    /// - Parameters:
    ///   - target: the engine, and how to reach it.
    ///   - patience: how long an engine that is well may be silent before it answers.
    /// - Returns: the session, with all that the engine knows.
    package static func attach(
        to target: EngineTarget,
        patience: Duration = .seconds(3)
    ) async throws(AttachFailure) -> EngineSession {
        let session = EngineSession(try await EngineConnection.open(target), patience)
        do throws(AttachFailure) {
            try await session.begin()
        } catch {
            await session.close()
            throw error
        }
        return session
    }

    private init(_ connection: EngineConnection, _ patience: Duration) {
        self.patience = patience
        attached = connection.target
        self.connection = connection
        self.connection.give(patience * 10)
        self.connection.identityCheck = { [pin] connection throws(EngineError) in
            try await pin.verify(connection)
        }
        lastContact = Self.wallNow
        schedule = ReadSchedule(now: .now)
        let start = ContinuousClock.now
        forecaster = MirrorForecaster { ContinuousClock.now - start }
        (nudges, nudge) = AsyncStream.makeStream(bufferingPolicy: .bufferingNewest(1))
    }

    private func begin() async throws(AttachFailure) {
        let standing = try await EngineStanding(of: connection.unverified)
        take(standing)
        isSimulated = standing.isSimulated
        hasRealReplicas = standing.hasRealReplicas
        if standing.isLocked {
            trouble = EngineStanding.lockedWords
        } else {
            await readWhatIsDue()
            if let trouble, schedule.failures > 0 {
                throw .helpless("\(connection.target.address)", trouble)
            }
        }
        work = Task { await readAgainAndAgain() }
        events = Task { await followEvents() }
    }

    func take(_ standing: EngineStanding) {
        mirror.ownNode = standing.node
        if let reading = standing.clock { clock.set(by: reading) }
    }

    /// The way to the engine in use, and the node that it is; `nil` as long as nobody has told.
    package var engine: (connection: EngineConnection, node: NodeID?) {
        (connection, mirror.ownNode)
    }

    // MARK: - The session's face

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
        nudge.finish()
        publisher.finish()
        await connection.close()
    }

    package func setClock(_ clock: ClockState) async throws(EngineError) {
        throw EngineError(status: 501, message: "a live cluster's time is everybody's")
    }

    var current: ClusterSnapshot {
        let now = clock.time(at: .now)
        let name = connection.target.name
        var snapshot = ClusterSnapshot(
            store: mirror.store,
            now: .zero + (now - EngineMirror.epoch),
            epoch: EngineMirror.epoch,
            source: isSimulated ? .served(context: name) : .live(context: name),
            managers: ManagersSummary(nodes: mirror.store.nodes)
        )
        snapshot.forecasts = .estimate
        snapshot.hasRealReplicas = hasRealReplicas
        snapshot.unreadable = mirror.unreadable
        snapshot.singleContainers = mirror.singleContainers
        snapshot.caution = connection.caution
        snapshot.lostContact = trouble.map {
            LostContact(since: lastContact, reason: $0 + searchWords)
        }
        return snapshot
    }

    static var wallNow: WallTime {
        WallTime(nanoseconds: Int64(Date().timeIntervalSince1970 * 1_000_000_000))
    }

    package func json(of reference: ObjectReference) async -> String? {
        guard let path = reference.enginePath else { return nil }
        return await json(at: path)
    }

    package func swarmJSON() async -> String? { await json(at: "/swarm") }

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
