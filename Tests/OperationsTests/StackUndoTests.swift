import Basics
import Operations
import StackDeployment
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
        try cluster.undoStack()
        #expect(tags == ["1", "1"])
    }

    @Test mutating func `undoes the releases of another client one by one`() throws {
        try deploy(web: "1")
        try deploy(web: "2")
        try updateWithDocker("3")
        try updateWithDocker("crash")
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

    @Test mutating func `skips a failed deployment as a whole`() throws {
        try deploy(web: "1")
        try deploy(web: "2", api: "crash")
        try deploy(web: "3", api: "3")
        try cluster.undoStack()
        #expect(tags == ["1", "1"])
    }

    @Test mutating func `a service that has never worked does not prevent an undo`() throws {
        for tag in ["1", "2", "3"] { try deploy(web: tag, api: "crash") }
        try cluster.undoStack()
        #expect(cluster.tags() == "2")
    }

    @Test mutating func `does not return a working service to a release that failed`() throws {
        try deploy(web: "1", api: "crash")
        try deploy(web: "2", api: "2")
        try cluster.undoStack()
        #expect(tags == ["1", "2"])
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
        let history = StackHistory(of: "s", in: cluster.store)
        #expect(history.evaluated(in: cluster.store, now: cluster.now).last?.outcome == .incomplete)
        try cluster.undoStack()
        #expect(cluster.tags() == "111")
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
}
