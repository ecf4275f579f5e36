import Operations
import Agents
import Basics
import ClusterSession
import DockerCommands
import ProgramKit
import SwarmModel
import SwarmStore
import SwarmWorld
import UndoKit

/// A simulated swarm, and the truth about it that the judge reads from its tasks and containers.
struct SequenceSwarm: Sendable {
    /// The label that another client adds.
    static let label = "team"

    private(set) var world: World
    var flaw: OperationFlaw?
    private(set) var hasLabeled = false
    /// Whether Swarm has rolled the main service back to a crash, even if only for a moment.
    private(set) var hasRestoredCrash = false
    var writers: WriterWatch?
    /// The number of accepted writes to services and nodes.
    private(set) var writeCount = 0
    private(set) var requests: RequestID = 0

    init(nodeCount: Int) throws {
        world = World(seed: 1, catalog: SequenceStack.catalog, name: "test", preloadsImages: true)
        for number in 1...nodeCount {
            try perform(
                .addNode(NewNode(hostname: "node\(number)", role: number == 1 ? .manager : .worker))
            )
        }
        run(.seconds(30))
    }

    var store: Store { world.store }
    var now: Moment { world.now }

    mutating func run(_ time: Duration) {
        let end = now + time
        while let due = world.nextDeadline, due <= end { _ = apply(.timePassed, at: due) }
        _ = apply(.timePassed, at: end)
    }

    @discardableResult
    mutating func perform(_ command: ClusterCommand) throws(EngineError) -> CommandOutcome {
        var command = command
        // A host would encrypt the data first.
        if case .createSecret(var spec) = command {
            spec.data = .sealed([], size: 1)
            command = .createSecret(spec)
        }
        requests += 1
        var effects = apply(.request(requests, command), at: now)
        while true {
            for case .response(requests, let result) in effects {
                let outcome = try result.get()
                if case .updateNode = command { writeCount += 1 }
                if command.service != nil { writeCount += 1 }
                return outcome
            }
            guard let due = world.nextDeadline else { throw .deadlineExceeded }
            effects = apply(.timePassed, at: due)
        }
    }

    private mutating func apply(_ input: Input, at moment: Moment) -> [Effect] {
        let edition = world.edition
        let effects = world.apply(input, at: moment)
        guard world.edition != edition else { return effects }
        writers?.observe(world)
        if let main, main.isRolledBackBySwarm, main.tag == "crash" { hasRestoredCrash = true }
        return effects
    }

    /// Adds another client's label to the main service.
    mutating func addLabel() {
        guard let service = main else { return }
        var spec = service.spec
        spec.labels[Self.label] = "payments"
        hasLabeled = (try? perform(service.updating(to: spec))) != nil
    }

    /// Sends the writes of a docker command, and does not wait.
    mutating func docker(_ words: [String]) throws {
        guard case .call(let invocation) = try DockerGrammar.read(words) else {
            throw ProgramError("not a docker command: \(words)")
        }
        let caller = CallerEnvironment(store: store, volumeNode: nil)
        let commands = try CommandPlan(invocation, in: caller).commands
        if commands.isEmpty { throw ProgramError("docker has rejected \(words)") }
        for command in commands { try perform(command) }
    }
}

// MARK: - The truth

extension SequenceSwarm {
    var services: [Service] { store.services.filter { $0.name.hasPrefix("shop_") } }
    var main: Service? { store.service(named: SequenceStack.main) }

    var tags: UndoModel.Stack {
        Dictionary(uniqueKeysWithValues: services.map { ($0.name, $0.tag) })
    }

    /// Returns the tasks that have served for some time, without those of a crashing release.
    func serving(_ service: Service, for time: Duration = .zero) -> [SwarmTask] {
        store.tasks(of: service.id).filter { task in
            guard task.isServing, task.tag != "crash", let start = world.startOfContainer(of: task)
            else { return false }
            return now - start >= time
        }
    }

    /// Whether all replicas run the service's release.
    func works(_ service: Service, for time: Duration = .zero) -> Bool {
        // A client runs for a moment even while its database is down.
        let isClient =
            !service.spec.task.container.command.isEmpty
            || !service.spec.task.container.args.isEmpty
        if isClient, main.map({ serving($0).isEmpty }) == true { return false }
        return service.replicas > 0
            && serving(service, for: time).count { $0.tag == service.tag } == service.replicas
    }

    /// Whether an update has replaced every old task, and only its last new task has yet to serve.
    func almostWorks(_ service: Service) -> Bool {
        let desired = store.tasks(of: service.id).filter(\.isDesired)
        let count = serving(service).count { $0.tag == service.tag }
        return service.updateStatus?.state == .updating && count > 0
            && count == service.replicas - 1 && desired.allSatisfy { $0.tag == service.tag }
    }

    /// Whether every service has worked for some time, and has no unfinished update or temporary change.
    func isHealthy(for time: Duration = .zero) -> Bool {
        services.allSatisfy {
            works($0, for: time) && $0.spec.marker == nil && $0.updateStatus?.state.isActive != true
                && $0.updateStatus?.state.isPaused != true
        }
    }

    /// Whether an update has yet to replace the release before it, or to show that it works.
    func isUnfinished(_ service: Service) -> Bool {
        [.updating, .paused].contains(service.updateStatus?.state) && !works(service)
            && (service.tag == "crash" || serving(service).contains { $0.tag != service.tag })
    }

    /// The services of an idle swarm that lack a replica, or keep replacing one.
    var failing: [String] {
        services.filter { serving($0, for: .seconds(30)).count < $0.replicas }.map(\.name)
    }

    /// Whether a task or a previous spec still has a release.
    func remembers(_ tag: String, of name: String) -> Bool {
        guard let service = store.service(named: name) else { return false }
        return service.previousSpec?.task.container.image.hasSuffix(":" + tag) == true
            || store.tasks(of: service.id).contains { $0.tag == tag }
    }
}

extension World {
    /// When a task's process started, or `nil` if it does not run.
    ///
    /// A process that is stopping still runs.
    func startOfContainer(of task: SwarmTask) -> Moment? {
        agents.container(of: task.id, now: now)?.startedAt.flatMap { $0 <= now ? $0 : nil }
    }
}

extension Service {
    var tag: String { String(spec.task.container.image.drop { $0 != ":" }.dropFirst()) }
    var replicas: Int { Int(spec.mode.replicas ?? 0) }
}

extension SwarmTask {
    var tag: String { String(image.drop { $0 != ":" }.dropFirst()) }
}
