import Basics
import ClusterSession
import Localization
import Stacks
import SwarmModel
import SwarmStore
import Testing

@testable import Operations

/// Tests that one bad release is undone once, no matter who started its rollback.
struct RepeatedUndoTests {
    enum Starter: CaseIterable { case stackUndo, serviceUndo, docker, swarm }
    enum Failure: CaseIterable { case swarm, atomic, canary }

    private var cluster: TestCluster

    init() throws { cluster = try TestCluster() }

    private static func web(_ tag: String, action: String = "pause") -> String {
        """
        web: {image: "plain:\(tag)", deploy: {replicas: 3, rollback_config: {delay: 100s}, \
        update_config: {parallelism: 0, failure_action: \(action)}}}
        """
    }

    private func undo(allAtOnce: Bool = false, to number: Int? = nil) throws -> ChangePlan {
        let id = try cluster.service("s_web").id
        return ServiceRequest(.rollback(to: number, allAtOnce: allAtOnce), of: id)
            .plan(in: cluster.snapshot)
    }

    private mutating func send(_ plan: ChangePlan) throws {
        #expect(plan.draft.rejection == nil)
        for admitted in try plan.admitted() { try cluster.skep(admitted.command) }
    }

    /// Leaves a slow rollback from the third release to the second.
    private mutating func startRollback(by starter: Starter, usesDocker: Bool = false) throws {
        for tag in ["1", "2", starter == .swarm ? "crash" : "3"] {
            let service = Self.web(tag, action: starter == .swarm ? "rollback" : "pause")
            if usesDocker {
                try cluster.deployWithDocker(service)
            } else {
                try cluster.complete(cluster.deployment(of: cluster.request([service])))
                cluster.run(.seconds(60))
            }
        }
        let web = try cluster.service("s_web")
        switch starter {
        case .stackUndo: try cluster.complete(cluster.undo())
        case .serviceUndo: try send(undo())
        case .docker: try cluster.docker(.rollbackService(web.id, version: web.meta.version))
        case .swarm: break
        }
        cluster.run(.seconds(10))
        try #require(try cluster.service("s_web").updateStatus?.state.isActive == true)
    }

    @Test(arguments: Starter.allCases, [false, true])
    mutating func `an undo joins a running rollback`(starter: Starter, usesDocker: Bool) throws {
        try startRollback(by: starter, usesDocker: usesDocker)
        let entries = cluster.log.entries.count
        #expect(try undo().draft.joinsRollback && undo().commands.isEmpty)
        try cluster.complete(cluster.undo())
        #expect(cluster.log.entries.count == entries)
        cluster.run(.seconds(600))
        #expect(cluster.tags() == "222")
    }

    @Test(arguments: Starter.allCases, [false, true])
    mutating func `an undo speeds up a running rollback`(starter: Starter, isStack: Bool) throws {
        try startRollback(by: starter)
        if isStack {
            let plan = try StackRollbackRequest("s", allAtOnce: true).plan(in: cluster.snapshot)
            try cluster.complete(
                StackDeployment(plan.rollback, owner: .named("b"), describedBy: nil)
            )
        } else {
            try send(undo(allAtOnce: true))
        }
        try cluster.superviseAll(30)
        #expect(cluster.tags() == "222")
        #expect(try cluster.service("s_web").spec.marker == nil)
    }

    @Test(arguments: [false, true])
    mutating func `a scale does not hide a rollback, and the next undo goes further back`(
        usesDocker: Bool
    ) throws {
        try startRollback(by: .serviceUndo)
        let scale = try cluster.update("s_web") {
            $0.mode = .replicated(replicas: 4)
            $0.update?.parallelism = 1
            $0.update?.delay = .seconds(100)
        }
        if usesDocker { try cluster.docker(scale) } else { try cluster.skep(scale) }
        cluster.run(.seconds(10))
        #expect(try undo().draft.joinsRollback && undo(to: 2).draft.joinsRollback)
        cluster.run(.seconds(600))
        #expect(try undo().draft.rollbacks.map(\.target.number) == [1])
    }

    @Test mutating func `a service that is back first stays until its stack's rollback has ended`()
        throws
    {
        for tag in ["1", "2", "3"] {
            try cluster.deploy(Self.web(tag), "api: {image: \"plain:\(tag)\"}")
        }
        try cluster.complete(cluster.undo())
        cluster.run(.seconds(60))
        let request = ServiceRequest(.rollback(to: nil), of: try cluster.service("s_api").id)
        let early = request.plan(in: cluster.snapshot)
        #expect(early.draft.joinsRollback && early.commands.isEmpty)
        cluster.run(.seconds(600))
        #expect(request.draft(in: cluster.snapshot).rollbacks.map(\.target.number) == [1])
    }

    @Test
    mutating func `an undo that loses the race sends nothing, even after the other has finished`()
        throws
    {
        for tag in ["1", "2", "3"] { try cluster.deploy(Self.web(tag)) }
        let request = ServiceRequest(.rollback(to: nil), of: try cluster.service("s_web").id)
        let late = request.plan(in: cluster.snapshot)
        try send(undo())
        cluster.run(.seconds(600))
        #expect(request.resolve([request.id], of: late.draft, in: cluster.snapshot) == .done)
    }

    @Test(arguments: Failure.allCases)
    mutating func `an undo changes nothing after an automatic rollback`(failure: Failure) throws {
        for tag in ["1", "2"] { try cluster.deploy(Self.web(tag)) }
        let crash = Self.web("crash", action: failure == .swarm ? "rollback" : "pause")
        var request = try cluster.request([crash], steps: failure == .canary ? "1" : nil)
        request.rollout.isAtomic = failure == .atomic
        var runner = OperationRunner(try cluster.deployment(of: request))
        for _ in 0..<1_000 where !runner.isOver {
            cluster.step(&runner)
            cluster.run(.seconds(1))
        }
        for _ in 0..<3 { try cluster.superviseAll(200) }
        try #require(cluster.tags() == "222")
        #expect(cluster.undoRejection.hasSuffix("skep rollout undo s --to 1"))
        #expect(try undo().draft.rejection?.english.hasSuffix("undo s_web --to 1") == true)
        try cluster.undoStack(to: .deployment(1))
        cluster.run(.seconds(600))
        #expect(cluster.tags() == "111")
    }

    @Test
    mutating func `a service that has long been failing takes no other one past a good release`()
        throws
    {
        for (web, report) in [("1", "1"), ("2", "crash"), ("3", "crash"), ("4", "exit1")] {
            try cluster.deploy(Self.web(web), "report: {image: \"plain:\(report)\"}")
        }
        #expect(cluster.undoRejection.split(separator: " ").sorted() == ["+s_report", "+s_web"])
    }

    @Test(arguments: [1, 2])
    mutating func `an undo passes one deployment that Swarm has rolled back, but not two`(
        attempts: Int
    ) throws {
        let releases = [("1", "1"), ("crash", "2"), ("crash", "3")].prefix(attempts + 1)
        for (web, report) in releases + [("4", "4")] {
            try cluster.deploy(
                Self.web(web, action: "rollback"),
                "report: {image: \"plain:\(report)\"}"
            )
        }
        #expect(cluster.undoRejection.isEmpty == (attempts == 1), "\(cluster.undoRejection)")
    }

    @Test mutating func `an interrupted rollback is listed until its update config is restored`()
        throws
    {
        for tag in ["1", "2", "3"] { try cluster.deploy(Self.web(tag)) }
        try send(undo(allAtOnce: true))
        cluster.run(.seconds(120))
        let claims = Claim.all(in: cluster.store, now: cluster.now)
        #expect(claims.map { "\($0.name) \($0.state)" } == ["rollout/s_web interrupted"])
        #expect(try undo().draft.joinsRollback && undo().commands.isEmpty)
        #expect(try StackRollbackRequest("s").plan(in: cluster.snapshot).steps.changes.isEmpty)
        try cluster.superviseAll(5)
        #expect(Claim.all(in: cluster.store, now: cluster.now).isEmpty)
    }
}
