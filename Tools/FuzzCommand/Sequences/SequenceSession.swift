import Agents
import Basics
import ClusterSession
import Forecasting
import Hosting
import Machines
import MirrorKit
import SwarmModel
import SwarmStore
import SwarmWorld
import Synchronization
import UncheckedWrites

/// Shows a ``SequenceSwarm`` to a command as a real swarm would: with the Engine API's data and with estimates.
///
/// Only ``advance(by:)`` moves the swarm's clock.
final class SequenceSession: ClusterSession {
    private let state: Mutex<SequenceSwarm>
    private let mirror = Mutex<(edition: UInt64, store: Store)?>(nil)
    private let forecaster = MirrorForecaster { .zero }
    /// Runs the containers that copy volumes, which are not part of a swarm.
    private let engines: HostSession

    private let interference: Interference?
    private let firstRequest: RequestID
    /// The swarm at the moment when the command was killed.
    private let killed = Mutex<SequenceSwarm?>(nil)

    init(_ swarm: SequenceSwarm, engines: HostSession, meeting interference: Interference? = nil) {
        state = Mutex(swarm)
        self.engines = engines
        self.interference = interference
        firstRequest = swarm.requests
    }

    var swarm: SequenceSwarm { state.withLock { $0 } }
    var now: Moment { state.withLock { $0.now } }
    var isKilled: Bool { killed.withLock { $0 != nil } }
    /// The swarm that the command leaves.
    var remains: SequenceSwarm { killed.withLock { $0 } ?? swarm }

    /// A task cannot be killed, but it ends once its services are gone.
    func kill() {
        killed.withLock { $0 = $0 ?? swarm }
        state.withLock { swarm in
            for service in swarm.store.services {
                _ = try? swarm.perform(.removeService(service.id))
            }
        }
    }

    func advance(by time: Duration) { state.withLock { $0.run(time) } }

    private func snapshot(of store: Store, in world: World) -> ClusterSnapshot {
        var snapshot = ClusterSnapshot(
            store: store,
            now: world.now,
            epoch: WallTime(nanoseconds: 0),
            source: .simulated(name: world.name),
            managers: world.managersSummary
        )
        snapshot.forecasts = .estimate
        return snapshot
    }

    func snapshot() -> ClusterSnapshot {
        let world = swarm.world
        let store = mirror.withLock { mirror in
            if let mirror, mirror.edition == world.edition { return mirror.store }
            let store = world.store.asReportedByEngine
            mirror = (world.edition, store)
            return store
        }
        return snapshot(of: store, in: world)
    }

    func snapshots() -> AsyncStream<ClusterSnapshot> {
        AsyncStream { stream in
            stream.yield(snapshot())
            stream.finish()
        }
    }

    func perform(_ command: ClusterCommand) throws(EngineError) -> CommandOutcome {
        let outcome = try state.withLock { swarm throws(EngineError) in
            try swarm.perform(swarm.flaw?.corrupt(command, in: swarm.store) ?? command)
        }
        guard let interference, Int(swarm.requests - firstRequest) == interference.write else {
            return outcome
        }
        switch interference.kind {
        case .killResume, .killCancel: kill()
        case .lostResponse: throw .deadlineExceeded
        case .dockerLabel: state.withLock { $0.addLabel() }
        }
        return outcome
    }

    func logs(_ request: LogRequest) -> AsyncStream<[LogLine]> {
        let world = swarm.world
        let tasks: [SwarmTask] =
            switch request.target {
            case .task(let id): [world.store.task(id)].compactMap(\.self)
            case .service(let id): world.store.tasks(of: id)
            }
        return AsyncStream { stream in
            for task in tasks {
                let node = task.nodeID.flatMap { world.store.node($0) }
                stream.yield(
                    world.agents.logLines(
                        of: task,
                        node: node,
                        from: request.since ?? .zero,
                        to: world.now,
                        limit: request.tail
                    )
                )
            }
            stream.finish()
        }
    }

    func json(of reference: ObjectReference) -> String? {
        let world = swarm.world
        return ObjectJSON(snapshot(of: world.store, in: world)).text(of: reference)
    }

    func forecast(_ request: ForecastRequest) async throws(EngineError) -> Forecast {
        try await forecaster.forecast(request, of: snapshot())
    }

    func rehearse(_ script: any ForecastScript) async throws(EngineError) -> Forecast {
        try await forecaster.rehearse(script, of: snapshot())
    }

    func setClock(_ clock: ClockState) {}
    func close() {}
}

extension SequenceSession: MachineSession, EngineSource {
    func status(of node: NodeID) -> MachineStatus { .on }
    func readingRejection(by node: NodeID?) -> EngineError? { nil }
    func machine(of node: NodeID) -> MachineInfo? { MachineInfo(isPoweredOn: true) }
    func image(named reference: String) -> ImageInfo? { ImageInfo(reference: reference) }
    func plainData(of secret: SecretID) -> [UInt8]? { nil }
    func restart() {}

    func readWithMachines<Value: Sendable>(
        _ read: @Sendable (ClusterSnapshot, MachineStates) -> Value
    ) -> Value {
        let world = swarm.world
        return read(snapshot(of: world.store, in: world), MachineStates())
    }

    func engine(of machine: String) async -> any RunningEngine { await engines.engine(of: machine) }
    func machineEvents() async -> AsyncStream<EngineEvent> { await engines.machineEvents() }
}
