import Procedures
import Agents
import Basics
import Cells
import ClusterSession
import Forecasting
import MirrorKit
import Operations
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

@testable import Console
@testable import Reports

/// A running simulated cluster with a console attached, so screens reflect the real rules.
struct LiveCluster {
    private(set) var world: World
    var driver: ConsoleDriver
    /// Whether the console sees only the data that the Engine API exposes.
    private var isAttached = false
    /// Changes each snapshot, for a state that the simulation never reaches.
    var distortion: (@Sendable (inout ClusterSnapshot) -> Void)?
    private var requests: RequestID = 0
    private(set) var forecastCount = 0
    /// The notifications sent while the user is not watching the console.
    private(set) var notices: [SafeText] = []
    /// The requests made by a lesson.
    private(set) var lessonRequests: [LessonRequest] = []
    /// The requests made to the tab manager.
    private(set) var tabRequests: [TabRequest] = []

    /// Creates a swarm of nodes named node1, node2 and so on, and lets it settle for a minute.
    init(
        managers: Int = 1,
        workers: Int = 4,
        size: Size = Size(columns: 120, rows: 40)
    ) throws {
        world = World(seed: 11, catalog: .standard, name: "test", preloadsImages: true)
        driver = ConsoleDriver(nil, size: size)
        for number in 1...(managers + workers) {
            let role: NodeRole = number <= managers ? .manager : .worker
            try perform(.addNode(NewNode(hostname: "node\(number)", role: role)))
        }
        run(.seconds(60))
    }

    var store: Store { world.store }
    /// The screen's text without borders and with whitespace collapsed.
    var text: String {
        driver.text.split { " │\n".contains($0) }.joined(separator: " ")
    }

    /// The same after Ctrl-O has opened the details of the dialog.
    var details: String { driver.details.split { " │\n".contains($0) }.joined(separator: " ") }

    /// The findings that `skep status` would report.
    var findings: [Finding] {
        FindingList(snapshot, at: snapshot.wallTime(of: world.now)).all
    }

    private var snapshot: ClusterSnapshot {
        var snapshot = ClusterSnapshot(
            store: isAttached ? store.asReportedByEngine : store,
            now: world.now,
            epoch: ClusterBuilder.epoch,
            source: .simulated(name: "test"),
            clock: ClockState(),
            managers: world.managersSummary,
            topology: NetworkTopology()
        )
        snapshot.loadBalancers = world.loadBalancers
        snapshot.topology.troubled = world.networkTopology.troubled
        snapshot.topology.taskFaults = world.networkTopology.taskFaults
        snapshot.forecasts = isAttached ? .estimate : .exact
        distortion?(&snapshot)
        return snapshot
    }

    // MARK: - Time and requests

    /// Advances time and sends the console a snapshot every second, as a busy cluster does.
    mutating func run(_ time: Duration) {
        let end = world.now + time
        while world.now < end {
            _ = world.apply(.timePassed, at: min(end, world.now + .seconds(1)))
            look()
        }
    }

    /// Advances time with a single snapshot at the end.
    mutating func skip(_ time: Duration) {
        _ = world.apply(.timePassed, at: world.now + time)
        look()
    }

    private mutating func look() {
        driver.send(.time(ClusterBuilder.epoch + (world.now - .zero)))
        driver.send(.snapshot(snapshot))
        serve()
        var moves = driver.moves
        for message in moves.step(snapshot, send: { response(to: $0) }) { driver.send(message) }
        driver.moves = moves
    }

    @discardableResult
    mutating func perform(_ command: ClusterCommand) throws -> CommandOutcome {
        requests += 1
        var result = response(in: world.apply(.request(requests, command), at: world.now))
        while result == nil, let due = world.nextDeadline {
            result = self.response(in: world.apply(.timePassed, at: due))
        }
        return try #require(result, "the request hangs").get()
    }

    private func response(in effects: [Effect]) -> Result<CommandOutcome, EngineError>? {
        for case .response(requests, let result) in effects { return result }
        return nil
    }

    // MARK: - The console

    /// Opens a new console that sees the current objects but has no history.
    mutating func attachAgain() {
        driver = ConsoleDriver(nil, size: driver.model.size)
        look()
    }

    /// Opens a new console through the Engine API, which exposes less data.
    ///
    /// Forecasts become estimates.
    mutating func attachToEngine() {
        isAttached = true
        attachAgain()
    }

    mutating func command(_ line: String) {
        look()
        driver.command(line)
        serve()
    }

    /// Opens a dialog and selects its main button, even if a safer button has the focus.
    mutating func preview(_ line: String) {
        command(line)
        if driver.dialog?.focus == .alternative { type("<left>") }
    }

    mutating func send(_ message: ConsoleMessage) {
        driver.send(message)
        serve()
    }

    mutating func type(_ keys: String) {
        driver.type(keys)
        serve()
    }

    /// Sends a command after its preparations, as a session does.
    private mutating func perform(_ admitted: AdmittedCommand) throws -> CommandOutcome {
        var written: [ServiceID] = []
        func rebased(_ command: ClusterCommand) -> ClusterCommand {
            guard let id = command.service, written.contains(id), let spec = command.spec else {
                return command
            }
            return world.store.service(id)?.updating(to: spec) ?? command
        }
        for write in admitted.preparations {
            _ = try perform(rebased(write))
            written += [write.service].compactMap(\.self)
        }
        return try perform(rebased(admitted.command))
    }

    private mutating func response(to command: AdmittedCommand) -> Result<
        CommandOutcome, EngineError
    > {
        Result { try perform(command) }
            .mapError { $0 as? EngineError ?? EngineError(status: 500, message: "\($0)") }
    }

    private mutating func finish(_ cleanup: MarkerCleanup) {
        var runner = OperationRunner(cleanup)
        for _ in 0..<20 where !runner.isOver {
            for command in runner.step(snapshot) {
                runner.receive(response(to: command), now: world.now)
            }
        }
    }

    /// Runs the console's pending effects.
    private mutating func serve() {
        for effect in driver.takeEffects() {
            driver.moves.take(effect, in: store)
            switch effect {
            case .perform(let command, let id), .send(.command(let command, _, _), let id):
                driver.send(.outcome(id, response(to: command)))
            // This driver cannot await a procedure, so it runs the procedure's operation and plan.
            case .run(let procedure, let id) where procedure.base is CleanUp:
                finish(MarkerCleanup(store))
                driver.send(.run(id, .ended(.done)))
            case .run(let procedure, let id) where procedure.base is ActivateNodes:
                for node in store.nodes
                where procedure == AnyProcedure(ActivateNodes([store.argument(for: node.id)])) {
                    finish(MarkerCleanup(of: node, in: store))
                    let plan = NodeRequest(.availability(.active), of: node.id).plan(in: snapshot)
                    for command in plan.commands { _ = try? perform(command) }
                }
                driver.send(.run(id, .ended(.done)))
            case .forecast(let request, let id):
                let forecast =
                    isAttached
                    ? MirroredWorld.forecast(request, of: snapshot) { false }
                    : Forecaster.forecast(request, in: world, at: world.now, basis: .exact)
                forecastCount += 1
                driver.send(.forecast(id, .success(forecast)))
            case .rehearse(let rehearsal):
                let (script, id) = (rehearsal.script, rehearsal.id)
                let forecast =
                    isAttached
                    ? MirroredWorld.play(script, of: snapshot) { false }
                    : Forecaster.play(script, in: world, at: world.now, basis: .rehearsal)
                driver.send(.forecast(id, .success(forecast)))
            case .askPlacement(let question):
                do throws(EngineError) {
                    let report =
                        isAttached
                        ? try PlacementReader(mirror: snapshot.store).report(on: question)
                        : try world.placement(of: question)
                    driver.send(.placement(question, .success(report)))
                } catch {
                    driver.send(.placement(question, .failure(error)))
                }
            case .notify(let message): notices.append(message)
            case .lesson(let request): lessonRequests.append(request)
            case .tab(let request): tabRequests.append(request)
            default: break
            }
        }
    }

    // MARK: - Objects

    @discardableResult
    mutating func create(
        _ name: String,
        replicas: UInt64? = 1,
        image: String = "plain:1.0",
        _ change: (inout ServiceSpec) -> Void = { _ in }
    ) throws -> ServiceID {
        var spec = ServiceSpec(
            name: name,
            task: TaskSpec(container: ContainerSpec(image: image)),
            mode: replicas.map { .replicated(replicas: $0) } ?? .global
        )
        change(&spec)
        try perform(.createService(spec))
        return try service(name).id
    }

    mutating func update(_ name: String, _ change: (inout ServiceSpec) -> Void) throws {
        let service = try service(name)
        var spec = service.spec
        change(&spec)
        try perform(.updateService(service.id, version: service.meta.version, spec: spec))
    }

    /// Powers a node off, and waits until its tasks are replaced.
    mutating func lose(_ name: String) throws {
        try perform(.fault(.powerOff(try node(name).id)))
        run(.seconds(40))
    }

    mutating func set(_ availability: NodeAvailability, of name: String) throws {
        let node = try node(name)
        var spec = node.spec
        spec.availability = availability
        try perform(.updateNode(node.id, version: node.meta.version, spec: spec))
    }

    func service(_ name: String) throws -> Service { try #require(store.service(named: name)) }

    func node(_ name: String) throws -> Node {
        try #require(store.nodes.first { $0.description.hostname == name })
    }
}
