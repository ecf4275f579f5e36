import Basics
import ClusterSession
import Console
import Reports
import SwarmModel
import SwarmStore

@testable import Operations
@testable import Stacks

// The readers of the labels, configs and backups in which skep stores its own state.
extension FuzzedParser {
    private static let now = Moment.zero + .seconds(3_600)

    /// Stores the text in each of skep's labels and configs, and continues the work they describe.
    static func readRecord(_ text: String) -> Bool {
        let labels = [
            "safe-drain", "rebalance", "maintenance", "rollout", "canary", "volume-move", "overlap",
            "canary.steps", "canary.bake", "restore", "operation",
        ]
        var store = cluster(
            labels: Dictionary(uniqueKeysWithValues: labels.map { ("skep." + $0, text) })
        )
        let service = store.services[0]
        var random = SeededGenerator(seed: 2)
        for (name, label, value, data) in [
            ("skep-maintenance", "skep.maintenance", text, ""),
            ("skep-deploying.shop", "skep.deploying", text, ""),
            ("skep-volume.data", "skep.volume", text, ""),
            ("skep-history.1", "skep.history", "", ""),
            ("skep-data.\(service.name)", "skep.data-nodes", text, ""),
            ("skep-releases.1", "skep.releases", "\(service.id)", text),
            ("shop_deploy.1", "skep.deploy", "1", text),
            ("shop_deploy.2", "skep.deploy", text, #"{"Time":"2026-01-01T00:00:00Z"}"#),
        ] {
            let labels = [
                label: value, "skep.deploying.plan": text, "skep.releases.conditions": text,
                "skep.history.01.a": text, StackLabel.namespace: "shop",
            ]
            store.put(
                Config(
                    id: ConfigID(using: &random),
                    spec: ConfigSpec(name: name, labels: labels, data: Array(data.utf8))
                )
            )
        }
        let snapshot = ClusterSnapshot(
            store: store,
            now: now,
            epoch: epoch,
            source: .live(context: "a"),
            managers: ManagersSummary(nodes: store.nodes)
        )
        _ = (Claim.all(in: store, now: now), VolumeRecord.all(in: store))
        _ = DataRecord(of: service.name, in: store)
        let changes = ChangeList(ClusterState(snapshot, receivedAt: epoch), []).changes
        _ = (changes.map { $0.outcome(seenAt: epoch) }, DowntimeMeter(in: snapshot))
        _ = UnfinishedDeployment.all(in: store, now: store.now + Lease.timeout).map(\.plan)
        _ = FindingList(snapshot, at: epoch, withRisks: true).page(width: 80)
        _ = try? RolloutOptions().canaryPlan(labels: service.spec.labels)
        _ = try? SwarmBackup(store, now: now, time: epoch)
        let log = StackLog(of: "shop", in: store, now: now)
        _ = (
            try? StackRollbackRequest(log.stack).plan(in: ClusterSnapshot(of: store, now: now)),
            log.outcomeUpdates
        )
        for command in nextCommands(for: service, in: snapshot) {
            _ = ReleaseBookkeeping(around: command, in: store, now: now)
        }
        return service.spec.marker != nil
    }

    private static func nextCommands(for service: Service, in snapshot: ClusterSnapshot)
        -> [ClusterCommand]
    {
        let store = snapshot.store
        var supervisor = RolloutSupervisor()
        supervisor.add(service)
        let plan = MaintenanceRecord(in: store)?.plan
        precondition(plan?.command.isEmpty != false, "a command was read from the cluster")
        let owner = OperationOwner(author: "a", startedAt: epoch)
        let options = SafeDrain.Options(
            for: store.nodes[0],
            parallelism: plan?.drainOptions.parallelism,
            isStrict: true
        )
        let operations: [any ClusterOperation] = [
            supervisor, MarkerCleanup(store), VolumeMove(aborting: service, owner: owner),
            SafeDrain(store.nodes[0], options, owner: owner, in: store),
        ]
        var commands = [UpdatePause.resume(service, in: store, now: now)]
        for var operation in operations { commands += operation.step(snapshot) }
        commands += Canary(of: service, in: store, now: now)?.promotion() ?? []
        commands += UnfinishedDeployment.all(in: store, now: now).flatMap {
            RollbackSteps($0.scope, in: store, now: now).all.map(\.command)
        }
        if let rollback = try? Rollback(of: service, in: store, now: now) {
            commands.append(rollback.command)
        }
        return commands
    }

    /// Plans a restore onto an empty swarm, and onto one that has a service of the backup.
    static func restore(_ bytes: [UInt8]) throws {
        let (backup, store) = (try SwarmBackup(json: bytes), cluster(labels: [:]))
        for target in [store, Store(cluster: store.cluster)] {
            _ = try RestorePlan(backup, .init(), in: target, now: now)
        }
    }

    /// A node that runs `shop_web`, of whose four tasks one is updated.
    private static func cluster(labels: [String: String]) -> Store {
        var random = SeededGenerator(seed: 1)
        var store = Store(cluster: Cluster(id: ClusterID(using: &random)))
        store.beginTransaction()
        var node = Node(
            id: NodeID(using: &random),
            spec: NodeSpec(),
            description: NodeDescription(hostname: "node1")
        )
        (node.spec.labels, node.status.state) = (labels, .ready)
        store.put(node)
        let id = ServiceID(using: &random)
        for slot in 1...4 {
            var spec = ServiceSpec(name: "shop_web", mode: .replicated(replicas: 4))
            spec.labels = labels.merging([StackLabel.namespace: "shop"]) { $1 }
            spec.task.container.image = slot < 4 ? "web:1.1" : "web:1.2"
            spec.task.container.mounts = [Mount(source: "data", target: "/data")]
            let service = Service(id: id, spec: spec)
            var task = SwarmTask(
                id: TaskID(using: &random),
                service: service,
                slot: slot,
                nodeID: node.id,
                now: .zero
            )
            task.status.state = .running
            store.put(service)
            store.create(task)
        }
        return store
    }
}
