import Basics
import ClusterSession
import Lessons
import SwarmModel
import SwarmStore
import SwarmWorld

/// Measures the CPU time to check a `skep learn` goal after a cluster change, with five nodes,
/// forty tasks and four conditions.
extension Measurement {
    static let lessons = [Measurement("lesson") { _ in try goalFigures() }]

    private static let lesson = """
        title: t
        about: a
        kind: trouble
        start: {nodes: 5}
        steps:
          - name: s
            text: t
            explanation: e
            solution: {docker: [], keys: []}
            goal:
              - {service: web3, image: "web:1", running: all}
              - {page: "node2:8003"}
              - {tasks: 5, service: web3, state: running}
              - {nodes: 5, status: ready}
        """

    private static func goalFigures() throws -> [Figure] {
        var cluster = try ClusterFixture(nodes: 5)
        for number: UInt32 in 1...8 {
            var spec = ClusterFixture.service(replicas: 5)
            spec.name = "web\(number)"
            spec.endpoint = EndpointSpec(ports: [
                PortConfig(targetPort: 80, publishedPort: 8_000 + number)
            ])
            try cluster.perform(.createService(spec))
        }
        cluster.pass(.seconds(60))
        var snapshot = ClusterSnapshot(
            store: cluster.store,
            now: cluster.world.now,
            epoch: WallTime(nanoseconds: 0),
            source: .simulated(name: "lesson"),
            managers: cluster.world.managersSummary
        )
        snapshot.loadBalancers = cluster.world.loadBalancers
        let (read, problems) = LessonFile.read(lesson.utf8, file: "bench.yml") { _ in "" }
        guard problems.isEmpty, let goal = read.steps.first?.goal else {
            throw Unmeasurable("\(problems)")
        }
        var judge = LessonJudge(from: snapshot)
        let count = Extent.many(10_000)
        let seconds = try cpuSeconds {
            for _ in 0..<count where !judge.judge(goal, in: snapshot).holds {
                throw Unmeasurable("the lesson goal is not met")
            }
        }
        return [Figure("lesson-goal-cpu", seconds / Double(count) * 1_000, "ms")]
    }
}
