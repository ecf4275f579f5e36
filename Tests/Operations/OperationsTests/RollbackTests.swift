import ClusterSession
import Basics
@testable import Operations
import SwarmModel
import SwarmStore
import Testing

struct RollbackTests {
    private static let broken = "plain:crash"
    private var cluster: TestCluster

    init() throws { cluster = try TestCluster() }

    private mutating func deploy(_ image: String, waiting time: Duration = .seconds(60)) throws {
        try cluster.skep(try cluster.update { $0.task.container.image = image })
        cluster.run(time)
    }

    private mutating func pause() throws {
        try cluster.skep(UpdatePause.pause(try cluster.service(), in: cluster.store))
        cluster.run(.seconds(20))
    }

    private mutating func resume() throws {
        try cluster.skep(
            UpdatePause.resume(try cluster.service(), in: cluster.store, now: cluster.now)
        )
    }

    private func history() throws -> [String] {
        ReleaseHistory(of: try cluster.service(), in: cluster.store, now: cluster.now).releases
            .map { "\($0.spec.task.container.image) \($0.outcome.rawValue)" }
    }

    private static func all(_ image: String, _ count: Int = 4) -> [String] {
        Array(repeating: image, count: count)
    }

    @Test mutating func `a rollback replaces the pending tasks of a service that is down`() throws {
        let nodes = cluster.store.nodes.map(\.displayName)
        try cluster.create()
        for node in nodes { try cluster.set(.drain, of: node) }
        cluster.run(.seconds(20))
        try deploy("plain:2.0")
        try cluster.skep(
            try Rollback(of: cluster.service(), in: cluster.store, now: cluster.now).command
        )
        cluster.run(.seconds(20))
        for node in nodes { try cluster.set(.active, of: node) }
        cluster.run(.seconds(60))
        #expect(cluster.images() == Self.all("plain:1.0"))
    }

    @Test(arguments: [true, false])
    mutating func `a rollback after a pause restores the previous release`(bySkep: Bool) throws {
        try cluster.create { $0.update = UpdateConfig(delay: .seconds(4)) }
        let original = try cluster.service().spec
        let update = try cluster.update { $0.task.container.image = "plain:2.0" }
        if bySkep { try cluster.skep(update) } else { try cluster.docker(update) }
        cluster.run(.seconds(3))
        try pause()
        #expect(cluster.images() == ["plain:1.0", "plain:1.0", "plain:2.0", "plain:2.0"])
        try cluster.rollBack()
        #expect(cluster.images() == Self.all("plain:1.0"))
        #expect(try cluster.service().spec == original)
    }

    @Test(arguments: [(1, true), (4, true), (4, false)] as [(UInt64, Bool)])
    mutating func `a paused update that fails is rolled back to the good release`(
        replicas: UInt64,
        resumes: Bool
    ) throws {
        try cluster.create(replicas: replicas) {
            $0.update = UpdateConfig(failureAction: .rollback)
        }
        let original = try cluster.service().spec
        try deploy(Self.broken, waiting: .milliseconds(100))
        try pause()
        #expect(try cluster.service().spec.update?.failureAction == .pause)
        if resumes { try resume() }
        try cluster.supervise()
        #expect(cluster.images() == Self.all("plain:1.0", Int(replicas)))
        #expect(try cluster.service().spec == original)
        #expect(
            try history() == ["plain:1.0 succeeded", "plain:crash failed", "plain:1.0 succeeded"]
        )
    }

    @Test mutating func `a release whose containers keep exiting with 0 has failed`() throws {
        try cluster.create { $0.update = UpdateConfig(failureAction: .continue) }
        try deploy("plain:exit0", waiting: .seconds(40))
        #expect(try history() == ["plain:1.0 succeeded", "plain:exit0 failed"])
    }

    @Test mutating func `pause, scale and resume keep the update config`() throws {
        let config = UpdateConfig(
            parallelism: 2,
            delay: .seconds(9),
            failureAction: .rollback,
            order: .startFirst
        )
        try cluster.create(replicas: 8) { $0.update = config }
        try deploy("plain:2.0", waiting: .seconds(3))
        try pause()
        try cluster.docker(try cluster.update { $0.mode = .replicated(replicas: 9) })
        cluster.run(.seconds(20))
        try resume()
        #expect(try cluster.service().spec.marker?.kind == .supervise)
        try cluster.supervise()
        let spec = try cluster.service().spec
        #expect(spec.update == config && spec.labels == [:])
        #expect(cluster.images() == Self.all("plain:2.0", 9))
    }

    @Test mutating func `a rollback skips failed releases, and a second one goes further back`()
        throws
    {
        try cluster.create()
        for image in ["plain:2.0", Self.broken, "plain:3.0"] { try deploy(image) }
        #expect(
            try history() == [
                "plain:1.0 succeeded", "plain:2.0 succeeded", "plain:crash failed",
                "plain:3.0 succeeded",
            ]
        )
        for image in ["plain:2.0", "plain:1.0"] {
            try cluster.rollBack()
            #expect(cluster.images() == Self.all(image))
        }
        let (service, store, now) = (try cluster.service(), cluster.store, cluster.now)
        #expect(throws: Rollback.Rejection.noGoodRelease(5)) {
            _ = try Rollback(of: service, in: store, now: now)
        }
        try cluster.rollBack(to: 4)
        #expect(cluster.images() == Self.all("plain:3.0"))
    }

    @Test mutating func `recognizes its own release in the form that an engine returns`() throws {
        try cluster.create()
        try deploy("plain:2.0")
        try cluster.docker(try cluster.update { $0.task.container.isolation = "default" })
        cluster.run(.seconds(60))
        let history = ReleaseHistory(of: try cluster.service(), in: cluster.store, now: cluster.now)
        #expect(history.releases.map(\.author) == [nil, "test"])
    }

    @Test mutating func `remembers a failed release after Swarm has removed its tasks`() throws {
        var settings = cluster.store.cluster.spec
        settings.taskHistoryRetentionLimit = 1
        try cluster.docker(
            .updateCluster(version: cluster.store.cluster.meta.version, spec: settings)
        )
        try cluster.create { $0.update = UpdateConfig(failureAction: .rollback) }
        try deploy(Self.broken)
        #expect(
            try history() == ["plain:1.0 succeeded", "plain:crash failed", "plain:1.0 succeeded"]
        )
    }

    @Test mutating func `a release that another client replaced halfway is not good`() throws {
        try cluster.create { $0.update = UpdateConfig(delay: .seconds(100)) }
        for image in ["plain:2.0", "plain:3.0"] {
            try cluster.docker(try cluster.update { $0.task.container.image = image })
            cluster.run(.seconds(90))
        }
        #expect(try history().dropLast() == ["plain:1.0 succeeded", "plain:2.0 incomplete"])
    }

    @Test(arguments: [false, true])
    mutating func `a rollback finds a secret by name, or refuses`(isRecreated: Bool) throws {
        let creation = ClusterCommand.createSecret(
            SecretSpec(name: "pw", data: .sealed([1], size: 1))
        )
        try cluster.docker(creation)
        let old = try #require(cluster.store.secret(named: "pw")).id
        try cluster.create {
            $0.task.container.secrets = [
                SecretReference(id: old, name: "pw", file: FileTarget(name: "pw"))
            ]
        }
        try cluster.skep(
            try cluster.update {
                ($0.task.container.image, $0.task.container.secrets) = ("plain:2.0", [])
            }
        )
        cluster.run(.seconds(60))
        try cluster.docker(.removeSecret(old))
        guard isRecreated else {
            let (service, store, now) = (try cluster.service(), cluster.store, cluster.now)
            #expect(throws: Rollback.Rejection.cannotRun(1, .missingSecret("pw"))) {
                _ = try Rollback(of: service, in: store, now: now)
            }
            return
        }
        try cluster.docker(creation)
        try cluster.rollBack()
        #expect(cluster.images() == Self.all("plain:1.0"))
    }

    @Test mutating func `a rollback refuses a release whose constraints match no node`() throws {
        try cluster.docker(try cluster.node("node2").updating { $0.labels["ssd"] = "yes" })
        try cluster.create { $0.task.placement.constraints = ["node.labels.ssd==yes"] }
        try cluster.skep(
            try cluster.update { $0.task = TaskSpec(container: ContainerSpec(image: "plain:2.0")) }
        )
        cluster.run(.seconds(60))
        try cluster.docker(try cluster.node("node2").updating { $0.labels = [:] })
        let (service, store, now) = (try cluster.service(), cluster.store, cluster.now)
        #expect(
            throws: Rollback.Rejection.cannotRun(
                1,
                .noMatchingNode(constraints: ["node.labels.ssd==yes"])
            )
        ) {
            _ = try Rollback(of: service, in: store, now: now)
        }
    }

    @Test mutating func `a rollback reverts the labels of the release and keeps later changes`()
        throws
    {
        try cluster.create { $0.labels = ["port": "80"] }
        try cluster.skep(
            try cluster.update {
                ($0.task.container.image, $0.labels["port"]) = ("plain:2.0", "8080")
            }
        )
        cluster.run(.seconds(60))
        try cluster.docker(try cluster.update { $0.mode = .replicated(replicas: 6) })
        try cluster.docker(try cluster.update { $0.labels["team"] = "shop" })
        cluster.run(.seconds(20))
        try cluster.rollBack()
        #expect(cluster.images() == Self.all("plain:1.0", 6))
        #expect(try cluster.service().spec.labels == ["port": "80", "team": "shop"])
    }

    @Test mutating func `a rollback works after a safe drain, without any task history`() throws {
        var settings = cluster.store.cluster.spec
        settings.taskHistoryRetentionLimit = 1
        try cluster.docker(
            .updateCluster(version: cluster.store.cluster.meta.version, spec: settings)
        )
        try cluster.create()
        try deploy("plain:2.0")
        try cluster.drain(try cluster.node("node2"))
        try cluster.rollBack()
        #expect(cluster.images() == Self.all("plain:1.0"))
        #expect(try cluster.service().spec.task.placement.constraints == [])
    }

    @Test mutating func `a pause by the first release can be resumed or rolled back`() throws {
        let config = UpdateConfig(parallelism: 2, delay: .seconds(30), order: .startFirst)
        try cluster.create(replicas: 6) { $0.update = config }
        try cluster.docker(try cluster.update { $0.task.container.image = "plain:2.0" })
        cluster.run(.seconds(3))
        try cluster.docker(
            try cluster.update {
                $0.update?.delay = .seconds(720 * 3_600)
                $0.update?.parallelism = 1
            }
        )
        cluster.run(.seconds(20))
        var other = cluster
        try resume()
        #expect(try cluster.service().spec.update == config)
        try other.rollBack()
        #expect(other.images() == Self.all("plain:1.0", 6))
        #expect(try other.service().spec.update == config)
    }

    @Test mutating func `the record is bounded and is removed after its service`() throws {
        try cluster.create(replicas: 1)
        for number in 1...14 {
            try cluster.skep(try cluster.update { $0.task.container.environment = ["N=\(number)"] })
            cluster.run(.seconds(15))
        }
        #expect(cluster.store.configs.count == 1)
        #expect(try history().count == ReleaseRecord.maximumReleases + 1)
        try cluster.docker(.removeService(try cluster.service().id))
        let records = RemovedServiceRecords(in: cluster.store, now: cluster.now)
        for command in records.steps.flatMap(\.commands) { try cluster.docker(command) }
        #expect(cluster.store.configs == [])
    }

    @Test func `a cleanup restores the failure action after an update that had no task to replace`()
        throws
    {
        var cluster = try TestCluster()
        try cluster.create("web", replicas: 1) {
            $0.update = UpdateConfig(failureAction: .rollback)
        }
        let service = try cluster.service()
        try cluster.skep(
            service.updating(to: ServiceMarker(.supervise).applied(to: service.spec) { _ in })
        )
        cluster.run(.seconds(30))
        try #require(try cluster.service().updateStatus == nil)
        var cleanup = MarkerCleanup(cluster.snapshot.store)
        try cluster.follow(&cleanup)
        #expect(try cluster.service().spec.update?.failureAction == .rollback)
    }

    @Test mutating func `a finished restart has nothing to roll back to`() throws {
        try cluster.create()
        try cluster.docker(try cluster.update { $0.task.forceUpdate += 1 })
        cluster.run(.seconds(90))
        #expect(throws: Rollback.Rejection.onlyRestarted) { try cluster.rollBack() }
    }

    @Test mutating func `a cleanup ends a pause that docker's rollback has brought back`() throws {
        try cluster.create { $0.update = UpdateConfig(delay: .seconds(5)) }
        try deploy("plain:2.0", waiting: .seconds(2))
        try pause()
        try resume()
        try cluster.supervise()
        let finished = try cluster.service()
        try cluster.docker(.rollbackService(finished.id, version: finished.meta.version))
        cluster.run(.seconds(60))
        try #require(try cluster.service().spec.isPausedByOperator)
        var cleanup = MarkerCleanup(cluster.store)
        try cluster.follow(&cleanup)
        #expect(try cluster.service().spec == finished.spec)
    }
}
