import Basics
import ClusterSession
import Localization
import SwarmModel
import SwarmStore
import Testing
@testable import Operations

struct ReadinessTests {
    @Test func `only observed time counts toward the monitor period`() throws {
        var cluster = try TestCluster()
        try cluster.create(replicas: 1)
        var snapshot = cluster.snapshot
        var watch = ServiceWatch(
            try cluster.service(),
            after: .change,
            now: cluster.now,
            describedBy: nil
        )
        for (seconds, state) in [(4, ServiceWatch.State.settling), (6, .done)] {
            snapshot.readAt = cluster.running()[0].startTime + .seconds(seconds)
            _ = watch.look(at: snapshot)
            #expect(watch.state == state)
        }
    }

    /// The error is that of Docker 29.7.2.
    @Test(arguments: ["", #"Get "https://registry.invalid/v2/": context deadline exceeded"#])
    func `a lasting error in preparing fails a wait and a canary, and a slow pull does not`(
        error: String
    ) throws {
        var cluster = try TestCluster()
        try cluster.deploy("web: {image: plain:1, deploy: {replicas: 2}}")
        try cluster.deploy("web: {image: plain:2, deploy: {replicas: 2}}", steps: "1")
        cluster.run(.seconds(40))
        var snapshot = cluster.snapshot
        var task = try #require(cluster.running("s_web").first { $0.image == "plain:2" })
        task.status.state = .preparing
        task.status.error = error
        snapshot.store.beginTransaction()
        snapshot.store.remove(task.id)
        snapshot.store.create(task)
        snapshot.now = snapshot.now + .seconds(31)
        let service = try cluster.service("s_web")
        let diagnosis = ServiceDiagnosis(of: service, in: snapshot)
        #expect(
            (diagnosis.verdict == .pending) == error.isEmpty
                && (diagnosis.health == .failing) != error.isEmpty
        )
        let phase = Canary(of: service, in: snapshot.store, now: snapshot.now)?.phase
        #expect(
            phase
                == (error.isEmpty
                    ? .updating : .failed(TaskFailure(task, in: snapshot.store).message))
        )
    }
}
