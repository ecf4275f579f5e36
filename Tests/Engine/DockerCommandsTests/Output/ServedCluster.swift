import Basics
import ClusterSession
import SwarmModel
import SwarmStore

@testable import DockerCommands

/// The cluster that Docker's output was recorded against.
///
/// It has four nodes, one of them drained, and runs a stack, a job, a failing service and a service
/// with no suitable node.
struct ServedCluster {
    let engine: TargetEngineState
    private let nodes: [JSONValue]
    private var store: Store { engine.store }
    private var epoch: WallTime { engine.snapshot.epoch }

    /// Created once, because all examples use the same cluster.
    static let shared = Result { try ServedCluster() }

    private init() throws {
        func list<Object: Decodable>(_ text: String) throws -> [Object] {
            try Self.read(text).elements.map { try $0.decoded(Object.self) }
        }
        let swarm = try Self.read(ServedObjects.swarm)
        let epoch = WallTime(rfc3339: swarm["CreatedAt"]?.text ?? "") ?? WallTime(nanoseconds: 0)
        var cluster = try swarm.decoded(EngineCluster.self).cluster(epoch: epoch)
        cluster.joinTokens = JoinTokens(
            worker: swarm["JoinTokens"]?["Worker"]?.text ?? "",
            manager: swarm["JoinTokens"]?["Manager"]?.text ?? ""
        )
        var store = Store(cluster: cluster)
        store.mirror(
            nodes: try list(ServedObjects.nodes).map { (node: EngineNode) in node.node(epoch: epoch)
            }
        )
        let services: [EngineService] = try list(ServedObjects.services)
        store.mirror(services: services.map { $0.service(epoch: epoch) })
        let networks: [EngineNetwork] = try list(ServedObjects.networks)
        store.mirror(networks: networks.compactMap { $0.network(epoch: epoch) })
        let secrets: [EngineSecret] = try list(ServedObjects.secrets)
        store.mirror(secrets: secrets.map { $0.secret(epoch: epoch) })
        let configs: [EngineConfig] = try list(ServedObjects.configs)
        store.mirror(configs: configs.map { $0.config(epoch: epoch) })
        let tasks: [EngineTask] = try list(ServedObjects.tasks)
        store.mirror(
            tasks: tasks.compactMap { task in
                let service = task.serviceID.flatMap { store.service($0) }
                return task.task(
                    epoch: epoch,
                    serviceName: service?.name ?? "",
                    spec: Shared(task.taskSpec)
                )
            }
        )
        let first = store.nodes.first { $0.description.hostname == "node1" }
        for volume in try Self.read(ServedObjects.volumes).elements {
            guard let first else { continue }
            let created = WallTime(rfc3339: volume["CreatedAt"]?.text ?? "") ?? epoch
            store.create(
                Volume(
                    name: volume["Name"]?.text ?? "",
                    node: first.id,
                    labels: try volume["Labels"]?.decoded([String: String].self) ?? [:],
                    createdAt: .zero + (created - epoch)
                )
            )
        }
        nodes = try Self.read(ServedObjects.nodes).elements
        let now = WallTime(rfc3339: "2026-12-20T14:18:48Z") ?? epoch
        let snapshot = ClusterSnapshot(
            store: store,
            now: .zero + (now - epoch),
            epoch: epoch,
            source: .simulated(name: "default"),
            managers: ManagersSummary(nodes: store.nodes)
        )
        engine = TargetEngineState(
            snapshot,
            node: first?.id,
            machine: Self.machine(first.map { store.tasks(on: $0.id) } ?? []),
            version: "0.1.0"
        )
    }

    private static func read(_ text: String) throws -> JSONValue {
        try JSONValue(bytes: Array(text.utf8))
    }

    private static func machine(_ tasks: [SwarmTask]) -> MachineInfo {
        var machine = MachineInfo(isPoweredOn: true)
        for task in tasks where task.isLive {
            machine.containers[task.id] = ContainerInfo(
                createdAt: task.meta.createdAt + .milliseconds(300),
                startedAt: task.meta.createdAt,
                health: task.serviceName == "shop_web" ? "healthy" : nil
            )
        }
        let sizes = [
            "alpine:3.20": 8, "alpine:edge": 8, "alpine:latest": 8, "nginx:1.27": 188,
            "nginx:alpine": 188,
        ]
        machine.images = sizes.map { name, size in
            ImageInfo(
                reference: name,
                sizeBytes: Int64(size) * 1_000_000,
                exposedPorts: name.hasPrefix("nginx") ? ["80/tcp"] : []
            )
        }
        return machine
    }

    /// Returns an object's JSON as a session would provide it.
    private func json(of reference: ObjectReference) throws -> String? {
        func text(_ value: (some Encodable)?) throws -> String? {
            try value.map { try OrderedJSON.indented($0) }
        }
        switch reference {
        case .service(let id):
            return try text(store.service(id).map { EngineService($0, epoch: epoch) })
        case .node(let id): return try text(nodes.first { $0["ID"]?.text == id.description })
        case .network(let id):
            return try text(store.network(id).map { EngineNetwork($0, epoch: epoch) })
        case .secret(let id):
            return try text(store.secret(id).map { EngineSecret($0, epoch: epoch) })
        case .config(let id):
            return try text(store.config(id).map { EngineConfig($0, epoch: epoch) })
        case .volume(let name, let node):
            return try text(
                store.volume(named: name, on: node).map { EngineVolume($0, epoch: epoch) }
            )
        default: return nil
        }
    }

    /// Runs a command the way the production caller does, loading the objects that it needs first.
    func output(_ line: Invocation) throws -> ShellRun.Outcome? {
        var texts: [ObjectReference: String] = [:]
        for reference in DockerOutput.objects(for: line, by: engine) {
            texts[reference] = try json(of: reference)
        }
        return DockerOutput.output(line, by: engine, texts: texts)
    }
}
