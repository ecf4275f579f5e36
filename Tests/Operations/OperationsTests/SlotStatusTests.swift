import Localization
import ClusterSession
import Basics
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

@testable import Operations

struct SlotStatusTests {
    private var cluster: TestCluster

    init() throws { cluster = try TestCluster() }

    private func status() throws -> SlotStatus {
        try #require(
            SlotStatus.all(of: cluster.service(), in: cluster.store, now: cluster.now).first
        )
    }

    private func history() throws -> ReleaseHistory {
        ReleaseHistory(of: try cluster.service(), in: cluster.store, now: cluster.now)
    }

    private mutating func kill(times: Int) throws {
        for _ in 0..<times {
            try cluster.docker(
                .signalContainer(#require(cluster.running().first).id, signal: "KILL")
            )
            cluster.run(.seconds(8))
        }
    }

    private mutating func scale(to replicas: UInt64) throws {
        try cluster.skep(cluster.update { $0.mode = .replicated(replicas: replicas) })
        cluster.run(.seconds(4))
    }

    @Test mutating func `is crashing after two failures, until a task outlasts them`() throws {
        try cluster.create(replicas: 1)
        try kill(times: 1)
        #expect(try status().state == .steady)
        try kill(times: 1)
        #expect(try status().state == .crashing)
        #expect(try !status().isCrashLoop)
        try kill(times: 1)
        #expect(try status().isCrashLoop)
        cluster.run(.seconds(20))
        #expect(try status().state == .steady)
        cluster.run(.seconds(700))
        #expect(try status().failures.isEmpty)
    }

    @Test mutating func `does not join the failures before a stop to those after it`() throws {
        try cluster.create(replicas: 1)
        try kill(times: 3)
        try scale(to: 0)
        try scale(to: 1)
        try kill(times: 1)

        #expect(try cluster.store.tasks(of: cluster.service().id).count(where: \.hasFailed) == 4)
        #expect(try status().failures.count == 1)
        #expect(
            try ServiceDiagnosis(of: cluster.service(), in: cluster.snapshot).health == .healthy
        )
    }

    @Test mutating func `offers to resume a paused update whose tasks work again`() throws {
        try cluster.create(replicas: 1) { $0.update = UpdateConfig(monitor: .seconds(30)) }
        try cluster.docker(cluster.update { $0.task.container.image = "plain:2.0" })
        cluster.run(.seconds(8))
        try kill(times: 1)
        func remedy() throws -> ServiceDiagnosis.Remedy? {
            try ServiceDiagnosis(of: cluster.service(), in: cluster.snapshot).updateRemedy
        }
        #expect(try remedy() == .rollBack)
        #expect(try history().current.outcome == .failed)
        cluster.run(.seconds(40))
        #expect(try remedy() == .resume)
        #expect(try history().current.outcome == .succeeded)
    }

    @Test mutating func `does not undo to a release that never ran`() throws {
        try cluster.create(replicas: 1)
        try scale(to: 0)
        for image in ["plain:2.0", "plain:crash"] {
            try cluster.skep(cluster.update { $0.task.container.image = image })
        }
        try scale(to: 1)
        cluster.run(.seconds(30))

        #expect(try history().previousGood?.spec.task.container.image == "plain:1.0")
    }

    @Test mutating func `does not abort to a release that never ran`() throws {
        try cluster.create(replicas: 1)
        try scale(to: 0)
        try cluster.skep(cluster.update { $0.task.container.image = "plain:crash" })
        #expect(try history().stable.spec.task.container.image == "plain:1.0")
    }

    @Test mutating func `asks before it undoes docker's releases of a stopped service`() throws {
        try cluster.create(replicas: 1)
        try scale(to: 0)
        for image in ["plain:2.0", "plain:3.0"] {
            try cluster.docker(cluster.update { $0.task.container.image = image })
            cluster.run(.seconds(10))
        }
        #expect(try history().previousGood?.spec.task.container.image == "plain:1.0")
        let undo = ServiceRequest(.rollback(to: nil), of: try cluster.service().id)
        #expect(undo.draft(in: cluster.snapshot).rejection?.english.contains("--to 1") == true)
    }

    @Test mutating func `is unsure of a release that it has only seen without replicas`() throws {
        try cluster.create(replicas: 1)
        try cluster.skep(cluster.update { $0.task.container.image = "plain:2.0" })
        cluster.run(.seconds(30))
        try cluster.docker(cluster.update { $0.mode = .replicated(replicas: 0) })
        for image in ["plain:3.0", "plain:4.0"] {
            cluster.run(.seconds(20))
            try cluster.docker(cluster.update { $0.task.container.image = image })
        }
        let history = try history()
        #expect(
            history.mayLackRelease(
                between: try #require(history.previousGood),
                and: history.current
            )
        )
    }

    @Test mutating func `takes a stopped task that outlasted its slot's failures as a recovery`()
        throws
    {
        try cluster.create(replicas: 1)
        try kill(times: 2)
        cluster.run(.seconds(400))
        try cluster.docker(cluster.update { $0.task.container.image = "plain:2.0" })
        cluster.run(.seconds(20))
        try cluster.docker(cluster.update { $0.task.container.image = "plain:3.0" })
        cluster.run(.seconds(30))
        let stopped = try cluster.store.tasks(of: cluster.service().id).filter {
            $0.state == .shutdown
        }
        let failed = try cluster.store.tasks(of: cluster.service().id).filter(\.hasFailed)
        #expect(stopped.map { cluster.store.hasOutlasted(failed, $0) } == [true, false])
    }

    @Test mutating func `does not take a power loss for a crash when it looks for the data`() throws
    {
        try cluster.create(replicas: 1) {
            $0.task.container.mounts = [Mount(kind: .volume, source: "data", target: "/data")]
        }
        try kill(times: 1)
        let home = try cluster.home(of: "web")
        try cluster.docker(.fault(.powerOff(home.id)))
        cluster.run(.seconds(40))
        try cluster.docker(.fault(.powerOn(home.id)))
        cluster.run(.seconds(40))

        let location = DataLocation(of: try cluster.service(), in: cluster.store, now: cluster.now)
        #expect(location.departures.map(\.from).contains(home.id))
    }
}
