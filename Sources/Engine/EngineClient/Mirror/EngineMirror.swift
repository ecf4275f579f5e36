import Basics
import ClusterSession
import FoundationEssentials
import SwarmModel
import SwarmStore

/// Mirrors an engine's lists in a store, from which the console's screens read the live cluster.
///
/// Times are relative to 1970. An object that skep cannot decode is omitted and reported.
struct EngineMirror: Sendable {
    static let epoch = WallTime(nanoseconds: 0)

    private(set) var store: Store
    /// The node of the attached engine, to which the listed volumes belong.
    var ownNode: NodeID? {
        didSet {
            if ownNode == oldValue { return }
            bytes[.list(.volumes)] = nil
            bytes[.list(.containers)] = nil
        }
    }
    /// The standalone containers on the attached engine's node.
    private(set) var singleContainers: [StandaloneContainerInfo] = []
    /// The last raw response for each list, so that an identical response is not decoded again.
    private var bytes: [EngineRead: [UInt8]] = [:]
    /// The last ``EngineListing`` of each list.
    private var listings: [EngineList: any Sendable] = [:]
    private var counts: [ServiceID: EngineServiceCounts] = [:]
    /// The objects in each list that could not be decoded.
    private var unreadableObjects: [EngineList: [UnreadableObject]] = [:]
    /// The latest task specs of each service, with the JSON that they were decoded from.
    private var sharedSpecs: [ServiceID: [(json: [UInt8]?, spec: Shared<TaskSpec>)]] = [:]

    init() {
        var generator = SeededGenerator(seed: 0)
        store = Store(cluster: Cluster(id: ClusterID(using: &generator)))
    }

    /// The changes that a response caused.
    struct Difference: Sendable {
        var isThere = false
        /// The services whose task counts or version changed.
        var services: [ServiceID] = []
        /// Whether the event stream should have reported this change too.
        var isAnnounced = false
    }

    /// Merges a response into the store.
    ///
    /// - Throws: the decoding error. The store is unchanged in that case.
    /// - Returns: the changes.
    mutating func merge(_ response: [UInt8], to read: EngineRead) throws -> Difference {
        if bytes[read] == response { return Difference() }
        var difference = Difference(isThere: true)
        switch read {
        case .list(.cluster): try merge(cluster: response)
        case .list(.nodes): try merge(nodes: response)
        case .list(.services): difference = try merge(services: response)
        case .list(.networks): try merge(networks: response)
        case .list(.secrets): try merge(secrets: response)
        case .list(.configs): try merge(configs: response)
        case .list(.volumes): try merge(volumes: response)
        case .list(.containers): try merge(containers: response)
        case .list(.tasks): difference.isThere = try merge(tasks: response)
        case .tasksOf(let ids):
            let known = ids.flatMap { store.tasks(of: $0) }.map(\.id)
            difference.isThere = try merge(tasks: response, insteadOf: known)
        case .tasksOn(let ids):
            let known = ids.flatMap { store.tasks(on: $0) }
            difference.isThere = try merge(tasks: response, insteadOf: known.map(\.id))
            // A replacement may already run on another node, with no change in the task counts.
            let replaced = known.filter { $0.isDesired && store.task($0.id)?.isDesired != true }
            difference.services = replaced.map(\.serviceID).uniqued().filter(isThere)
        case .tasks(let ids): difference.isThere = try merge(tasks: response, insteadOf: ids)
        }
        remember(response, to: read)
        return difference
    }

    /// Caches a raw response.
    ///
    /// Only the latest response about tasks is kept, because task queries overlap.
    private mutating func remember(_ response: [UInt8], to read: EngineRead) {
        if case .list(let kind) = read, kind != .tasks {
            bytes[read] = response
            return
        }
        for key in bytes.keys {
            if case .list(let kind) = key, kind != .tasks { continue }
            bytes[key] = nil
        }
        bytes[read] = response
    }

    // MARK: - Merging lists

    mutating func merge(cluster bytes: [UInt8]) throws {
        let tree = try JSONValue(bytes: bytes)
        unreadableObjects[.cluster] = nil
        var cluster: Cluster
        do {
            cluster = try JSONDecoder().decode(EngineCluster.self, from: Data(bytes))
                .cluster(epoch: Self.epoch)
        } catch {
            let name = tree["Spec"]?["Name"]?.text ?? "default"
            unreadableObjects[.cluster] = [
                UnreadableObject(
                    reference: nil,
                    kind: "swarm",
                    name: name,
                    reason: error.readingProblem
                )
            ]
            return
        }
        let tokens = tree["JoinTokens"]
        if let worker = tokens?["Worker"]?.text, let manager = tokens?["Manager"]?.text {
            cluster.joinTokens = JoinTokens(worker: worker, manager: manager)
        }
        cluster.unlockKey = store.cluster.unlockKey
        store.mirror(cluster: cluster)
    }

    mutating func merge(nodes bytes: [UInt8]) throws {
        let nodes: [EngineNode] = try read(.nodes, bytes) { NodeID($0).map { .node($0) } }
        store.mirror(nodes: nodes.map { $0.node(epoch: Self.epoch) })
    }

    @discardableResult
    mutating func merge(services bytes: [UInt8]) throws -> Difference {
        let listed: [EngineService] = try read(.services, bytes) {
            ServiceID($0).map { .service($0) }
        }
        var difference = Difference(isThere: true)
        var numbers: [ServiceID: EngineServiceCounts] = [:]
        let services = listed.map { entry in
            let service = entry.service(epoch: Self.epoch)
            numbers[service.id] = entry.counts
            let isNewer = store.service(service.id)?.meta.version != service.meta.version
            if isNewer { difference.isAnnounced = true }
            if isNewer || counts[service.id] != entry.counts {
                difference.services.append(service.id)
            }
            return service
        }
        store.mirror(services: services)
        counts = numbers
        return difference
    }

    mutating func merge(networks bytes: [UInt8]) throws {
        let networks: [EngineNetwork] = try read(.networks, bytes) {
            NetworkID($0).map { .network($0) }
        }
        let own = networks.filter { $0.scope == "swarm" }
        store.mirror(networks: own.compactMap { $0.network(epoch: Self.epoch) })
    }

    mutating func merge(secrets bytes: [UInt8]) throws {
        let secrets: [EngineSecret] = try read(.secrets, bytes) { SecretID($0).map { .secret($0) } }
        store.mirror(secrets: secrets.map { $0.secret(epoch: Self.epoch) })
    }

    mutating func merge(configs bytes: [UInt8]) throws {
        let configs: [EngineConfig] = try read(.configs, bytes) { ConfigID($0).map { .config($0) } }
        store.mirror(configs: configs.map { $0.config(epoch: Self.epoch) })
    }

    mutating func merge(volumes bytes: [UInt8]) throws {
        let listed = try JSONValue(bytes: bytes)["Volumes"]?.elements ?? []
        let volumes = ownNode.map { node in listed.compactMap { Self.volume($0, on: node) } } ?? []
        for gone in Set(store.volumes).subtracting(volumes) {
            store.removeVolume(named: gone.name, on: gone.node)
        }
        for volume in volumes { store.create(volume) }
        // Discard the change log, which has no consumer in a mirror.
        _ = store.takeChanges()
    }

    mutating func merge(containers bytes: [UInt8]) throws {
        let listed = try JSONValue(bytes: bytes).elements
        singleContainers =
            ownNode.map { node in
                listed.compactMap { StandaloneContainerInfo($0, on: node) }
            } ?? []
    }

    private static func volume(_ value: JSONValue, on node: NodeID) -> Volume? {
        guard let name = value["Name"]?.text else { return nil }
        func texts(_ member: String) -> [String: String] {
            guard case .object(let members)? = value[member] else { return [:] }
            return Dictionary(members.map { ($0.key, $0.value.text ?? "") }) { first, _ in first }
        }
        let time = value["CreatedAt"]?.text.flatMap { WallTime(rfc3339: $0) } ?? epoch
        return Volume(
            name: name,
            node: node,
            driver: value["Driver"]?.text ?? "",
            labels: texts("Labels"),
            options: texts("Options"),
            createdAt: Moment(nanoseconds: time.nanoseconds)
        )
    }

    /// Merges the list of all tasks.
    ///
    /// - Returns: whether the list differs from the previous one.
    mutating func merge(tasks bytes: [UInt8]) throws -> Bool {
        let before = unreadableObjects[.tasks]
        let differs = store.mirror(tasks: try tasks(in: bytes))
        return differs || before != unreadableObjects[.tasks]
    }

    /// Merges a partial task list, which replaces the `known` tasks.
    mutating func merge(tasks bytes: [UInt8], insteadOf known: [TaskID]) throws -> Bool {
        let before = unreadableObjects[.tasks] ?? []
        let listed = try tasks(in: bytes, reusing: store)
        // Keep the unreadable tasks that this list did not cover. The next full list updates them.
        let named = Set(listed.map { ObjectReference.task($0.id) })
        let new = unreadableObjects[.tasks] ?? []
        let others = before.filter { old in
            !new.contains { $0.reference == old.reference }
                && old.reference.map { !named.contains($0) } ?? true
        }
        unreadableObjects[.tasks] = others + new
        let differs = store.mirror(tasks: listed, insteadOf: known)
        return differs || before != unreadableObjects[.tasks]
    }

    /// Decodes a task list, except for the tasks that have the same version in `known`.
    ///
    /// The full list reuses no tasks, because versions can repeat after a swarm is restored.
    private mutating func tasks(in bytes: [UInt8], reusing known: Store? = nil) throws
        -> [SwarmTask]
    {
        var tasks: [SwarmTask]
        do {
            // Looking up a name copies the service, so do it once for each service.
            var names: [ServiceID: String] = [:]
            tasks = try TaskListReader.tasks(in: bytes) {
                known?.task($0)
            } lookup: { service, json in
                let name = names[service] ?? name(of: service)
                names[service] = name
                return (name, try shared(json, of: service))
            }
            unreadableObjects[.tasks] = nil
        } catch {
            let listed: [EngineTask] = try read(.tasks, bytes) { TaskID($0).map { .task($0) } }
            tasks = listed.compactMap { task in
                task.serviceID.flatMap {
                    task.task(
                        epoch: Self.epoch,
                        serviceName: name(of: $0),
                        spec: shared(task.taskSpec, of: $0)
                    )
                }
            }
        }
        // Keep the earlier states that were observed, because an engine reports only the latest.
        for index in tasks.indices {
            guard let known = store.task(tasks[index].id) else { continue }
            tasks[index].milestones.keep(known.milestones)
        }
        return tasks
    }

    private func name(of service: ServiceID) -> String {
        store.service(service)?.name
            ?? unreadableObjects[.services]?.first { $0.reference == .service(service) }?.name
            ?? store.tasks(of: service).first?.serviceName ?? "\(service.short)"
    }

    private mutating func shared(
        _ json: ArraySlice<UInt8>,
        of service: ServiceID
    ) throws -> Shared<TaskSpec> {
        let known = sharedSpecs[service]?.first { $0.json?.elementsEqual(json) == true }
        if let known { return known.spec }
        let spec = try JSONDecoder().decode(TaskSpec.self, from: Data(json))
        return shared(spec, of: service, json: Array(json))
    }

    private mutating func shared(
        _ spec: TaskSpec,
        of service: ServiceID,
        json: [UInt8]? = nil
    ) -> Shared<TaskSpec> {
        let known = sharedSpecs[service]?.first { $0.spec.value == spec }?.spec
        if let known, json == nil { return known }
        let shared = known ?? Shared(spec)
        // Cache only the latest specs. Older tasks keep their own references.
        sharedSpecs[service] = [(json, shared)] + (sharedSpecs[service]?.prefix(7) ?? [])
        return shared
    }

    /// Returns the objects of a list that can be decoded, and records the others.
    private mutating func read<Value: Decodable & Sendable>(
        _ list: EngineList,
        _ bytes: [UInt8],
        reference: (String) -> ObjectReference?
    ) throws -> [Value] {
        let previous = listings[list] as? EngineListing<Value>
        let listing = try EngineListing(bytes, of: list.word, after: previous, reference: reference)
        if list != .tasks { listings[list] = listing }
        unreadableObjects[list] = listing.unreadable.isEmpty ? nil : listing.unreadable
        return listing.values
    }

    // MARK: - Queries

    /// The objects that the engine listed but skep cannot decode.
    var unreadable: [UnreadableObject] {
        EngineList.allCases.flatMap { unreadableObjects[$0] ?? [] }
    }

    /// Whether the service exists, even if it cannot be decoded.
    func isThere(_ service: ServiceID) -> Bool {
        store.service(service) != nil
            || unreadableObjects[.services]?.contains { $0.reference == .service(service) } == true
    }

    /// The services that have tasks in transition or an update in progress.
    var restless: Set<ServiceID> {
        var found = Set(
            store.services.filter {
                $0.updateStatus?.state == .updating || $0.updateStatus?.state == .rollbackStarted
            }.map(\.id)
        )
        for id in store.servicesWithTasks where store.service(id) != nil {
            let tally = store.tally(of: id)
            if tally.live - tally.waiting > tally.running || tally.running > tally.desired {
                found.insert(id)
            }
        }
        return found
    }

    /// Whether a restarted task has yet to survive the monitor period.
    ///
    /// A crash loop can have the same task counts in two service lists, so its tasks must be polled.
    func hasRecentRestart(_ id: ServiceID, at time: Moment) -> Bool {
        let monitor = (store.service(id)?.spec.update ?? .standard).effectiveMonitor
        let tasks = store.tasks(of: id)
        return tasks.contains { $0.state == .failed || $0.state == .complete }
            && tasks.contains { $0.isServing && time - $0.meta.updatedAt < monitor }
    }

    /// The number of tasks of each service that restarts tasks too quickly for polling of the
    /// service list to notice.
    var quick: [ServiceID: Int] {
        var found: [ServiceID: Int] = [:]
        for service in store.services where !service.spec.mode.isJob {
            let restart = service.spec.task.restart
            guard restart?.condition ?? .any != .none,
                restart?.effectiveDelay ?? RestartPolicy.standardDelay
                    < FastRestartingServices.delay
            else { continue }
            found[service.id] = store.tally(of: service.id).total
        }
        return found
    }

    /// The tasks whose service no longer exists.
    ///
    /// They shut down and are then removed.
    var orphans: Set<TaskID> {
        Set(
            store.servicesWithTasks.filter { !isThere($0) }
                .flatMap { store.tasks(of: $0).map(\.id) }
        )
    }

    /// The sorted addresses that the managers advertise, without ports.
    var managerHosts: [String] {
        let hosts = store.nodes.compactMap { node -> String? in
            guard let manager = node.manager else { return nil }
            let host = EngineAddress.hostAndPort(manager.address)?.host ?? node.status.address
            return ["", "0.0.0.0", "127.0.0.1", "[::]"].contains(host) ? nil : host
        }
        return Set(hosts).sorted()
    }

    mutating func takeUnlockKey(_ key: String?) {
        var cluster = store.cluster
        cluster.unlockKey = key
        store.mirror(cluster: cluster)
    }
}
