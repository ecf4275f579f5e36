import Basics
import Operations
import SwarmModel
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
}
