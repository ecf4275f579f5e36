import Basics
import ClusterSession
import Operations
import Stacks
import SwarmModel
import SwarmStore
import Testing

/// Tests that a stack and its services agree on the last good release.
struct StackUndoTests {
    private var cluster: TestCluster

    init() throws { cluster = try TestCluster() }

    private mutating func deploy(web: String, api: String = "1") throws {
        try cluster.deploy("web: {image: \"plain:\(web)\"}", "api: {image: \"plain:\(api)\"}")
    }

    private mutating func updateWithDocker(_ tag: String) throws {
        try cluster.docker(try cluster.update("s_web") { $0.task.container.image = "plain:" + tag })
        cluster.run(.seconds(60))
    }

    private mutating func undoService() throws {
        try cluster.skep(
            try Rollback(of: cluster.service("s_web"), in: cluster.store, now: cluster.now).command
        )
        try cluster.superviseAll(60)
    }

    private var tags: [String] { [cluster.tags("web"), cluster.tags("api")] }

    @Test mutating func `skips a release that its service has undone, and keeps the others`() throws
    {
        try deploy(web: "1")
        try deploy(web: "2", api: "2")
        try undoService()
        try deploy(web: "3", api: "2")
        try cluster.undoStack()
        #expect(tags == ["1", "2"])
        try cluster.undoStack()
        #expect(tags == ["1", "1"])
    }

    @Test mutating func `does not return to an undone release whose history was lost`() throws {
        try deploy(web: "1")
        try deploy(web: "2")
        try undoService()
        let service = try cluster.service("s_web")
        try cluster.docker(.removeService(service.id))
        try cluster.docker(.createService(service.spec))
        cluster.run(.seconds(60))
        #expect(cluster.undoRejection == "its services have no earlier good release")
    }

    @Test mutating func `undoes the releases of another client one by one`() throws {
        try deploy(web: "1")
        try deploy(web: "2")
        try updateWithDocker("3")
        try updateWithDocker("4")
        for expected in ["3", "2", "1"] {
            try cluster.undoStack()
            #expect(tags == [expected, "1"])
        }
    }

    @Test mutating func `returns to a good release that another client deployed in between`() throws
    {
        try deploy(web: "1")
        try updateWithDocker("2")
        try deploy(web: "3")
        try cluster.undoStack()
        #expect(tags == ["2", "1"])
    }

    @Test mutating func `a service does not return to a release that its stack has undone`() throws
    {
        for tag in ["1", "2", "3"] { try deploy(web: tag) }
        try cluster.undoStack()
        try undoService()
        #expect(tags == ["1", "1"])
    }

    @Test mutating func `skips a failed deployment, but asks if one of its releases worked`() throws
    {
        try deploy(web: "1")
        try deploy(web: "1", api: "crash")
        try deploy(web: "2", api: "2")
        try cluster.undoStack()
        #expect(tags == ["1", "1"])
        try deploy(web: "2", api: "crash")
        try deploy(web: "3", api: "3")
        #expect(cluster.undoWouldSkip)
        try cluster.undoStack(to: .deployment(1))
        #expect(tags == ["1", "1"])
    }

    @Test mutating func `a release is good although its first tasks were rejected`() throws {
        for node in cluster.store.nodes {
            try cluster.docker(
                .fault(.rejectTasks(TaskFault(node: node.id, error: "invalid pool request")))
            )
        }
        try cluster.complete(cluster.deployment(of: cluster.request([Self.service("web", "1")])))
        cluster.run(.seconds(8))
        try cluster.docker(.fault(.heal))
        cluster.run(.seconds(30))
        try #require(
            cluster.store.allTasks.count { $0.state == .rejected } > 1 && cluster.tags() == "1"
        )
        try cluster.deploy(Self.service("web", "crash"))
        try cluster.undoStack()
        #expect(cluster.tags() == "1")
    }

    @Test mutating func `a service that has never worked does not prevent an undo`() throws {
        for tag in ["1", "2", "3"] { try deploy(web: tag, api: "crash") }
        try cluster.undoStack()
        #expect(cluster.tags() == "2")
    }

    @Test mutating func `does not return a working service to a release that failed`() throws {
        try deploy(web: "1", api: "crash")
        try deploy(web: "2", api: "2")
        #expect(cluster.undoRejection == "+s_web")
    }

    @Test mutating func `does not deploy an aborted canary after a slow write of its history`()
        throws
    {
        func web(_ tag: Int) -> String { "web: {image: \"plain:\(tag)\", deploy: {replicas: 3}}" }
        try cluster.deploy(web(1))
        try cluster.deploy(web(2), steps: "1")
        let abort = try Rollback(of: cluster.service("s_web"), in: cluster.store, now: cluster.now)
            .command
        let write = try #require(
            ReleaseBookkeeping(around: abort, in: cluster.store, now: cluster.now).write
        )
        cluster.run(.seconds(5))
        for command in [write, abort] { try cluster.docker(command) }
        try cluster.superviseAll(60)
        #expect(cluster.log.entries.last?.outcome == .incomplete)
        #expect(cluster.undoRejection.contains("already rolled back"))
    }

    @Test mutating func `does not promote a canary that an earlier deployment started`() throws {
        func web(_ tag: Int) -> String { "web: {image: \"plain:\(tag)\", deploy: {replicas: 3}}" }
        try cluster.deploy(web(1))
        try cluster.deploy(web(2), steps: "1")
        try cluster.deploy(web(2), "api: {image: \"plain:1\"}")
        #expect(cluster.tags() == "112")
        try cluster.undoStack()
        #expect(tags == ["111", ""])
    }

    private static func service(_ name: String, _ tag: String, _ deploy: String = "") -> String {
        "\(name): {image: \"plain:\(tag)\", deploy: {\(deploy)}}"
    }

    private mutating func deployWithDocker(web: String, api: String, _ deploy: String = "") throws {
        try cluster.deployWithDocker(Self.service("web", web, deploy), Self.service("api", api))
    }

    private mutating func scale(to count: UInt64) throws {
        try cluster.docker(try cluster.update("s_web") { $0.mode = .replicated(replicas: count) })
        cluster.run(.seconds(30))
    }

    @Test(arguments: [false, true])
    mutating func `restores a replica count unless it was scaled since`(isScaled: Bool) throws {
        try deploy(web: "1")
        try cluster.deploy(Self.service("web", "2", "replicas: 2"))
        if isScaled { try scale(to: 4) }
        try cluster.undoStack()
        #expect(cluster.tags() == (isScaled ? "1111" : "1"))
    }

    @Test mutating func `keeps a scale that the last deployment only confirmed`() throws {
        try deploy(web: "1")
        try scale(to: 3)
        try cluster.deploy(Self.service("web", "2", "replicas: 3"))
        try cluster.undoStack()
        #expect(cluster.tags() == "111")
    }

    @Test mutating func `stops at a failed deployment that docker has repaired`() throws {
        try deploy(web: "1")
        try deploy(web: "crash", api: "2")
        try updateWithDocker("2")
        try deploy(web: "3", api: "2")
        try cluster.undoStack()
        #expect(tags == ["2", "2"])
    }

    @Test mutating func `does not create a service that someone has removed`() throws {
        try deploy(web: "1")
        try deploy(web: "2", api: "2")
        try cluster.docker(.removeService(try cluster.service("s_api").id))
        try cluster.undoStack()
        #expect(tags == ["1", ""])
    }

    @Test mutating func `does not restore a release whose outcome was lost with its service`()
        throws
    {
        try deploy(web: "1")
        try deploy(web: "crash")
        try cluster.docker(.removeService(try cluster.service("s_web").id))
        try deploy(web: "3", api: "3")
        try cluster.undoStack()
        #expect(tags == ["3", "1"])
    }

    @Test mutating func `a deployment that Swarm rolls back has failed`()
        throws
    {
        try deploy(web: "1")
        let web = Self.service("web", "crash", "update_config: {failure_action: rollback}")
        try cluster.deploy(
            try cluster.request([web, Self.service("api", "2")])
        )
        #expect(
            cluster.log.entries.last?.outcome == .failed
        )
        try deploy(web: "3", api: "3")
        try cluster.undoStack()
        #expect(tags == ["1", "1"])
    }

    @Test mutating func `returns to the stack that ran before the first recorded deployment`()
        throws
    {
        try deployWithDocker(web: "1", api: "1")
        try cluster.deploy(Self.service("web", "crash"), Self.service("new", "1"), prune: true)
        try cluster.undoStack()
        #expect(tags + [cluster.tags("new")] == ["1", "1", ""])
    }

    @Test mutating func `undoes the deployments of docker one by one`() throws {
        for (web, api) in [("1", "1"), ("2", "2"), ("3", "2")] {
            try deployWithDocker(web: web, api: api)
        }
        try cluster.undoStack()
        #expect(tags == ["2", "2"])
        try cluster.undoStack()
        #expect(tags == ["1", "1"])
        #expect(cluster.undoRejection == "its services have no earlier good release")
    }

    @Test mutating func `never returns to a docker deployment that Swarm has rolled back in part`()
        throws
    {
        for (web, api) in [("1", "1"), ("crash", "2"), ("1", "3")] {
            try deployWithDocker(web: web, api: api, "update_config: {failure_action: rollback}")
            cluster.run(.seconds(120))
        }
        #expect(cluster.undoWouldSkip)
    }

    @Test mutating func `docker's list of platforms for the same image is no release`() throws {
        for tag in ["1", "2"] { try deploy(web: tag, api: tag) }
        let platform = try cluster.home(of: "s_web").description.platform
        try cluster.docker(
            cluster.update("s_web") { $0.task.placement.platforms = [platform, platform] }
        )
        cluster.run(.seconds(60))
        try cluster.undoStack()
        #expect(tags == ["1", "1"])
    }

    @Test mutating func `keeps a service that docker added`() throws {
        try cluster.deployWithDocker(Self.service("web", "1"))
        try deployWithDocker(web: "2", api: "1")
        try cluster.undoStack()
        #expect(tags == ["1", "1"])
    }

    @Test mutating func `undoes a docker deployment that changed only a label`() throws {
        try deployWithDocker(web: "1", api: "1")
        try deployWithDocker(web: "1", api: "2")
        cluster.run(.seconds(600))
        try deployWithDocker(web: "1", api: "2", "labels: {route: wrong}")
        try cluster.undoStack()
        #expect(try cluster.service("s_web").spec.labels["route"] == nil && tags == ["1", "2"])
    }

    @Test(arguments: [("2", 0, "+s_web -s_api"), ("2", 600, ""), ("crash", 20, "+s_web -s_api")])
    mutating func `asks if a recent or failing update may be meant too`(
        api: String,
        seconds: Int,
        choices: String
    ) throws {
        try deployWithDocker(web: "1", api: "1")
        try deployWithDocker(web: "1", api: api)
        cluster.run(.seconds(seconds))
        try updateWithDocker("2")
        #expect(cluster.undoRejection == choices)
    }

    @Test mutating func `does not go further back after Swarm has undone a docker deployment`()
        throws
    {
        try deploy(web: "1")
        try deploy(web: "1", api: "2")
        try deployWithDocker(web: "crash", api: "2", "update_config: {failure_action: rollback}")
        #expect(cluster.undoRejection == "-s_api")
    }

    @Test(arguments: ["1", nil])
    mutating func `a fix that crashes aborts the whole canary`(steps: String?) throws {
        for (web, api, steps) in [("1", "1", nil), ("2", "2", "1"), ("crash", "2", steps)] {
            try cluster.deploy(
                Self.service("web", web, "replicas: 3"),
                Self.service("api", api, "replicas: 3"),
                steps: steps
            )
        }
        #expect(tags == ["111", "111"])
    }

    @Test(arguments: RecordCleanup.Extent.allCases)
    mutating func `a cleanup of the records leaves no old password`(extent: RecordCleanup.Extent)
        throws
    {
        for password in ["rotated", "current"] {
            try cluster.deploy("web: {image: plain, environment: {PASSWORD: \(password)}}")
        }
        func hasOldPassword() -> Bool {
            cluster.store.configs.contains { $0.spec.data.contains(Array("rotated".utf8)) }
        }
        try #require(hasOldPassword())
        for command in RecordCleanup(extent, in: cluster.snapshot).removals.flatMap(\.commands) {
            try cluster.docker(command)
        }
        if extent == .history {
            try deploy(web: "3")
        } else {
            #expect(cluster.store.configs.isEmpty)
        }
        #expect(!hasOldPassword())
    }

    @Test mutating func `does not plan without the records that a proxy hides`() throws {
        for tag in ["1", "2"] { try deployWithDocker(web: tag, api: "1") }
        var snapshot = cluster.snapshot
        snapshot.deniedKinds = ["config"]
        #expect(throws: StackRollbackRequest.Rejection.self) {
            try StackRollbackRequest("s").plan(in: snapshot)
        }
    }

    @Test mutating func `remembers a rollback whose tasks Swarm has removed`() throws {
        for tag in ["1", "2"] { try deploy(web: tag) }
        try undoService()
        for tag in ["3", "crash"] { try updateWithDocker(tag) }
        for expected in ["3", "1"] {
            try undoService()
            #expect(cluster.tags() == expected)
        }
    }

    @Test(arguments: [("2", true), ("3", false)])
    mutating func `an abort reverts docker's deployment only if that shipped the canary`(
        tag: String,
        isReverted: Bool
    ) throws {
        try cluster.deploy(Self.service("web", "1", "replicas: 2"))
        try cluster.deploy(Self.service("web", "2", "replicas: 2"), steps: "1")
        var spec = try cluster.service("s_web").userSpec
        spec.task.container.image = "plain:" + tag
        try cluster.docker(try cluster.service("s_web").updating(to: spec))
        cluster.run(.seconds(60))
        let history = ReleaseHistory(
            of: try cluster.service("s_web"),
            in: cluster.store,
            now: cluster.now
        )
        #expect((history.releaseBeforeBypassedCanary(now: cluster.now) != nil) == isReverted)
    }

    @Test(arguments: [("3", "3"), ("crash", "1")])
    mutating func `a service that lost its history returns to a recorded release only if it fails`(
        tag: String,
        expected: String
    ) throws {
        try deploy(web: "1")
        let record = try #require(cluster.store.configs.first)
        let labels = record.spec.labels.merging(["skep.deploy.outcome": "succeeded"]) { $1 }
        try cluster.docker(.updateConfig(record.id, version: record.meta.version, labels: labels))
        try cluster.docker(.removeService(try cluster.service("s_web").id))
        try deploy(web: tag, api: "3")
        try cluster.undoStack()
        #expect(tags == [expected, "1"])
    }

    @Test mutating func `a release that was undone does not separate two deployments`() throws {
        try deploy(web: "1")
        let failing = Self.service("api", "crash", "update_config: {failure_action: rollback}")
        try cluster.deploy(Self.service("web", "2"), failing)
        try updateWithDocker("3")
        try undoService()
        try deploy(web: "4")
        try cluster.undoStack()
        #expect(tags == ["1", "1"])
    }

    @Test mutating func `undoes a release that docker has deployed again after its rollback`()
        throws
    {
        var settings = cluster.store.cluster.spec
        settings.taskHistoryRetentionLimit = 1
        try cluster.docker(
            .updateCluster(version: cluster.store.cluster.meta.version, spec: settings)
        )
        for tag in ["1", "2"] { try deployWithDocker(web: tag, api: "1") }
        try undoService()
        cluster.run(.seconds(600))
        let time = cluster.now
        for _ in 1...2 { try deployWithDocker(web: "2", api: "1") }
        let service = try cluster.service("s_web")
        let history = ReleaseHistory(of: service, in: cluster.store, now: cluster.now)
        #expect(history.releases.map(\.restores) == [nil, nil, 1, nil])
        #expect(try #require(history.current.startedAt) >= time)
    }

    @Test mutating func `goes further back after a return to a forgotten release`() throws {
        for tag in ["1", "2"] { try deploy(web: tag) }
        for tag in ["crash", "crash", "crash", "3"] { try updateWithDocker(tag) }
        #expect(cluster.undoRejection.hasSuffix("skep rollout undo s --to 2"))
        try cluster.undoStack(to: .deployment(2))
        #expect(cluster.tags() == "2")
        try undoService()
        #expect(cluster.tags() == "1")
    }

    @Test mutating func `returns to a forgotten release whose first attempt was undone`() throws {
        try deploy(web: "1")
        try updateWithDocker("2")
        try undoService()
        try deploy(web: "2")
        for _ in 1...3 { try updateWithDocker("crash") }
        try cluster.undoStack()
        #expect(tags == ["2", "1"])
    }

    @Test(arguments: ["6", "crash"])
    mutating func `a service that never worked does not return to an unpromoted canary`(
        last: String
    ) throws {
        for (tag, steps) in [("crash", nil), ("5", "1"), (last, "1")] {
            try cluster.deploy(Self.service("web", tag, "replicas: 3"), steps: steps)
        }
        let (service, store, now) = (try cluster.service("s_web"), cluster.store, cluster.now)
        try #require(service.spec.canary != nil)
        #expect(service.approvedRelease(in: store, now: now) == nil)
        #expect(throws: Rollback.Rejection.noGoodRelease(2)) {
            try Rollback(of: service, in: store, now: now)
        }
    }

    @Test mutating func `does not promote a canary that Swarm's rollback has restored`() throws {
        let config = "replicas: 3, update_config: {failure_action: rollback}"
        try cluster.deploy(Self.service("web", "1", config), Self.service("api", "1"))
        try cluster.deploy(Self.service("web", "2", config), steps: "1")
        for (name, image) in [("s_web", "plain:crash"), ("s_api", "plain:2")] {
            var spec = try cluster.service(name).userSpec
            spec.task.container.image = image
            try cluster.docker(try cluster.service(name).updating(to: spec))
        }
        cluster.run(.seconds(60))
        try #require(try cluster.service("s_web").spec.canary != nil)
        let plan = try StackRollbackRequest("s").plan(in: cluster.snapshot)
        #expect(plan.steps.all.map(\.spec.task.container.image) == ["plain:1", "plain:1"])
    }

    @Test mutating func `a release that has left a long history does not override a newer one`()
        throws
    {
        try deploy(web: "1")
        try updateWithDocker("2")
        try deploy(web: "2", api: "crash")
        try cluster.docker(try cluster.update("s_api") { $0.task.container.image = "plain:2" })
        let service = try cluster.service("s_web")
        let history = ReleaseHistory(of: service, in: cluster.store, now: cluster.now)
        for command in ReleaseRecord.trimming(
            history,
            of: service,
            in: cluster.store,
            now: cluster.now
        ) {
            try cluster.docker(command)
        }
        cluster.run(.seconds(600))
        try updateWithDocker("3")
        try cluster.undoStack()
        #expect(tags == ["2", "2"])
    }

    @Test mutating func `a return to the deployment of a canary does not promote it`() throws {
        try cluster.deploy(Self.service("web", "1", "replicas: 3"), Self.service("api", "1"))
        try cluster.deploy(Self.service("web", "2", "replicas: 3"), steps: "1")
        try cluster.docker(try cluster.update("s_api") { $0.task.container.image = "plain:2" })
        let plan = try StackRollbackRequest("s", to: .deployment(2)).plan(in: cluster.snapshot)
        #expect(plan.steps.all.map(\.name) == ["s_api"])
    }
}
