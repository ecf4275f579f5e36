import Basics
import ClusterSession
import Compose
import Operations
import Sending
import Stacks
import SwarmModel
import SwarmStore
import Synchronization
import Testing
import UncheckedWrites

/// A stub cluster that only stores objects.
///
/// It records every command and rejects the commands that a test specifies.
actor StubSession: ClusterSession {
    private(set) var store: Store
    private(set) var commands: [ClusterCommand] = []
    private var random = SeededGenerator(seed: 11)
    private var silent: Set<String> = []
    private var rejections: [String: EngineError] = [:]
    private var single: (command: String, error: EngineError)?
    /// The registry's response for each image, or `nil` if there is no registry.
    private var registry: [String: ResolvedImage]?
    /// The engine's networks other than the swarm's, by name.
    private var local: [String: FoundNetwork] = [:]
    private var lookups = 0
    /// Whether the user's login works, or `nil` if the cluster is simulated.
    private var hasValidLogin: Bool?
    /// An earlier state, and the number of snapshots that still show it.
    private var lag: (store: Store, snapshots: Int)?
    private var concurrentRequests = 1
    /// The highest number of concurrent registry lookups.
    private(set) var peakLookups = 0
    private(set) var options: [RequestOptions] = []

    init() {
        var random = SeededGenerator(seed: 5)
        store = Store(cluster: Cluster(id: ClusterID(using: &random)))
    }

    /// Makes all later commands with this name prefix fail.
    func refuse(_ command: String, with error: EngineError) { rejections[command] = error }

    func refuseNothing() { rejections = [:] }

    /// Makes the next command with this name prefix fail.
    func refuseOnce(_ command: String, with error: EngineError) { single = (command, error) }

    /// Makes all later commands with this name prefix hang.
    func fallSilent(at command: String) { silent.insert(command) }

    func forget() { (commands, options) = ([], []) }

    /// Adds a registry that resolves only the given images to their digests.
    func register(_ images: [String: String]) {
        registry = images.mapValues { ResolvedImage(reference: $0) }
    }

    /// Makes this a live cluster on which the images of `private.example` need a login.
    func requireLogin(isValid: Bool) { hasValidLogin = isValid }

    func isDenied(_ image: ImageReference, withLogin: Bool) -> Bool {
        image.domain == "private.example" && !(withLogin && hasValidLogin == true)
    }

    func register(_ image: String, as resolved: ResolvedImage) { registry = [image: resolved] }

    func add(_ network: FoundNetwork, named name: String) { local[name] = network }

    func resolveImage(_ image: String) async throws(EngineError) -> ResolvedImage? {
        guard let registry else { return nil }
        lookups += 1
        peakLookups = max(peakLookups, lookups)
        for _ in 0..<100 { await Task.yield() }
        lookups -= 1
        guard let found = registry[image] else {
            let errors = ["web:typo": "manifest unknown", "web:private": "unauthorized"]
            let message = errors[image] ?? "image \(image) could not be accessed"
            throw EngineError(status: 500, message: message)
        }
        return found
    }

    func network(called name: String) -> FoundNetwork? {
        local[name] ?? store.network(named: name).map { FoundNetwork(id: $0.id) }
    }

    /// Compares the data as a manager that holds it would.
    ///
    /// Returns `nil` if the data is sealed.
    func holds(_ data: [UInt8], in secret: Secret) -> Bool? {
        guard case .plain(let held)? = store.secret(secret.id)?.spec.data else { return nil }
        return held == data
    }

    func perform(
        _ command: ClusterCommand,
        options: RequestOptions
    ) async throws(EngineError) -> CommandOutcome {
        self.options.append(options)
        return try await perform(command)
    }

    /// Changes the store out of band.
    func edit(_ change: @Sendable (inout Store) -> Void) {
        store.beginTransaction()
        change(&store)
    }

    /// Makes the next snapshots show the current state, whatever changes.
    func freeze(snapshots: Int) { lag = (store, snapshots) }

    /// Makes the session ask for concurrent requests, as it does over a slow link.
    func slowDown() { concurrentRequests = 8 }

    func snapshot() -> ClusterSnapshot {
        lag?.snapshots -= 1
        var snapshot = ClusterSnapshot(
            store: lag.flatMap { $0.snapshots >= 0 ? $0.store : nil } ?? store,
            now: .zero,
            epoch: WallTime(nanoseconds: 0),
            source: hasValidLogin == nil ? .simulated(name: "stub") : .live(context: "stub"),
            managers: ManagersSummary(nodes: [])
        )
        snapshot.concurrentRequests = concurrentRequests
        return snapshot
    }

    func snapshots() -> AsyncStream<ClusterSnapshot> { AsyncStream { $0.finish() } }
    func logs(_ request: LogRequest) -> AsyncStream<[LogLine]> { AsyncStream { $0.finish() } }
    func json(of reference: ObjectReference) -> String? {
        guard case .service(let id) = reference, let service = store.service(id) else { return nil }
        return #"{"Version": {"Index": \#(service.meta.version)}}"#
    }
    func setClock(_ clock: ClockState) throws(EngineError) {}
    func close() {}

    func perform(_ command: ClusterCommand) async throws(EngineError) -> CommandOutcome {
        let word = String("\(command)".prefix { $0 != "(" })
        if silent.contains(word) {
            for await _ in AsyncStream<Never>.makeStream().stream {}
            throw .canceled
        }
        if let error = rejections[word] { throw error }
        if let rejection = single, rejection.command == word {
            single = nil
            throw rejection.error
        }
        commands.append(command)
        store.beginTransaction()
        return CommandOutcome(createdID: try execute(command))
    }

    private func execute(_ command: ClusterCommand) throws(EngineError) -> String? {
        switch command {
        case .createNetwork(let spec):
            return create(Network(id: NetworkID(using: &random), spec: spec))
        case .createSecret(let spec):
            let secret = Secret(id: SecretID(using: &random), spec: spec)
            store.put(secret)
            return "\(secret.id)"
        case .createConfig(let spec):
            let config = Config(id: ConfigID(using: &random), spec: spec)
            store.put(config)
            return "\(config.id)"
        case .createService(let spec):
            let service = Service(id: ServiceID(using: &random), spec: spec)
            store.put(service)
            return "\(service.id)"
        case .updateService(let id, let version, let spec): try update(id, version, spec)
        case .updateConfig(let id, _, let labels): relabel(id, labels)
        case .removeService(let id): store.remove(id)
        case .removeNetwork(let id): store.remove(id)
        case .removeSecret(let id): store.remove(id)
        case .removeConfig(let id): store.remove(id)
        default: break
        }
        return nil
    }

    private func create(_ network: Network) -> String {
        store.put(network)
        return "\(network.id)"
    }

    private func update(
        _ id: ServiceID,
        _ version: UInt64,
        _ spec: ServiceSpec
    ) throws(EngineError) {
        guard var service = store.service(id), service.meta.version == version else {
            throw .outOfSequence
        }
        service.spec = spec
        store.rewrite(service)
    }

    private func relabel(_ id: ConfigID, _ labels: [String: String]) {
        guard var config = store.config(id) else { return }
        config.spec.labels = labels
        store.put(config)
    }
}

/// Collects the output lines of a deployment.
final class Lines: Sendable {
    private let collected = Mutex<[String]>([])
    var all: [String] { collected.withLock { $0 } }
    func take(_ line: String) { collected.withLock { $0.append(line) } }
    func take(_ event: StackEvent) { take(event.line) }
}

/// Loads a stack from Compose text and the files that it references.
func stack(_ text: String, files: [String: String] = [:]) throws(ComposeError) -> ComposeStack {
    let input = ComposeInput(files: [SourceFile(path: "stack.yml", text: text)])
    return try ComposeLoader.load(input) { path throws(UnreadableFile) in
        guard let text = files[path] else { throw UnreadableFile(reason: "no such file") }
        return Array(text.utf8)
    }
}

extension StubSession {
    /// Deploys a stack and returns the output lines.
    func deploy(
        _ stack: ComposeStack,
        as name: String,
        _ options: StackOptions = StackOptions()
    ) async throws(StackError) -> [String] {
        let lines = Lines()
        try await self.deploy(stack, as: name, options: options) {
            lines.take($0)
        }
        return lines.all
    }

    /// Deploys a stack, and returns the number of its entry.
    @discardableResult
    func record(_ stack: ComposeStack, as name: String = "demo", message: String = "") async throws
        -> Int?
    {
        var request = try await StackRequest(stack, as: name).lookedUp(in: self)
        request.message = message
        return try await deploy(request, isRecorded: true).number
    }

    /// Returns the lines of a plan, omitting unchanged objects.
    func plan(
        _ stack: ComposeStack,
        as name: String,
        _ options: StackOptions = StackOptions()
    ) async throws -> [String] {
        let request = try await StackRequest(stack, as: name, options: options).lookedUp(in: self)
        let plan = StackPlan(request, in: store)
        return plan.notes.map(\.line.text)
            + plan.items.filter { $0.change != .unchanged }.map(\.text)
    }

    func remove(_ name: String) async throws(StackError) -> [String] {
        let lines = Lines()
        try await StackRemoval(session: self).remove(name) { lines.take($0) }
        return lines.all
    }
}
