import Basics
import ClusterSession
import Forecasting
import Localization
import Operations
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

@testable import Reports

/// Tests that a fix changes only what it says, and keeps a service with its data.
struct FixSettingsTests {
    private static let everyOption = """
        --replicas 2 -e A=1 -l a=1 -l b=2 --container-label c=3 --network name=one,alias=db \
        --network two -p 22:80 -p 8080:80 -p 53:80/udp -p mode=host,published=81,target=80 \
        --constraint node.role==worker --constraint node.hostname!=node9 \
        --placement-pref spread=node.labels.zone --replicas-max-per-node 1 \
        --log-driver json-file --log-opt labels=a --log-opt 'tag={{.Name}} x' \
        --limit-cpu 1 --limit-memory 1g --limit-pids 99 --reserve-cpu 0.1 --reserve-memory 64m \
        --restart-condition on-failure --restart-delay 7s --restart-max-attempts 3 --restart-window 9s \
        --update-parallelism 2 --update-delay 3s --update-monitor 4s --update-failure-action rollback \
        --update-max-failure-ratio 0.5 --rollback-parallelism 3 --rollback-order start-first \
        --health-cmd true --health-interval 2s --health-retries 4 --health-timeout 1s \
        --health-start-period 5s --mount src=data,dst=/data --user 7 --workdir /tmp --read-only \
        --stop-grace-period 3s --hostname h --host a:10.0.0.1 --dns 10.0.0.2 --cap-add NET_ADMIN
        """

    /// The compiler rejects this switch until a new kind of edit is listed, and then it needs a sample.
    private static func apply(_ edit: ServiceEdit, to spec: inout ServiceSpec, _ store: Store) {
        switch edit {
        case .addConstraint(let rule): spec.task.placement.constraints.append(rule)
        case .removeConstraint(let rule), .removePin(let rule):
            spec.task.placement.constraints.removeAll { $0 == rule }
        case .label(let edit): spec.labels[edit.name] = edit.value
        case .image(let image): spec.task.container.image = image
        case .addNetwork(let name):
            spec.task.networks += store.networks.filter { $0.name == name }.map {
                NetworkAttachmentSpec(target: $0.id)
            }
        case .removeNetwork(let name):
            spec.task.networks.removeAll { store.network($0.target)?.name == name }
        case .removePort(let port): spec.endpoint?.ports.removeAll { $0 == port }
        case .healthCommand(let command):
            spec.task.container.healthCheck?.test = ["CMD-SHELL", command]
        case .healthStartPeriod: spec.task.container.healthCheck?.startPeriod = .seconds(60)
        case .memoryLimit: spec.task.resources.limits.memoryBytes = 2 << 30
        case .restartAlways: spec.task.restart?.condition = .any
        case .unlimitedRestarts: spec.task.restart?.maxAttempts = 0
        case .restartWindow: spec.task.restart?.window = .seconds(60)
        case .updateOrder(let order): spec.update?.order = order
        case .logRotation: spec.task.logDriver?.options["max-size"] = "10m"
        case .registryAuth, .keep: break
        }
    }

    private static let samples: [ServiceEdit] = [
        .addConstraint("node.hostname!=node8"), .removeConstraint("node.role==worker"),
        .label(KeyEdit(name: "a", value: "2")), .label(KeyEdit(name: "a", value: nil)),
        .image("plain:2.0"), .addNetwork("three"), .removeNetwork("two"),
        .removePort(PortConfig(transport: .udp, targetPort: 80, publishedPort: 53)),
        .healthCommand("exit 0"),
        .healthStartPeriod("1m"), .memoryLimit("2g"), .restartAlways, .unlimitedRestarts,
        .restartWindow("1m"), .updateOrder(.startFirst), .registryAuth, .logRotation,
    ]

    /// docker sorts these lists in an update.
    private func sorted(_ original: ServiceSpec) -> ServiceSpec {
        var spec = original
        spec.task.placement.constraints.sort()
        spec.task.networks.sort { $0.target < $1.target }
        spec.endpoint?.ports.sort { $0.publishedPort < $1.publishedPort }
        return spec
    }

    private func web(in swarm: TestSwarm) throws -> Service {
        try #require(swarm.world.store.service(named: "web"))
    }

    @Test(arguments: samples)
    func `a fix changes only its own setting of a service that has every option`(edit: ServiceEdit)
        throws
    {
        var swarm = try TestSwarm()
        for name in ["one", "two", "three"] {
            try swarm.docker("docker network create -d overlay \(name)")
        }
        try swarm.docker("docker service create -d --name web \(Self.everyOption) plain:1.0")
        let service = try web(in: swarm)
        var expected = service.spec
        Self.apply(edit, to: &expected, swarm.world.store)

        try swarm.docker(try #require(Fix("", .change(service, edit)).dockerCommand).text)

        #expect(SpecDifference.between(sorted(expected), sorted(try web(in: swarm).spec)) == [])
    }

    @Test func `no command removes a port if docker would remove another one with it`() throws {
        var swarm = try TestSwarm()
        try swarm.docker("docker service create -d --name web -p 2377:80 -p 8080:80 plain:1.0")
        let finding = try #require(swarm.findings.all.first { $0.kind == .port })
        #expect(finding.fixes.map(\.command) == [nil])
    }

    @Test func `a new update order still replaces one task at a time`() throws {
        var swarm = try TestSwarm()
        try swarm.create("web", replicas: 3)
        let fix = Fix("", .change(try web(in: swarm), .updateOrder(.startFirst)))

        try swarm.docker(try #require(fix.dockerCommand).text)

        #expect(try web(in: swarm).spec.update?.parallelism == 1)
    }

    @Test func `a larger network keeps the options and the aliases of the full one`() throws {
        var swarm = try TestSwarm()
        try swarm.docker("docker network create -d overlay --attachable --opt encrypted=true small")
        try swarm.docker(
            "docker service create -d --name web --network name=small,alias=db plain:1.0"
        )
        let small = try #require(swarm.world.store.network(named: "small"))
        let fixes = ClusterState(swarm.snapshot, receivedAt: swarm.now).fixes(forFull: small)

        try swarm.docker(try #require(fixes.first?.dockerCommand).text)

        let large = try #require(swarm.world.store.network(named: "small-large")).spec
        #expect(large.attachable && large.driver.options["encrypted"] == "true")
        #expect(try web(in: swarm).spec.task.networks.map(\.aliases) == [["db"]])
    }

    @Test func `a printed fix ends with its command`() throws {
        var swarm = try TestSwarm()
        try swarm.create("web") { $0.labels[StackLabel.namespace] = "shop" }
        let fix = Fix("restart it", .change(try web(in: swarm), .restartAlways))
        #expect(fix.completeText.english.hasSuffix("--restart-condition any web"))
        #expect(fix.completeText.english.contains("restart_policy"))
    }

    // MARK: - Bind mounts

    private func database(mountedAt target: String) throws -> (swarm: TestSwarm, home: Node) {
        var swarm = try TestSwarm(workers: 2)
        try swarm.docker("docker swarm update --task-history-limit 50")
        try swarm.docker(
            "docker service create -d --name web --constraint node.role==worker --restart-delay 30s "
                + "-e POSTGRES_PASSWORD=x --mount type=bind,src=/srv/pg,dst=\(target) postgres:16"
        )
        let store = swarm.world.store
        let home = store.allTasks.first(where: \.isServing)?.nodeID.flatMap { store.node($0) }
        return (swarm, try #require(home))
    }

    @Test func `the fire drill and a safe drain report a database in a bind mount`() throws {
        let (swarm, home) = try database(mountedAt: "/var/lib/postgresql/data")
        let request = NodeLoss.request(losing: [home.id])
        let forecast = Forecaster.forecast(
            request,
            in: swarm.world,
            at: swarm.world.now,
            basis: .exact
        )

        let loss = NodeLoss(of: [home.id], forecast, before: swarm.world.store)

        #expect(loss.weaknesses.map(\.cause) == [.data])
        #expect(try swarm.risks(of: home.displayName).contains { $0.cause == .data })
        #expect(NodeLoss.unjudgedMounts(in: swarm.world.store) == nil)
    }

    @Test func `the fire drill names the other bind mounts as not checked`() throws {
        let (swarm, _) = try database(mountedAt: "/backups")
        #expect(
            NodeLoss.unjudgedMounts(in: swarm.world.store)?.english.contains("web (/srv/pg)")
                == true
        )
    }

    @Test func `the fix for a missing host path returns a database to its data`() throws {
        var (swarm, home) = try database(mountedAt: "/var/lib/postgresql/data")
        let other = try swarm.node(home.displayName == "node2" ? "node3" : "node2")
        let error = "bind source path does not exist: /srv/pg"
        try swarm.perform(.fault(.rejectTasks(TaskFault(node: other.id, error: error))))
        try swarm.set(.drain, of: home.displayName)
        swarm.run(.seconds(100))
        let fix = try #require(swarm.findings.all.first { $0.kind == .replicas }?.fixes.first)
        #expect(fix.needsInput, "the node is still drained")

        try swarm.docker(try #require(fix.dockerCommand).text)
        try swarm.set(.active, of: home.displayName)
        swarm.run(.seconds(100))

        #expect(swarm.world.store.allTasks.filter(\.isServing).map(\.nodeID) == [home.id])
    }
}
