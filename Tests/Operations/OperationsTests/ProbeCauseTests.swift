import Basics
import Operations
import SwarmModel
import SwarmStore
import Testing

struct ProbeCauseTests {
    @Test(
        arguments: [
            (.status(500), 5, [.releaseErrors]), (.status(503), 5, [.releaseErrors]),
            (.status(500), 1, []), (.reset, 5, []),
        ] as [(ProbeSample.Failure, Int, [ProbeCause.Kind])]
    )
    func `does not blame the rollback that the failures have triggered`(
        failure: ProbeSample.Failure,
        count: Int,
        causes: [ProbeCause.Kind]
    ) throws {
        var (cluster, log) = (try TestCluster(), ProbeLog(port: 80))
        func probe(_ failure: ProbeSample.Failure?, times: Int) {
            for _ in 0..<times {
                cluster.run(.milliseconds(100))
                log.record(
                    [ProbeSample(sent: cluster.now, latency: .zero, failure: failure)],
                    in: cluster.store,
                    now: cluster.now
                )
            }
        }
        try cluster.deploy("web: {image: \"plain:1\", deploy: {replicas: 4}}")
        try cluster.deploy("web: {image: \"plain:2\", deploy: {replicas: 4}}", steps: "1")
        probe(nil, times: 5)
        probe(failure, times: count)
        cluster.run(.milliseconds(100))
        try cluster.skep(
            try Rollback(of: cluster.service("s_web"), in: cluster.store, now: cluster.now).command
        )
        probe(nil, times: 50)
        #expect(log.bursts.map { $0.causes.map(\.kind) } == [causes])
    }

    @Test(
        arguments: [
            (.status(502), .status(500)), (.reset, .status(500)), (.timeout, .status(500)),
            (.status(500), .status(502)), (.status(502), .status(503)), (.status(502), .reset),
        ] as [(ProbeSample.Failure, ProbeSample.Failure)]
    )
    func `one failure of another kind does not change the cause`(
        stray: ProbeSample.Failure,
        usual: ProbeSample.Failure
    ) throws {
        let expected = try causes(first: usual, then: usual)
        #expect(try causes(first: stray, then: usual) == expected)
        if usual == .status(500) { #expect(expected == [.releaseErrors]) }
        if usual == .status(502) { #expect(expected.contains(.staleProxy)) }
    }

    /// Returns the causes of a burst that begins when a start-first update stops an old task.
    private func causes(first: ProbeSample.Failure, then rest: ProbeSample.Failure) throws
        -> [ProbeCause.Kind]
    {
        var (cluster, log) = (try TestCluster(), ProbeLog(port: 80))
        func probe(_ failure: ProbeSample.Failure?) {
            cluster.run(.milliseconds(100))
            let sample = ProbeSample(sent: cluster.now, latency: .zero, failure: failure)
            log.record([sample], in: cluster.store, now: cluster.now)
        }
        try cluster.create(replicas: 2) { $0.update = UpdateConfig(order: .startFirst) }
        probe(nil)
        try cluster.docker(try cluster.update { $0.task.container.image = "plain:2.0" })
        for _ in 0..<600 where cluster.store.allTasks.allSatisfy(\.isDesired) { probe(nil) }
        probe(first)
        for _ in 0..<30 { probe(rest) }
        return log.bursts.flatMap(\.causes).map(\.kind)
    }
}
